// The gates' controls: under their gates in the wide picture, and in rows below the narrow one.
import { css } from 'lit';

export const gateStyles = css`
  .gates ol {
    display: grid;
    column-gap: var(--space-4);
    margin: 0;
    padding: 0;
    font-size: var(--text-sm);
    list-style: none;
  }
  .gate {
    position: relative;
    display: grid;
    grid-template-columns: 6.75rem minmax(0, 1fr);
    column-gap: var(--space-1);
    align-content: center;
    align-items: center;
    padding: var(--space-1);
    border-block-start: 1px solid var(--line);
    & b {
      font-weight: 600;
    }
  }
  .gate .status {
    grid-column: 1 / -1;
    font-size: 1em;
    color: var(--ink-soft);
    overflow-wrap: anywhere;
    white-space: pre-line;
  }
  .gate.spelled:not(:has(.inputs > *)) {
    & .inputs {
      display: none;
    }
    & .status {
      grid-column: -2;
    }
  }
  .gate:not(.explained, .spelled) .status,
  .gate.spelled .verdict:not(.off),
  .wide-stage .gate b {
    position: absolute;
    width: 1px;
    height: 1px;
    overflow: hidden;
    clip-path: inset(50%);
  }
  .gate .verdict {
    font-weight: 600;
    color: var(--ink);
  }
  /* The ring is around what fails: the whole input, one of gate 3's two, or the sentence that has what no control shows. */
  .gate.ringed:not(.spelled) .inputs:not(:has(.passing)),
  .gate.ringed:not(.spelled) .inputs:has(.passing) :is(.part:not(.passing) .segments, .reading > :not(.passing)),
  .gate.ringed.spelled .status {
    outline: 2px solid var(--aside);
    border-radius: var(--radius-control);
  }
  .gate.ringed.spelled .status,
  .gate.ringed .inputs:has(.passing) .reading > :not(.passing) {
    margin-block: 2px;
    padding-inline: var(--space-2);
  }
  .idle .gate:not(:hover, :focus-within) {
    --hand: var(--ink-soft);
  }
  .inputs {
    display: flex;
    gap: 2px;
    align-items: center;
    & :is(.part, .versions) {
      display: contents;
    }
    & .segments {
      flex: auto;
      font-size: 1em;
    }
    & .segments label {
      padding-inline: 2px;
    }
    & button {
      display: grid;
      flex: none;
      place-items: center;
      padding: 0;
      color: var(--hand);
      border: 1px solid var(--idle);
    }
    & [data-action='put-back'] {
      flex: 1;
      padding-inline: var(--space-1);
      font-size: 1em;
      line-height: 1.35;
    }
    & [aria-disabled='true'] {
      color: var(--ink-soft);
      border-color: var(--line);
    }
    & [type='range'] {
      flex: 1 1 0;
      min-width: 44px;
      height: 44px;
      margin: 0 var(--space-1);
      accent-color: var(--hand);
    }
  }
  .reading {
    display: flex;
    flex-wrap: wrap;
    column-gap: var(--space-2);
    padding-inline: var(--space-1);
    color: var(--ink-soft);
  }
  /* In a row, it is below the gate's name. */
  .gate .caption {
    position: absolute;
    inset: 1.625rem auto auto 1.125rem;
    font-size: var(--text-xs);
    color: var(--ink-soft);
  }
  .gate:has(.caption) b {
    align-self: start;
  }
  .board > .gates:first-child .gate {
    padding-block: 0;
  }
  /* Below all eight gates, a phone must still show the first control together with the action. */
  .board:has(> .gates:first-child .gate:nth-child(8)) {
    gap: var(--space-1);
    & > .card.stage {
      gap: 0;
      padding-block: 3px;
    }
  }
  @container (width < 600px) {
    /* An exercise's few controls come first. */
    .run.on-site:not(.full) .gate:has(input, button) {
      order: -1;
    }
  }
  /* The row that is being used stays, also when its gate is no longer in question. */
  .folded .gate:not(.decides, .explained, :focus-within, :hover),
  .folded:not(:has(.decides, .explained), :focus-within, :hover) {
    display: none;
  }
  /* A low window has room only for the picture. */
  @container picture (height < 20rem) {
    .folded .gate:not(:focus-within) {
      display: none;
    }
  }
  .board > .gates {
    padding: 0 var(--space-2);
    background: var(--card);
    border-radius: var(--radius-card);
    box-shadow: var(--shadow);
    overflow: clip;
    & ol {
      margin-block-start: -1px;
    }
  }
  /* A large default font leaves no room beside a gate's name. */
  @container (width < 17rem) {
    .narrow-stage .gate,
    .board > .gates .gate {
      grid-template-columns: minmax(0, 1fr);
      & :is(.inputs, .reading) {
        flex-wrap: wrap;
      }
      & .caption {
        position: static;
      }
    }
  }
  @container (width >= 37.5rem) {
    .board:not(.columns) .gates:not(.folded, .wide-stage *) ol {
      grid-template-columns: minmax(0, 8fr) minmax(0, 7fr);
      column-gap: var(--space-2);
    }
  }
  /* The columns are the diagram's: 32 of its 896 units come before the first gate's. */
  .wide-stage .gates {
    min-height: var(--controls-height);
    & ol {
      position: relative;
      grid-template-columns: repeat(8, minmax(0, 1fr));
      gap: 0;
      padding: 0 3.57% 1.5em;
      text-align: center;
    }
    & .gate {
      position: static;
      grid-template-columns: minmax(0, 1fr);
      align-content: start;
      padding: 2px var(--space-1);
      border: 0;
    }
    & .explained .status {
      position: absolute;
      inset-block-end: 0;
      grid-column: auto;
      justify-self: center;
      white-space: nowrap;
    }
    & .explained:first-child .status {
      inset-inline-start: 0;
      justify-self: start;
    }
    & .explained:last-child .status {
      inset-inline-end: 0;
      justify-self: end;
    }
    & :is(.reading, .spelled .status) {
      padding: var(--space-1) 0;
      line-height: 1.4;
    }
    & .reading {
      flex-direction: column;
    }
    & .caption {
      position: static;
      line-height: 1.35;
    }
    & .inputs {
      flex-direction: column;
      gap: 0;
      align-items: stretch;
    }
    & :is(.inputs, .part) > .segments {
      flex-flow: column;
    }
    & [type='range'] {
      flex: none;
    }
  }
  /* A mouse needs only 24 px, which leaves the height to the picture. */
  @media (pointer: fine) {
    .wide-stage .gates .inputs {
      & :is(label, button, [type='range']) {
        height: 24px;
        min-height: 0;
      }
      & label {
        border-width: 1px;
      }
      & [type='radio'] {
        inset: -1px;
        width: calc(100% + 2px);
        height: calc(100% + 2px);
      }
      & .selected:where(:not(:focus-visible)) {
        outline-offset: -2px;
      }
      & button {
        margin-block-start: 2px;
        line-height: 1;
      }
      & [data-action='put-back'] {
        flex: none;
        height: auto;
        line-height: 1.35;
      }
    }
  }
`;
