// The top of a decision's picture: the one number that a customer feels.
import { css, html, nothing, type TemplateResult } from 'lit';
import { keepInView } from '../stop-layout.ts';
import type { Text } from '../text/en.ts';
import { snippetStyles } from './snippet.ts';

export const headlineStyles = css`
  ${snippetStyles}
  .headline {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    column-gap: var(--space-3);
    align-items: center;
    scroll-margin-top: 2rem;
  }
  .headline :is(h3, p) {
    margin: 0;
  }
  .headline h3 {
    font-size: 1rem;
  }
  .headline .caption {
    grid-column: 1 / -1;
  }
  .headline .caption,
  .headline small {
    font-size: var(--text-sm);
    color: var(--ink-soft);
  }
  .headline .figure {
    display: grid;
    justify-items: end;
    white-space: nowrap;
  }
  .headline .figure > b {
    font-size: 1.6rem;
    line-height: 1.2;
  }
  .headline [data-tone='bad'] {
    color: var(--held);
  }
  .headline [data-tone='good'] {
    color: var(--pass);
  }
`;

export interface Figure {
  label: string;
  value: string;
  /** None for a value that is fine by itself, in a run that fails in another way. */
  tone?: 'good' | 'bad' | undefined;
}

export interface Headline extends Figure {
  /** The design that ran. */
  caption: string;
  /** The value without a fix, while an option is shown. */
  was?: string | undefined;
  /** A second count, where a wrong option wins on the first. */
  also?: Figure | undefined;
}

export const headline = ({ label, value, tone, caption, was, also }: Headline, text: Text): TemplateResult =>
  html`<div class="headline" ${keepInView()}>
    <h3>${label}</h3>
    <p class="figure">
      <b data-tone=${tone ?? nothing}>${value}</b>
      ${also ? html`<small>${also.label} <b data-tone=${also.tone ?? nothing}>${also.value}</b></small>` : nothing}
    </p>
    <p class="caption">${caption}${was === undefined ? nothing : ` (${text.decision.was(was)})`}</p>
  </div>`;
