// The styles of a sequence diagram. A part's --x is its lifeline, in columns from the side where its row begins.
import { type CSSResult, css } from 'lit';
import { signStyles } from '../../signs.ts';
import { castStyles } from '../cast.ts';

const LENGTHS = ['label-size', 'margin', 'column', 'thing', 'half', 'gap', 'bar-outset', 'button-half', 'button-outset', 'thing-outset'];

// A registered length is computed once. Otherwise every row parses its whole formula again, which doubles the time to paint a run.
for (const name of LENGTHS) {
  try {
    CSS.registerProperty({ name: `--seq-${name}`, syntax: '<length>', inherits: true, initialValue: '0px' });
  } catch {
    // Another script of the page has registered it, or the browser cannot. The picture is the same.
  }
}

const frame = css`
  /* The card has one height, so nothing around it moves. A longer run scrolls under the actors, or sets --overflow. */
  .card.sequence-card {
    display: flex;
    flex-direction: column;
    gap: var(--space-1);
    box-sizing: border-box;
    height: calc(max(17rem, var(--stage-height, var(--embedded-height)) - var(--reserved, 0rem)) + var(--overflow, 0px));
    min-height: 0;
    padding: clamp(6px, 1.5cqi, var(--space-4));
    --embedded-height: clamp(25rem, 66cqi, 30rem);
    /* On narrower paper it would cut a row that the screen showed. */
    @media print {
      --embedded-height: 30rem;
    }
  }
  .sequence {
    display: flex;
    flex: 1 1 auto;
    flex-direction: column;
    min-height: 0;
    container-type: inline-size;
  }
  /* The card has set its height, so its rows need not be measured for it. */
  .sequence-card > .sequence {
    flex-basis: 0;
    contain: size;
  }
  /* No run follows a picture of crash points, so it can use the height that a verdict would take. */
  .sequence[data-spread] {
    --row-height: 6rem;
  }
  .sequence > * {
    --seq-label-size: clamp(var(--text-xs), 1.9cqi, var(--text-md));
    --seq-margin: calc(var(--time) * 0.55 * var(--seq-label-size));
    --seq-column: calc((100cqi - var(--seq-margin)) / var(--actors));
    --seq-thing: clamp(1.5rem, 4.6cqi, 2.5rem);
    --seq-half: calc(var(--seq-thing) / 2);
    --seq-gap: clamp(7px, 1.5cqi, 13px);
    --behind: var(--card);
    font-size: var(--seq-label-size);
    line-height: 1.25;
  }
  .seq-actors {
    display: flex;
    padding-inline-start: var(--seq-margin);
  }
  .seq-actor {
    display: flex;
    flex: 1 1 0;
    flex-direction: column;
    align-items: center;
    min-width: 0;
    text-align: center;
    & > svg {
      width: clamp(2rem, 6cqi, 3.375rem);
      height: clamp(2rem, 6cqi, 3.375rem);
    }
  }
  .seq-status {
    display: grid;
    align-content: start;
    min-height: 1.25em;
    color: var(--ink-soft);
  }
  /* A low stage needs its height for the rows. */
  @container picture (height < 26rem) {
    .seq-actor > svg {
      width: 1.5rem;
      height: 1.5rem;
    }
    :is([data-actors='2'], [data-actors='3']) .seq-actor {
      flex-flow: row-reverse wrap;
      gap: 0 2px;
      place-content: start center;
      & > .seq-status {
        flex-basis: 100%;
      }
    }
  }
  .seq-scroll {
    display: flex;
    flex: 1 1 auto;
    flex-direction: column;
    min-height: 0;
    /* A scroll bar goes into the card's padding. */
    margin-inline-end: -6px;
    overflow: hidden auto;
    scrollbar-width: thin;
    &[tabindex] {
      box-shadow: 0 -1px var(--idle), 0 1px var(--idle);
    }
  }
  /* Dotted lifelines, to the end of the picture. */
  .seq-grid::before,
  .seq-scroll::after {
    content: '';
    background: radial-gradient(circle, var(--idle) 1px, transparent 1.5px) 0 0 / var(--seq-column) 5px;
  }
  .seq-grid::before {
    position: absolute;
    inset: 0;
    z-index: 1;
  }
  .seq-scroll::after {
    flex: 1 1 0;
  }
  .seq-grid,
  .seq-scroll::after {
    width: calc(100cqi - var(--seq-margin));
    margin-inline-start: var(--seq-margin);
  }
  .seq-grid {
    --above: minmax(calc(1.25em + 3px), auto);
    --below: minmax(calc(var(--seq-half) + 1px), auto);
    --seq-bar-outset: calc(var(--seq-half) + 2px);
    --seq-button-half: clamp(3.625rem, 9cqi, 4.75rem);
    --seq-button-outset: clamp(var(--seq-button-half), var(--seq-column) - var(--seq-half) - 8px, 9rem);
    --seq-thing-outset: min(var(--seq-column) / 2 - 2px, 6.5 * var(--seq-label-size));
    position: relative;
    display: grid;
    flex: 0 1 auto;
    --row: var(--row-height, max(clamp(2.75rem, 8cqi, 4.75rem), var(--picture-height, 0px) / 7));
    grid-template-columns: minmax(0, 1fr);
    padding-block-end: 3px;
    isolation: isolate;
    & > ol {
      display: contents;
      list-style: none;
    }
    & li,
    & li > * {
      grid-column: 1;
    }
    & [data-pending] {
      visibility: hidden;
    }
    & [data-fitted='hidden'] {
      opacity: 0;
    }
    & [data-fitted='pinned'] {
      z-index: 4;
      background: var(--card);
      outline: 2px solid var(--card);
      box-shadow: 0 3px 0 0 var(--line-strong);
      translate: 0 var(--pin);
    }
    & [data-shaded] {
      --behind: var(--page);
    }
  }
`;

