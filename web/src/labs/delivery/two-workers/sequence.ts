// Turns the states of two workers into a sequence diagram, with one row for each step.
import { html, nothing } from 'lit';
import type { OverlapView, Scene, Step, StepCode, StepResult, TracedStep, WorkerView } from '../../../core/types/delivery.ts';
import { cast, coin } from '../../../ui/picture/cast.ts';
import type { Sequence, SequenceActor, SequenceStep, SequenceTone } from '../../../ui/picture/sequence.ts';
import { baht, isRun } from '../wording.ts';
import type { DeliveryText } from '../words.en.ts';
import type { WorkersText } from './words.en.ts';

const SYSTEMS = ['database', 'bank', 'queue', 'customer'] as const;

type System = (typeof SYSTEMS)[number];
type Actor = 'A' | 'B' | System;

/** Any other step is a note on its worker's lifeline. */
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

const TONES: Partial<Record<StepResult, SequenceTone>> = {
  ignored: 'good',
  skipped: 'good',
  rolled_back: 'good',
  fenced: 'good',
  failed: 'bad',
};

export const workerName = (worker: number): 'A' | 'B' => (worker === 0 ? 'A' : 'B');

const duplicates = ({ items }: Scene): number => items.filter(({ outcome }) => outcome === 'extra').length;

const setsTotal = ({ step, code }: StepCode): boolean => step === 'apply' && code.includes('SET') && !code.includes('+');

function workerState({ status, message }: WorkerView, { letters }: Scene, own: WorkersText): unknown {
  if (status !== 'ready') return own.status[status];
  return message > 0 ? [cast('message', 20, letters[message - 1]?.is_poison), own.message(message)] : own.status.no_message;
}

function cardStates({ workers, shared, steps, schema }: OverlapView, own: WorkersText, words: DeliveryText): Record<Actor, unknown> {
  const effects = shared.items.filter(({ outcome }) => outcome !== 'missing');
  const payments = effects.filter(({ amount }) => amount !== null);
  const coins = steps.some(setsTotal) ? [] : payments.map(({ outcome }) => coin('', outcome === 'extra' ? 'extra' : ''));
  const balance = html`${coins}<span>${baht(shared.balance)}</span>`;
  const hasAccount = steps.some(({ step }) => step === 'apply');
  const ids = schema ? Array.from({ length: shared.ids }, () => 'ID') : [];
  const records = [...ids, ...shared.kept.map((it) => words.kept[it])].map((it) => html`<span class="seq-record">${it}</span>`);
  const messages = own.messages(effects.length - payments.length);
  const [A, B] = workers.map((worker) => workerState(worker, shared, own));
  return { A, B, database: [hasAccount ? balance : nothing, records], bank: balance, queue: messages, customer: messages };
}

function labelOf({ trace, steps, shared }: OverlapView, before: Scene, own: WorkersText, words: DeliveryText): string {
  const { at, result, message } = trace.at(-1) as TracedStep;
  const current = steps[at] as StepCode;
  const { step } = current;
  const { did } = own;
  if (step === 'fetch') return result === 'redelivered' ? did.duplicate : did.receive(message);
  if (result === 'skipped' && step === 'look_up') return did.skip;
  if (result === 'skipped' && step === 'record') return did.rejected;
  if (result !== 'done') return `${words.column[step]}: ${own.mark[result]}`;
  if (shared.balance < before.balance) return did.overwrite(baht(shared.balance), baht(before.balance));
  if (setsTotal(current)) return did.write(baht(shared.balance));
  return duplicates(shared) > duplicates(before) ? did.again(words.column[step]) : words.column[step];
}

/** `states` has the start, and the state after each step. With `isBrief`, a narrow picture leaves out the acks. */
export function sequence(states: readonly OverlapView[], isBrief: boolean, own: WorkersText, words: DeliveryText): Sequence<Actor> {
  const start = states[0] as OverlapView;
  // A Kafka transaction does not involve the database.
  const targetOf = (step: Step) => (start.name === 'broker-transaction' && ['begin', 'commit'].includes(step) ? undefined : TARGETS[step]);
  const rows = states.slice(1).map((state, index): SequenceStep<Actor> => {
    const before = (states[index] as OverlapView).shared;
    const { shared, trace, steps } = state;
    const { worker, at, result } = trace.at(-1) as TracedStep;
    const { step } = steps[at] as StepCode;
    return {
      from: workerName(worker),
      to: targetOf(step),
      label: labelOf(state, before, own, words),
      tone: duplicates(shared) > duplicates(before) || shared.balance < before.balance ? 'bad' : TONES[result],
      line: result === 'skipped' && step === 'record' ? 'lost' : undefined,
      token: shared.balance > before.balance ? 'coin' : 'message',
      isMinor: isBrief && step === 'acknowledge',
      states: cardStates(state, own, words),
    };
  });
  const initial = cardStates(start, own, words);
  const icon = isRun(start.name) ? 'agent' : 'worker';
  const worker = (id: 'A' | 'B'): SequenceActor<Actor> => ({ id, name: own.worker(id), icon, state: initial[id] });
  const used = SYSTEMS.filter((id) => start.steps.some(({ step }) => targetOf(step) === id));
  const systems = used.map((id) => ({ id, name: own.systems[id], icon: id, state: initial[id] }));
  return { title: own.diagram, actors: [worker('A'), ...systems, worker('B')], rows };
}
