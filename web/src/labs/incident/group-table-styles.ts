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
  tr.group {
    border-block-start: 1px solid var(--line);
    cursor: pointer;
  }
  tr.group:hover {
    background: var(--page);
  }
  tr.group.selected {
    background: var(--hand-soft);
  }
  tr.group.open {
    box-shadow: inset -4px 0 var(--hand);
  }
  tr.group button {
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
  tr.group .undecided {
    color: var(--ink-soft);
  }
  tr.group .ttl {
    display: block;
    font-weight: 600;
    color: var(--held-ink);
  }
  .groups thead {
    position: sticky;
    top: calc(-1 * var(--pinned-inset, 0px));
    z-index: 1;
    background: var(--card);
  }
  .group code {
    font-size: var(--text-xs);
    font-weight: 400;
    color: var(--ink-soft);
  }
  .fact code {
    display: block;
    line-height: 1.2;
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
  @container (width < 75rem) {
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
    tr.group button {
      position: relative;
      display: block;
      margin-block: -4px calc(1lh - 40px);
      padding-block: 4px calc(40px - 1lh);
    }
  }
`;
