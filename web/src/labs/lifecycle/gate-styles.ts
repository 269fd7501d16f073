// The gate cards: rows in a narrow space, and a grid below the wide diagram.
import { css } from 'lit';

export const gateStyles = css`
  .gates,
  .gates ol {
    display: grid;
    gap: var(--space-2);
    align-content: start;
    margin: 0;
    padding: 0;
    list-style: none;
  }
  .gate {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-1) var(--space-2);
    align-items: center;
    box-sizing: border-box;
    padding: var(--space-1) var(--space-2);
    background: var(--card);
    border: 1.5px solid transparent;
    border-radius: var(--radius-card);
    box-shadow: var(--shadow);
    contain: layout;
  }
  .gate p {
    display: grid;
    flex: 1 1 8rem;
    grid-template-columns: auto minmax(0, 1fr) auto;
    column-gap: var(--space-1);
    align-content: start;
    align-items: center;
    margin: 0;
    line-height: 1.6;
  }
  .gate b {
    font-size: 0.875rem;
  }
  .gate small {
    grid-column: 1 / -1;
    font-size: var(--text-xs);
    color: var(--ink-soft);
    overflow-wrap: anywhere;
  }
  .gate .verdict {
    display: flex;
    border-radius: 50%;
  }
  .gate.passes .verdict {
    color: var(--pass);
  }
  .gate.fails .verdict {
    color: var(--card);
    background: var(--held);
  }
  .gate.fails small {
    color: var(--held-ink);
  }
  .gate.decides {
    border-color: var(--held);
  }
  .gate.pointed {
    outline: 2px solid var(--focus);
  }
  .gate .would-refuse {
    font-weight: 600;
  }
  .idle .gate:not(:hover, :focus-within, .fails) {
    --hand: var(--ink-soft);
    color: var(--ink-soft);
    background: none;
    border-color: var(--line);
    box-shadow: none;
  }
  .inputs {
    display: flex;
    gap: var(--space-1);
    align-items: center;
    &:not(:has(*)) {
      display: none;
    }
    & .segments {
      flex: auto;
      font-size: var(--text-xs);
    }
    & .segments label {
      padding-inline: var(--space-1);
    }
    & button {
      display: grid;
      place-items: center;
      padding: 0;
      font-size: var(--text-sm);
      color: var(--hand);
      border: 1px solid var(--idle);
    }
    & [type='range'] {
      flex: auto;
      width: 5.5rem;
      height: 44px;
      margin: 0;
      accent-color: var(--hand);
    }
  }
  .reading {
    min-width: 2ch;
    font-size: var(--text-sm);
    color: var(--hand);
  }
  .gate-notes {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2) var(--space-4);
    align-items: center;
    & .note {
      flex: 1 1 12rem;
      font-size: var(--text-sm);
    }
  }
  /* The card with the focus stays, also when its gate is no longer in question. */
  .folded :is(.gate:not([data-in-view], :focus-within), .gate-notes),
  .full .folded:not(:has([data-in-view]), :focus-within) {
    display: none;
  }
  /* An exercise keeps every gate that the learner can change. */
  .run:not(.full) .folded .gate:has(.inputs > *) {
    display: flex;
  }
  .all-gates {
    display: flex;
    flex: none;
    align-items: center;
    padding: 0 var(--space-1);
    font-size: var(--text-sm);
    font-weight: 600;
    color: var(--focus);
    background: none;
    border: 0;
    &[aria-expanded='true'] svg {
      rotate: 180deg;
    }
  }
  @container (width < 600px) {
    .inputs:lang(th) .segments label {
      padding-inline: 0.4rem;
    }
    /* An exercise's few controls come first. */
    .run:not(.full, .tiled) .gate:has(.inputs > *) {
      order: -1;
    }
  }
  @container (width >= 600px) {
    .board:not(.columns) .gates {
      grid-template-columns: repeat(3, minmax(0, 1fr));
      & ol {
        display: contents;
      }
      & .gate {
        align-content: space-between;
        padding: var(--space-2);
      }
      & .gate > * {
        flex-basis: 100%;
      }
      & .gate-notes {
        grid-column: 1 / -1;
      }
    }
  }
  @container (width >= 800px) {
    .board:not(.columns) .gates {
      grid-template-columns: repeat(4, minmax(0, 1fr));
      /* The five final gates leave three places to their explanation. */
      &.final .gate-notes {
        order: -1;
        grid-column: span 3;
        padding-inline: var(--space-2);
      }
      &:not(.final) .gate-notes {
        margin-block-start: var(--space-2);
      }
    }
    .full .gate {
      min-height: 7rem;
    }
  }
  @container (width >= 900px) {
    .board:not(.columns) .gates .gate {
      padding-inline: var(--space-3);
      & b {
        font-size: var(--text-md);
      }
      & :is(small, .segments) {
        font-size: var(--text-sm);
      }
    }
  }
`;
