// The ticks of the map that no code or coding pass stands for. They earn no mark.
//
// A tick is a stop's ID. The main lab's tick comes from its answers, so it is `lifecycle:FIELD:VALUE:FIELD:VALUE…`.
import { answersToMove, areComplete, mergeAnswers } from '../../labs/lifecycle/views/cases/progress.ts';
import { recordReplayPass } from '../../ui/exercise/replay-passes.ts';
import { path, type Stop } from '../path.ts';
import { type Completion, gradedAt, stopStatus, unverifiedCompletion } from '../status.ts';
import { recordVisit } from '../visits.ts';

/** Of the graded stops, only a drill can be done without a code. */
const tickable = Object.values(path)
  .flat()
  .filter((stop) => stop.page === 'incident' || (stop.page !== 'code' && gradedAt(stop).length === 0));

const answersIn = (tick: string): Map<string, string> =>
  new Map([...tick.matchAll(/:(\w+):([\w-]+)/g)].map(([, field = '', value = '']) => [field, value]));

/** Undefined if the tick is damaged, or is for no stop that can have one. */
function stopOf(tick: string): Stop | undefined {
  const stop = tickable.find(({ id }) => id === tick.split(':')[0]);
  return stop?.id === 'lifecycle' && !areComplete(answersIn(tick)) ? undefined : stop;
}

export const isTick = (tick: string): boolean => stopOf(tick) !== undefined;

export const collectTicks = (completion: Completion = unverifiedCompletion()): string[] =>
  tickable
    .filter((stop) => stopStatus(stop, completion) === 'done')
    .map(({ id }) => (id === 'lifecycle' ? [id, ...answersToMove().flat()].join(':') : id));

/** Returns whether every tick was stored. */
export function mergeTicks(ticks: string[]): boolean {
  const store = (tick: string): boolean => {
    const stop = stopOf(tick);
    if (!stop) return true;
    if (stop.id === 'lifecycle') return mergeAnswers(answersIn(tick));
    return stop.page === 'incident' ? gradedAt(stop).every(recordReplayPass) : recordVisit(stop.id);
  };
  return ticks.map(store).every(Boolean);
}
