// The layout of the triage cases.
import { css } from 'lit';
import { handInStyles } from '../../ui/exercise/hand-in.ts';
import { shellStyles } from '../../ui/shell/shell-styles.ts';
import { compactToolStyles } from '../../ui/shell/tool-styles.ts';

/** The question after Hold, which is part of the dock. */
export const questionStyles = css`
  .which-gate {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(max(6.5rem, 22%), 1fr));
    gap: 0.3rem;
  }
  .which-gate h2 {
    grid-column: 1 / -1;
    margin: 0;
    font-size: 1rem;
    outline: none;
  }
  .which-gate button {
    display: flex;
    gap: 0.3rem;
    align-items: center;
    padding: 0 0.3rem;
    font-size: 0.8rem;
    line-height: 1.4;
  }
  .answers .which-gate {
    grid-template-columns: 1fr 1fr;
    gap: var(--space-2);
  }
  .which-gate svg {
    flex: none;
  }
`;

const caseStyles = css`
  .panels {
    display: flex;
    flex-wrap: wrap;
    gap: 0.75rem;
  }
  .panels > * {
    flex: 1 1 18rem;
  }
  .panels > .dock {
    flex-basis: 100%;
  }
  /* Below the panels once they share a row. */
  @container (width >= 62rem) {
    .panels > .dock {
      order: 1;
    }
  }
  .compact > .dock {
    margin-block: var(--space-2);
  }
  .panels > .case {
    flex-grow: 3;
  }
  .card {
    display: flex;
    flex-direction: column;
    gap: 0.4rem;
    padding: 0.75rem 1rem;
    font-size: 0.95rem;
  }
  .card :is(h4, p, ul, ol, dl, dd, figure, pre) {
    margin: 0;
  }
  .more h3 {
    display: none;
  }
  .case ul {
    padding-inline-start: 1.2rem;
  }
  .lesson {
    padding: 0.5rem 0.75rem;
    background: var(--page);
    border-radius: 8px;
  }
  pre {
    padding: 0.5rem;
    font: 0.8rem / 1.45 var(--mono);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
    background: var(--page);
    border-radius: 8px;
  }
  :is(pre, h3, a):focus-visible {
    outline: 3px solid var(--focus);
    outline-offset: 2px;
  }
  .export pre {
    max-height: 19rem;
    overflow-y: auto;
  }
  .export dl {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 0 0.75rem;
    font-size: 0.85rem;
    overflow-wrap: anywhere;
  }
  .gates ol {
    padding: 0;
    list-style: none;
  }
  .gates li {
    display: grid;
    grid-template-columns: auto 1fr auto;
    gap: 0 0.5rem;
    align-items: center;
    min-height: 2.4rem;
    padding: 0.15rem 0.4rem;
    font-size: 0.9rem;
    border-block-start: 1px solid var(--line);
  }
  .gates small {
    grid-column: 2 / -1;
    color: var(--ink-soft);
  }
  [data-status='passes'] :is(svg, span) {
    color: var(--pass);
  }
  [data-status='fails'],
  [data-status='unknown'] {
    color: var(--held-ink);
    background: var(--held-soft);
  }
  .triage {
    display: flex;
    align-items: center;
    width: fit-content;
    min-height: 44px;
    color: var(--focus);
  }
`;

export const styles = [...shellStyles, compactToolStyles, handInStyles, questionStyles, caseStyles];
