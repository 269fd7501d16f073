// The decision's picture: each step of the loan, with what the crashed worker did and what the next one does.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { SceneView, ScreenView, Step, Task, WorkflowView } from '../../core/types/workflow.ts';
import { keepInView } from '../../ui/stop-layout.ts';
import type { Loan, StepAnswer, WorkflowText } from './words.en.ts';

export const recoveryStyles = css`
  .card.recovery {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.4em;
    padding: 0.5rem 0.6rem;
    font-size: clamp(0.78rem, 1.5cqi, 1rem);
    line-height: 1.35;
  }
  .recovery ol {
    display: grid;
    grid-template-columns: auto repeat(2, minmax(0, 1fr));
    gap: 3px 0.4em;
    margin: 0;
    padding: 0;
    list-style: none;
  }
  .recovery li {
    display: grid;
    grid-column: 1 / -1;
    grid-template-columns: subgrid;
  }
  .recovery li > * {
    display: grid;
    gap: 0.15em;
    place-content: center;
    justify-items: center;
    padding: 0.15em 0.3em;
    text-align: center;
    border-radius: 8px;
  }
  .recovery li > :first-child {
    justify-content: start;
    padding-inline-start: 0;
  }
  .recovery .ran {
    background: var(--pass-soft);
  }
  .recovery .skipped {
    color: var(--ink-soft);
    background: var(--page);
  }
  .recovery .harm,
  .recovery .safe {
    font-weight: 700;
    border: 2px solid;
  }
  .recovery .harm {
    color: var(--held-ink);
    background: var(--held-soft);
  }
  .recovery .safe {
    color: var(--pass);
  }
  .recovery .payout {
    border: 2px solid var(--line-strong);
  }
  .recovery strong {
    color: var(--held-ink);
  }
  .recovery .coins {
    flex-wrap: nowrap;
    font-size: 1em;
  }
  .recovery .coin {
    flex: none;
    animation: none;
  }
  .recovery > p {
    margin: 0;
    padding: 0.3em 0.6em;
    text-align: center;
    border-radius: 8px;
  }
  @container (width >= 860px) {
    .card.recovery {
      gap: 0.8em;
      padding: 0.75rem 1rem;
    }
    .recovery ol {
      grid-template: auto repeat(2, minmax(7em, auto)) / auto repeat(4, minmax(0, 1fr)) minmax(0, 2fr) minmax(0, 1.2fr);
      gap: 0.5em;
    }
    .recovery li {
      grid-area: 1 / auto / -1;
      grid-template: subgrid / minmax(0, 1fr);
    }
    .recovery li > :first-child {
      justify-content: center;
    }
  }
`;

export const loanOf = ({ outside, verdict }: WorkflowView): Loan => ({
  payouts: outside.find(({ task }) => task === 'pay_out')?.times ?? 0,
  isStuck: verdict === 'stuck',
});

const includes = (scenes: SceneView[], event: StepAnswer, task: Task): boolean =>
  scenes.some(({ answer }) => typeof answer === 'object' && answer !== null && Reflect.get(answer, event) === task);

const payment = (label: string): TemplateResult => html`<span class="coins"><span class="coin"></span> ${label}</span>`;

type Cell = [kind: string, content: unknown];

function beforeCrash({ task, is_keyed }: Step, scenes: SceneView[], { recovery: text, deed }: WorkflowText): Cell {
  if (includes(scenes, 'wrote', task) || includes(scenes, 'replayed', task)) return ['ran', `✓ ${text.saved}`];
  if (!includes(scenes, 'did', task)) return ['', text.notReached];
  const note = includes(scenes, 'marked', task) ? text.marked : is_keyed && text.tagged;
  return ['payout', html`${note ? html`<span>${note}</span>` : nothing} ${payment(deed.pay_out)} <strong>✕ ${text.crashed}</strong>`];
}

function afterCrash({ task }: Step, before: SceneView[], after: SceneView[], { recovery: text }: WorkflowText): Cell {
  const isRepeat = includes(before, 'did', task);
  if (includes(after, 'known', task)) return ['safe', text.deduplicated];
  if (includes(after, 'did', task))
    return isRepeat ? ['harm', html`<span>${text.noRecord}</span> ${payment(text.paidAgain)}`] : ['ran', `✓ ${text.saved}`];
  if (includes(after, 'replayed', task)) return ['skipped', text.replayed];
  if (includes(before, 'wrote', task)) return ['skipped', text.skipped];
  return ['harm', isRepeat ? text.blocked : text.neverRuns];
}

export function recoveryPicture({ view, scenes }: ScreenView, words: WorkflowText): TemplateResult {
  const text = words.recovery;
  const crash = scenes.findIndex(({ answer }) => answer === 'crashed');
  const [before, after] = [scenes.slice(0, crash), scenes.slice(crash)];
  const cell = (worker: string, [kind, content]: Cell) => html`<div class=${kind}><span class="unseen">${worker}:</span> ${content}</div>`;
  const row = (step: Step) =>
    html`<li data-task=${step.task} ${keepInView(step.task === 'pay_out')}>
      <b>${words.task[step.task]}</b>
      ${cell(text.first, beforeCrash(step, before, words))} ${cell(text.next, afterCrash(step, before, after, words))}
    </li>`;
  const { payouts, isStuck } = loanOf(view);
  const isSafe = view.verdict === 'done_once';
  return html`<ol role="list" aria-label=${words.picture}>
      <li aria-hidden="true"><span></span> <b>${text.first}</b> <b>${text.next}</b></li>
      ${view.process.steps.map(row)}
    </ol>
    <p class=${isSafe ? 'safe' : 'harm'}>${isSafe ? text.complete : isStuck ? text.stuck : text.overpaid(payouts)}</p>`;
}
