// The current task in the dock, and the main lab's other styles there.
import { css, html, nothing, type TemplateResult } from 'lit';
import { castStyles } from '../../ui/cast.ts';
import { segmentStyles } from '../../ui/segments.ts';
import type { CaseStep } from './case-step.ts';
import { messageCardStyles } from './message-card.ts';
import type { LabWords } from './words.en.ts';

export const taskStyles = css`
  ${castStyles}
  ${segmentStyles}
  ${messageCardStyles}
  .lab-header {
    display: grid;
    gap: var(--space-3);
  }
  /* Screen readers still hear these. */
  .dock .messages:has(.opening) > .banner,
  .dock:has(.lab-header):has(.control-bar .option) .task b,
  .dock .guide:not(:has(.task > p:not(.unseen))) {
    position: absolute;
    width: 1px;
    height: 1px;
    overflow: hidden;
    clip-path: inset(50%);
  }
  .dock .messages:lang(en) {
    line-height: 1.45;
  }
  .task {
    position: relative;
    outline: none;
  }
  .dock:not(:has(.lab-header)) .banner:is(.good, .held) + .guide .task {
    margin-block-start: var(--space-1);
  }
  .task p {
    margin: 0;
  }
  /* On a phone, the forward button, Hold in DLQ and Redrive share one row. */
  @container (width < 560px) {
    .dock .control-bar [data-forward] + .own {
      flex: 0 1 auto;
      align-items: stretch;
      align-self: stretch;
      order: 0;
    }
    .dock .control-bar [data-forward] + .own button {
      padding-inline: var(--space-2);
      font-size: 0.85rem;
    }
    /* Free play's five moves keep their places, with or without a forward button. */
    .dock .control-bar .own:has(> :nth-child(5)) {
      flex: 1 0 100%;
      & button {
        display: inline-flex;
        flex: 1 1 0;
        min-width: min-content;
        padding: 0 var(--space-1);
        font-size: var(--text-sm);
        line-height: 1.4;
      }
    }
    .dock:has(.lab-header) .control-bar .own:has(> :nth-child(5)) button {
      flex-basis: 30%;
      &:nth-child(-n + 2) {
        flex-basis: 45%;
      }
    }
  }
`;

/** The live region stays when there is no task, because a new one would not be announced. It takes the focus before any option. */
export function taskLine({ task, why, isOpening, evidence, options, due }: CaseStep, words: LabWords): TemplateResult {
  const [title, ...sentences] = task ?? [];
  const line = html`<div class="task ${isOpening ? 'opening' : ''}" role="group" tabindex="-1" ?data-refocus=${options} aria-label=${words.guide.title}>
    ${task?.length ? html`<p><b>${title}</b> ${[...sentences, why].join(' ')}</p>` : nothing}
    ${evidence ? html`<p class="unseen">${evidence.spoken}. ${due}</p>` : nothing}
    ${options ? html`<p class="unseen">${due}</p>` : nothing}
  </div>`;
  return html`<div class="guide" aria-live="polite" aria-atomic="true">${task ? line : nothing}</div>`;
}
