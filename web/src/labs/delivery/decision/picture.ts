// The styles of the delivery lab's decisions, and the picture of the race: two workers' steps in the order that they ran.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { OverlapView, Scene } from '../../../core/types/delivery.ts';
import { headlineStyles } from '../../../ui/decision/headline.ts';
import { decisionStyles } from '../../../ui/decision/styles.ts';
import { keepInView } from '../../../ui/stop-layout.ts';
import { workerName } from '../two-workers/picture.ts';
import type { WorkersText } from '../two-workers/words.en.ts';
import { money } from '../wording.ts';
import type { Balance, DecisionText } from './words.en.ts';

const own = css`
  .card.decision {
    display: grid;
    grid-template-columns: minmax(0, 62rem);
    gap: 0.3rem;
    justify-content: center;
  }
  .decision .stage {
    padding: 0;
    border: 0;
  }
  .decision .lane h3 {
    display: none;
  }
  .cause,
  .race td > span {
    display: block;
    margin: 0;
    padding: 0 0.3rem;
    text-align: center;
    background: var(--page);
    border: 1px solid;
    border-radius: 8px;
  }
  .decision :is(.cause, td > span).held {
    font-weight: 700;
    color: var(--held-ink);
    background: var(--held-soft);
  }
  .decision :is(.cause, td > span).good {
    font-weight: 700;
    color: var(--pass);
    background: var(--pass-soft);
  }
  .race {
    width: 100%;
    font-size: clamp(0.8rem, 2cqi, 1rem);
    table-layout: fixed;
    border-spacing: 0;
  }
  .race td {
    padding: clamp(2px, 0.4cqi, 5px) 2%;
    background: linear-gradient(var(--idle) 0 0) center / 2px 100% no-repeat;
  }
  .race tr > :nth-child(2) {
    width: 17%;
    text-align: center;
    background: none;
  }
`;

export const decisionPictureStyles = [decisionStyles, headlineStyles, own];

export const balanceOf = ({ balance, expected_balance }: Scene): Balance => ({
  balance: money(balance),
  expected: money(expected_balance),
});

/** The last step of a state, unless it is routine. */
function lastStep({ trace, steps, shared }: OverlapView, before: Scene): keyof DecisionText['did'] | undefined {
  const { at = 0, result, message } = trace.at(-1) ?? {};
  const { step, code = '' } = steps[at] ?? {};
  if (step === 'fetch') return result === 'redelivered' ? 'duplicate' : message === 1 ? 'receive' : undefined;
  if (step === 'look_up') return 'check';
  if (step === 'record') return result === 'skipped' ? 'skip' : 'insert';
  if (step !== 'apply') return undefined;
  if (code.includes('+')) return before.balance > 0 ? 'payAgain' : 'pay';
  return shared.balance < before.balance ? 'overwrite' : message === 1 ? 'write' : 'writeNewer';
}

const TONES: Record<string, string> = { payAgain: 'held', overwrite: 'held', skip: 'good' };

/** `states` has the start, and the state after each step. */
export function race(states: OverlapView[], words: DecisionText, workers: WorkersText): TemplateResult {
  const rows = states.map((state, index) => {
    const before = states[index - 1]?.shared;
    const did = before && lastStep(state, before);
    if (!did) return nothing;
    const { balance } = state.shared;
    const tone = TONES[did] ?? '';
    const cell = (worker: number) =>
      html`<td>${state.trace.at(-1)?.worker === worker ? html`<span class=${tone}>${words.did[did]}</span>` : nothing}</td>`;
    return html`<tr>${cell(0)}<td>${balance === before.balance ? nothing : html`<span class=${tone}>${money(balance)}</span>`}</td>${cell(1)}</tr>`;
  });
  const names = [workers.worker(workerName(0)), words.balance, workers.worker(workerName(1))];
  return html`<table class="race" aria-label=${workers.table} ${keepInView()}>
    <thead><tr>${names.map((name) => html`<th scope="col">${name}</th>`)}</tr></thead>
    <tbody>${rows}</tbody>
  </table>`;
}
