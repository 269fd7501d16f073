// The styles of the drill's picture. On a narrow screen the lanes are below the road; on a wide one they are inside the DLQ.
import { type CSSResult, css } from 'lit';
import { castStyles } from '../../../ui/picture/cast.ts';
import { envelopeStyles } from '../../../ui/picture/envelope.ts';
import { providerStyles } from './provider.ts';

const places = css`
  .scene {
    --amber: color-mix(in srgb, var(--aside) 75%, var(--ink));
    position: relative;
    display: grid;
    grid-template: auto clamp(3.25rem, 15cqh, 4.75rem) minmax(0, 1fr) / minmax(4.25rem, 0.42fr) minmax(0, 1fr) minmax(5.5rem, 0.52fr);
    gap: var(--space-1) 0;
    font-size: var(--text-sm);
    & > :first-child {
      grid-column: 1 / -1;
    }
    & p {
      margin: 0;
    }
  }
  .tray {
    display: grid;
    place-content: center;
    font-weight: 700;
    line-height: 1.3;
    text-align: center;
    & b {
      font-size: 1.5rem;
      font-variant-numeric: tabular-nums;
    }
  }
  .narrow .tray {
    font-size: var(--text-xs);
  }
  .dlq,
  .ends {
    display: contents;
  }
  .dlq > .tray {
    color: var(--amber);
    background: var(--aside-soft);
    border-radius: var(--radius-control);
  }
  .succeeded {
    display: grid;
    color: var(--pass);
    background: var(--pass-soft);
    border-radius: var(--radius-control);
  }
  .ends > div.harmed {
    color: var(--held-ink);
    background: var(--held-soft);
  }
  .narrow .scene :is(.archived, .road .label, .failing span) {
    position: absolute;
    width: 1px;
    height: 1px;
    overflow: hidden;
    clip-path: inset(50%);
  }
  .key {
    width: 1.75rem;
  }
  .flyers > * {
    position: absolute;
    top: -0.625rem;
    left: -0.875rem;
    z-index: 2;
    opacity: 0;
    pointer-events: none;
  }
  .wide .scene {
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr) 15rem clamp(9rem, 15%, 15rem);
    & .tray {
      display: flex;
      gap: var(--space-2);
      align-items: baseline;
      justify-content: space-between;
      padding: var(--space-1) var(--space-2);
    }
    & .tray b {
      font-size: var(--text-lg);
    }
    & :is(.dlq, .ends, .succeeded) {
      display: grid;
      grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
      border-radius: var(--radius-card);
    }
    & .dlq {
      padding-block-end: var(--space-1);
      background: var(--aside-soft);
    }
    & .ends {
      grid-template-rows: minmax(0, 1fr) auto;
      gap: var(--space-2);
    }
    & .succeeded .envelopes {
      width: 100%;
      height: calc(100% - var(--space-1));
    }
  }
  .archived {
    color: var(--ink-soft);
    background: var(--page);
    border-radius: var(--radius-control);
  }
`;

