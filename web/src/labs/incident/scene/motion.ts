// Plays what changed since the picture was last shown: envelopes fly between its places, and a group that split comes apart.
import { html, type LitElement, type ReactiveController, type TemplateResult } from 'lit';
import type { Screen } from '../../../core/types/incident.ts';
import { envelopeIcon } from '../../../ui/picture/envelope.ts';
import { isAtRest, isLane, type Spot, splitsOf, type Trip, tripsBetween } from './trips.ts';

const FLIGHT_MS = 800;
const HEADWAY_MS = 110;
const MAX_PER_TRIP = 4;
const MAX_FLYING = 12;
/** How far above its lane a new failure starts to fall, in pixels. */
const FALL = 44;

type Point = [x: number, y: number];

/** The envelopes that fly. Each is transparent until it does. */
export const flyers: TemplateResult = html`<div class="flyers" aria-hidden="true">${Array(MAX_FLYING).fill(envelopeIcon({ kind: 'other' }))}</div>`;

const partOf = (scene: Element, spot: Spot): Element | null => scene.querySelector(`[data-key="${spot}"], [data-spot="${spot}"]`);

/** A lane that has gone, or a place that this window does not draw, is represented by the DLQ. */
function pointOf(scene: Element, spot: Spot): Point {
  const part = partOf(scene, spot);
  const candidates = [part?.querySelector('.envelopes > :last-of-type'), part, partOf(scene, 'dlq')];
  const {
    x = 0,
    y = 0,
    width = 0,
    height = 0,
  } = candidates.map((it) => it?.getBoundingClientRect()).find((it) => it && it.width > 1) ?? {};
  const origin = scene.getBoundingClientRect();
  return [x + width / 2 - origin.x, y + height / 2 - origin.y];
}

function route(scene: Element, { from, to }: Trip): Point[] {
  const [start, end] = [pointOf(scene, from), pointOf(scene, to)];
  if (to === 'archived') return [start, end];
  if (from === 'consumer') {
    // On a narrow screen, the straight way to a lane would cross SUCCEEDED.
    const above: Point = scene.matches('.narrow .scene') ? pointOf(scene, 'dlq') : [end[0], end[1] - FALL];
    return isLane(to) ? [start, [start[0], start[1] - FALL], above, end] : [start, end];
  }
  const via = [...(isLane(from) && partOf(scene, 'gates') ? ['gates'] : []), ...(to === 'redriven' ? [] : ['consumer'])];
  return [start, ...via.map((spot) => pointOf(scene, spot)), end];
}

function play(scene: Element, trips: Trip[]): void {
  // The questions' tray counts only what was redriven, and not the new messages that a fix has let through.
  const isCounted = ({ from, to }: Trip): boolean => from !== 'consumer' || to !== 'succeeded' || !scene.matches('.piles');
  const moves = trips.filter((trip) => !isAtRest(trip) && isCounted(trip)).map((trip) => ({ ...trip, points: route(scene, trip) }));
  const splits = splitsOf(trips).map((spots) => spots.flatMap((spot) => partOf(scene, spot) ?? []));
  for (const lanes of splits) {
    const boxes = lanes.map((lane) => lane.getBoundingClientRect());
    const [left, top] = [Math.min(...boxes.map(({ x }) => x)), Math.min(...boxes.map(({ y }) => y))];
    for (const [index, lane] of lanes.entries()) {
      const joined = `${left - (boxes[index]?.x ?? 0)}px ${top - (boxes[index]?.y ?? 0)}px`;
      lane.animate({ translate: [joined, joined, '0 0'], offset: [0, 0.3], easing: 'ease-out' }, FLIGHT_MS);
    }
  }
  const free = [...scene.querySelectorAll('.flyers > *')];
  for (const { to, messages, points } of moves) {
    const flying = free.splice(0, Math.min(messages, MAX_PER_TRIP));
    const transform = points.map(([x, y]) => `translate(${x}px, ${y}px)`);
    for (const [index, flyer] of flying.entries())
      flyer.animate({ transform, opacity: [1, 1] }, { duration: FLIGHT_MS, delay: index * HEADWAY_MS, easing: 'ease-in-out' });
    // What has landed appears with its flight's end.
    const landed = partOf(scene, to)?.querySelector('.envelopes > :last-of-type');
    landed?.animate({ opacity: [0, 0] }, FLIGHT_MS);
  }
}

export class SceneMotion implements ReactiveController {
  readonly #host: LitElement;
  readonly #screen: () => Screen | undefined;
  #shown: Screen | undefined;

  constructor(host: LitElement, screen: () => Screen | undefined) {
    this.#host = host;
    this.#screen = screen;
    host.addController(this);
  }

  /** Another run's messages have not moved. */
  reset(): void {
    this.#shown = undefined;
  }

  hostUpdated(): void {
    const scene = this.#host.renderRoot.querySelector('.scene, .piles');
    const [before, after] = [this.#shown, this.#screen()];
    if (!scene || !after || before === after) return;
    this.#shown = after;
    if (!before || matchMedia('(prefers-reduced-motion: reduce)').matches) return;
    // The next frame needs the layout anyway.
    requestAnimationFrame(() => play(scene, tripsBetween(before, after)));
  }
}
