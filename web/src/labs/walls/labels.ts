// The axes and labels of the 3D view. They follow the scene's directions but are never sheared or drawn too small to read.
import { css, html, svg, type TemplateResult } from 'lit';
import { lanes, type WallsScreen } from '../../engine/types/walls.ts';
import { oldRow } from './numbers.ts';
import type { WallsText } from './texts.ts';

export const labelStyles = css`
  .words {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    font: 600 clamp(min(11.5px, 3.3cqi), min(1.7cqi, 3.4cqb), 16px) / 1 var(--font);
    fill: var(--ink-soft);
    visibility: hidden;
    pointer-events: none;
  }
  .words text {
    dominant-baseline: central;
    paint-order: stroke;
    stroke: var(--card);
    stroke-width: 2.5px;
    stroke-linejoin: round;
  }
  .words :is(.condition, .age) {
    text-anchor: end;
  }
  .words :is(.column, .across, .along) {
    text-anchor: middle;
  }
  .words .well {
    fill: var(--pass);
  }
  .words :is(.name, .now, .axis) {
    font-weight: 700;
    fill: var(--ink);
  }
  .words .wrong {
    fill: var(--held-ink);
  }
`;

const STATES = ['READY', 'QUARANTINED', 'REDRIVEN', 'SUCCEEDED'];

export function labels(screen: WallsScreen, words: WallsText): TemplateResult {
  const current = screen.way.at(-1)?.lane;
  const tone = (lane: string) => (lane === 'well' ? 'well' : lane === current ? 'wrong' : '');
  return html`<svg class="words">
    ${lanes.map((lane) => svg`<text class="condition ${tone(lane)}">${words.lanes[lane]}</text>`)}
    ${lanes.map((lane) => svg`<text class="column ${tone(lane)}">${words.heads[lane]}</text>`)}
    ${STATES.map((state) => svg`<text class="state ${state === screen.state ? 'now' : ''}">${state}</text>`)}
    ${screen.walls.map(({ at }, wall) => svg`<text class="name">${words.wall(wall + 1, words.walls[at])}</text>`)}
    <text class="age">0 –</text>
    <text class="age axis">${words.age} ↓</text>
    <text class="age">${words.ttl(screen.rows[oldRow(screen)]?.from ?? 0)} –</text>
    <text class="across axis">← ${words.axes.condition} →</text>
    <text class="along axis">${words.axes.state} →</text>
  </svg>`;
}

/** Where each group starts in the list of surfaces that `Stage.draw` returns. */
const SURFACES = { firstFloor: 0, lastFloor: 6, states: 12, names: 16, sign: 19 };

/** A wall's cells in the coordinates of its name: the measures of `crates/stage/src/plan.rs`, at 0.052 per unit. */
const CELLS = { left: -5.8, top: 5.4, width: 230.8, height: 134.6 };

const direction = (x: number, y: number): number => (Math.atan2(y, x) * 180) / Math.PI;

/** A horizontal label at a point of a surface. */
function level(surface: DOMMatrix | undefined, x: number, y: number): DOMMatrix | undefined {
  const point = surface?.transformPoint({ x, y });
  return point && new DOMMatrix().translate(point.x, point.y);
}

/** A label that runs along its surface. */
const aligned = (surface: DOMMatrix | undefined, x: number, y: number): DOMMatrix | undefined =>
  surface && level(surface, x, y)?.rotate(direction(surface.a, surface.b));

/** Positions the labels within `picture`. One that the view has no room for is hidden, not cropped. */
export function placeLabels(picture: HTMLElement, places: Float32Array, screen: WallsScreen): void {
  // Measure everything first, so that a frame needs one layout.
  const { clientWidth: width, clientHeight: height } = picture;
  const texts = [...picture.querySelectorAll('text')].map((text) => ({ text, box: text.getBBox() }));
  const sign = picture.querySelector<HTMLElement>('.sign');
  const [signWidth, signHeight] = [sign?.offsetWidth ?? 0, sign?.offsetHeight ?? 0];

  const surface = (index: number) => {
    const parts = [...places.subarray(index * 6, index * 6 + 6)];
    return parts.some(Boolean) ? new DOMMatrix(parts) : undefined;
  };
  const group = (name: string) => texts.filter(({ text }) => text.classList.contains(name));
  const isInside = ({ x, y }: DOMPoint) => x >= 0 && x <= width && y >= 0 && y <= height;
  const place = (name: string, where: (index: number) => DOMMatrix | undefined) => {
    for (const [index, { text, box }] of group(name).entries()) {
      const matrix = where(index);
      const fits = matrix && [box.x, box.x + box.width].every((x) => isInside(matrix.transformPoint({ x })));
      text.setAttribute('visibility', fits ? 'visible' : 'hidden');
      if (matrix) text.setAttribute('transform', matrix.toString());
    }
  };

  const floor = (lane: number) => surface(SURFACES.firstFloor + lane) ?? surface(SURFACES.lastFloor + lane);
  const wall = screen.walls.map((_, index) => surface(SURFACES.names + index)).find(Boolean);
  const onWall = (across: number, down: number) => level(wall, CELLS.left + across * CELLS.width, CELLS.top + down * CELLS.height);
  const middle = floor(2);
  const ages = [0.5, oldRow(screen) * 0.58, oldRow(screen) + 0.5].map((row) => row / screen.rows.length);
  const longest = Math.max(...group('condition').map(({ box }) => box.width));

  place('condition', (lane) => aligned(floor(lane), 0, -7));
  place('column', (lane) => (middle ? undefined : onWall((lane + 0.5) / lanes.length, 1.08)?.translate(0, 12)));
  place('state', (index) => aligned(surface(SURFACES.states + index), 0, -7)?.translate([-22, -16, 7, -2][index] ?? 0, 0));
  place('name', (index) => aligned(surface(SURFACES.names + index), 0, -20)?.translate(0, -9));
  place('age', (index) => onWall(0, ages[index] ?? 0)?.translate(-2, 0));
  place('along', () => aligned(surface(SURFACES.states + 2), 0, 14)?.translate(0, 16));
  place('across', () => {
    if (!middle) return onWall(0.5, 1.08)?.translate(0, 32);
    const turn = direction(middle.c, middle.d) - direction(middle.a, middle.b);
    return aligned(middle, 0, 30)
      ?.translate(-longest - 14, 0)
      .rotate(turn);
  });

  const { e: left = 0, f: top = 0 } = surface(SURFACES.sign) ?? {};
  const x = Math.max(0, Math.min(width - signWidth, left - signWidth / 2));
  if (sign) sign.style.transform = `translate(${x}px, ${Math.max(0, top - signHeight)}px)`;
}
