// The styles of the lifecycle diagram.
import { css } from 'lit';
import { castStyles } from '../picture/cast.ts';
import { COLUMN_SIZES } from './column.ts';
import { narrow, wide } from './geometry.ts';
import { partStyles } from './parts.ts';

/** What the drill's diagram shares with it. */
export const shapeStyles = css`
  /* With its own size, the diagram is not laid out again when a sentence beside it changes. */
  .figure {
    width: 100%;
    margin: auto;
    container: figure / size;
  }
  .diagram {
    display: block;
    overflow: visible;
    font-size: 13.5px;
    text-anchor: middle;
    fill: var(--ink-soft);
  }
  .diagram .start {
    text-anchor: start;
  }
  .edge {
    fill: none;
    stroke: currentColor;
    stroke-width: 2;
    stroke-linejoin: round;
  }
  .diagram .idle {
    color: var(--line-strong);
    stroke-width: 1.2;
  }
`;

export const diagramStyles = css`
  ${castStyles}
  ${shapeStyles}
  ${partStyles}
  .figure.wide {
    aspect-ratio: ${wide.size[0]} / ${wide.size[1]};
  }
  .figure.narrow {
    max-width: 26rem;
    aspect-ratio: ${narrow.size[0]} / ${narrow.size[1]};
  }
  .diagram.wide :is(.name, .number) {
    font-size: 15px;
  }
  /* Labels keep 12 px where the drawing is scaled down. */
  @container figure (width < 800px) {
    .diagram.wide {
      font-size: 14.2px;
    }
  }
  .figure.column {
    height: var(--column-height, ${COLUMN_SIZES.usual.height}px);
    aspect-ratio: auto;
  }
  .diagram.wide.column {
    width: 100%;
    height: 100%;
    font-size: 12px;
    & :is(.name, .number) {
      font-size: 13px;
    }
    & .checkpoint .actor {
      letter-spacing: -0.04em;
    }
  }
  @container figure (width < 620px) {
    .diagram.column .checkpoint .actor {
      font-weight: 400;
    }
  }
  .diagram.narrow {
    font-size: 12px;
    & .name,
    & .state:lang(en) {
      letter-spacing: -0.03em;
    }
  }
  .diagram :is(.name, .number, .actor) {
    font-weight: 700;
    fill: var(--ink);
  }
  .diagram .actor {
    font-weight: 600;
  }
  .diagram text:is(.aside, .bad, .good) {
    font-weight: 700;
    fill: color-mix(in srgb, var(--aside) 85%, var(--ink));
  }
  .diagram text.bad {
    fill: var(--held);
  }
  .diagram text.good {
    fill: var(--pass);
  }
  .diagram .dlq {
    fill: var(--aside-soft);
  }
  .diagram .edge.idle {
    opacity: 0.7;
  }
  .diagram .taken {
    color: var(--ink);
  }
  .diagram .harm {
    color: var(--held);
  }
  .diagram .ahead {
    color: var(--focus);
    stroke-dasharray: 7 4;
  }
  .diagram .refusal {
    color: var(--aside);
    stroke-dasharray: 7 4;
  }
  .diagram .possible .edge {
    stroke-dasharray: 4 4;
  }
  .state rect {
    fill: var(--card);
    stroke: var(--idle);
    stroke-width: 1.5;
  }
  .state.current rect {
    fill: var(--tint, var(--card));
    stroke: var(--tone, var(--ink));
    stroke-width: 2.5;
  }
  .state.goal:not(.current) rect {
    stroke: var(--hand);
    stroke-width: 3;
    stroke-dasharray: 6 4;
  }
  [data-state='HELD'] {
    --tone: var(--aside);
  }
  [data-state='SUCCEEDED'] {
    --tone: var(--pass);
    --tint: var(--pass-soft);
  }
  .diagram.harmed .state.current {
    --tone: var(--held);
    --tint: var(--held-soft);
  }
  .diagram.doubtful .state.current {
    --tone: var(--aside);
    --tint: var(--aside-soft);
  }
  .attempt,
  .checkpoint .tile {
    fill: var(--card);
    stroke: var(--line-strong);
    stroke-width: 1.5;
  }
  .diagram .attempts {
    text-anchor: end;
  }
  .attempt.failed {
    fill: var(--held);
    stroke: var(--held);
  }
  .checkpoint .target {
    fill: transparent;
  }
  .checkpoint > :is(.passed, .stopped) {
    --tone: var(--pass);
    & .tile {
      fill: var(--tone);
      stroke: var(--tone);
    }
    & .number {
      fill: var(--card);
    }
  }
  /* Larger too, so that colour is not the only sign. */
  .checkpoint > .stopped {
    --tone: color-mix(in srgb, var(--aside) 90%, var(--ink));
    & .tile {
      stroke-width: 5;
    }
  }
  .checkpoint .off .tile {
    stroke-dasharray: 3 4;
  }
  .checkpoint .missed .tile {
    stroke: var(--held);
    stroke-width: 2.5;
  }
  .checkpoint > :focus:not(:focus-visible) {
    outline: none;
  }
`;