const road = css`
  .road {
    --actor: 2.75rem;
    display: grid;
    grid-template: minmax(0, 1fr) var(--actor) minmax(0, 0.3fr) / minmax(0, 1fr) minmax(0, 1.2fr) minmax(0, 2.3fr);
    place-items: center;
    padding-inline: var(--space-1);
    font-weight: 600;
    /* The line from the DLQ to the pile, and its arrowhead. */
    &::before,
    &::after {
      content: '';
      grid-area: 2 / 1 / 3 / 4;
      justify-self: stretch;
      border-block-start: 2px solid var(--line-strong);
    }
    &::after {
      justify-self: end;
      width: 6px;
      height: 6px;
      border-inline-end: 2px solid var(--line-strong);
      rotate: 45deg;
    }
    & .gate-sign {
      display: grid;
      grid-area: 2 / 1;
      place-content: center;
      width: 1.875rem;
      height: 1.875rem;
      background: var(--card);
      border: 1.5px solid var(--line-strong);
      border-radius: 8px;
    }
    & .gate-sign.passing {
      color: var(--card);
      background: var(--pass);
      border-color: var(--pass);
    }
    & .gate-sign.skipped {
      color: var(--idle);
      border-style: dashed;
    }
    & .consumer {
      grid-area: 2 / 2;
    }
    & .cast {
      display: block;
      width: var(--actor);
      height: var(--actor);
    }
  }
  .in-flight {
    z-index: 1;
    display: flex;
    grid-area: 1 / 1 / 2 / 3;
    align-self: end;
    height: 1.25rem;
    margin-block-end: -0.25rem !important;
    & :nth-child(odd) {
      rotate: -8deg;
    }
    /* A low window has no room above the gates, where they would cover the clock's line. */
    @container picture (height < 26rem) {
      translate: 0 0.75rem;
    }
  }
  /* The arrow on which new failures leave the consumer. */
  .failing:has(span) {
    position: relative;
    grid-area: 1 / 1 / 2 / 3;
    place-self: end start;
    width: 75%;
    height: min(1.75rem, 70%);
    color: var(--held-ink);
    border: solid var(--held);
    border-width: 2px 2px 0 0;
    border-start-end-radius: 10px;
    &::before {
      content: '';
      position: absolute;
      top: -5px;
      width: 6px;
      height: 6px;
      border: solid var(--held);
      border-width: 0 0 2px 2px;
      rotate: 45deg;
    }
  }
  .wide .road {
    --actor: 3.75rem;
    grid-template: minmax(0, 1fr) var(--actor) auto minmax(0, 0.8fr) / 1.05fr 1fr 1.1fr;
    & .failing span {
      position: absolute;
      inset: auto -33% 100% 0;
      padding-block-end: var(--space-1);
      text-align: center;
    }
    & .label {
      grid-row: 3;
      white-space: nowrap;
    }
    & .redriven {
      grid-area: 4 / 1 / 5 / 3;
      align-self: start;
      height: 1lh;
    }
  }
`;

