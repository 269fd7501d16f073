// The lanes picture's styles. Sizes follow its width, and `--lanes-height` sets its height.
import { css } from 'lit';
import { envelopeStyles } from '../../../ui/picture/envelope.ts';

const layout = css`
  :host {
    position: relative;
    display: block;
    container-type: inline-size;
    isolation: isolate;
  }
  .board {
    display: grid;
    grid-template: auto 1fr / minmax(0, 1fr) clamp(7.75rem, 27%, 19rem);
    gap: 2px clamp(4px, 7cqi - 20px, 56px);
    min-height: var(--lanes-height, max(clamp(16rem, 48cqi, 26rem), var(--drawing-height, 0px)));
    font-size: clamp(var(--text-xs), 1.6cqi, var(--text-md));
    font-variant-numeric: tabular-nums;
    line-height: 1.6;
    color: var(--ink-soft);
  }
  @media (height < 420px) {
    .board {
      min-height: var(--lanes-height, 13rem);
    }
  }
  p {
    margin: 0;
  }
  .names {
    display: flex;
    justify-content: space-between;
    font-weight: 600;
  }
  .down {
    color: var(--held);
  }
  .clock {
    text-align: end;
  }
`;

const lanes = css`
  .lanes, .boxes {
    display: flex;
    flex-direction: column;
    gap: clamp(4px, 1cqi, 10px);
  }
  .lane {
    display: flex;
    flex: 1;
    gap: 0.6cqi;
    align-items: center;
    min-height: 2.25rem;
  }
  .bed {
    position: relative;
    flex: 1;
    height: 100%;
    max-height: 9rem;
    background: var(--page);
    border-radius: var(--radius-control);
  }
  .jammed .bed {
    background: var(--held-soft);
  }
  .belt {
    position: absolute;
    inset: clamp(0px, 3.5em - 40%, 1.5em) 6px 2px;
  }
  .labels {
    position: absolute;
    inset: 5% 6px auto;
    z-index: 1;
    display: flex;
    justify-content: space-between;
    line-height: 1.35;
    color: var(--held-ink);
    white-space: nowrap;
  }
  .backlog {
    padding: 0 0.55em;
    font-weight: 600;
    color: var(--card);
    background: var(--held);
    border-radius: 1em;
  }
  .consumer {
    z-index: 1;
    display: flex;
    flex-direction: column;
    align-self: stretch;
    justify-content: center;
    width: clamp(2.125rem, 7cqi, 4.5rem);
    contain: strict;
  }
  .consumer .cast {
    flex: 0 1 auto;
    width: 100%;
    height: auto;
    min-height: 0;
  }
  .cast.strained .cast-body {
    fill: color-mix(in srgb, var(--coin) 35%, var(--card));
  }
  .drop {
    fill: var(--sky);
  }
  .consumer.shared {
    position: absolute;
    inset: 0 0 0 auto;
    justify-content: space-around;
  }
  .lanes.thin {
    position: relative;
    gap: clamp(2px, 0.4cqi, 4px);
  }
  .thin .lane {
    min-height: 0.375rem;
  }
  .thin .lane.hot {
    flex-basis: 1.75rem;
  }
  .thin .lane:not(.hot) .belt {
    inset-block: 1px;
  }
  .thin .lane:not(.hot) .labels {
    inset-block: 0;
    align-items: center;
  }
  .thin .lane:not(.hot):first-child .labels {
    align-items: start;
  }
  .idle {
    padding: 0 6px 2px;
    color: var(--held-ink);
    border: 1px dashed var(--line-strong);
    border-radius: var(--radius-control);
  }
  .idle[data-empty] {
    visibility: hidden;
  }
  .idle div {
    display: flex;
    height: clamp(1rem, 4cqi, 2.25rem);
  }
  .idle .cast {
    --sky: var(--page);
    flex: 0 1 auto;
    min-width: 0;
    height: 100%;
    stroke: var(--ink-soft);
  }
`;

const boxes = css`
  .good {
    --tone: var(--pass);
    --soft: var(--pass-soft);
  }
  .aside {
    --tone: var(--aside);
    --soft: var(--aside-soft);
  }
  .bad, .poison {
    --tone: var(--held);
    --soft: var(--held-soft);
  }
  .box {
    display: flex;
    flex: 1 1 auto;
    flex-direction: column;
    padding: 0.6cqi clamp(6px, 1.4cqi, 16px) 3px;
    background: var(--soft);
    border-bottom: 3px solid var(--tone);
    border-radius: var(--radius-control);
  }
  .box[data-box='done'] {
    flex-grow: 2;
  }
  .total, .part, .legend {
    z-index: 1;
    display: flex;
    gap: 0.3em;
    align-items: center;
    line-height: 1.35;
  }
  .box span {
    flex: 1;
  }
  .total {
    font-weight: 600;
    color: color-mix(in srgb, var(--tone) 70%, var(--ink));
  }
  .total b {
    font-size: clamp(1rem, 3cqi, var(--text-figure));
  }
  .part:has([data-count='lost-ledger']) {
    font-weight: 700;
    color: var(--held-ink);
  }
  .pile {
    margin-block-start: 2px;
    flex: 1;
    min-height: 3.5cqi;
  }
`;

const envelopes = css`
  .envelopes {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    pointer-events: none;
    contain: strict;
    will-change: transform;
  }
  .key {
    flex: none;
    width: 1.4em;
  }
  .envelope:is(.code, .hot) {
    fill: var(--sky);
    stroke: var(--focus);
  }
  .envelope.ledger {
    fill: var(--coin);
    stroke: var(--coin-edge);
  }
  .envelope.bad:is(.code, .ledger) {
    fill: var(--paper);
    stroke: var(--held);
  }
  .envelope.stale {
    fill: var(--idle);
    stroke: var(--line-strong);
  }
`;

/** Forced colors remove the backgrounds that these are drawn with. */
const outlines = css`
  @media (forced-colors: active) {
    .bed, .backlog, .box {
      box-sizing: border-box;
      border: 1px solid;
    }
    .jammed .bed {
      border-width: 3px;
    }
  }
`;

export const styles = [layout, lanes, boxes, envelopeStyles, envelopes, outlines];
