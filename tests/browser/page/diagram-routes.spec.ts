// Every transition that the core reports in generated runs has a drawing that joins its two states.
import { expect, test } from '@playwright/test';
import type { LabScreen, StateName, Transition } from '../../../web/src/core/view.ts';
import { COLUMN_SIZES, column } from '../../../web/src/ui/diagram/column.ts';
import { refusalIndex } from '../../../web/src/ui/diagram/gate-row.ts';
import { type Geometry, narrow, type Point, restOf, wide } from '../../../web/src/ui/diagram/geometry.ts';
import { arrowsOf } from '../../../web/src/ui/diagram/routes.ts';
import { travelOf } from '../../../web/src/ui/diagram/travel.ts';
import { coreModule } from '../core-module.ts';

const RUNS = 1500;
const MOVES = ['receive_once', 'receive_cycle', 'redrive', 'consume'];
const STATES = Object.keys(wide.states);
const INPUTS = [
  ...[{ supported: [1] }, { supported: [1, 2] }, { approved: true }, { remediation_fixed: true }, { effect_unknown: true }],
  ...[{ clock: 12 }, 'change_one_byte', 'restore_body', { operation_id: 'other' }, ...STATES.map((state) => ({ state }))],
];

function pointsOf(path: string): Point[] {
  expect(path).toMatch(/^M-?\d+ \d+([HV]-?[\d.]+)+$/);
  const points = [path.slice(1).split(' ').map(Number.parseFloat) as Point];
  for (const [, axis, value] of path.matchAll(/([HV])([-\d.]+)/g)) {
    const [x, y] = points.at(-1) as Point;
    points.push(axis === 'H' ? [Number(value), y] : [x, Number(value)]);
  }
  return points;
}

const stateAt = ([x, y]: Point, { states }: Geometry) =>
  Object.entries(states).find(
    ([, [left, top, width, height]]) => x > left - 3 && x < left + width + 3 && y > top - 3 && y < top + height + 3,
  )?.[0];

function expectDrawing(transition: Transition, screen: LabScreen, geometry: Geometry): void {
  const where = `${geometry.name}: ${JSON.stringify(transition)}`;
  const points = arrowsOf(transition, geometry, refusalIndex(transition, screen)).flatMap(({ path }) => pointsOf(path));
  const ends = [points[0], points.at(-1)].map((point) => point && stateAt(point, geometry));
  expect(ends, where).toEqual([transition.from, transition.to]);
  const legs = travelOf([transition], screen, geometry);
  expect([legs[0]?.from, legs.at(-1)?.to], where).toEqual([restOf(transition.from, geometry), restOf(transition.to, geometry)]);
  for (const route of legs.flatMap(({ routes }) => routes)) expect(route, where).toMatch(/^M-?[\d.]+[ ,][\d.]+([HV]-?[\d.]+)+$/);
}

test('every state and transition of generated runs is drawn, also with gates off', async () => {
  const { LifecycleLab } = await coreModule('lifecycle');
  let seed = 1;
  const below = (count: number) => {
    seed = (seed * 48271) % 2147483647;
    return seed % count;
  };
  const off = (letter: string, count: number) => {
    const share = below(3);
    const numbers = Array.from({ length: count }, (_, index) => index + 1).filter(() => below(2) < share);
    return numbers.length > 0 ? `~${letter}${numbers.join('')}` : '';
  };
  const [seen, states] = [new Set<string>(), new Set<StateName>()];
  const lab = new LifecycleLab();
  for (let run = 0; run < RUNS; run++) {
    const start = ['', 'c~s1-2~a~f'][below(2)];
    lab.run({ open: `1.lifecycle.${start}...p${1 + below(3)}-${1 + below(2)}-12${off('r', 8)}${off('f', 5)}${below(3) ? '' : '~vq'}` }, '');
    for (let step = 0; step < 10; step++) {
      const screen: LabScreen = lab.run({ act: below(2) ? MOVES[below(MOVES.length)] : INPUTS[below(INPUTS.length)] }, '');
      states.add(screen.view.record.state);
      for (const transition of [...screen.moved, ...(screen.refusal ? [screen.refusal] : [])].filter(
        (it) => !seen.has(JSON.stringify(it)),
      )) {
        seen.add(JSON.stringify(transition));
        for (const geometry of [wide, narrow, column(568), column(896, COLUMN_SIZES.low)]) expectDrawing(transition, screen, geometry);
      }
    }
  }
  expect([...states].sort()).toEqual(STATES.toSorted());
  expect(seen.size).toBeGreaterThan(50);
});
