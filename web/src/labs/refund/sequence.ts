// One run of the refund as a sequence diagram: the first attempt, the crash and the retry.
import { html, nothing } from 'lit';
import type { Sequence, SequenceRow, SequenceStep } from '../../ui/sequence.ts';
import { moments, type Step, type Variant } from './runs.ts';
import { REFUND_ID } from './snippets.ts';
import type { Payments, RefundText } from './words.en.ts';

const actors = ['database', 'agent', 'bank'] as const;

type Actor = (typeof actors)[number];

/** The keys that the first call and the retry generate. */
const RANDOM_KEYS = ['7f3a9c04…', 'c91e52b8…'];

export function sequence({ variant, moment }: Step, { paid, owed }: Payments, { diagram: words }: RefundText): Sequence<Actor> {
  const call = (attempt: 0 | 1, label: string, tone?: 'good' | 'bad'): SequenceStep<Actor> => {
    const keys: Partial<Record<Variant, string | undefined>> = { random: `key=${RANDOM_KEYS[attempt]}`, keyed: `key=${REFUND_ID}` };
    const key = keys[variant] ? html`<span class="key">${keys[variant]}</span>` : nothing;
    return { from: 'agent', to: 'bank', label: html`${key} ${label}`, tone };
  };
  const mark: SequenceStep<Actor> = { from: 'agent', to: 'database', label: words.mark };
  const crash = (label: string): SequenceStep<Actor> => ({ from: 'agent', label, tone: 'bad' });
  const first = call(0, words.paid(owed));
  const retry = paid > owed ? call(1, words.paidAgain(owed), 'bad') : call(1, words.deduplicated, 'good');
  const rows: Partial<Record<Variant, SequenceRow<Actor>[]>> = {
    marked: [mark, crash(words.crashedBeforeCall), { from: 'database', to: 'agent', line: 'reply', label: words.skipped, tone: 'bad' }],
    transaction: [{ label: words.transaction, covers: ['database', 'agent'], steps: [mark, first] }, crash(words.rolledBack), retry],
  };
  const soFar = [first, crash(words.crashed), retry].map((step, index) => ({ ...step, isPending: index >= moments.indexOf(moment) }));
  return { title: words.title, actors: actors.map((id) => ({ id, name: words[id] })), rows: rows[variant] ?? soFar };
}
