// The top of a decision's picture: the one number that a customer feels.
import { css, html, nothing, type TemplateResult } from 'lit';
import { type Player, playerStyles } from '../picture/player.ts';
import { keepInView } from '../shell/stop-layout.ts';
import type { Text } from '../text/en.ts';
import { causeStyles } from './cause.ts';

export const headlineStyles = css`
  ${playerStyles}
  ${causeStyles}
  /* On a laptop the card fills the stage from its first frame: the headline, the drawing, and one row of controls. */
  .card:not(.sequence-card):has(> .headline) {
    --drawing-height: calc(var(--picture-height, 0px) - 8.375rem);
    box-sizing: border-box;
    align-content: start;
    min-height: var(--picture-height, 0px);
    row-gap: var(--space-1);
  }
  .headline {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    column-gap: var(--space-2);
    align-items: center;
    flex: none;
    min-height: 44px;
    line-height: 1.45;
    scroll-margin-top: 2rem;
  }
  /* A low window scrolls the drawing beneath its number. */
  @media (height < 420px) {
    .card > .headline {
      position: sticky;
      top: calc(-1 * var(--space-2));
      z-index: 3;
      background: var(--card);
    }
  }
  .headline :is(h3, p) {
    margin: 0;
  }
  .headline h3 {
    grid-area: 1 / 2;
    align-self: end;
    font-size: clamp(var(--text-sm), 2cqi, var(--text-md));
    font-weight: 600;
  }
  .headline .caption {
    grid-area: 2 / 2;
    align-self: start;
  }
  .headline :is(.caption, small) {
    font-size: clamp(var(--text-xs), 2cqi, var(--text-sm));
    color: var(--ink-soft);
  }
  .headline .figure {
    display: grid;
    grid-area: 1 / 1 / 3;
    padding-inline-end: var(--space-1);
    white-space: nowrap;
  }
  .headline .figure > b {
    font-size: clamp(1.375rem, 4cqi, var(--text-figure));
    font-variant-numeric: tabular-nums;
    line-height: 1.2;
  }
  .headline .replay {
    grid-area: 1 / 3 / 3;
  }
  .headline [data-tone='bad'] {
    color: var(--held);
  }
  .headline [data-tone='partial'] {
    color: var(--aside);
  }
  .headline [data-tone='good'] {
    color: var(--pass);
  }
`;

export interface Figure {
  label: string;
  value: string;
  /** None for a value that is fine by itself, in a run that fails in another way. */
  tone?: 'good' | 'partial' | 'bad' | undefined;
}

export interface Headline extends Figure {
  /** The design that ran. */
  caption: string;
  /** The value without a fix, while an option is shown. */
  was?: string | undefined;
  /** A second count, where a wrong option wins on the first. */
  also?: Figure | undefined;
  /** False above a picture that is too tall to share a phone's window with it. */
  isKeptInView?: boolean;
}

export const headline = ({ label, value, tone, caption, was, also, isKeptInView }: Headline, text: Text, player?: Player): TemplateResult =>
  html`<div class="headline" ${keepInView(isKeptInView)}>
    <h3>${label}</h3>
    <p class="figure" aria-hidden=${player?.isPlaying || nothing}>
      <b data-tone=${tone ?? nothing}>${value}</b>
      ${also ? html`<small>${also.label} <b data-tone=${also.tone ?? nothing}>${also.value}</b></small>` : nothing}
    </p>
    <p class="caption">${caption}${was === undefined ? nothing : ` (${text.decision.was(was)})`}</p>
    ${player?.replayButton(text)}
  </div>`;