const spans = css`
  .seq-grid > i {
    --width: clamp(10px, 1.7cqi, 14px);
    position: absolute;
    inset: 0 auto 0 calc(var(--x) * var(--seq-column) - var(--width) / 2);
    z-index: 2;
    grid-column: 1 / 2;
    box-sizing: border-box;
    width: var(--width);
  }
  .seq-grid > .seq-band {
    inset: 2px 0 0 calc(-1 * var(--seq-margin));
    z-index: 0;
    width: auto;
    background: var(--page);
    border-radius: 12px;
  }
  .seq-grid > :is(.seq-bar, .seq-frozen) {
    inset-block: calc(-0.55 * var(--seq-half));
    background: var(--sky);
    border: 1.5px solid var(--ink);
    border-radius: 7px;
    &[data-instant] {
      height: calc(1.1 * var(--seq-half));
    }
  }
  .seq-grid > .seq-frozen {
    inset-block: 0;
    background: var(--card);
    border: 1.5px dashed var(--aside);
  }
  .seq-grid > .seq-lease {
    background: linear-gradient(var(--aside), color-mix(in srgb, var(--aside) calc(25% + var(--left) * 75%), var(--card)));
    clip-path: polygon(0 0, 100% 0, calc(60% + var(--left) * 40%) 100%, calc(40% - var(--left) * 40%) 100%);
    forced-color-adjust: none;
    &[data-beside] {
      translate: calc(-4px - var(--seq-half)) 0;
    }
  }
  .seq-attempt {
    z-index: 3;
    justify-self: start;
    margin: 4px 0 -2px calc(6px - var(--seq-margin));
    font-size: max(var(--text-xs), 0.87em);
    font-weight: 600;
    line-height: 1.15;
    color: var(--ink-soft);
    background: var(--behind);
  }
  .seq-transaction {
    display: contents;
    pointer-events: none;
    & > i {
      z-index: 2;
      margin: 1px calc(100% - var(--right)) -2px var(--left);
      border: 1.5px dashed var(--line-strong);
      border-radius: 10px;
    }
    & > span {
      z-index: 3;
      place-self: center start;
      margin-inline: calc(var(--right) + 6px) 0;
      font-size: max(var(--text-xs), 0.9em);
      color: var(--ink-soft);
      overflow-wrap: anywhere;
      white-space: pre-line;
      background: var(--behind);
    }
    &[data-reversed] > span {
      justify-self: end;
      margin-inline: 0 calc(100% - var(--left) + 6px);
      text-align: end;
    }
    &[data-state='rolled_back'] {
      --line-strong: var(--aside);
      --ink-soft: var(--amber-ink);
      font-weight: 600;
    }
  }
`;

