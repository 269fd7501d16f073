// The lookups that a valid idempotency key made unnecessary, by comparison with the reference solution.
import type { Entry, Screen } from '../../../core/types/incident.ts';
import type { DebriefText } from './words.en.ts';

const countLookups = (timeline: Entry[]): number =>
  timeline.reduce((sum, { event }) => sum + (event.type === 'looked_up' ? event.operations : 0), 0);

/** Only in `expired-keys` is each message type one group, whose keys are all valid or all expired. */
export function extraLookups({ drill, timeline, debrief }: Screen, words: DebriefText): string | undefined {
  if (drill !== 'expired-keys' || !debrief?.is_passed) return undefined;
  const { score, timeline: reference = [] } = debrief.comparisons.find(({ strategy }) => strategy === 'reference') ?? {};
  // The table beside this advice must show that the reference was quicker.
  if (!score || score.elapsed >= debrief.score.elapsed || (score.minutes_waited ?? 0) > (debrief.score.minutes_waited ?? 0))
    return undefined;
  // The reference repeats every call with a valid key before its lookup.
  const lookup = reference.findIndex(({ event }) => event.type === 'looked_up');
  const repeat = reference.findLast(({ event }, index) => index < lookup && event.type === 'redrive_started')?.event;
  const [own, needed] = [countLookups(timeline), countLookups(reference)];
  return repeat?.type === 'redrive_started' && own > needed ? words.extraLookups(own, needed, repeat.types) : undefined;
}