const lanes = css`
  .groups,
  .groups ul {
    display: flex;
    flex-direction: column;
    gap: var(--lane-gap, 6px);
    margin: 0;
    padding: 0;
    list-style: none;
  }
  .groups {
    position: relative;
    overflow-y: auto;
    scrollbar-width: thin;
  }
  .narrow .groups {
    grid-area: 3 / 1 / 4 / 4;
    margin-block-start: var(--space-1);
  }
  .scene .more-lanes {
    display: flex;
    grid-area: 4 / 1 / 5 / 4;
    gap: var(--space-4);
    align-items: center;
    justify-content: center;
    height: 1.375rem;
    margin-block-start: calc(-1 * var(--space-1));
    font-size: var(--text-xs);
    font-weight: 600;
    color: var(--ink-soft);
  }
  .group {
    display: flex;
    flex-wrap: wrap;
    background: var(--aside-soft);
    border: 2px solid transparent;
    border-radius: var(--radius-control);
    &.open {
      border-color: var(--hand);
    }
    @media (forced-colors: active) {
      &:not(.open) {
        border: 2px dotted GrayText;
      }
      &.open {
        border-color: Highlight;
      }
    }
  }
  .group .lane {
    position: relative;
    display: grid;
    flex: 1;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 0 var(--space-2);
    align-items: center;
    padding: var(--space-1) var(--space-2);
    text-align: start;
    background: none;
    border: 0;
    outline-offset: -3px;
    & .envelopes {
      grid-area: 2 / 1 / 3 / 3;
      width: min(100%, 19rem);
    }
    & .count {
      grid-area: 1 / -2;
      font-size: var(--text-md);
      text-align: end;
    }
  }
  /* In a low window, the open lane has room for its decisions only without its envelopes. */
  @container picture (height < 26rem) {
    .narrow .lane .envelopes {
      display: none;
    }
  }
  /* Its decisions scroll under it, so that they are never in view without their group. */
  .narrow .group.open > .lane {
    position: sticky;
    top: 0;
    z-index: 1;
    background: var(--aside-soft);
  }
  .narrow button.lane .count::after {
    content: ' ›' / '';
    color: var(--hand);
  }
  .summary {
    min-width: 0;
    font-size: var(--text-md);
    line-height: 1.45;
    overflow-wrap: anywhere;
    & code {
      color: inherit;
    }
    & small {
      display: block;
      font-size: var(--text-sm);
      color: var(--ink-soft);
    }
    & small b {
      color: var(--ink);
    }
    & small :is(.known, .urgent) {
      display: inline-block;
    }
    & small .urgent {
      color: var(--held-ink);
    }
  }
  .wide .groups {
    padding: 0 var(--space-2) var(--space-1);
    & ul {
      flex: 1 0 auto;
    }
    & .group {
      flex: 1 0 auto;
      max-height: 12rem;
      background: var(--card);
    }
    & .lane {
      grid-template-columns: minmax(0, 1fr) var(--belt, 40%) 1.75rem;
      padding-block: 0;
    }
    & .lane .envelopes {
      grid-area: 1 / 2;
      width: 100%;
      scale: -1 1;
    }
    & .group:has(:checked),
    & .group:has(button:hover) {
      background: var(--hand-soft);
    }
  }
  /* A phone gives its room to the groups: the picture is one line, and only the open lane has envelopes. */
  .narrow .scene.thin {
    --lane-gap: 0px;
    grid-template: auto 2rem minmax(0, 1fr) / minmax(4rem, 0.36fr) minmax(0, 1fr) minmax(5.25rem, 0.46fr);
    row-gap: var(--space-2);
    & .tray {
      margin-block: -2px;
      line-height: 1rem;
    }
    & .tray b {
      font-size: 1rem;
    }
    & .road {
      --actor: 1.75rem;
      grid-template: 0 var(--actor) 0 / 1.625rem 2rem minmax(0, 1fr);
      align-content: center;
    }
    & .gate-sign {
      scale: 0.8;
    }
    & .in-flight {
      translate: 0 1.25rem;
    }
    & .failing:has(span) {
      height: 0.375rem;
    }
    & .groups {
      margin-block-start: -4px;
    }
    & .more-lanes {
      height: 1.125rem;
      margin-block: calc(-1 * var(--space-2));
    }
    & .group {
      background-clip: padding-box;
    }
    & .lane {
      padding-block: 0;
    }
    & .summary {
      font-size: var(--text-sm);
    }
    & .summary small {
      display: inline;
    }
    & .group:not(.open) .envelopes {
      display: none;
    }
  }
  /* On the narrowest phones, known harm takes the place of the gates, and then of the consumer. */
  @container (width < 22rem) {
    .narrow .scene.thin .road:has(.harms) {
      grid-template-columns: 0 2rem minmax(0, 1fr);
      & .gate-sign {
        visibility: hidden;
      }
    }
  }
  @container (width < 20rem) {
    .narrow .scene.card .road:has(.harms) {
      grid-template-columns: 0 0 minmax(0, 1fr);
      & :is(.gate-sign, .consumer, .failing) {
        visibility: hidden;
      }
    }
  }
  .wide .scene.thin {
    grid-template-columns: minmax(0, 1fr) 14rem clamp(8rem, 12%, 15rem);
    --belt: 9%;
    --lane-gap: 2px;
    & .road {
      --actor: 3rem;
      font-size: var(--text-xs);
    }
    & .summary {
      font-size: var(--text-sm);
      line-height: 1.35;
    }
    & .summary small {
      display: inline;
    }
    @media not (any-pointer: coarse) {
      & :is(.lane, .group .check) {
        min-height: 25px;
      }
    }
  }
`;

export const sceneStyles: CSSResult[] = [castStyles, envelopeStyles, places, road, providerStyles, lanes];
