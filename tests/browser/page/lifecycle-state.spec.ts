// The main lab's placement, sizes and transitions. They need no browser.
import { expect, test } from '@playwright/test';
import type { StateName, Transition } from '../../../web/src/core/view.ts';
import { exerciseSizes, guidedSizes, replaySizes, type Sizes } from '../../../web/src/labs/lifecycle/layout/sizes.ts';
import { afterResult, CLOSED } from '../../../web/src/labs/lifecycle/panels/state.ts';
import { cases, type Stage } from '../../../web/src/labs/lifecycle/views/cases/cases.ts';
import { advance, restart, unreached } from '../../../web/src/labs/lifecycle/views/cases/reveal.ts';
import { isWrongChoice, nextStage, playedStage } from '../../../web/src/labs/lifecycle/views/cases/stages.ts';
import { placementOf } from '../../../web/src/ui/shell/placement.ts';

const describe = ({ geometry, gates }: Sizes): string => `${geometry.name} ${geometry.size[1]}, ${gates}`;

test('the host, the width and the pointer decide the placement, and that the sizes', () => {
  const rows = [
    ['site-with-column', 950, 'mouse', false, 'site-column', 'wide 398, in-picture', 'wide 398, in-picture', 'narrow 268, beside'],
    ['site', 366, 'finger', false, 'site-panel', 'narrow 268, listed', 'narrow 268, listed', 'narrow 268, listed'],
    ['page', 583, 'mouse', true, 'narrow-column', 'narrow 268, listed', 'narrow 268, listed', 'narrow 268, listed'],
    ['page', 584, 'mouse', true, 'text-column', 'wide 296, in-picture', 'wide 268, in-picture', 'narrow 268, listed'],
    ['page', 700, 'finger', false, 'touch-column', 'wide 296, listed', 'wide 296, listed', 'narrow 268, listed'],
    ['page', 700, 'finger', true, 'touch-column', 'wide 268, listed', 'narrow 268, beside', 'narrow 268, beside'],
    ['package', 1320, 'mouse', false, 'pinned-column', 'wide 296, listed', 'wide 296, listed', 'wide 398, beside'],
  ] as const;
  for (const [host, width, pointer, isCompact, ...expected] of rows) {
    const space = { placement: placementOf(host, width, pointer), width, isCompact };
    const sizes = [guidedSizes(space), exerciseSizes(space, true), replaySizes(space)];
    expect([space.placement, ...sizes.map(describe)], `${host}, ${width}, ${pointer}`).toEqual(expected);
  }
});

test('a result closes the note and forgets the gate that was pointed at, but keeps any other panel', () => {
  const open = { ...CLOSED, panel: 'record', pointed: 'age' } as const;
  expect(afterResult(open, false)).toEqual({ ...CLOSED, panel: 'record' });
  expect(afterResult(open, true)).toEqual({ ...CLOSED, panel: 'note' });
  expect(afterResult(afterResult(open, true), false)).toEqual(CLOSED);
});

test('a part is revealed when the envelope reaches it, and stays until the case restarts', () => {
  const move = (from: StateName, to: StateName): Transition => ({ from, to, at: 'receive', refused_by: null });
  const path = [move('READY', 'RETRY'), move('RETRY', 'QUARANTINED')];
  const halfway = advance(restart(1), path, path.slice(1));
  expect(unreached(halfway, 1)).toEqual(['QUARANTINED', 'HELD', 'REDRIVEN', 'SUCCEEDED', 'gates']);
  const rewound = advance(advance(halfway, [...path, move('QUARANTINED', 'HELD')], []), path, []);
  expect(unreached(rewound, 1)).toEqual(['REDRIVEN', 'SUCCEEDED']);
  expect(unreached(rewound, 2), 'a link has opened another run').toBeUndefined();
});

test('from either choice, a case ends within three more stages, and a wrong choice leads to the run with the gates on', () => {
  for (const it of cases)
    for (const choice of ['hold', 'redrive'] as const) {
      const stages: Stage[] = [choice];
      expect(isWrongChoice(it, stages), it.name).toBe(choice !== it.correct);
      for (let next = nextStage(it, stages); next && stages.length < 5; next = nextStage(it, stages)) stages.push(next);
      expect(stages.length, it.name).toBeLessThan(5);
      expect(it.links[playedStage(it, stages)], it.name).toBeDefined();
      if (choice !== it.correct) expect(stages[1], it.name).toBe('gated');
    }
});
