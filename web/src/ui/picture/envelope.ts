// The cast's envelope as one path, which is cheap to move. A mark in place of its flap shows its kind.
import { css, html, type SVGTemplateResult, svg, type TemplateResult } from 'lit';

export const envelopeStyles = css`
  .envelope {
    fill: var(--paper);
    stroke: var(--ink);
    stroke-width: 2.2;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .envelope.good {
    stroke: var(--pass);
  }
  .envelope.aside {
    stroke: var(--aside);
  }
  .envelope.bad {
    stroke: var(--held);
  }
  .envelope.poison {
    fill: var(--held);
    stroke: var(--card);
    stroke-width: 3;
  }
`;

const OUTLINE = 'M-16-14h32q4 0 4 4v20q0 4-4 4h-32q-4 0-4-4v-20q0-4 4-4z';
const WIDTH = 40;

const MARKS = {
  other: 'M18-11 0 3-18-11',
  poison: 'M-6-6 6 6M6-6-6 6',
  hot: 'M-8 9 0-9 8 9M-5 3H5',
  code: 'M-11-1h2v2h-2zM-1-1h2v2h-2zM9-1h2v2h-2z',
  notification: 'M-8 5q3-3 3-8c1-7 9-7 10 0q0 5 3 8zM-1 9h2',
  ledger: 'M-7 0a7 7 0 0 1 14 0a7 7 0 0 1-14 0M-14 0h1M13 0h1',
};

export interface Stamp {
  kind: keyof typeof MARKS;
  tone?: 'stale' | 'good' | 'aside' | 'bad' | undefined;
}

export interface Place {
  x: number;
  y: number;
  /** The width, in pixels. */
  size: number;
  tilt: number;
}

export type Envelope = Stamp & Place;

/** Evenly scattered from 0 to 1, by the golden ratio. */
export const scatter = (index: number): number => (index * 0.618034 + 0.3) % 1;

export const envelope = ({ kind, tone, x, y, size, tilt }: Envelope): SVGTemplateResult =>
  svg`<path class="envelope ${kind} ${tone ?? ''}" d=${OUTLINE + MARKS[kind]} transform=${`translate(${x.toFixed(1)} ${y.toFixed(1)}) rotate(${Math.round(tilt)}) scale(${(size / WIDTH).toFixed(2)})`} />`;

export const envelopeIcon = (stamp: Stamp): TemplateResult =>
  html`<svg class="key" viewBox="-22 -16 44 32" aria-hidden="true">${envelope({ ...stamp, x: 0, y: 0, size: WIDTH, tilt: 0 })}</svg>`;
