// The styles of the table of groups.
import { css } from 'lit';

export const groupTableStyles = css`
  .groups table {
    width: 100%;
    font-size: 0.85rem;
    line-height: 1.4;
    border-collapse: collapse;
  }
  .groups table:lang(th) {
    line-height: 1.6;
  }
  .groups :is(th, td) {
    padding: 0 0.4rem;
    text-align: start;
  }
  .groups thead,
  .groups .failed-again th {
    font-size: 0.8rem;
    color: var(--ink-soft);
  }
  .groups .failed-again th {
    padding-block-start: 0.6rem;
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
    background: color-mix(in srgb, var(--hand) 12%, var(--card));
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
    gap: 0 1rem;
    padding-inline: 0.4rem;
    font-size: 0.85rem;
    border-block-start: 1px solid var(--line);
  }
  .table-options .check {
    gap: 0.4rem;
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
      gap: 0 0.7rem;
      padding: 0.5rem 1.4rem 0.4rem 44px;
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
