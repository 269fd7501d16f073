// What the tape, the retry storm and the pager share. Sizes follow the card's width, so that a phone needs no scrolling.
import { css } from 'lit';

export const sceneStyles = css`
  .scene {
    --unit: max(clamp(10.5px, 2.3cqi, 17px), min(3.2cqi, var(--picture-height, 0px) / 17.6 - 15.5px));
    min-height: var(--drawing-height, 0px);
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: calc(var(--unit) * 0.35);
    font-size: clamp(var(--text-xs), 1.8cqi, var(--text-md));
    font-variant-numeric: tabular-nums;
    line-height: 1.6;
    color: var(--ink-soft);
    @media (height < 420px) {
      --unit: 9px;
    }
    & p {
      margin: 0;
    }
    & b {
      color: var(--text, var(--ink));
    }
    & [data-count] {
      font-size: clamp(var(--text-sm), 2.2cqi, var(--text-lg));
    }
    & [data-tone] {
      color: var(--text);
    }
    & [data-tone='good'] {
      --mark: var(--pass);
      --text: var(--pass);
      --fill: var(--pass-soft);
    }
    & [data-tone='bad'] {
      --mark: var(--held);
      --text: var(--held-ink);
      --fill: var(--held-soft);
    }
    & [data-tone='aside'] {
      --mark: var(--aside);
      --text: color-mix(in srgb, var(--aside) 70%, var(--ink));
      --fill: var(--aside-soft);
    }
    & .box {
      padding: calc(var(--unit) * 0.35) var(--space-2);
      background: var(--fill, var(--page));
      border-radius: var(--radius-control);
      @media (forced-colors: active) {
        outline: 1px solid;
      }
    }
    & :is(.ends, .key) {
      display: flex;
      flex-wrap: wrap;
      gap: 0 var(--space-1);
      align-items: baseline;
      justify-content: space-between;
    }
    & .key {
      gap: 0 1em;
      justify-content: start;
    }
    & .key i {
      display: inline-block;
      width: 0.8em;
      height: 0.8em;
      margin-inline-end: var(--space-1);
      background: var(--mark);
      forced-color-adjust: none;
      &.limit {
        width: 1.2em;
        height: 0.25em;
        border-block-start: 2px dashed var(--ink);
      }
    }
    & .envelopes {
      display: block;
      width: 100%;
      stroke-width: 1.3;
      stroke-linejoin: round;
      & path {
        fill: var(--fill, var(--paper));
        stroke: var(--mark, var(--ink));
      }
      & .arrow {
        fill: none;
        stroke: var(--line-strong);
      }
    }
    & .plot {
      position: relative;
      border-block-end: 1px solid var(--line-strong);
      & svg {
        display: block;
        width: 100%;
        height: 100%;
      }
      & path {
        fill: var(--mark);
        vector-effect: non-scaling-stroke;
      }
      & .stroked {
        fill: var(--fill);
        stroke: var(--mark);
        stroke-width: 2;
      }
      & .limit {
        stroke: var(--ink);
        stroke-dasharray: 5 4;
      }
    }
    & .ticks {
      position: relative;
      height: 1.6em;
      & span {
        position: absolute;
        padding-inline: var(--space-1);
        white-space: nowrap;
        border-inline-start: 1px solid;
      }
      & .end {
        border-inline: 0;
        border-inline-end: 1px solid;
      }
    }
  }
`;
