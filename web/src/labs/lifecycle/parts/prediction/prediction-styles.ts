// A prediction in a compact lab. It lies over the diagram, so that the lab keeps its height and the gates keep their labels.
import { type CSSResult, css } from 'lit';

export const predictionStyles: CSSResult = css`
  .compact .stage:has(.question) {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    & > .scene {
      grid-area: 1 / 1;
      align-self: end;
      visibility: hidden;
    }
    & > :has(> .question) {
      z-index: 1;
      grid-area: 1 / 1;
      align-self: center;
    }
  }
  /* The wide diagram's gates are the headings of the inputs below them. */
  .compact .wide-stage:has(.question) {
    & .checkpoint.redrive {
      visibility: visible;
    }
    & > :has(> .question) {
      margin-block-end: 3.5rem;
    }
  }
  .compact .narrow-stage:has(.question) {
    & > :has(> .question) {
      grid-row: 1 / span 2;
    }
    & > .counters {
      grid-area: 2 / 1;
      visibility: hidden;
    }
  }
  .compact .question {
    gap: var(--space-1);
    padding: 0;
    font-size: 0.8rem;
    line-height: 1.4;
    border: 0;
    & h3 {
      font-size: var(--text-md);
    }
    & .note {
      display: none;
    }
    & .buttons {
      display: flex;
      gap: 0.2rem;
      align-items: stretch;
    }
    & button {
      flex: 1 1 auto;
      padding: 0.1rem 0.3rem;
    }
    & code {
      display: block;
      font-size: 0.75rem;
    }
  }
`;
