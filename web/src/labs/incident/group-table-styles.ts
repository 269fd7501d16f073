// The styles of the table of groups.
import { css } from 'lit';

export const groupTableStyles = css`
  .groups table {
    width: 100%;
    font-size: var(--text-sm);
    line-height: 1.4;
    border-collapse: collapse;
  }
  .groups table:lang(th) {
    line-height: 1.6;
  }
  .groups :is(th, td) {
    padding: 0 var(--space-2);
    text-align: start;
  }
  .groups thead,
  .groups .failed-again th {
    font-size: var(--text-xs);
    color: var(--ink-soft);
  }
  .groups .failed-again th {
    padding-block-start: var(--space-2);
    color: var(--held-ink);
  }
  .group {
    border-block-start: 1px solid var(--line);
    cursor: pointer;
  }
  .group:hover {
    background: var(--page);
  }
  .group.selected {
    background: var(--hand-soft);
  }
  .group.open {
    box-shadow: inset -4px 0 var(--hand);
  }
  .group button {
    padding: 0;
    font-weight: 600;
    text-align: start;
    white-space: nowrap;
    background: none;
    border: 0;
  }
  .groups .select {
    width: 44px;
    padding: 0;
  }
  .select .check {
    display: flex;
    justify-content: center;
  }
  .workspace .check input {
    width: 1.1rem;
    height: 1.1rem;
    accent-color: var(--hand);
  }
  .groups .count {
    text-align: end;
    font-variant-numeric: tabular-nums;
  }
  .group .undecided {
    color: var(--ink-soft);
  }
  .group .ttl {
    display: block;
    font-weight: 600;
    color: var(--held-ink);
  }
  .groups .label {
    display: none;
    color: var(--ink-soft);
  }
  .table-options {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--space-4);
    padding-inline: var(--space-2);
    font-size: var(--text-sm);
    border-block-start: 1px solid var(--line);
  }
  .table-options .check {
    gap: var(--space-2);
  }
  /* Beside the evidence, a row has two lines: the error is under the type, and more than two facts are stacked in pairs. */
  @container (50rem <= width < 75rem) {
    .groups table {
      display: grid;
      grid-template-columns: 44px repeat(var(--columns, 5), auto);
    }
    .groups [data-facts='0'] {
      --columns: 3;
    }
    .groups [data-facts='1'] {
      --columns: 4;
    }
    .groups :is(thead, tbody, tr) {
      display: grid;
      grid-template-columns: subgrid;
      grid-column: 1 / -1;
    }
    .groups tr {
      grid-template-rows: auto auto;
      grid-auto-flow: column;
      align-items: center;
      padding-block: var(--space-1);
    }
    .groups tr > :is(th, td) {
      grid-row: span 2;
      padding-inline: 0 var(--space-2);
    }
    .groups tr > .select {
      margin-block: calc(-1 * var(--space-1));
      padding: 0;
    }
    .groups tr > .count {
      padding-inline-end: var(--space-3);
    }
    .groups tr > :is(.type, .error),
    .groups :is([data-facts='3'], [data-facts='4']) .fact {
      grid-row: span 1;
    }
    .groups .failed-again th {
      grid-column: 1 / -1;
      padding-inline: var(--space-3);
    }
    .group button {
      position: relative;
      display: block;
      margin-block: -4px calc(1lh - 40px);
      padding-block: 4px calc(40px - 1lh);
    }
  }
  /* Each row becomes a card of two or three lines, whose cells carry their own labels. */
  @container (width < 600px) {
    .groups :is(table, thead, tbody, tr, th) {
      display: block;
    }
    .groups thead th:not(.select) {
      display: none;
    }
    .groups .select-all {
      width: fit-content;
      padding-inline-start: 13px;
    }
    .groups .group {
      position: relative;
      display: flex;
      flex-wrap: wrap;
      gap: 0 var(--space-3);
      padding: var(--space-2) var(--space-6) var(--space-2) 44px;
    }
    .groups .group > * {
      order: 3;
      padding: 0;
    }
    .groups .group > :is(th, .count, .decision) {
      order: 1;
    }
    .group .select {
      position: absolute;
      inset: 0 auto 0 0;
      display: grid;
    }
    .group button {
      margin-block: -12px;
    }
    .group .decision {
      flex: 1;
      text-align: end;
    }
    .group::before {
      content: '';
      order: 2;
      width: 100%;
    }
    /* A chevron: the row leads to its evidence. */
    .group::after {
      content: '';
      position: absolute;
      inset: calc(50% - 4px) 0.6rem auto auto;
      padding: 3px;
      border: solid var(--hand);
      border-width: 2px 2px 0 0;
      rotate: 45deg;
    }
    .groups .label {
      display: inline;
    }
  }
`;
