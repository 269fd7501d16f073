// What every lab looks like: cards, headings, notes, codes; every colour is a token.
import { css } from 'lit';

/** A choice, in the header and in every lab. */
export const selectStyles = css`
  select {
    max-width: 100%;
    min-height: 44px;
    padding-inline: 0.6rem;
    font: inherit;
    color: inherit;
    background: var(--card);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-control);
  }
`;

export const base = css`
  :host {
    display: block;
    container-type: inline-size;
  }
  .lab {
    display: grid;
    gap: var(--space-4);
    align-content: start;
    grid-template-columns: minmax(0, 1fr);
  }
  .card {
    background: var(--card);
    border: 1px solid var(--line);
    border-radius: var(--radius-card);
    box-shadow: var(--shadow);
    padding: clamp(0.75rem, 2.5vw, 1.25rem);
    min-width: 0;
    margin: 0;
    /* A step lays out and paints only the cards that it changes. */
    contain: layout;
    isolation: isolate;
  }
  h2 {
    font-size: 1.05rem;
    margin: 0;
  }
  h3 {
    font-size: 1rem;
    margin: 0;
  }
  code {
    font-family: var(--mono);
    font-size: 0.84em;
  }
  .note {
    color: var(--ink-soft);
    font-size: 0.9rem;
    margin: 0;
  }
  .problem {
    margin: 0;
    color: var(--held-ink);
    font-size: var(--text-md);
  }
  .changed {
    color: var(--held-ink);
    font-weight: 700;
  }
  .same {
    color: var(--pass);
  }
  summary {
    list-style: none;
  }
  /* Drawn: a sign that the page's font lacks costs a search through all that are installed. */
  summary::before {
    content: '';
    display: inline-block;
    width: 0.5em;
    height: 0.65em;
    margin-inline-end: 0.5rem;
    background: currentColor;
    clip-path: polygon(0 0, 100% 50%, 0 100%);
    forced-color-adjust: none;
  }
  [open] > summary::before {
    rotate: 90deg;
  }
  .unseen {
    position: absolute;
    width: 1px;
    height: 1px;
    overflow: hidden;
    clip-path: inset(50%);
    white-space: nowrap;
  }
  @media print {
    .card {
      border: 0;
      box-shadow: none;
      break-inside: avoid;
    }
  }
`;
