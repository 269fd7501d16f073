// The current task in the dock, and the main lab's other styles there.
import { css, html, nothing, type TemplateResult } from 'lit';
import { gateIcon } from '../../ui/gate-signs.ts';
import { icon } from '../../ui/icon.ts';
import type { CaseStep } from './case-step.ts';
import type { LabWords } from './words.en.ts';

export const taskStyles = css`
  .dock .messages:lang(en) {
    line-height: 1.45;
  }
  .task {
    position: relative;
    outline: none;
  }
  .task p {
    margin: 0;
  }
  .task b {
    color: var(--focus);
  }
  .task svg {
    margin-inline-end: 0.35rem;
    padding: 2px;
    vertical-align: -5px;
    color: var(--card);
    background: var(--focus);
    border-radius: 50%;
  }
  /* On a phone, the forward button, Hold in DLQ and Redrive share one row. */
  @container (width < 560px) {
    .dock .control-bar [data-forward] + .own {
      flex: 0 1 auto;
      order: 0;
    }
    .dock .control-bar [data-forward] + .own button {
      padding-inline: 0.35rem;
      font-size: 0.85rem;
    }
  }
`;

/** The live region stays when there is no task, because a new one would not be announced. It takes the focus before any option. */
export function taskLine({ task, why, gate, evidence, options, due }: CaseStep, words: LabWords): TemplateResult {
  const [title, ...sentences] = task ?? [];
  const line = html`<div class="task" role="group" tabindex="-1" ?data-refocus=${options} aria-label=${words.guide.title}>
    <p>${gate ? icon(gateIcon(gate)) : nothing}<b>${title}</b> ${[...sentences, why].join(' ')}</p>
    ${evidence ? html`<p class="unseen">${evidence.spoken}. ${due}</p>` : nothing}
    ${options ? html`<p class="unseen">${due}</p>` : nothing}
  </div>`;
  return html`<div class="guide" aria-live="polite" aria-atomic="true">${task ? line : nothing}</div>`;
}
