// Moves the messages whose place has changed along the arrows. The counts are already on screen, so nothing waits for this.
import type { Point } from '../../../ui/diagram/geometry.ts';
import { centre, type Geometry, route } from './geometry.ts';
import type { Layout, PlacedDot } from './layout.ts';

const TRAVEL_MS = 520;

/** The messages of one arrow leave one after another within this time. */
const STAGGER_MS = 260;

/** A message on its way. It ends wherever the latest layout has it. */
export interface Trip {
  from: PlacedDot;
  via: Point[];
  startsAt: number;
}

/** The trips that lead from one layout to the next, by message ID. */
export function tripsBetween(before: Layout, after: Layout, geometry: Geometry, now: number): [number, Trip][] {
  const batches = new Map<string, [number, PlacedDot, PlacedDot][]>();
  for (const [id, to] of after.dots) {
    const from = before.dots.get(id) ?? { ...to, dot: { ...to.dot, place: 'ready' }, at: centre(geometry.boxes.ready) };
    if (from.dot.place === to.dot.place) continue;
    const key = `${from.dot.place} ${to.dot.place}`;
    const batch = batches.get(key) ?? [];
    batch.push([id, from, to]);
    batches.set(key, batch);
  }
  return [...batches.values()].flatMap((batch) => {
    let via: Point[] | undefined;
    return batch.map(([id, from, to], index): [number, Trip] => {
      via ??= route(from.dot.place, to.dot.place, geometry.edges) ?? [];
      return [id, { from, via, startsAt: now + (STAGGER_MS * index) / batch.length }];
    });
  });
}

function pointAlong(points: Point[], share: number): Point {
  const legs = points.slice(1).map(([x, y], index) => {
    const start = points[index] as Point;
    const [dx, dy] = [x - start[0], y - start[1]];
    return { start, dx, dy, length: Math.hypot(dx, dy) };
  });
  let distance = share * legs.reduce((sum, { length }) => sum + length, 0);
  for (const { start, dx, dy, length } of legs) {
    if (distance < length) return [start[0] + (dx * distance) / length, start[1] + (dy * distance) / length];
    distance -= length;
  }
  return points.at(-1) as Point;
}

export const hasArrived = (trip: Trip, now: number): boolean => now >= trip.startsAt + TRAVEL_MS;

/** Where a message is on its trip. */
export function positionAt({ from, via, startsAt }: Trip, to: PlacedDot, now: number): PlacedDot {
  const share = Math.max(0, (now - startsAt) / TRAVEL_MS);
  if (share >= 1) return to;
  return { dot: to.dot, at: pointAlong([from.at, ...via, to.at], share), radius: from.radius };
}
