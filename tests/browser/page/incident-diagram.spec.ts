// The layout and motion of the messages on the incident's diagram. These tests open no page.
import { expect, test } from '@playwright/test';
import type { Dots } from '../../../web/src/core/types/drill.ts';
import type { Place } from '../../../web/src/core/types/incident.ts';
import { narrow, route, STATES, wide } from '../../../web/src/labs/incident/diagram/geometry.ts';
import { layOut, pathsOf } from '../../../web/src/labs/incident/diagram/layout.ts';
import { hasArrived, positionAt, tripsBetween } from '../../../web/src/labs/incident/diagram/motion.ts';

const dotsIn = (place: Place, length: number, harmed = 0): Dots[] =>
  Array.from({ length }, (_, id) => ({
    ids: [id],
    kind: id % 4,
    place,
    is_selected: false,
    is_on_hold: id % 5 === 0,
    is_harmed: id < harmed,
  }));

for (const geometry of [wide, narrow]) {
  test(`the ${geometry.name} diagram draws each message once, inside its box`, () => {
    for (const state of [...STATES, 'archived'] as const) {
      for (const [count, harmed] of [
        [1, 0],
        [40, 0],
        [40, 40],
        [440, 0],
        [440, 1],
        [440, 439],
      ] as const) {
        const dots = [...layOut(dotsIn(state, count, harmed), geometry).dots.values()];
        const [left, top, width, height] = geometry.boxes[state];
        const outside = dots.filter(
          ({ at: [x, y], radius }) => x - radius < left || x + radius > left + width || y - radius < top || y + radius > top + height,
        );
        expect(outside, `${count} in ${state}`).toEqual([]);
        expect(new Set(dots.map(({ at }) => at.join())).size).toBe(count);
        expect(pathsOf(dots).join('').match(/M/g)).toHaveLength(count);
        expect(pathsOf(dots).at(-1)?.match(/M/g) ?? []).toHaveLength(harmed);
      }
    }
  });

  test(`the ${geometry.name} diagram draws one harmed message among 300 at over twice their size`, () => {
    const { dots } = layOut(dotsIn('succeeded', 300, 1), geometry);
    expect(dots.get(0)?.radius).toBeGreaterThan(2 * Number(dots.get(1)?.radius));
  });

  test(`the ${geometry.name} diagram has only QUARANTINED and HELD inside the DLQ`, () => {
    const inside = STATES.filter((state) => {
      const [x, y, width, height] = geometry.boxes[state];
      return geometry.dlq.some(([left, top, across, down]) => x > left && y > top && x + width < left + across && y + height < top + down);
    });
    expect(inside).toEqual(['quarantined', 'held']);
  });

  test(`a message on the ${geometry.name} diagram follows the arrows and arrives within a second`, () => {
    const arrow = (from: Place, to: Place) => geometry.edges.find((edge) => edge.from === from && edge.to === to)?.points ?? [];
    expect(route('ready', 'succeeded', geometry.edges)).toEqual([...arrow('ready', 'retry'), ...arrow('retry', 'succeeded')]);

    const [before, after] = [layOut(dotsIn('quarantined', 100), geometry), layOut(dotsIn('held', 100), geometry)];
    const trips = new Map(tripsBetween(before, after, geometry, 0));
    expect(trips.size).toBe(100);
    for (const [id, destination] of after.dots) {
      const trip = trips.get(id);
      if (!trip) throw new Error(`message ${id} did not move`);
      expect(trip.via).toEqual([...arrow('quarantined', 'redriven'), ...arrow('redriven', 'held')]);
      expect(positionAt(trip, destination, 0).at).toEqual(before.dots.get(id)?.at);
      expect(hasArrived(trip, 999)).toBe(true);
    }
  });
}
