// The model checker's styles.
import { type CSSResult, css } from 'lit';
import { foldStyles } from '../../ui/fold.ts';
import { shellStyles } from '../../ui/shell/shell-styles.ts';
import { labLinkStyles } from '../../ui/shell/lab-link.ts';
import { switchStyles } from './switches.ts';

const own = css`
  .lab {
    gap: 0.5rem;
  }
  p {
    margin: 0;
  }
  .caption {
    min-height: 44px;
    font-size: 0.9rem;
    font-weight: 600;
    scroll-margin-block: 0.25rem;
  }
  .caption,
  .outcome,
  .invariants li {
    display: flex;
    gap: 0.25rem 0.75rem;
    align-items: center;
  }
  .caption progress {
    flex: 1;
    width: 2rem;
    accent-color: var(--strong);
  }
  :is(.caption, .outcome, .invariants) button,
  .caption .link-button {
    flex: none;
  }
  .caption .link-button {
    margin-inline-start: auto;
  }
  [slot='side'].card {
    display: flex;
    flex-direction: column;
    gap: 0.5rem;
    box-sizing: border-box;
    height: 100%;
    padding: 0.5rem 0.75rem 0;
  }
  .necessity {
    display: grid;
    gap: 0.2rem;
    align-content: start;
    min-height: calc(3lh + 1.7rem);
    font-size: 0.875rem;
  }
  .necessity summary {
    padding-block: 0.75rem;
    font-weight: 600;
    cursor: pointer;
  }
  .gate-switches {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 0.25rem 0.75rem;
  }
  .gate-switches fieldset {
    gap: 0.1rem 0.3rem;
    padding: 0;
    border: 0;
  }
  .gate-switches legend {
    padding: 0 0 0.3rem;
  }
  .gate-switches .check {
    gap: 0.4rem;
    padding-inline: 0.5rem;
    font-size: 0.9rem;
    font-weight: 600;
    border: 1px solid var(--line-strong);
    border-radius: 10px;
  }
  .gate-switches .check:not(:has(:checked)) {
    background: var(--aside-soft);
    border-style: dashed;
  }
  .gate-switches svg {
    flex: none;
    margin-inline-start: auto;
    color: var(--ink-soft);
  }
  .check input,
  .bound input {
    accent-color: var(--hand);
  }
  .panels {
    display: grid;
    grid-template-columns: minmax(0, 1fr) clamp(24rem, 40cqi, 31rem);
    gap: 0.5rem 0.75rem;
  }
  .panel {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.5rem;
    align-content: start;
    font-size: 0.95rem;
  }
  .invariants {
    margin: 0;
    padding: 0;
  }
  .invariants li {
    flex-wrap: wrap;
    padding: 0.35rem 0.4rem;
    border-block-start: 1px solid var(--line);
  }
  :is(.invariants, .outcome) span {
    flex: 1 1 10rem;
  }
  .holding b {
    color: var(--pass);
  }
  .violated {
    background: var(--held-soft);
  }
  .violated b {
    color: var(--held-ink);
  }
  .bound {
    display: grid;
    grid-template-columns: 1fr 1fr auto;
    gap: 0.5rem;
    align-items: center;
  }
  .bound b {
    min-width: 3ch;
    text-align: end;
  }
  .bound input {
    width: 100%;
    height: 44px;
    margin: 0;
  }
  .risk {
    padding-inline-start: 1.95rem;
  }
  table {
    width: 100%;
    border-collapse: collapse;
  }
  th,
  td {
    padding: 0.25rem 0.5rem 0.25rem 0;
    text-align: start;
    border-block-start: 1px solid var(--line);
  }
  th::first-letter {
    text-transform: uppercase;
  }
  .outcome {
    flex-wrap: wrap;
  }
  .transitions {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 22rem), 1fr));
    gap: 0.3rem;
    margin-block-start: 0.5rem;
    font-size: 0.85rem;
    overflow-wrap: anywhere;
  }
  @container (width < 1120px) {
    .gate-switches .check {
      padding-inline: 0.35rem;
      font-size: 0.85rem;
      font-weight: 400;
    }
  }
  @container (width < 730px) {
    .panels,
    .gate-switches {
      grid-template-columns: minmax(0, 1fr);
    }
    .gate-switches fieldset {
      grid-template-columns: repeat(auto-fill, minmax(11rem, 1fr));
    }
  }
  /* On a phone, the 13 switches take five rows. */
  @container (width < 560px) {
    .caption:has(.link-button) {
      gap: 0.25rem;
      font-size: 0.8rem;
    }
    .caption .link-button {
      padding-inline: 0.5rem;
      font-size: 1em;
    }
    [slot='side'].card {
      padding: 0.3rem 0.4rem 0.5rem;
    }
    .gate-switches fieldset {
      grid-template-columns: repeat(auto-fill, minmax(7.1rem, 1fr));
      gap: 2px;
    }
    .gate-switches legend {
      padding: 0;
      font-size: 0.85rem;
    }
    .gate-switches .check {
      gap: 0.25rem;
      box-sizing: border-box;
      padding-inline: 0.25rem 0;
      font-size: 0.75rem;
    }
    .gate-switches input {
      width: 1rem;
      height: 1rem;
    }
    .gate-switches svg {
      display: none;
    }
  }
  @container (590px <= width < 730px) {
    [slot='side'].compact {
      padding-inline: 0.4rem;
    }
    .compact .gate-switches fieldset {
      grid-template-columns: 1fr 1fr;
    }
    .compact .gate-switches .check {
      gap: 0.25rem;
      padding-inline-end: 0;
      font-size: 0.78rem;
    }
    .compact .gate-switches input {
      width: 1rem;
      height: 1rem;
    }
    .compact .gate-switches svg {
      display: none;
    }
  }
`;

export const styles: CSSResult[] = [...shellStyles, labLinkStyles, foldStyles, switchStyles, own];
