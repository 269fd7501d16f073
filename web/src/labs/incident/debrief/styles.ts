// The debrief's layout.
import { css } from 'lit';

export const debriefStyles = css`
  .debrief {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.75rem;
    align-content: start;
  }
  .card {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.5rem;
    align-content: start;
  }
  p,
  ul,
  ol {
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
  .verdict {
    border-inline-start: 6px solid var(--held);
  }
  .verdict.passed {
    border-inline-start-color: var(--pass);
  }
  h2 {
    font-size: clamp(1.2rem, 3.5cqi, 1.6rem);
  }
  :is(h2, h3):focus {
    outline: none;
  }
  .badge {
    margin-inline-end: 0.35rem;
    padding: 0.1rem 0.6rem;
    color: var(--held-ink);
    background: var(--held-soft);
    border-radius: 1rem;
  }
  .passed .badge {
    color: var(--pass);
    background: var(--pass-soft);
  }
  .criteria {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 15.5rem), 1fr));
    gap: 0.4rem 1rem;
  }
  .criteria li {
    display: flex;
    gap: 0.4rem;
  }
  .criteria svg {
    flex: none;
    height: 1lh;
    color: var(--held);
  }
  .criteria .met svg {
    color: var(--pass);
  }
  .finding {
    border-block-start: 1px solid var(--line);
  }
  .finding[open] {
    padding-block-end: 0.75rem;
  }
  .finding summary {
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
  .cases li {
    margin-block: 0.6rem;
    padding-inline-start: 0.75rem;
    border-inline-start: 3px solid var(--line);
  }
  .finding,
  .complications,
  .runbook ol,
  .steps,
  table {
    font-size: 0.92rem;
  }
  .remarks,
  .runbook ol,
  .complications {
    display: grid;
    gap: 0.4rem;
  }
  .runbook ol {
    padding-inline-start: 1.4rem;
  }
  .complications {
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 20rem), 1fr));
    gap: 0.75rem 1.5rem;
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
    padding: 0.35rem 0.3rem;
    font-weight: 400;
    text-align: end;
  }
  th:first-child {
    text-align: start;
  }
  thead th {
    font-size: 0.78rem;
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
  pre {
    margin: 0;
    font: 0.8rem / 1.6 var(--mono);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  /* Seven columns do not fit a phone: each strategy's name gets a line of its own, above its labelled counts. */
  @container (width < 560px) {
    .comparison thead {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
    .comparison tbody tr {
      display: flex;
      flex-wrap: wrap;
      justify-content: space-between;
      padding: 0.3rem;
    }
    /* The minutes share its row. */
    .comparison tbody th {
      flex-basis: calc(100% - 3.5rem);
      align-self: center;
      padding: 0;
      font-weight: 600;
    }
    .comparison td {
      padding: 0;
      text-align: center;
    }
    .comparison td::before {
      content: attr(data-label) / '';
      display: block;
      font-size: 0.7rem;
      font-weight: 400;
      color: var(--ink-soft);
    }
  }
`;
