// The disclosure below a picture, with what a learner opens on request: settings, further charts, metrics and playback.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { Text } from '../text/en.ts';

export const experimentStyles = css`
  /* When it opens, the end of the picture that it controls stays in view. */
  .experiment {
    scroll-margin-block-start: 30cqh;
  }
  details[data-linked]:not([open]) {
    display: none;
  }
  :is(.experiment, [data-linked]) > summary {
    width: fit-content;
    min-height: 44px;
    font-weight: 600;
    color: var(--focus);
    cursor: pointer;
    align-content: center;
  }
`;

export interface FoldState {
  /** For a lab that opens it for a link, or computes its content only once it is open. */
  isOpen: boolean;
  onToggle(isOpen: boolean): void;
  /** A decision's story has the link that opens it, so it is hidden while it is closed. */
  isLinked?: boolean;
}

/** A linked fold disappears with its summary, which has the focus. */
const focusLab = ({ currentTarget }: Event): void =>
  (((currentTarget as Element).getRootNode() as ShadowRoot).host as HTMLElement).focus({ preventScroll: true });

export const disclosure = (name: string, title: string, content: unknown, state?: FoldState): TemplateResult =>
  html`<details class=${name} ?open=${state?.isOpen} ?data-linked=${state?.isLinked} @toggle=${({ target }: Event) => state?.onToggle((target as HTMLDetailsElement).open)}>
    <summary @click=${state?.isLinked ? focusLab : nothing}>${title}</summary>
    <div class="lab">${content}</div>
  </details>`;

export const experiment = (content: unknown, text: Text, state?: FoldState): TemplateResult =>
  disclosure('experiment', text.experiment, content, state);
