// The styles of the evidence tabs.
import { css } from 'lit';

export const styles = css`
  :host {
    font-size: var(--text-sm);
    line-height: 1.4;
  }
  [lang='th'] {
    line-height: 1.6;
  }
  p,
  dl,
  dd,
  ul {
    margin: 0;
    padding: 0;
  }
  .problem {
    font-size: inherit;
  }
  .soft,
  dt,
  th {
    color: var(--ink-soft);
  }
  .mono,
  .block {
    font-family: var(--mono);
    font-size: var(--text-xs);
    font-variant-ligatures: none;
  }
  [tabindex]:focus-visible {
    outline: 3px solid var(--focus);
    outline-offset: -1px;
  }
  [role='tabpanel']:focus-visible {
    outline-offset: -3px;
  }
  [role='tablist'] {
    position: var(--tabs-position, sticky);
    top: 0;
    z-index: 1;
    display: flex;
    flex-wrap: wrap;
    background: var(--card);
    border-bottom: 1px solid var(--line);
  }
  button[role='tab'] {
    flex: auto;
    height: 2.9rem;
    padding: 0 0.1rem;
    font-size: clamp(0.75rem, 3.6cqi, 0.92rem);
    font-weight: 600;
    line-height: 1.3;
    color: var(--hand);
    background: none;
    border: 0;
    border-bottom: 3px solid transparent;
    border-radius: 0;
  }
  button[role='tab'][aria-selected='true'] {
    color: var(--ink);
    border-color: var(--strong);
  }
  @media (forced-colors: active) {
    button[role='tab'][aria-selected='false'] {
      border-color: Canvas;
    }
  }
  /* It adds no width, so the tabs stay in place when it goes. */
  .unread {
    display: flex;
    justify-content: center;
    contain: inline-size;
    font-size: var(--text-xs);
    font-weight: 400;
    white-space: nowrap;
    color: var(--hand);
  }
  [role='tabpanel'] {
    display: flex;
    flex-direction: column;
    gap: var(--space-1);
    box-sizing: border-box;
    padding-block: var(--space-1) var(--space-2);
  }
  button {
    flex: none;
    font-weight: 600;
  }
  button.primary {
    color: var(--on-strong);
    background: var(--strong);
    border-color: var(--strong);
  }
  .duration {
    font-weight: 400;
    white-space: nowrap;
  }
  .offer {
    flex: auto;
    display: grid;
    gap: var(--space-2);
    place-content: center;
    justify-items: center;
    padding: var(--space-2) var(--space-3);
    font-size: var(--text-md);
    text-align: center;
    text-wrap: balance;
    background: var(--page);
    border-radius: var(--radius-control);
  }
  .pager,
  .action-row,
  li {
    display: flex;
    align-items: center;
    gap: var(--space-2);
  }
  :is(.pager, .action-row, li) p {
    flex: 1;
    min-width: 0;
  }
  .pager .mono {
    margin-inline-end: var(--space-1);
    font-size: inherit;
  }
  .pager .soft {
    white-space: nowrap;
  }
  .pager button {
    display: grid;
    place-items: center;
    padding: 0;
    border-color: var(--line);
  }
  .action-row {
    margin-top: auto;
  }
  .action-row p span {
    display: block;
  }
  :is(.action-row, li) button {
    padding: 0 var(--space-2);
    line-height: 1.3;
  }
  :is(.action-row, li) .duration {
    display: block;
    font-size: var(--text-xs);
  }
  .named-fix {
    flex-wrap: wrap;
    margin-block: var(--space-1);
  }
  .named-fix > #what-fails {
    flex-basis: 100%;
    font-weight: 600;
  }
  .named-fix button {
    flex: 1;
  }
  .block {
    flex: none;
    padding: var(--space-1) var(--space-2);
    overflow: auto;
    overflow-wrap: anywhere;
    line-height: 1.35;
    background: var(--page);
    border-radius: var(--radius-small);
  }
  .block [lang='en'] {
    line-height: 1.35;
  }
  .line {
    padding: 1px 0 1px 9ch;
    text-indent: -9ch;
    white-space: pre-wrap;
  }
  @container (width < 20rem) {
    .line {
      padding-inline-start: 2ch;
      text-indent: -2ch;
    }
  }
  .call {
    font-weight: 700;
  }
  time {
    font-weight: 400;
  }
  .pair {
    white-space: nowrap;
  }
  [data-level='WARN'] b {
    color: light-dark(#855305, var(--aside));
  }
  /* A stack trace has its own indentation. */
  [data-level='ERROR'] {
    padding-inline-start: 1ch;
    text-indent: -1ch;
    color: var(--held-ink);
  }
  .legend {
    font-size: var(--text-sm);
  }
  dl {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 0.1rem var(--space-3);
    align-items: baseline;
  }
  .error-rate {
    display: block;
  }
  .facts {
    grid-template-columns: minmax(0, 1fr) fit-content(40%);
    gap: 2px;
    align-items: stretch;
  }
  .facts div {
    padding: 2px var(--space-2);
    background: var(--page);
    border-radius: var(--radius-small);
  }
  .facts .ours {
    background: var(--aside-soft);
  }
  .facts dt {
    font-size: var(--text-xs);
  }
  .facts dd {
    font-weight: 600;
  }
  .coverage {
    display: grid;
    gap: var(--space-1) var(--space-4);
    align-items: center;
  }
  table {
    width: 100%;
    border-collapse: collapse;
    white-space: nowrap;
  }
  th,
  td {
    padding: 0 var(--space-2) 0 0;
    font-weight: 400;
    text-align: start;
  }
  th,
  td span {
    font-family: var(--font);
  }
  /* A phone has one line for a row, so a translated status goes without its code. */
  :host(:not([wide])) td code {
    display: none;
  }
  td code {
    display: block;
    font-size: inherit;
    font-weight: 400;
    color: var(--ink-soft);
  }
  :is(th, td):nth-child(4) {
    padding: 0;
    text-align: end;
  }
  li {
    min-height: 44px;
    padding-block: 2px;
    border-top: 1px solid var(--line);
  }
  .change {
    display: block;
    font-size: var(--text-xs);
  }
  .rolled-back {
    white-space: nowrap;
    color: var(--hand);
  }
  /* Under the picture there is width, but little height: the pager joins the tabs, and lists take two columns. */
  :host([wide]) {
    position: relative;
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
  }
  :host([wide]) {
    & button[role='tab'] {
      flex: 0 0 5.5rem;
    }
    & [role='tabpanel'] {
      overflow-y: auto;
      scrollbar-width: thin;
    }
    & .pager {
      position: absolute;
      top: 1px;
      right: 0;
      z-index: 1;
      gap: 0;
      & button {
        color: var(--hand);
        background: none;
        border: 0;
      }
    }
    & dl {
      grid-template-columns: auto minmax(0, 1fr) auto minmax(0, 1fr);
    }
    & .coverage:has(.facts) {
      grid-template-columns: 1fr 1fr;
    }
    & .facts {
      grid-template-columns: none;
      grid-auto-flow: column;
    }
    & .deploys {
      display: grid;
      grid-template-columns: 1fr 1fr;
      column-gap: var(--space-6);
    }
    & li:nth-child(-n + 2) {
      border: 0;
    }
    & .named-fix > #what-fails {
      flex-basis: 30%;
    }
  }
`;
