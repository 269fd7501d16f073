// The triage page's styles.
import { css } from 'lit';
import { foldStyles } from '../../ui/fold.ts';
import { segmentStyles } from '../../ui/shell/segments.ts';
import { shellStyles } from '../../ui/shell/shell-styles.ts';

const triageStyles = css`
  .tool, .triage, .card, .message, .members {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.5rem;
    align-content: start;
  }
  .tool {
    overflow-wrap: anywhere;
    overflow-anchor: none;
  }
  .triage {
    outline: none;
  }
  .triage .card {
    gap: 0.3rem;
    padding: 0.5rem 1rem;
  }
  .lab-heading hgroup {
    flex-basis: 24rem;
  }
  .card[hidden] {
    display: none;
  }
  .paste-report textarea {
    white-space: pre;
  }
  .dragging {
    outline: 3px dashed var(--hand);
    outline-offset: 4px;
    border-radius: var(--radius-card);
  }
  .start:not([hidden]) {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 26rem), 1fr));
    gap: 0.75rem;
  }
  ul, ol, dl, dd, p, pre, fieldset, legend {
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
    list-style: none;
  }
  small {
    display: block;
    font-size: 0.8rem;
    font-weight: 400;
    color: var(--ink-soft);
  }
  a {
    color: var(--hand);
  }
  pre, .help dd {
    padding: 0.3rem 0.6rem;
    white-space: pre-wrap;
    background: var(--page);
    border-radius: var(--radius-control);
  }
  pre {
    font-family: var(--mono);
    font-size: 0.82rem;
  }
  .help dt {
    margin-block-start: 0.3rem;
    font-size: 0.85rem;
    font-weight: 600;
  }
  .help dd, .command {
    user-select: all;
  }
  .help dd span {
    display: inline-block;
  }
  ::placeholder {
    font-style: italic;
    color: var(--ink-soft);
  }
  .pass {
    color: var(--pass);
  }
  .hold {
    color: var(--held-ink);
  }
  .unknown {
    color: var(--unknown);
  }
  :host {
    --unknown: color-mix(in srgb, var(--aside) 75%, var(--ink));
  }
  .primary {
    color: var(--on-strong);
    background: var(--strong);
    border-color: var(--strong);
  }
  .link {
    padding: 0;
    font-size: 0.85rem;
    color: var(--hand);
    text-align: start;
    text-decoration: underline;
    background: none;
    border: 0;
  }
  .file-button {
    position: relative;
    display: inline-flex;
    align-items: center;
    box-sizing: border-box;
    min-height: 44px;
    padding: 0.35rem 0.9rem;
    background: var(--card);
    border: 1.5px solid var(--line-strong);
    border-radius: var(--radius-control);
  }
  .file-button:has(:focus-visible) {
    outline: 3px solid var(--focus);
    outline-offset: 2px;
  }
  .file-button input {
    position: absolute;
    inset: 0;
    width: 100%;
    opacity: 0;
    cursor: pointer;
  }
  .buttons > :is(button, .file-button), .approval button {
    font-size: 0.92rem;
    font-weight: 600;
  }
  .warning {
    padding: 0.4rem 1rem;
    font-size: 0.88rem;
    background: var(--aside-soft);
    border-inline-start: 4px solid var(--aside);
    border-radius: var(--radius-control);
  }
  .offers {
    display: grid;
    gap: 0.4rem;
    justify-items: start;
    margin-block-end: 0.4rem;
  }
  .offers button {
    text-align: start;
  }
  .scrolls, .compact .groups {
    max-height: 15rem;
    overflow-y: auto;
  }
  .settings {
    display: flex;
    flex-wrap: wrap;
    gap: 0.3rem 0.7rem;
  }
  .settings > * {
    flex: 1 1 11.5rem;
    min-width: 0;
    max-width: 24rem;
  }
  .settings > :is([data-term='ttl'], [data-term='redrives'], [data-term='budget']) {
    flex-basis: 7rem;
  }
  .settings > [data-term='supports'] {
    flex: 0 1 auto;
  }
  .settings > [data-term='by'] {
    flex-basis: 9rem;
  }
  .settings > :has([open]) {
    flex-basis: 100%;
    max-width: none;
  }
  .settings .field {
    gap: 0;
  }
  .settings .field input {
    font-size: 0.82rem;
  }
  .field > span, legend, thead, .cell-label {
    font-size: 0.8rem;
    color: var(--ink-soft);
  }
  .settings summary {
    overflow: hidden;
    line-height: 30px;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .options {
    display: flex;
    flex-wrap: wrap;
    gap: 0 0.7rem;
    max-height: 11rem;
    overflow-y: auto;
    padding-inline: 0.35rem;
    font-size: 0.88rem;
    border-radius: var(--radius-control);
  }
  .options .check {
    gap: 0.3rem;
  }
  .open :is(.field input, select, .options, .segments) {
    background: var(--aside-soft);
    border-color: var(--aside);
  }
  .triage .groups {
    gap: 0;
  }
  .outcome-columns, .outcome-columns label {
    display: flex;
    flex-wrap: wrap;
    gap: 0.2rem 1.5rem;
    align-items: center;
    min-width: 0;
    font-size: 0.88rem;
  }
  .outcome-columns label {
    gap: 0 0.5rem;
    margin-block-end: 0.2rem;
  }
  .copies {
    font-size: 0.92rem;
  }
  .copies .scrolls {
    max-height: 8rem;
  }
  .copies .segments {
    justify-self: start;
  }
  table {
    width: 100%;
    border-collapse: collapse;
  }
  th, td {
    padding: 0.2rem 0.75rem 0.2rem 0;
    text-align: start;
  }
  tbody tr {
    border-block-start: 1px solid var(--line);
  }
  tbody :is(.doubt, .differences, .advice) {
    border: 0;
  }
  .differences td {
    padding-top: 0;
    font-size: 0.85rem;
    overflow-wrap: anywhere;
  }
  .differences ul {
    margin: 0;
    padding-inline-start: 1.2rem;
  }
  .differences .brief {
    overflow: hidden;
    white-space: nowrap;
    text-overflow: ellipsis;
    contain: inline-size;
  }
  .differences .brief :is(ul, li) {
    display: inline;
    padding-inline: 0.25rem;
  }
  .differences td:has(.brief) {
    padding-bottom: 0;
  }
  mark {
    padding: 0.05rem 0.3rem;
    font-size: 0.88rem;
    font-weight: 700;
    line-height: 1;
    color: var(--ink);
    background: var(--page);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-small);
    box-decoration-break: clone;
  }
  .group th button {
    width: 100%;
    padding: 0;
    text-align: start;
    border: 0;
  }
  .group th b::before {
    content: '';
    display: inline-block;
    width: 0.45em;
    height: 0.6em;
    margin-inline-end: 0.4rem;
    background: currentColor;
    clip-path: polygon(0 0, 100% 50%, 0 100%);
  }
  .group [aria-expanded='true'] b::before {
    rotate: 90deg;
  }
  .group .segments {
    flex-wrap: nowrap;
  }
  .group th {
    width: 37%;
  }
  .group small:has(mark) {
    line-height: 1.8;
  }
  .group > :last-child {
    width: 25%;
  }
  .size, thead {
    white-space: nowrap;
  }
  .total b {
    font-size: 0.9rem;
    color: var(--ink);
  }
  .cell-label {
    display: none;
  }
  .outcome, .removable li {
    display: flex;
    gap: 0.6rem;
    align-items: center;
  }
  :is(.outcome, .removable) .link {
    flex: none;
  }
  .group-details {
    display: grid;
    grid-template-columns: 15rem minmax(0, 1fr);
    gap: 1.25rem;
    padding-block: 0.5rem;
    font-size: 0.9rem;
  }
  .members li button {
    width: 100%;
    padding-block: 0;
    text-align: start;
    border-color: transparent;
  }
  .members li [aria-current='true'] {
    border-color: var(--hand);
  }
  .gates li {
    display: grid;
    grid-template-columns: 10rem 5rem minmax(0, 1fr);
    gap: 0 0.5rem;
    align-items: start;
    padding-block: 0.2rem;
    border-block-end: 1px solid var(--line);
  }
  .gates b {
    display: flex;
    gap: 0.4rem;
    align-items: center;
  }
  .message dl {
    display: grid;
    grid-template-columns: fit-content(45%) minmax(0, 1fr);
    gap: 0 1rem;
  }
  .questions, .removable {
    display: flex;
    flex-wrap: wrap;
    gap: 0 0.9rem;
    align-items: center;
    font-size: 0.88rem;
  }
  .approval {
    display: flex;
    flex-wrap: wrap;
    gap: 0.4rem 0.5rem;
    align-items: end;
  }
  .approval h3 {
    flex: 10 1 14rem;
    align-self: center;
    font-size: 1.1rem;
  }
  .approval .field {
    flex: 1 1 9.5rem;
  }
  .unused li {
    margin-block-start: 0.3rem;
  }
  /* The columns are equal, so that a long label cannot lengthen its bar. */
  .totals {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(9rem, 1fr));
    gap: 0.2rem var(--space-3);
    margin-block-start: 0.2rem;
  }
  .totals li {
    align-content: end;
    font-size: 0.8rem;
    font-weight: 600;
    color: var(--ink-soft);
  }
  .totals li::after {
    content: '';
    display: block;
    width: max(2px, var(--share) * 100%);
    border-block-end: 6px solid;
  }
  .totals .pass {
    color: var(--pass);
  }
  .totals .unknown {
    color: var(--unknown);
  }
  .feedback {
    font-size: 0.92rem;
  }
  .progress {
    position: fixed;
    inset: 4rem 0 auto;
    z-index: 2;
    display: flex;
    align-items: center;
    width: fit-content;
    margin-inline: auto;
    border-color: var(--line-strong);
    animation: delay 0.4s step-end;
  }
  /* A quick action shows no progress. */
  @keyframes delay {
    from {
      visibility: hidden;
    }
  }
  @media (width >= 1000px) and (height >= 700px) {
    .tool:not(.compact) .result {
      position: sticky;
      inset-block-end: 0;
      border-color: var(--line-strong);
    }
    :is(.groups, .copies) :is(button, input, select, summary, .scrolls) {
      scroll-margin-block-end: 13rem;
    }
  }
  @container (width < 860px) {
    .groups thead th:not(.total) {
      display: none;
    }
    .groups tr {
      display: flex;
      flex-wrap: wrap;
      align-items: center;
      padding-block: 0.3rem;
    }
    .groups tr:first-child {
      border: 0;
    }
    .group th {
      flex: 1 1 calc(100% - 8.5rem);
    }
    .groups td:last-child {
      flex: 1 1 12rem;
      min-width: 0;
    }
    .cell-label {
      display: block;
    }
    .group-details {
      grid-template-columns: minmax(0, 1fr);
    }
    .members ol {
      max-height: 10rem;
      overflow-y: auto;
    }
    .gates li {
      grid-template-columns: 1fr auto;
    }
    .gates li > :last-child {
      grid-column: 1 / -1;
    }
    .settings > :is([data-term='ttl'], [data-term='redrives'], [data-term='budget']) {
      flex-basis: 6rem;
    }
  }
`;

export const styles = [...shellStyles, foldStyles, segmentStyles, triageStyles];
