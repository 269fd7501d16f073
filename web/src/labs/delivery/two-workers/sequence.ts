// Turns the states of two workers into a sequence diagram, with one row for each step.
import type { OverlapView, Scene, Step, StepCode, TracedStep, WorkerView } from '../../../core/types/delivery.ts';
import type { Sequence, SequenceActor, SequenceStep } from '../../../ui/picture/sequence/model.ts';
import { note, record, type Thing } from '../../../ui/picture/sequence/things.ts';
import { messageName } from '../diagram/steps.ts';
import { baht, isRun } from '../wording.ts';
import type { DeliveryText } from '../words.en.ts';
import type { WorkersText } from './words.en.ts';

const SYSTEMS = ['database', 'bank', 'queue', 'customer'] as const;

type System = (typeof SYSTEMS)[number];
type Actor = 'A' | 'B' | System;

/** Any other step happens on its worker's lifeline. */
const TARGETS: Partial<Record<Step, System>> = {
  begin: 'database',
  look_up: 'database',
  record: 'database',
  apply: 'database',
  commit: 'database',
  store_offset: 'database',
  note: 'database',
  save: 'database',
  spend: 'database',
  call: 'bank',
  ask_provider: 'bank',
  dead_letter: 'queue',
  dead_letter_row: 'queue',
  notify: 'customer',
};

export const workerName = (worker: number): 'A' | 'B' => (worker === 0 ? 'A' : 'B');

const count = ({ items }: Scene, outcome: 'extra' | 'there'): number => items.filter((it) => it.outcome === outcome).length;

const setsTotal = ({ step, code }: StepCode): boolean => step === 'apply' && code.includes('SET') && !code.includes('+');

/** What the step changed in the committed data. */
function changes({ steps, shared }: OverlapView, before: Scene, message: string, words: DeliveryText): Thing[] {
  const tone = count(shared, 'extra') > count(before, 'extra') || shared.balance < before.balance ? 'bad' : undefined;
  const hasEffect = count(shared, 'extra') + count(shared, 'there') > count(before, 'extra') + count(before, 'there');
  const kept = shared.kept.filter((it) => it !== 'key' && !before.kept.includes(it)).map((it) => record(words.kept[it]));
  const saved = [...(shared.ids > before.ids && steps.some(({ step }) => step === 'record') ? [record(message)] : []), ...kept];
  if (shared.balance === before.balance) return hasEffect ? [...saved, { kind: 'message', tone }] : saved;
  return [
    ...saved,
    steps.some(setsTotal) ? record(baht(shared.balance), tone) : { kind: 'coin', text: baht(shared.balance - before.balance), tone },
  ];
}

function rowOf(state: OverlapView, before: Scene, own: WorkersText, words: DeliveryText): Pick<SequenceStep, 'label' | 'lands' | 'tone'> {
  const { trace, steps, shared } = state;
  const { at, result, message } = trace.at(-1) as TracedStep;
  const current = steps[at] as StepCode;
  const { step } = current;
  const { did, mark } = own;
  const [name, label] = [messageName(message), setsTotal(current) ? did.write : words.column[step]];
  if (step === 'fetch') {
    const lands = { kind: shared.letters[message - 1]?.is_poison ? 'poison' : 'message' } as const;
    return { label: (result === 'redelivered' ? did.duplicate : did.receive)(name), lands };
  }
  if (result === 'done') {
    const lands = changes(state, before, name, words);
    if (!lands.some(({ tone }) => tone)) return { label, lands };
    return { label: shared.balance < before.balance ? did.overwrite(name) : did.again(label), lands, tone: 'bad' };
  }
  if (result === 'not_found') return { label, lands: note(step === 'look_up' ? did.noId(name) : mark[result]) };
  if (result === 'uncommitted') return { label, lands: { ...record(mark[result]), state: result } };
  const tone = result === 'failed' ? 'bad' : result === 'asked' || result === 'held' ? 'partial' : 'good';
  return {
    label,
    lands: note(
      result === 'skipped' && step === 'record' ? did.rejected : result === 'skipped' && step === 'look_up' ? did.skip(name) : mark[result],
      tone,
    ),
  };
}

const statusOf = ({ status, message }: WorkerView, own: WorkersText): string =>
  status !== 'ready' ? own.status[status] : message > 0 ? own.has(messageName(message)) : own.status.no_message;

/** `states` has the start, and the state after each step. With `live`, the workers show their status in that state. */
export function sequence(states: readonly OverlapView[], own: WorkersText, words: DeliveryText, live?: OverlapView): Sequence<Actor> {
  const start = states[0] as OverlapView;
  // A Kafka transaction does not involve the database.
  const targetOf = (step: Step) => (start.name === 'broker-transaction' && ['begin', 'commit'].includes(step) ? undefined : TARGETS[step]);
  const rows = states.slice(1).map((state, index): SequenceStep<Actor> => {
    const { worker, at } = state.trace.at(-1) as TracedStep;
    return {
      from: workerName(worker),
      to: targetOf((state.steps[at] as StepCode).step),
      ...rowOf(state, (states[index] as OverlapView).shared, own, words),
    };
  });
  const icon = isRun(start.name) ? 'agent' : 'worker';
  const [a, b] = [0, 1].map((index): SequenceActor<Actor> => {
    const worker = live?.workers[index];
    return { id: workerName(index), name: own.worker(workerName(index)), icon, isProcess: true, status: worker && statusOf(worker, own) };
  }) as [SequenceActor<Actor>, SequenceActor<Actor>];
  const systems = SYSTEMS.filter((id) => start.steps.some(({ step }) => targetOf(step) === id)).map((id) => ({
    id,
    name: own.systems[id],
    icon: id,
  }));
  return { title: own.diagram, actors: [a, ...systems, b], rows };
}
