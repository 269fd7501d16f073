// The styles of the messaging patterns.
import { css } from 'lit';
import { sequenceStyles } from '../../ui/picture/sequence/styles.ts';
import { shellStyles } from '../../ui/shell/shell-styles.ts';
import { stopStyles } from '../../ui/stop/styles.ts';

const own = css`
  ul,
  .program {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  small {
    font-size: 0.75rem;
    color: var(--ink-soft);
  }
  .simulation {
    display: grid;
    gap: 0.6rem;
  }
  .exercise {
    display: grid;
    grid-template-columns: minmax(0, 3fr) minmax(0, 2fr);
    grid-auto-flow: dense;
    gap: var(--space-2);
    --dock-column: 1 / -1;
  }
  [data-mode='experiment'] {
    --reserved: 3.25rem;
  }
  .exercise > .side {
    gap: var(--space-2);
  }
  .side > .card {
    padding-block: 0.3rem;
  }
  .editor {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 22rem), 1fr));
    gap: 0.7rem 2rem;
    padding-bottom: 0.5rem;
  }
  .program li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 0 0.5rem;
    padding: 0.1rem 0.5rem;
    font-size: 0.88rem;
    border-inline-start: 4px solid var(--line);
  }
  .program [aria-current='step'] {
    background: color-mix(in srgb, var(--hand) 10%, var(--card));
    border-color: var(--hand);
  }
  .program code {
    grid-column: 1 / -1;
    line-height: 1.35;
    color: var(--ink-soft);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  .faults {
    display: flex;
    grid-column: 1 / -1;
    gap: 0.6rem;
    align-items: center;
  }
  .faults::after {
    flex: 1;
    content: '';
    border-block-start: 2px solid var(--held);
  }
  .fault {
    display: flex;
    gap: 0.2rem;
    align-items: center;
    font-size: 0.8rem;
    font-weight: 700;
    color: var(--held-ink);
  }
  .side {
    display: grid;
    gap: 0.3rem;
    align-content: start;
    font-size: 0.88rem;
  }
  .design {
    display: grid;
    grid-template-columns: fit-content(40%) minmax(0, 1fr);
    gap: 0.25rem 0.6rem;
    align-items: center;
  }
  /* These Thai choices need the whole row, and say what they are about. */
  .design:lang(th) {
    position: relative;
    & #publishing {
      grid-column: 1 / -1;
    }
    & [for='publishing'] {
      position: absolute;
      clip-path: inset(50%);
    }
  }
  .design select {
    border-color: var(--hand);
  }
  :is(.guarantees, .design-answers) li {
    display: flex;
    gap: 0.6rem;
    align-items: center;
    justify-content: space-between;
    min-height: 46px;
    border-block-start: 1px solid var(--line);
  }
  :is(.guarantees, .design-answers) li > :last-child {
    flex: none;
  }
  .side > .card > ul > li:first-child {
    border: 0;
  }
  .design-answers button {
    color: var(--hand);
    background: none;
    border: 0;
  }
  .growth table {
    width: 100%;
    margin-block: 0.4rem;
    font-size: 0.88rem;
    border-collapse: collapse;
  }
  .growth :is(th, td) {
    padding: 0.3rem;
    text-align: start;
    border-block-end: 1px solid var(--line);
  }
  .growth small {
    white-space: nowrap;
  }
  .growth [aria-current='true'] {
    background: color-mix(in srgb, var(--hand) 10%, var(--card));
  }
  @container (width < 700px) {
    .design {
      grid-template-columns: minmax(0, 1fr) minmax(0, 2fr);
    }
    .exercise .program li:not([aria-current='step']) code {
      display: none;
    }
  }
  @container (width < 38rem) {
    .exercise {
      grid-template-columns: minmax(0, 1fr);
    }
    .exercise > .side {
      display: contents;
    }
    /* The table of guarantees is above its run. */
    .exercise .checks {
      order: -2;
      & li {
        min-height: 1.75rem;
      }
    }
    .exercise.checked [data-mode='exercise'] {
      --reserved: 7rem;
    }
    .exercise:not(.reproduce) .steps {
      display: none;
    }
  }
`;

export const styles = [shellStyles, stopStyles, sequenceStyles, own];
