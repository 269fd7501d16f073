// A single run as a sequence diagram: its attempts, its transactions, and what is missing at its end.
import { html } from 'lit';
import type { RunView, Scene, Step as StepName, TraceEntry } from '../../../core/types/delivery.ts';
import {
  foldRepeats,
  type Sequence,
  type SequenceActor,
  type SequenceRow,
  type SequenceStep,
  type SequenceTransaction,
} from '../../../ui/picture/sequence/model.ts';
import { note } from '../../../ui/picture/sequence/things.ts';
import type { Text } from '../../../ui/text/en.ts';
import { lastScene } from '../frames.ts';
import { allSteps, baht, isRun } from '../wording.ts';
import { type Actor, messageName, type RunContext, stepOf } from './steps.ts';

export interface TracedRun extends RunContext {
  run: RunView;
  trace: TraceEntry[];
  text: Text;
}

/** With the index of the scene that it leads to. */
export type RunStep = SequenceStep<Actor> & { scene: number };

interface Action {
  entry: TraceEntry;
  scene: number;
  step: SequenceStep<Actor> | undefined;
}

const USES: Record<'database' | 'bank' | 'customer', StepName[]> = {
  database: ['begin', 'look_up', 'record', 'apply', 'dead_letter_row', 'store_offset', 'ask_person', 'note', 'save', 'spend'],
  bank: ['call', 'ask_provider'],
  customer: ['notify'],
};

const columnName = ({ run, words }: TracedRun, column: number): string => words.column[run.columns[column]?.steps[0] ?? 'fetch'];

/** Each begins with a delivery, except for any faults before the first. */
function attemptsOf(traced: TracedRun): Action[][] {
  const { trace, run } = traced;
  const attempts: Action[][] = [[]];
  for (const [index, entry] of trace.entries()) {
    const previous = trace.slice(0, index).findLast(({ message }) => message === entry.message);
    if (entry.step === 'fetch') attempts.push([]);
    const step = stepOf(entry, previous, columnName(traced, run.scenes[index + 1]?.died_before ?? 0), traced);
    attempts.at(-1)?.push({ entry, scene: index + 1, step });
  }
  return attempts.filter(({ length }) => length > 0);
}

/** Attempts fold if they do the same, and change no total. */
function signature(actions: Action[], { scenes }: RunView): string | undefined {
  const totals = (scene = 0) => JSON.stringify([scenes[scene]?.items, scenes[scene]?.balance]);
  if (totals((actions[0]?.scene ?? 1) - 1) !== totals(actions.at(-1)?.scene)) return undefined;
  return JSON.stringify(actions.map(({ entry }) => ({ ...entry, attempt: 0 })));
}

/** A transaction that only finds a duplicate needs no frame, and one without a write is drawn as its Begin. */
function framed(actions: Action[], { view, words }: TracedRun): SequenceRow<Actor>[] {
  const covers: [Actor, Actor] = view.bracket === 'broker' ? ['broker', 'consumer'] : ['consumer', 'database'];
  const rows: SequenceRow<Actor>[] = [];
  let frame: SequenceTransaction<Actor> | undefined;
  for (const [index, { entry, scene, step }] of actions.entries()) {
    const next = actions.slice(index + 1).find((it) => it.entry.step || it.entry.answer === 'crashed')?.entry;
    const { transaction } = entry;
    if (!transaction && (entry.step || entry.answer === 'crashed')) frame = undefined;
    if (transaction && entry.step === 'begin' && next?.answer !== 'swallowed') {
      const begin: RunStep = { from: 'consumer', to: view.bracket, label: words.column.begin, scene };
      frame = { state: transaction, covers, steps: next?.transaction && next.step !== 'begin' && next.step !== 'commit' ? [] : [begin] };
      rows.push(frame);
    }
    if (step) (frame?.steps ?? rows).push({ ...step, scene } as RunStep);
    if (entry.step === 'commit') frame = undefined;
  }
  return rows;
}

function startingData({ view, own }: TracedRun): RunStep[] {
  const names = view.messages.map(({ amount, is_poison }, index) => `${messageName(index + 1)}: ${is_poison ? own.poison : baht(amount)}`);
  return names.length > 1 ? [{ from: 'broker', lands: note(names.join('\n')), scene: 0 }] : [];
}

function missing({ view, run, words, own }: TracedRun): RunStep[] {
  const { ending } = lastScene(run);
  if (!['never_paid', 'never_told', 'dead_letter_lost', 'stuck'].includes(ending)) return [];
  const [isAgent, scene] = [isRun(view.name), run.scenes.length - 1];
  const payee = allSteps(view).includes('call') || isAgent ? 'bank' : 'database';
  return view.ledger.accounts.flatMap(({ effects, expected, dead_letters, expected_dead_letters }, index): RunStep[] => {
    const name = messageName(index + 1);
    const row = (from: Actor, kind: 'coin' | 'message', label: string): RunStep[] => [
      { from, label, tone: 'bad', lands: { kind, state: 'missing' }, scene },
    ];
    if (dead_letters < expected_dead_letters && ending !== 'stuck') return row('broker', 'message', own.neverInDlq(name));
    if (effects >= expected) return [];
    if (!isAgent) return row(payee, 'coin', own.neverPaid(name));
    return index === 0 ? row(payee, 'coin', words.ending.never_paid) : row('customer', 'message', words.ending.never_told);
  });
}

export function rowsOf(traced: TracedRun): SequenceRow<Actor>[] {
  const groups = foldRepeats(attemptsOf(traced), (actions) => signature(actions, traced.run));
  const attempts = groups.flatMap(([actions = [], ...repeats]) => {
    const rows = framed(actions, traced);
    const { attempt = 0, step } = actions[0]?.entry ?? {};
    const label = attempt + repeats.length > 1 ? traced.text.sequence.attempts(attempt, attempt + repeats.length) : undefined;
    if (step === 'fetch') Object.assign(rows[0] ?? {}, { attempt: { isRetry: attempt > 1, label } });
    return rows;
  });
  return [...startingData(traced), ...attempts, ...missing(traced)];
}

function statusOf(actor: Actor, { letters, next, verdict }: Scene, traced: TracedRun): unknown {
  const { own, view } = traced;
  if (actor === 'consumer') return verdict === 'running' || view.next !== null ? own.next(columnName(traced, next)) : '';
  return actor === 'broker'
    ? letters.map(({ place }, index) => html`<span>${messageName(index + 1)}: ${own.places[place]}</span>`)
    : undefined;
}

/** With `live`, the actors show their state in that scene. */
export function actorsOf(traced: TracedRun, steps: SequenceStep<Actor>[], live?: Scene): Sequence<Actor>['actors'] {
  const { view, own } = traced;
  const isAgent = isRun(view.name);
  const order: Actor[] = isAgent ? ['database', 'consumer', 'bank', 'customer'] : ['broker', 'consumer', 'database', 'bank'];
  const isUsed = (id: Actor) =>
    id === 'broker' ||
    id === 'consumer' ||
    allSteps(view).some((step) => USES[id].includes(step)) ||
    steps.some(({ from, to }) => from === id || to === id);
  return order.filter(isUsed).map((id): SequenceActor<Actor> => {
    const icon = id === 'broker' ? 'queue' : id !== 'consumer' ? id : isAgent ? 'agent' : 'worker';
    return {
      id,
      icon,
      name: own.actors[icon === 'agent' ? icon : id],
      isProcess: id === 'consumer',
      status: live && statusOf(id, live, traced),
    };
  });
}