const steps = css`
  .seq-step {
    position: relative;
    z-index: 3;
    align-self: end;
    margin-block: 1px calc(-1 * var(--seq-half));
    &[data-framed] {
      margin-block-start: 3px;
    }
    &[data-tone='bad'],
    &[data-fault='crash'] {
      --tone: var(--held);
    }
    &[data-tone='good'] {
      --tone: var(--pass);
    }
    &[data-tone='partial'],
    &[data-fault='freeze'] {
      --tone: var(--amber-ink);
    }
    &:is([data-tone], [data-fault]) .seq-label {
      font-weight: 700;
    }
  }
  .seq-time {
    position: absolute;
    inset: auto auto calc(var(--seq-half) - 0.65em) calc(-1 * var(--seq-margin));
    font-size: max(var(--text-xs), 0.87em);
    font-variant-numeric: tabular-nums;
    color: var(--ink-soft);
  }
  /* Both sides shrink by the same length, which centers what lands on its lifeline until it meets an edge. */
  .seq-across {
    display: flex;
    align-items: end;
    &::after {
      flex: 0 calc(2 * var(--x)) calc((var(--actors) - var(--x)) * var(--seq-column));
      content: '';
    }
  }
  .seq-near {
    display: flex;
    flex: 0 calc(2 * (var(--actors) - var(--x))) calc(var(--x) * var(--seq-column));
    align-items: center;
    justify-content: end;
    min-width: 0;
    min-height: var(--seq-thing);
    color: var(--tone, var(--ink));
    & > .seq-label {
      max-width: calc(var(--reach) * var(--seq-column) - var(--seq-half) - var(--seq-gap));
      margin-inline: 5px;
    }
  }
  .seq-step[data-reversed] > .seq-across,
  .seq-step[data-reversed] .seq-near {
    flex-direction: row-reverse;
  }
  .seq-step[data-reversed] .seq-near {
    justify-content: start;
  }
  .seq-label {
    display: flex;
    gap: 3px;
    align-items: center;
    min-width: 0;
    overflow-wrap: anywhere;
    background: var(--behind);
  }
  .seq-arrow {
    --start: calc(var(--source) * var(--seq-column) + var(--seq-gap));
    position: relative;
    display: flex;
    flex: 1;
    align-self: end;
    min-width: 0;
    margin: 0 2px calc(var(--seq-half) - 1px) var(--start);
    padding-block-end: 1px;
    border-block-end: 2px solid;
    & > .seq-label {
      flex: 0 1 calc(var(--seq-column) - var(--seq-gap) - 4px);
      justify-content: center;
      text-align: center;
      background: none;
    }
    /* A label is outside the edge of a narrow frame, and inside that of a wide one. */
    [data-framed='bar'] & > .seq-label {
      margin-inline-start: calc(var(--seq-bar-outset) - var(--seq-gap) + 2px);
    }
    [data-framed='button'] & > .seq-label {
      flex-basis: calc(var(--seq-button-outset) - var(--seq-gap) - 3px);
    }
    &::after {
      position: absolute;
      inset: auto -1px -6px auto;
      width: 9px;
      height: 10px;
      content: '';
      background: currentColor;
      clip-path: polygon(0 0, 100% 50%, 0 100%);
      forced-color-adjust: none;
    }
    .seq-step[data-reversed] & {
      flex-direction: row-reverse;
      margin-inline: 2px var(--start);
    }
    .seq-step[data-reversed] &::after {
      inset-inline: -1px auto;
      scale: -1 1;
    }
    :is([data-line='reply'], [data-line='lost']) & {
      border-block-end-style: dashed;
    }
    [data-line='lost'] &::after {
      bottom: -7px;
      width: 12px;
      height: 12px;
      clip-path: polygon(15% 0, 50% 35%, 85% 0, 100% 15%, 65% 50%, 100% 85%, 85% 100%, 50% 65%, 15% 100%, 0 85%, 35% 50%, 0 15%);
    }
  }
  .seq-long {
    --start: calc(var(--x) * var(--seq-column) + var(--seq-half) + 4px);
    display: flex;
    align-items: center;
    width: calc(var(--reach) * var(--seq-column) - var(--seq-half) - var(--seq-gap) - 4px);
    margin: 0 auto 0 var(--start);
    color: var(--tone, var(--ink));
    &[data-reversed] {
      justify-content: end;
      margin-inline: auto var(--start);
      text-align: end;
    }
    &[data-level] {
      min-height: var(--seq-thing);
      margin-block-end: calc(-1 * var(--seq-thing));
    }
    &:not([data-level]) + .seq-across:not(:has(.seq-thing)) {
      margin-block-start: calc(4px - var(--seq-half));
    }
  }
  .seq-things {
    display: flex;
    flex: none;
    gap: 2px;
    align-items: center;
    justify-content: center;
    min-width: var(--seq-gap);
    max-width: calc(1.35 * var(--seq-column));
    min-height: var(--seq-thing);
    & > .cast,
    & .seq-thing:not([data-kind='record'], [data-kind='note']) > :is(.cast, .coin) {
      width: var(--seq-thing);
      height: var(--seq-thing);
    }
    & > .cast {
      scale: 1.2;
    }
    [data-line] & {
      max-width: calc(var(--seq-column) - 2px);
    }
    [data-framed='inside'] & {
      max-width: calc(2 * var(--seq-thing-outset) - 6px);
    }
    [data-line='lost'] & {
      min-width: calc(var(--seq-column) / 3);
    }
    .seq-control & {
      max-width: none;
    }
    .seq-control & > :is(button.cause, .cause-tried) {
      padding-inline: clamp(var(--space-2), 2cqi, var(--space-4));
    }
  }
`;

