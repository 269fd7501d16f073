// The disclosure below a picture, with what a learner opens on request: settings, further charts, metrics and playback.
import { css, html, type TemplateResult } from 'lit';
import type { Text } from '../text/en.ts';

export const experimentStyles = css`
  /* When it opens, the end of the picture that it controls stays in view. */
  .experiment {
    scroll-margin-block-start: 40cqh;
  }
  .experiment > summary {
    width: fit-content;
    min-height: 44px;
    font-weight: 600;
    color: var(--focus);
    cursor: pointer;
    align-content: center;
  }
`;

interface ExperimentState {
  /** For a lab that opens it for a link, or computes its content only once it is open. */
  isOpen: boolean;
  onToggle(isOpen: boolean): void;
}

export const experiment = (content: unknown, text: Text, state?: ExperimentState): TemplateResult =>
  html`<details class="experiment" ?open=${state?.isOpen} @toggle=${({ target }: Event) => state?.onToggle((target as HTMLDetailsElement).open)}>
    <summary>${text.experiment}</summary>
    <div class="lab">${content}</div>
  </details>`;
