// The styles of a decision's options, in the site's panel or in place.
import { css } from 'lit';
import { castStyles } from '../picture/cast.ts';
import { snippetStyles } from './snippet.ts';

export const decisionStyles = css`
  ${castStyles}
  ${snippetStyles}
  .decision-options {
    display: grid;
    gap: var(--option-gap, var(--space-1)) var(--space-2);
  }
  .decision-options button {
    display: flex;
    gap: var(--space-2);
    align-items: center;
    justify-content: space-between;
    padding: 0 var(--space-3);
    font-size: var(--text-md);
    line-height: 1.3;
  }
  .decision-options button:has(.result) {
    font-weight: 400;
    color: var(--ink-soft);
    border-color: var(--line);
  }
  .decision-options button[aria-current='true'] {
    border-color: var(--line-strong);
  }
  .decision-options button[aria-current='true']:not(:has(.result)) {
    background: var(--hand-soft);
    border-color: var(--hand);
  }
  .decision-options .result {
    flex: none;
    font-size: var(--text-sm);
    color: var(--held-ink);
  }
  .decision-options .result[data-partial] {
    color: color-mix(in srgb, var(--aside) 70%, var(--ink));
  }
  .decision-links {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--space-4);
    margin-block: -0.4rem;
  }
  .decision-links button {
    padding: 0;
    font-size: 0.875rem;
    font-weight: 600;
    color: var(--hand);
    background: none;
    border: 0;
  }
  .decision-links button:is(:hover, [aria-expanded='true']) {
    text-decoration: underline;
  }
  @container (width < 560px) {
    /* A bottom panel has no height for four rows. */
    :host(:not([column])) .decision-options:has(> :nth-child(4)) {
      grid-template-columns: 1fr 1fr;
      & button {
        flex-wrap: wrap;
        gap: 0 var(--space-2);
        align-content: center;
        padding-inline: var(--space-2);
        font-size: 0.875rem;
      }
    }
    :host(:not([column])) .decision-links[data-optional] {
      display: none;
    }
  }
  :host([column]) .decision-links {
    padding-inline: var(--gutter);
  }
  .dock .messages > :is(.summary, .fix-code) {
    font-size: var(--text-md);
    white-space: pre-line;
  }
  @container (width >= 560px) {
    .decision-options {
      grid-auto-columns: 1fr;
      grid-auto-flow: column;
    }
  }
`;
