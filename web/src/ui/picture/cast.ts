// One drawing for each thing that the course's pictures and sentences show.
import { css, html, type SVGTemplateResult, svg, type TemplateResult } from 'lit';

export const castStyles = css`
  .cast {
    flex: none;
    overflow: visible;
    fill: none;
    stroke: var(--ink);
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .cast .cast-body {
    fill: var(--sky);
  }
  .cast .cast-paper {
    fill: var(--paper);
  }
  .cast .cast-cardboard {
    fill: var(--cardboard, light-dark(#e9c899, #6b5230));
  }
  .cast[data-harmed] {
    --sky: var(--held-soft);
    --paper: var(--held-soft);
    stroke: var(--held);
  }
  .cast[data-worried] {
    --sky: var(--aside-soft);
  }
  .cast-name {
    font-weight: 600;
    white-space: nowrap;
  }
  .cast-name .cast {
    margin-inline-end: 3px;
    vertical-align: -4px;
  }
  .coin {
    display: inline-grid;
    flex: none;
    place-content: center;
    box-sizing: border-box;
    width: var(--coin-size, 2.125rem);
    height: var(--coin-size, 2.125rem);
    font-size: var(--text-xs);
    font-weight: 700;
    color: #4a2f00;
    background: var(--coin);
    border: 2px solid var(--coin-edge);
    border-radius: 50%;
  }
  .coin.unknown {
    color: var(--ink);
    background: none;
    border: 2px dashed var(--aside);
  }
  .coin.extra {
    outline: 2px solid var(--held);
    outline-offset: 1px;
  }
`;

/** True is a poison message or a crashed worker. A worried worker still runs, but its last attempt failed. */
export type Mood = boolean | 'worried';

const face = (mood: Mood): SVGTemplateResult =>
  mood === true
    ? svg`<path d="m15 22 6 6m0-6-6 6m12-6 6 6m0-6-6 6M20 34q4-3 8 0" />`
    : svg`<path stroke-width="4.4" d="M18 25h.01M30 25h.01" /><path d=${mood ? 'M20 34q4-3 8 0' : 'M20 32q4 3 8 0'} />`;

/** Each is drawn in a square of 48 units. */
const SHAPES = {
  message: (isPoison: Mood) =>
    svg`<rect class="cast-paper" x="4" y="10" width="40" height="28" rx="4" /><path d=${isPoison ? 'm18 18 12 12m0-12L18 30' : 'm6 13 18 14 18-14'} />`,
  worker: (mood: Mood) => svg`<rect class="cast-body" x="7" y="10" width="34" height="31" rx="9" />${face(mood)}`,
  agent: (mood: Mood) =>
    svg`<path d="M24 13V7M7 24H4v7h3m34-7h3v7h-3" /><circle class="cast-paper" cx="24" cy="5" r="2.6" /><rect class="cast-body" x="7" y="13" width="34" height="28" rx="9" />${face(mood)}`,
  database: () =>
    svg`<path class="cast-paper" d="M8 12v24c0 8 32 8 32 0V12" /><ellipse class="cast-paper" cx="24" cy="12" rx="16" ry="6" /><path d="M8 24c0 8 32 8 32 0" />`,
  bank: () => svg`<path class="cast-paper" d="M5 18 24 6l19 12zM6 37h36v5H6z" /><path d="M12 22v11m8-11v11m8-11v11m8-11v11" />`,
  queue: () => svg`<rect class="cast-paper" x="3" y="13" width="42" height="22" rx="5" /><path d="M14 19v10m10-10v10m10-10v10" />`,
  customer: () => svg`<circle class="cast-paper" cx="24" cy="16" r="9" /><path class="cast-body" d="M7 42c0-18 34-18 34 0z" />`,
};

export type CastName = keyof typeof SHAPES;

/** Draws a shape of 48 units in the cast's style. Works in HTML and inside an SVG. */
export const drawing = (shape: SVGTemplateResult, size: number, mood: Mood = false): TemplateResult =>
  html`<svg class="cast" ?data-harmed=${mood === true} ?data-worried=${mood === 'worried'} width=${size} height=${size} viewBox="0 0 48 48" stroke-width=${Math.max(1.8, 66 / size)} aria-hidden="true">${shape}</svg>`;

/** A mood shows by shape as well as by colour. */
export const cast = (name: CastName, size: number, mood: Mood = false): TemplateResult => drawing(SHAPES[name](mood), size, mood);

const MARKS = /\[(\w*(?:#\w+)?:[^\]]+)\]/g;

/**
 * A sentence of ours, never a user's text. `[bank:the bank]` is drawn with its icon, `[#ack:acks]` is a term of the glossary, and
 * `[queue#broker:the broker]` is both.
 */
export const withCast = (sentence: string): unknown[] =>
  sentence.split(MARKS).map((part, index) => {
    if (index % 2 === 0) return part;
    const [marks = '', label] = part.split(':');
    const [name, term] = marks.split('#');
    const words = term ? html`<dlq-term name=${term}>${label}</dlq-term>` : label;
    return name ? html`<b class="cast-name">${cast(name as CastName, 20)}${words}</b>` : words;
  });

/** The same sentence as plain text. */
export const withoutMarks = (sentence: string): string => sentence.replace(MARKS, (_, mark: string) => mark.split(':')[1] ?? '');

/** One side effect. An `unknown` one may have happened, and an `extra` one should not have. */
export const coin = (amount: string, kind: '' | 'unknown' | 'extra' = ''): TemplateResult =>
  html`<span class="coin ${kind}">${amount && kind === 'unknown' ? '?' : amount}</span>`;
