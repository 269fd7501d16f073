// The picture on each stop's tile. It shows the stop's failure, and never its answer.
import { html, type SVGTemplateResult, svg, type TemplateResult } from 'lit';
import type { StopId } from '../path.ts';
import { arrow, at, coinAt, messages } from './scenery.ts';

const pile = (x: number, width: number): SVGTemplateResult[] =>
  [0, 1, 2].flatMap((row) => messages(width - row, x + 10 * row, 62 - 16 * row, 20));

const faded = (content: unknown): SVGTemplateResult => svg`<g opacity=".3">${content}</g>`;

const bars = (heights: number[]): SVGTemplateResult[] =>
  heights.map(
    (height, index) =>
      svg`<rect x=${20 + index * 11} y=${72 - height} width="8" height=${height} rx="2" fill="var(--${height > 20 ? 'held' : 'pass'})" />`,
  );

const PICTURES: Partial<Record<StopId, unknown[]>> = {
  lifecycle: [pile(26, 3), arrow([86, 46], [112, 46]), at('bank', 138, 44), coinAt(168, 58, 'unknown')],
  'first-incident-v2': [at('bell', 66, 44, 58), at('customer', 126, 44, 52)],
  lesson: [at('message', 50, 46), at('sheet', 102, 44, 56), at('clock', 150, 46, 38)],
  'missing-row': [at('bank', 40, 44, 50), coinAt(92, 46), coinAt(124, 46), coinAt(156, 46, 'unknown')],
  refund: [at('agent', 44, 44, 54, true), arrow([76, 46], [102, 46]), coinAt(122, 46), coinAt(156, 46, 'extra')],
  handlers: [at('code', 66, 44, 60), at('key', 130, 44)],
  delivery: [messages(2, 36, 46, 36, 34), arrow([94, 46], [116, 46]), at('worker', 146, 44, 56, true)],
  'two-workers': [
    at('worker', 32, 44),
    arrow([76, 46], [54, 46]),
    at('message', 95, 46, 36),
    arrow([114, 46], [136, 46]),
    at('worker', 158, 44),
  ],
  inbox: [at('code', 66, 44, 60), at('database', 130, 44, 50)],
  outbox: [at('database', 32, 44), arrow([74, 46], [52, 46]), at('worker', 95, 44, 48, true), faded(at('parcel', 156, 44))],
  'pattern-exercises': [at('worker', 40, 44, 50), arrow([66, 46], [92, 46]), at('parcel', 116, 44), at('parcel', 156, 44)],
  upsert: [at('message', 36, 50, 36), at('clock', 52, 32, 26), at('message', 100, 46, 36), at('database', 152, 44, 50)],
  'second-reader': [faded(messages(3, 36, 62, 30, 30)), messages(2, 126, 62, 30, 30), at('worker', 36, 28, 36), at('worker', 126, 28, 36)],
  'hot-key': [messages(1, 100, 18, 0), messages(10, 24, 44, 12), messages(1, 70, 70, 0), [18, 44, 70].map((y) => at('worker', 166, y, 28))],
  flow: [messages(5, 24, 46, 14, 32), at('message', 116, 46, 38, true), at('worker', 160, 44, 48)],
  'retry-storm': [bars([10, 56, 8, 8, 50, 8, 8, 46, 8]), at('bank', 152, 50, 50)],
  'run-book': [at('message', 66, 46, 48, true), faded(at('bell', 128, 44, 52))],
  'flow-levels': [pile(22, 5), arrow([114, 46], [138, 46]), at('worker', 162, 44)],
  'lag-in-time': [at('clock', 32, 44, 46), messages(5, 72, 46, 13, 28), at('worker', 164, 44)],
  'exactly-once': [
    svg`<rect x="8" y="16" width="104" height="56" rx="10" fill="none" stroke="var(--line-strong)" stroke-dasharray="4 3" />`,
    at('queue', 38, 44),
    at('worker', 86, 43),
    at('bank', 152, 44),
  ],
  periodic: [at('clock', 30, 44), [80, 120, 160].map((x) => at('worker', x, 44))],
  timers: [at('clock', 60, 42, 56), at('lock', 82, 58, 32), at('worker', 136, 44, 52, true)],
  clocks: [at('clock', 38, 44), at('database', 95, 44, 50), svg`<g transform="rotate(-70 152 44)">${at('clock', 152, 44)}</g>`],
  workflow: [at('worker', 36, 44, 50), coinAt(95, 46, 'unknown'), at('bank', 152, 44, 50)],
  'payments-v2': [at('bell', 28, 44), pile(66, 6)],
  end: [at('customer', 68, 44, 52), at('sheet', 124, 44, 56)],
  'expired-keys': [at('key', 66, 44, 52), at('clock', 128, 44, 50)],
  'agent-tool': [at('code', 66, 44, 60), at('agent', 130, 44, 54)],
  'agent-v2': [at('agent', 40, 44, 54, true), coinAt(100, 46), faded(at('parcel', 150, 44))],
};

export const tilePicture = (stop: StopId): TemplateResult =>
  html`<svg class="scenery" viewBox="0 0 190 88" aria-hidden="true">${PICTURES[stop]}</svg>`;
