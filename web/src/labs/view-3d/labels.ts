// The axes and labels of the 3D view. They are horizontal, and a narrow picture shows only those that it has room for.
import { css, html, nothing, svg, type TemplateResult } from 'lit';
import { lanes, type WallsScreen } from '../../core/types/walls.ts';
import { oldRow } from './numbers.ts';
import type { View } from './scene.ts';
import type { WallsText } from './words.en.ts';

export const labelStyles = css`
  .words {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    font: 600 clamp(min(13px, 3.7cqi), min(1.7cqi, 3.4cqb), 16px) / 1 var(--font);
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
  .words :is(.column, .across, .name) {
    text-anchor: middle;
  }
  .words .condition {
    font-size: min(1em, 14px);
  }
  .words .message {
    fill: #fff;
    stroke: #1e2a47;
    stroke-width: 2.5px;
    stroke-linejoin: round;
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

export function labels(screen: WallsScreen, words: WallsText, hasMessage: boolean): TemplateResult {
  const current = screen.way.at(-1)?.lane;
  const tone = (lane: string) => (lane === 'well' ? 'well' : lane === current ? 'wrong' : '');
  return html`<svg class="words">
    ${lanes.map((lane) => svg`<text class="condition ${tone(lane)}">${words.lanes[lane]}</text>`)}
    ${lanes.map((lane) => svg`<text class="column ${tone(lane)}">${words.heads[lane]}</text>`)}
    ${STATES.map((state) => svg`<text class="state ${state === screen.state ? 'now' : ''}">${state}</text>`)}
    ${screen.walls.map(({ at }, wall) => svg`<text class="name">${words.wall(wall + 1, words.walls[at])}</text>`)}
    <text class="age">0</text>
    <text class="age axis">${words.age} ↓</text>
    <text class="age">${words.ttl(screen.rows[oldRow(screen)]?.from ?? 0)}</text>
    <text class="across axis">↔ ${words.axes.condition}</text>
    <text class="along axis">${words.axes.state} →</text>
    ${hasMessage ? svg`<path class="message" d="M-19 -6h38v26h-38zl19 15 19-15" />` : nothing}
  </svg>`;
}

/** Where each group starts in the list of surfaces that `Stage.draw` returns. */
const SURFACES = { firstFloor: 0, lastFloor: 6, states: 12, names: 16, sign: 19 };

/** A wall's cells in the coordinates of its name: the measures of `crates/labs/view3d/src/plan.rs`, at 0.052 per unit. */
const CELLS = { left: -5.8, top: 5.4, width: 230.8, height: 134.6 };

/** The overview labels its axes at the first wall, and leaves the names of the conditions to the other views. */
const OVERVIEW_LABELS = ['name', 'state', 'age', 'across', 'along'];

/** A label is centered on its point, and reaches this many pixels above and below it. */
const HALF_LINE = 5;

/** A horizontal label at a point of a surface. */
function level(surface: DOMMatrix | undefined, x: number, y: number): DOMMatrix | undefined {
  const point = surface?.transformPoint({ x, y });
  return point && new DOMMatrix().translate(point.x, point.y);
}

/** Positions the labels within `picture`. One that the view has no room for is hidden, not cropped. */
export function placeLabels(picture: HTMLElement, places: Float32Array, screen: WallsScreen, view: View): void {
  // Measure everything first, so that a frame needs one layout.
  const { clientWidth: width, clientHeight: height } = picture;
  const texts = [...picture.querySelectorAll('text')].map((text) => ({ text, box: text.getBBox() }));

  const surface = (index: number) => {
    const parts = [...places.subarray(index * 6, index * 6 + 6)];
    return parts.some(Boolean) ? new DOMMatrix(parts) : undefined;
  };
  const group = (name: string) => texts.filter(({ text }) => text.classList.contains(name));
  const isInside = ({ x, y }: DOMPoint) => x >= 0 && x <= width && y >= HALF_LINE && y <= height - HALF_LINE;
  const place = (name: string, where: (index: number) => DOMMatrix | undefined) => {
    for (const [index, { text, box }] of group(name).entries()) {
      const matrix = view !== 'way' || OVERVIEW_LABELS.includes(name) ? where(index) : undefined;
      const fits = matrix && [box.x, box.x + box.width].every((x) => isInside(matrix.transformPoint({ x })));
      text.setAttribute('visibility', fits ? 'visible' : 'hidden');
      if (matrix) text.setAttribute('transform', matrix.toString());
    }
  };

  const floor = (lane: number) => surface(SURFACES.firstFloor + lane) ?? surface(SURFACES.lastFloor + lane);
  // A new message covers the first wall's axes, so they move to the far side of the last wall.
  const isAtLastWall = view === 'way' && screen.way.at(-1)?.passed === 0;
  const wall =
    view === 'way'
      ? surface(SURFACES.names + (isAtLastWall ? 2 : 0))
      : screen.walls.map((_, index) => surface(SURFACES.names + index)).find(Boolean);
  const onWall = (across: number, down: number) => level(wall, CELLS.left + across * CELLS.width, CELLS.top + down * CELLS.height);
  const middle = floor(2);
  const ages = [0.5, oldRow(screen) / 2 + 0.5, oldRow(screen) + 0.5].map((row) => row / screen.rows.length);
  const isNarrow = width < 600;
  const isTop = view === 'above';
  const currentLane = lanes.indexOf(screen.way.at(-1)?.lane ?? 'well');
  const isCrowded = (level(floor(1), 0, 0)?.f ?? 0) - (level(floor(0), 0, 0)?.f ?? 0) < 20;
  const isBrief = isNarrow || isCrowded;
  const state = (index: number) => {
    const point = level(surface(SURFACES.states + index), isTop ? 0 : 40, 14)?.translate(isTop ? -16 : 4, 10);
    const overflow = Math.max(0, (point?.e ?? 0) + (group('state')[index]?.box.width ?? 0) + 1 - width);
    return point?.translate(-overflow, Math.min(overflow, 24, view === 'way' ? height - 10 - point.f : Infinity));
  };

  place('condition', (lane) => (isBrief && lane !== currentLane ? undefined : level(floor(lane), -10, -7)));
  place('column', (lane) => (middle ? undefined : onWall((lane + 0.5) / lanes.length, 1.08)?.translate(0, 12)));
  place('state', (index) => ((isNarrow || view === 'way') && STATES[index] !== screen.state ? undefined : state(index)));
  place('name', (index) => {
    const top = surface(SURFACES.names + index);
    return view === 'wall' ? level(top, CELLS.left + CELLS.width / 2, -6) : level(top, 20, -20)?.translate(0, -14);
  });
  place('age', (index) => {
    const down = ages[index] ?? 0;
    return isAtLastWall ? onWall(1.36, down)?.translate(group('age')[index]?.box.width ?? 0, 0) : onWall(0, down)?.translate(-6, 0);
  });
  place('along', () => (isNarrow ? undefined : state(2)?.translate(view === 'way' ? 84 : 0, view === 'way' ? 0 : 24)));
  place('across', () => {
    if (view === 'way') return onWall(0.5, 1)?.translate(isNarrow ? -24 : -48, isNarrow ? 22 : 34);
    if (!middle) return onWall(0.5, 1.08)?.translate(0, 32);
    return level(floor(isBrief ? currentLane : lanes.length - 1), -10, -7)?.translate(-42, 20);
  });

  // The scene's own envelope is too small on a phone and hidden behind the last wall, so a larger one covers it.
  const { e: left = 0, f: top = 0 } = surface(SURFACES.sign) ?? {};
  const message = picture.querySelector('.message');
  message?.setAttribute(
    'transform',
    `translate(${left} ${top}) scale(${isNarrow ? Math.min(1, height / 340) : Math.min(height / 290, width / 700)})`,
  );
  message?.setAttribute(
    'visibility',
    (isNarrow || screen.way.at(-1)?.passed === screen.walls.length) && view === 'way' ? 'visible' : 'hidden',
  );
}
