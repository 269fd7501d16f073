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
  .verdict {
    border-inline-start: 6px solid var(--held);
  }
  .verdict.passed {
    border-inline-start-color: var(--pass);
  }
  h2 {
    font-size: clamp(1.2rem, 3.5cqi, 1.6rem);
  }
  h2:focus {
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
    display: flex;
    flex-wrap: wrap;
    gap: 0.25rem 1.5rem;
    font-size: 0.92rem;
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
  .conduct ul {
    margin: 0;
    padding-inline-start: 1.1rem;
  }
  .conduct {
    border-inline-start: 4px solid var(--held);
  }
  .conduct,
  .lesson {
    padding: 0.6rem 0.75rem;
    background: var(--page);
    border-radius: 10px;
  }
  :is(.conduct, .lesson) h3 {
    font-size: 1.1rem;
  }
  .outcome {
    display: flex;
    flex-wrap: wrap;
    gap: 0.75rem;
  }
  .outcome > * {
    flex: 1 1 42rem;
    min-width: 0;
  }
  .outcome > .example {
    flex-basis: 24rem;
  }
  dd {
    margin-block-end: 0.5rem;
    padding: 0.35rem 0.5rem;
    background: var(--page);
    border-radius: 6px;
  }
  dd.harm {
    background: var(--held-soft);
  }
  .finding {
    border-block-start: 1px solid var(--line);
  }
  .finding[open] {
    padding-block-end: 0.75rem;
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
    margin-block-end: 0.6rem;
  }
  .cases {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 26rem), 1fr));
    gap: 0.75rem 1.5rem;
  }
  .cases > li {
    padding-inline-start: 0.75rem;
    border-inline-start: 3px solid var(--line);
  }
  .advice {
    margin-block-end: 0.4rem;
    padding-inline-start: 1.4rem;
  }
  .finding,
  .complications,
  .steps,
  dl,
  table {
    font-size: 0.92rem;
  }
  .remarks,
  .complications {
    display: grid;
    gap: 0.4rem;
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
    padding: 0.35rem 0.3rem;
    font-weight: 400;
    text-align: end;
  }
  caption,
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
      padding-block: 0.3rem;
    }
    .comparison :is(th, td) {
      flex: 1 1 15%;
      min-width: 0;
      padding: 0;
      font-size: 0.82rem;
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
