// One run of the refund as a sequence diagram, with the bank's ledger as its outcome.
import { html, nothing } from 'lit';
import type { Ledger } from '../../core/types/delivery.ts';
import type { Sequence, SequenceStep } from '../../ui/sequence.ts';
import { inBaht, type Moment, moments, type Step } from './moments.ts';
import type { RefundText } from './words.en.ts';

const CALL = 'refund_order(1042)';

/** The keys of the first call and of the retry. */
const keys = { plain: [], random: ['7f3a9c04…', 'c91e52b8…'], keyed: ['refund-1042-1', 'refund-1042-1'] };

const actors = ['customer', 'agent', 'bank'] as const;

type Actor = (typeof actors)[number];

export function sequence({ variant, moment }: Step, ledger: Ledger, words: RefundText): Sequence<Actor> {
  const [balance, owed] = [inBaht(ledger.balance, variant), inBaht(ledger.expected_balance, variant)];
  const payments = ledger.accounts.reduce((sum, { effects }) => sum + effects, 0);
  const isDeduplicated = moment === 'retried' && balance === owed;
  const tone = balance > owed ? 'bad' : isDeduplicated ? 'good' : undefined;
  const call = (key: string | undefined): SequenceStep<Actor> => ({
    from: 'agent',
    to: 'bank',
    label: html`<span class="call"><code>${CALL}</code> ${key ? html`<code class="key ${variant}">key=${key}</code>` : nothing}</span>`,
  });
  const steps: Record<Moment, SequenceStep<Actor>[]> = {
    asked: [{ from: 'customer', to: 'agent', label: words.request(owed) }],
    called: [call(keys[variant][0]), { from: 'bank', to: 'agent', line: 'reply', label: words.paid(owed) }],
    crashed: [{ from: 'agent', label: words.crashed, tone: 'bad' }],
    retried: [
      call(keys[variant][1]),
      { from: 'bank', to: 'agent', line: 'reply', label: isDeduplicated ? words.deduplicated : words.paidAgain(owed), tone },
      { from: 'agent', to: 'customer', line: 'reply', label: words.reply },
    ],
  };
  const coins = Array.from({ length: payments }, () => html`<span class="coin" aria-hidden="true">${owed}</span>`);
  return {
    title: words.variants[variant],
    actors: actors.map((id) => ({ id, name: words[id] })),
    rows: moments.flatMap((since, index) => steps[since].map((step) => ({ ...step, isPending: index > moments.indexOf(moment) }))),
    outcome: { label: html`<span class="ledger">${words.ledger(balance, owed)}</span>${coins}`, tone },
  };
}
