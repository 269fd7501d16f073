// The styles of the evidence in full: logs, messages, rows and deploys.
import { css } from 'lit';

export const recordStyles = css`
  .records {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-1);
    padding-block-end: var(--space-2);
    font-size: var(--text-sm);
    & :is(p, dl, dd, ul) {
      margin: 0;
      padding: 0;
    }
    & .problem {
      font-size: inherit;
    }
    & :is(.soft, dt, th) {
      color: var(--ink-soft);
    }
    & :is(.mono, .block) {
      font-family: var(--mono);
      font-size: var(--text-xs);
      font-variant-ligatures: none;
    }
    & :is(.pager, .action-row, li) {
      display: flex;
      gap: var(--space-2);
      align-items: center;
      & p {
        flex: 1;
        min-width: 0;
      }
    }
    & .pager button {
      display: grid;
      place-items: center;
      padding: 0;
      border-color: var(--line);
    }
    & :is(.action-row p span, .error-rate, .change) {
      display: block;
    }
    & :is(.action-row, li) button {
      padding: 0 var(--space-2);
      font-weight: 600;
      line-height: 1.3;
    }
    & .duration {
      display: block;
      font-size: var(--text-xs);
      font-weight: 400;
    }
    & .named-fix {
      flex-wrap: wrap;
      & > p {
        flex-basis: 100%;
        font-weight: 600;
      }
      & button {
        flex: 1;
      }
    }
    & .block {
      padding: var(--space-1) var(--space-2);
      overflow: auto;
      overflow-wrap: anywhere;
      background: var(--page);
      border-radius: var(--radius-small);
      & [lang='en'] {
        line-height: 1.35;
      }
    }
    & .line {
      padding: 1px 0 1px 2ch;
      text-indent: -2ch;
      white-space: pre-wrap;
    }
    & .call {
      font-weight: 700;
    }
    & :is(.pair, .rolled-back, table) {
      white-space: nowrap;
    }
    & [data-level='ERROR'] {
      color: var(--held-ink);
    }
    & dl {
      display: grid;
      grid-template-columns: auto minmax(0, 1fr);
      gap: 0.1rem var(--space-3);
      align-items: baseline;
    }
    & table {
      width: 100%;
      border-collapse: collapse;
    }
    & :is(th, td) {
      padding: 0 var(--space-2) 0 0;
      font-weight: 400;
      text-align: start;
    }
    & :is(th, td span) {
      font-family: var(--font);
    }
    & td code {
      display: block;
      font-size: inherit;
      font-weight: 400;
      color: var(--ink-soft);
    }
    & li {
      padding-block: var(--space-1);
      border-top: 1px solid var(--line);
    }
  }
  .wide .failed-message {
    grid-template-columns: minmax(0, 1.4fr) minmax(0, 1fr);
    column-gap: var(--space-6);
    align-items: center;
  }
`;
