// Turns the core's scenes of one refund into the rows and the actors' states of a sequence diagram.

import { html, nothing } from 'lit';
import type { Scene } from '../../core/types/delivery.ts';
import { coin } from '../../ui/picture/cast.ts';
import type { Sequence, SequenceRow, SequenceStep, SequenceTransaction } from '../../ui/picture/sequence.ts';
import { BAHT } from '../../ui/text/money.ts';
import { paymentsAt, type RefundRun } from './outcomes.ts';
import { REFUND_ID } from './snippets.ts';
import type { RefundText } from './words.en.ts';

type Actor = 'database' | 'agent' | 'bank';
type Words = RefundText['diagram'];

/** With the index of the scene that it leads to. */
export type RefundStep = SequenceStep<Actor> & { scene: number };

/** The key of each attempt. */
const KEYS: Partial<Record<RefundRun['variant'], string[]>> = { random: ['7f3a', 'c91e'], keyed: [REFUND_ID, REFUND_ID] };

const eventOf = ({ answer }: Scene): unknown => (typeof answer === 'object' && answer && 'did' in answer ? answer.did : answer);

const record = (words: Words, kind = ''): unknown => html`<span class="seq-record ${kind}">${REFUND_ID} ${words.record}</span>`;

function payment(run: RefundRun, index: number, attempt: number, words: Words): SequenceStep<Actor>[] {
  const { paid, owed } = paymentsAt(run, index);
  const key = KEYS[run.variant]?.[attempt];
  const label = html`${(paid > owed ? words.paidAgain : words.paid)(owed)}${key ? html` <span class="key">key=${key}</span>` : nothing}`;
  const call = { from: 'agent', to: 'bank', label } as const;
  if (paid === paymentsAt(run, index - 1).paid)
    return [
      { ...call, token: 'message' },
      { from: 'bank', to: 'agent', line: 'reply', label: words.deduplicated, tone: 'good' },
    ];
  const coins = Array.from({ length: paid / owed }, (_, count) => coin('', count > 0 ? 'extra' : ''));
  return [{ ...call, token: 'coin', tone: paid > owed ? 'bad' : undefined, states: { bank: [coins, `${BAHT}${paid}`] } }];
}

function stepsAt(run: RefundRun, index: number, words: Words): SequenceStep<Actor>[] {
  const scene = run.scenes[index] as Scene;
  const attempt = run.scenes.slice(0, index).filter(({ answer }) => answer === 'crashed').length;
  const mark = (label: string, kind?: string): SequenceStep<Actor> => ({
    from: 'agent',
    to: 'database',
    label,
    token: 'message',
    states: { database: record(words, kind) },
  });
  const hasTable = run.steps.includes('record');
  switch (eventOf(scene)) {
    case 'fetch':
      return [
        {
          from: 'database',
          to: 'agent',
          label: words.load,
          token: 'message',
          isMinor: true,
          states: { agent: words.attempt(attempt + 1) },
        },
      ];
    case 'call':
      return payment(run, index, attempt, words);
    case 'record':
      return run.variant === 'transaction' ? [mark(words.mark, 'uncommitted')] : [];
    case 'commit':
      return run.variant === 'marked' ? [mark(words.markAndCommit)] : [{ ...mark('COMMIT'), isMinor: true }];
    // Without a table of its own, the ack is the agent's only record.
    case 'acknowledge':
      return hasTable ? [] : [mark(words.mark)];
    case 'swallowed':
      return [{ from: 'database', to: 'agent', line: 'reply', label: words.skipped, tone: scene.balance > 0 ? 'good' : 'bad' }];
    case 'crashed':
      return [
        {
          from: 'agent',
          label: words.crashed,
          isCrash: true,
          states: { agent: words.down, database: hasTable && scene.ids > 0 ? record(words) : words.noRecord },
        },
      ];
    default:
      return [];
  }
}

/** `crashButton` gives the control that follows so many steps. */
export function sequence(run: RefundRun, { diagram: words }: RefundText, crashButton?: (count: number) => unknown): Sequence<Actor> {
  const rows: SequenceRow<Actor>[] = [];
  let open: SequenceTransaction<Actor> | undefined;
  for (const [scene, event] of run.scenes.map(eventOf).entries()) {
    if (event === 'record' && run.variant === 'transaction') {
      open = { label: words.transaction.aborted, openLabel: words.transaction.open, covers: ['database', 'agent'], steps: [] };
      rows.push(open);
    }
    const button = crashButton?.(scene);
    const steps = stepsAt(run, scene, words).map(
      (step): RefundStep => ({ ...step, scene, control: button ? { on: 'agent', button } : undefined }),
    );
    if (event === 'crashed') open = undefined;
    (open?.steps ?? rows).push(...steps);
    if (open && event === 'commit') open.label = words.transaction.committed;
    if (event === 'commit') open = undefined;
  }
  const states = { database: words.noRecord, agent: words.attempt(1), bank: `${BAHT}${paymentsAt(run, 0).paid}` };
  const actors = (['database', 'agent', 'bank'] as const).map((id) => ({ id, name: words[id], icon: id, state: states[id] }));
  return { title: words.title, actors, rows };
}