const things = css`
  .seq-thing {
    position: relative;
    display: flex;
    gap: 3px;
    align-items: center;
    min-width: 0;
    &:is([data-kind='record'], [data-kind='note']) {
      padding: 1px clamp(3px, 1cqi, 9px);
      font-size: max(var(--text-xs), 0.93em);
      font-weight: 600;
      text-align: center;
      overflow-wrap: anywhere;
      white-space: pre-line;
      background: var(--paper);
      border: 1.5px solid var(--ink);
      border-radius: 7px;
      &[data-kind='note'] {
        color: var(--ink-soft);
        background: var(--card);
        border-color: var(--idle);
      }
      &[data-tone='good'] {
        color: var(--pass);
        background: var(--pass-soft);
        border-color: var(--pass);
      }
      &[data-tone='partial'] {
        color: var(--amber-ink);
        background: var(--aside-soft);
        border-color: var(--aside);
      }
      &[data-tone='bad'] {
        color: var(--held-ink);
        background: var(--held-soft);
        border-color: var(--held);
      }
    }
    &:not([data-kind='record'], [data-kind='note'], [data-state]):is([data-tone='bad'], [data-tone='partial']) {
      border-radius: 50%;
      outline: 2.5px solid var(--held);
      outline-offset: 0.5px;
      &:not([data-kind='coin']) {
        border-radius: 7px;
        outline-offset: -1px;
      }
      &[data-tone='partial'] {
        outline-color: var(--aside);
      }
    }
    & .coin::before {
      content: attr(data-sign);
    }
    &[data-state] {
      --coin: var(--card);
      --coin-edge: var(--ink-soft);
      --paper: var(--card);
      --cardboard: var(--card);
      &,
      & .coin {
        color: var(--ink-soft);
      }
      &[data-kind='record'],
      & .coin {
        border-style: dashed;
      }
    }
    &:is([data-state='uncommitted'], [data-state='missing']) > .cast {
      stroke-dasharray: 3 4;
    }
    &[data-state='missing'] {
      --ink: var(--held);
      --ink-soft: var(--held);
    }
    &[data-state='rolled_back']::after {
      position: absolute;
      inset: calc(50% - 1px) -2px auto;
      content: '';
      border-block-start: 2px solid var(--held);
      rotate: -8deg;
    }
  }
  @container (width >= 860px) {
    .seq-thing .coin::before {
      content: attr(data-amount);
    }
  }
`;

const motion = css`
  @media (prefers-reduced-motion: no-preference) {
    .seq-step[data-moving] {
      --duration: calc(var(--frame) * 0.7);
      --distance: calc((var(--source) - var(--x)) * var(--seq-column));
      --hidden: inset(-1rem 100% -1rem 0);
      &[data-reversed] {
        --distance: calc((var(--x) - var(--source)) * var(--seq-column));
        --hidden: inset(-1rem 0 -1rem 100%);
      }
      & .seq-arrow {
        animation: seq-extend var(--duration) ease-in-out;
      }
      & .seq-thing {
        animation: seq-travel var(--duration) ease-in-out;
      }
      & .seq-thing:is([data-kind='record'], [data-kind='note']) {
        animation-name: seq-appear;
      }
      & .seq-things > .cast {
        animation: seq-shake 400ms;
      }
    }
  }
  @keyframes seq-extend {
    from {
      clip-path: var(--hidden);
    }
    to {
      clip-path: inset(-1rem);
    }
  }
  @keyframes seq-travel {
    from {
      translate: var(--distance);
    }
  }
  @keyframes seq-appear {
    from,
    60% {
      opacity: 0;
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

export const sequenceStyles: CSSResult = css`
  ${castStyles}
  ${signStyles}
  .sequence {
    --amber-ink: color-mix(in srgb, var(--aside) 70%, var(--ink));
  }
  ${frame}
  ${spans}
  ${steps}
  ${things}
  ${motion}
`;
