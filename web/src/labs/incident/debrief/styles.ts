// The debrief's layout.
import { css } from 'lit';

export const debriefStyles = css`
  .debrief {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
    align-content: start;
  }
  .card {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-2);
    align-content: start;
  }
  p,
  ul,
  ol,
  dl,
  dd {
    margin: 0;
  }
  ul {
    padding: 0;
    list-style: none;
  }
  a {
    display: inline-block;
    align-content: center;
    min-height: 44px;
    color: inherit;
  }
  a:focus-visible {
    outline: 3px solid var(--focus);
    outline-offset: 2px;
  }
  .label {
    font-weight: 600;
    color: var(--ink-soft);
  }
  .criteria {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-1) var(--space-6);
    font-size: var(--text-md);
  }
  .criteria li {
    display: flex;
    gap: var(--space-2);
  }
  .criteria svg {
    flex: none;
    height: 1lh;
    color: var(--held);
  }
  .criteria .met svg {
    color: var(--pass);
  }
  dd {
    margin-block-end: var(--space-2);
    padding: var(--space-1) var(--space-2);
    background: var(--page);
    border-radius: var(--radius-small);
  }
  dd.harm {
    background: var(--held-soft);
  }
  .finding {
    border-block-start: 1px solid var(--line);
  }
  .finding[open] {
    padding-block-end: var(--space-3);
  }
  .finding > summary {
    display: flex;
    align-items: center;
    min-height: 44px;
    font-weight: 700;
    color: var(--held-ink);
    cursor: pointer;
  }
  summary::before {
    flex: none;
  }
  .finding > p,
  .appendix details > :not(summary) {
    margin-block-end: var(--space-2);
  }
  .cases {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 26rem), 1fr));
    gap: var(--space-3) var(--space-6);
  }
  .cases > li {
    padding-inline-start: var(--space-3);
    border-inline-start: 3px solid var(--line);
  }
  .advice {
    margin-block-end: var(--space-2);
    padding-inline-start: var(--space-6);
  }
  .finding,
  .complications,
  .steps,
  dl,
  table {
    font-size: var(--text-md);
  }
  .remarks,
  .complications {
    display: grid;
    gap: var(--space-2);
  }
  .appendix {
    gap: 0;
  }
  .steps {
    padding: 0;
    list-style: none;
  }
  time {
    color: var(--ink-soft);
    font-variant-numeric: tabular-nums;
  }
  table {
    width: 100%;
    border-collapse: collapse;
    font-variant-numeric: tabular-nums;
  }
  th,
  td {
    padding: var(--space-1) var(--space-1);
    font-weight: 400;
    text-align: end;
  }
  caption,
  th:first-child {
    text-align: start;
  }
  thead th {
    font-size: var(--text-xs);
    font-weight: 600;
    color: var(--ink-soft);
  }
  tbody tr {
    border-block-start: 1px solid var(--line);
  }
  .own {
    background: var(--page);
  }
  .own :is(th, td),
  td.changed {
    font-weight: 700;
  }
  .truth code {
    display: block;
    color: var(--ink-soft);
  }
  pre,
  .example [lang] {
    font: 0.8rem / 1.6 var(--mono);
    overflow-wrap: anywhere;
  }
  pre {
    white-space: pre-wrap;
  }
  /* Six columns do not fit a phone: each strategy's name gets a line of its own, above its numbers. */
  @container (width < 560px) {
    .comparison tr {
      display: flex;
      flex-wrap: wrap;
      align-items: center;
      padding-block: var(--space-1);
    }
    .comparison :is(th, td) {
      flex: 1 1 15%;
      min-width: 0;
      padding: 0;
      font-size: var(--text-sm);
      text-align: center;
    }
    .comparison thead th {
      font-size: 0.7rem;
    }
    .comparison th:first-child {
      flex-basis: 100%;
      font-weight: 600;
      text-align: start;
    }
  }
`;
