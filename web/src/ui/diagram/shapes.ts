// The boxes, labels and arrows that the lifecycle diagrams are made of.
import { nothing, type SVGTemplateResult, svg } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { type CastName, cast, type Mood } from '../picture/cast.ts';
import { type Box, type Point, rounded } from './geometry.ts';

const TONES = ['idle', 'taken', 'ahead', 'refusal', 'harm'] as const;

export type Tone = (typeof TONES)[number];

export const box = ([x, y, width, height]: Box, radius: number, kind = ''): SVGTemplateResult =>
  svg`<rect class=${kind} x=${x} y=${y} width=${width} height=${height} rx=${radius} />`;

export const label = (at: Point | undefined, words: string | undefined, kind = ''): unknown =>
  at && words ? svg`<text class=${kind} x=${at[0]} y=${at[1]}>${words}</text>` : nothing;

export const arrow = (path: string, tone: Tone): SVGTemplateResult =>
  svg`<path class="edge ${tone}" d=${guard([path], () => rounded(path))} marker-end="url(#head-${tone})" />`;

export const arrowHeads: SVGTemplateResult[] = TONES.map(
  (tone) =>
    svg`<marker id="head-${tone}" class=${tone} viewBox="0 0 10 10" refX="8" refY="5" markerUnits="userSpaceOnUse" markerWidth="9" markerHeight="9" orient="auto"><path d="M0 0 10 5 0 10z" fill="currentColor" /></marker>`,
);

export const centred = (name: CastName, [x, y]: Point, size: number, mood: Mood = false): SVGTemplateResult =>
  svg`<g transform="translate(${x - size / 2} ${y - size / 2})">${cast(name, size, mood)}</g>`;
