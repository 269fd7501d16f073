// A pattern's run as a sequence diagram: its actors, and its rows with their states and controls.
import type { PatternName, Screen } from '../../../core/types/patterns.ts';
import type { CastName } from '../../../ui/picture/cast.ts';
import { type Sequence, sequenceSteps } from '../../../ui/picture/sequence.ts';
import type { Mode } from '../mode.ts';
import { endOf, isBroken, type Run } from '../run.ts';
import { type Actor, rowsOf, type Step, senderOf, type Words } from './rows.ts';
import { statesOf } from './states.ts';

const ACTORS: Record<PatternName, Partial<Record<Actor, CastName>>> = {
  outbox: { service: 'worker', database: 'database', relay: 'worker', broker: 'queue', consumer: 'worker' },
  upsert: { queue: 'queue', consumer: 'worker', database: 'database', sms: 'message' },
  'exactly-once': { downstream: 'worker', kafka: 'queue', worker: 'worker', bank: 'bank' },
  rebalance: { consumer_a: 'worker', kafka: 'queue', consumer_b: 'worker' },
};

type Diagram = Pick<Sequence<Actor>, 'actors' | 'rows'> & { steps: Step[] };

/** A decision leaves out the steps that its question is not about. Their effects appear with the step before them. */
export function sequence(run: Run, mode: Mode, words: Words, control?: (count: number) => unknown): Diagram {
  const [{ pattern, stores }] = run;
  const isBrief = mode.kind === 'decision';
  const rows = rowsOf(run, words, isBrief);
  // This option changes nothing in the run, so a note says why.
  if (isBrief && mode.choice.option === 'idempotence' && isBroken(endOf(run)))
    rows.push({ from: 'bank', label: words.outsideKafka, tone: 'bad', at: run.length - 1 } as Step);
  const steps = sequenceSteps(rows) as Step[];
  for (const [index, step] of steps.entries()) {
    const next = steps[index + 1]?.at ?? run.length;
    const button = next > step.at && control?.(step.at);
    const on = pattern === 'outbox' ? senderOf(run[step.at] as Screen) : pattern === 'upsert' ? 'consumer' : 'worker';
    if (button) step.control = { on, button };
    step.at = Math.max(step.at, next - 1);
    step.states = statesOf(run[step.at] as Screen, words);
  }
  const states = statesOf(run[0], words);
  const actors = (Object.entries(ACTORS[pattern]) as [Actor, CastName][])
    .filter(([id]) => (id === 'relay' ? stores.some(({ kind }) => kind === 'outbox') : id !== 'sms' || !isBrief))
    .map(([id, icon]) => ({ id, icon, name: words.actors[id], state: states[id] }));
  return { actors, rows, steps };
}
