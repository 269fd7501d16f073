// The styles of a sequence diagram. A row's --left and --right are its lifelines, as percentages of the width.
import { type CSSResult, css } from 'lit';
import { signStyles } from '../signs.ts';
import { castStyles } from './cast.ts';

export const sequenceStyles: CSSResult = css`
  ${castStyles}
  ${signStyles}
  .sequence {
    display: grid;
    grid-template: auto 1fr auto / minmax(0, 1fr);
    font-size: clamp(var(--text-sm), 1.7cqi, var(--text-md));
    line-height: 1.35;
  }
  .sequence:lang(th) {
    line-height: 1.6;
  }
  .sequence :is(li, .seq-outcome) {
    --fill: var(--page);
    color: var(--ink);
  }
  .sequence :is(li, div)[data-tone='bad'] {
    --fill: var(--held-soft);
    color: var(--held-ink);
  }
  .sequence :is(li, div)[data-tone='good'] {
    --fill: var(--pass-soft);
    color: var(--pass);
  }
  .seq-actors,
  .seq-lifelines {
    display: flex;
    justify-content: space-between;
  }
  /* The cards stay in view while a long run scrolls beneath them. */
  .seq-actors {
    position: sticky;
    top: -0.75rem;
    z-index: 2;
    justify-content: space-around;
    background: var(--card);
  }
  @media (height < 420px) {
    .headline ~ .sequence .seq-actors {
      top: calc(44px - var(--space-2));
    }
    .headline ~ .sequence:not([data-actors='2'], [data-actors='3']) .seq-actor > .cast {
      display: none;
    }
  }
  .seq-actor {
    --coin-size: 1.375rem;
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--space-1);
    place-content: start center;
    align-items: center;
    box-sizing: border-box;
    width: min(15rem, 2 * var(--margin) - var(--space-1));
    padding: var(--space-1) 2px;
    font-size: var(--text-xs);
    line-height: 1.4;
    text-align: center;
    overflow-wrap: anywhere;
    background: var(--page);
    border-radius: var(--radius-control);
    & > .cast {
      width: 1.5rem;
      height: 1.5rem;
      stroke-width: 2.5;
    }
    &[data-crashed] {
      background: var(--held-soft);
    }
  }
  .seq-state {
    display: flex;
    flex-basis: 100%;
    flex-wrap: wrap;
    gap: 2px 6px;
    align-items: center;
    justify-content: center;
    min-height: 1.625rem;
    color: var(--ink-soft);
  }
  /* A stored row. A dashed one is not committed. */
  .seq-record {
    padding: 0 var(--space-1);
    color: var(--ink);
    background: var(--card);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-small);
    &.uncommitted {
      border-style: dashed;
    }
  }
  @container (width < 560px) {
    .sequence li[data-minor] {
      position: absolute;
      clip-path: inset(50%);
    }
    .sequence:not([data-actors='2'], [data-actors='3']) .seq-actor > b {
      flex-basis: 100%;
    }
  }
  @container (width >= 760px) {
    .seq-actor:has(.cast) {
      --coin-size: 1.625rem;
      display: grid;
      grid-template-columns: auto minmax(0, 1fr);
      column-gap: var(--space-2);
      align-content: center;
      padding: var(--space-2) var(--space-3);
      font-size: 0.875rem;
      text-align: start;
      & > .cast {
        width: 2.5rem;
        height: 2.5rem;
        stroke-width: 1.8;
      }
      &:has(.seq-state) > .cast {
        grid-row: span 2;
      }
      & .seq-state {
        justify-content: start;
        min-height: 1.875rem;
      }
    }
  }
  .seq-lifelines {
    grid-area: 2 / 1;
    padding-inline: calc(var(--margin) - 1px);
  }
  .seq-lifelines span {
    border-left: 2px solid var(--line);
  }
  .sequence ol[role] {
    display: grid;
    grid-area: 2 / 1;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--sequence-gap, 0.5rem);
    align-content: start;
    margin: 0;
    padding: var(--sequence-gap, 0.5rem) 0 0.6rem;
    list-style: none;
  }
  /* On a laptop, a decision's rows share its drawing's height equally with those that are still to come. */
  .card:has(> .headline) > .sequence {
    --row-gap: min(var(--sequence-gap, 0.5rem), 0.75rem);
    min-height: var(--drawing-height);
    & ol[role] {
      display: flex;
      flex-direction: column;
      gap: 0;
      padding-block-start: 0;
    }
    & > ol::after {
      content: '';
      flex: var(--spare-rows) 1 min(var(--spare-rows) * var(--row-gap), var(--drawing-height));
    }
    & li {
      flex: var(--rows, 1) 1 calc((var(--rows, 1) - 1) * var(--row-gap));
      align-content: end;
      margin-block-start: var(--row-gap);
    }
    & .seq-transaction {
      grid-template-rows: auto 1fr;
    }
    & .seq-transaction li {
      --rows: 1;
    }
    & .seq-transaction li:first-child {
      margin-block-start: 0;
    }
  }
  .sequence li {
    position: relative;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
  }
  .sequence [data-pending] {
    visibility: hidden;
    opacity: 0;
  }
  /* Both spacers shrink by the same length, which centers the text on its arrow until it meets an edge. */
  .seq-label,
  .seq-detail {
    --middle: calc((var(--left) + var(--right)) / 2);
    display: flex;
    align-items: end;
  }
  :is(.seq-label, .seq-detail)::before {
    content: '';
    flex: 0 calc(100 - var(--middle)) calc(var(--middle) * 1%);
  }
  :is(.seq-label, .seq-detail)::after {
    content: '';
    flex: 0 var(--middle) calc(100% - var(--middle) * 1%);
  }
  :is(.seq-label, .seq-detail) > div {
    flex: none;
    box-sizing: border-box;
    max-width: 100%;
    padding-inline: 0.2rem;
    text-align: center;
    overflow-wrap: anywhere;
    background: var(--card);
  }
  .seq-label {
    grid-area: 1 / 1;
  }
  [data-tone] > .seq-label {
    font-weight: 700;
  }
  .seq-detail {
    margin-top: 0.3rem;
  }
  .seq-note > .seq-label > div {
    padding-inline: 0.4rem;
    background: var(--fill);
    border: 1px solid;
    border-radius: 8px;
  }
  .seq-note[data-crash] > .seq-label > div {
    display: flex;
    gap: var(--space-1);
    align-items: center;
    padding: 1px var(--space-3) 1px var(--space-2);
    font-weight: 700;
    color: var(--card);
    background: var(--held);
    border: 0;
    border-radius: 1rem;
  }
  .seq-control {
    margin-top: var(--sequence-gap, var(--space-2));
  }
  .seq-token {
    --coin-size: 1.375rem;
    position: absolute;
    right: 0;
    z-index: 1;
    display: flex;
    translate: 50% -20%;
  }
  .seq-line {
    position: relative;
    grid-area: 2 / 1;
    align-self: start;
    margin-inline: calc(var(--left) * 1%) calc(100% - var(--right) * 1%);
    border-bottom: 2px solid;
  }
  .seq-line[data-leftward] {
    scale: -1 1;
  }
  .seq-line[data-line] {
    border-bottom-style: dashed;
  }
  .seq-line::after {
    content: '';
    position: absolute;
    inset: -4px -1px auto auto;
    width: 10px;
    height: 10px;
    background: currentColor;
    clip-path: polygon(0 0, 100% 50%, 0 100%);
    forced-color-adjust: none;
  }
  .seq-line[data-line='lost'] {
    margin-top: 4px;
    clip-path: inset(-1rem 12px -1rem 0);
  }
  .seq-line[data-line='lost']::after {
    inset: -6px 12px auto auto;
    width: 14px;
    height: 14px;
    clip-path: polygon(15% 0, 50% 35%, 85% 0, 100% 15%, 65% 50%, 100% 85%, 85% 100%, 50% 65%, 15% 100%, 0 85%, 35% 50%, 0 15%);
  }
  .seq-transaction::before {
    --outset: min(1.5rem, 2.2%);
    content: '';
    position: absolute;
    inset: 0.45lh calc(100% - var(--right) * 1% - var(--outset)) 0 calc(var(--left) * 1% - var(--outset));
    border: 1.5px dashed;
    border-radius: 8px;
  }
  .sequence .seq-transaction ol {
    grid-area: auto;
    padding-block: 0 7px;
  }
  .seq-transaction > .seq-label {
    position: relative;
    font-size: var(--text-xs);
    line-height: 1.45;
    font-weight: 400;
  }
  .seq-outcome {
    display: flex;
    gap: 0.3rem;
    align-items: center;
    min-height: 2.5rem;
    padding-inline: 0.6rem;
    font-size: 1.1em;
    font-weight: 700;
    background: var(--fill);
    border: 1px solid var(--line-strong);
    border-radius: 10px;
  }
  @media (prefers-reduced-motion: no-preference) {
    [data-moving] > .seq-line {
      animation: seq-extend calc(var(--frame) * 0.8) ease-in-out;
    }
    [data-moving] .seq-token {
      animation: seq-travel calc(var(--frame) * 0.8) ease-in-out;
    }
    .seq-actor[data-crashed] > .cast {
      animation: seq-shake 400ms;
    }
  }
  @keyframes seq-extend {
    from {
      clip-path: inset(-1rem calc(100% - 1rem) -2rem -1rem);
    }
    to {
      clip-path: inset(-1rem -1rem -2rem);
    }
  }
  @keyframes seq-travel {
    from {
      right: 100%;
    }
  }
  @keyframes seq-shake {
    25% {
      rotate: -9deg;
    }
    75% {
      rotate: 9deg;
    }
  }
`;
