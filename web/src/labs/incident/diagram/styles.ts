// What the incident's diagram adds to the styles of the lifecycle diagram.
import { css } from 'lit';
import { narrow, WIDE_FROM, wide } from './geometry.ts';

export const styles = css`
  :host {
    display: block;
    container-type: inline-size;
  }
  .figure {
    position: relative;
    max-width: 52rem;
    margin-inline: auto;
    aspect-ratio: ${wide.size[0]} / ${wide.size[1]};
  }
  @container (width < ${WIDE_FROM}px) {
    .figure {
      max-width: 26rem;
      aspect-ratio: ${narrow.size[0]} / ${narrow.size[1]};
    }
  }
  .figure svg {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    overflow: visible;
  }
  /* On its own layer, so that a frame of the animation does not repaint the resting messages. */
  .moving {
    will-change: transform;
  }
  /* Labels stay at 12 px when the drawing is scaled down. */
  @container (width < 615px) {
    .diagram.wide {
      font-size: 14.8px;
    }
  }
  .diagram.narrow {
    font-size: 11.5px;
  }
  .state rect {
    fill: var(--card);
    stroke: var(--line-strong);
  }
  .state text {
    font-weight: 700;
    fill: var(--ink);
  }
  .end {
    text-anchor: end;
  }
  .queue rect {
    fill: var(--aside-soft);
  }
  .queue .outline {
    stroke: var(--aside);
    stroke-width: 2;
  }
  .queue text {
    font-weight: 700;
  }
  [data-state='QUARANTINED'],
  [data-state='HELD'] {
    --tone: var(--aside);
  }
  [data-state='SUCCEEDED'] {
    --tone: var(--pass);
    --tint: var(--pass-soft);
  }
  .diagram .state.occupied rect {
    fill: var(--tint, var(--card));
    stroke: var(--tone, var(--line-strong));
  }
  .pill rect {
    fill: var(--card);
    stroke: var(--line-strong);
  }
  .archived rect {
    fill: var(--page);
    stroke: var(--line);
  }
  .ongoing {
    font-weight: 700;
    fill: var(--held-ink);
  }
  .selection {
    fill: color-mix(in srgb, var(--hand) 28%, var(--card));
    stroke: var(--hand);
    stroke-width: 1.8;
    stroke-linejoin: round;
  }
  .harmed {
    fill: var(--held-ink);
  }
  .harm-legend {
    margin: var(--space-2) 0 0;
    font-size: var(--text-sm);
    text-align: center;
    color: var(--held-ink);
  }
  .harm-legend svg {
    vertical-align: -2px;
  }
  .legend circle {
    fill: none;
    stroke: var(--ink-soft);
  }
  .narrow .legend {
    display: none;
  }
  @media (forced-colors: active) {
    .figure {
      background: var(--card);
      forced-color-adjust: none;
    }
  }
`;
