// The mark and the sentence of every crash point in the timers decision, from the core and without a page.
import { expect, test } from '@playwright/test';
import { lostTimers } from '../../../web/src/labs/timers/decisions.ts';
import { crashPointOf, crashRuns, runsOf } from '../../../web/src/labs/timers/outcomes.ts';
import { MARKS } from '../../../web/src/ui/decision/crash-points.ts';
import { linkOf } from '../../../web/src/ui/decision/table.ts';
import { coreModule } from '../core-module.ts';
import { timersTexts } from '../words.ts';

const words = timersTexts.en.crashPoint;

async function offeredRuns(option: string | undefined) {
  const { TimersLab } = await coreModule('timers');
  return runsOf(option, crashRuns(new TimersLab()));
}

const WITHOUT_LEASE = [
  ['After poll', 'Before claim', '✓ 0 lost', words.early],
  ['After claim', 'Before fire 1', '✕ 2 lost', words.stuck(2)],
  ['After fire 1', 'Before DONE 1', '✕ 1 lost', words.stuck(1)],
  ['After DONE 1', 'Before fire 2', '✕ 1 lost', words.stuck(1)],
  ['After fire 2', 'Before DONE 2', '✓ 0 lost', words.late],
];

const WITH_LEASE = [
  ['After poll', 'Before claim', '✓ 0 lost', words.early],
  ['After claim', 'Before fire 1', '✓ 0 lost', words.reclaimed],
  ['After fire 1', 'Before DONE 1', '✓ deduped', words.rerun],
  ['After DONE 1', 'Before fire 2', '✓ 0 lost', words.reclaimed],
  ['After fire 2', 'Before DONE 2', '✓ deduped', words.rerun],
];

for (const option of [undefined, 'standby', 'reclaim']) {
  test(`each crash point of the ${option ?? 'unfixed'} design has its mark and sentence`, async () => {
    const points = (await offeredRuns(option)).map((run) => crashPointOf(run, words));
    const shown = points.map(({ after, before, tone, result, sentence }) => [after, before, `${MARKS[tone]} ${result}`, sentence]);
    expect(shown).toEqual(option === 'reclaim' ? WITH_LEASE : WITHOUT_LEASE);
  });

  test(`the run of the ${option ?? 'unfixed'} design is one of its crash points`, async () => {
    expect((await offeredRuns(option)).map(({ choice }) => choice.link)).toContain(linkOf({ decision: lostTimers, option }));
  });
}

test('only a crash that loses a timer leads to the question', async () => {
  expect((await offeredRuns(undefined)).map(({ choice }) => choice.phase)).toEqual([
    'harmless',
    undefined,
    undefined,
    undefined,
    'harmless',
  ]);
});

test('marking DONE first offers no crash points', async () => {
  expect(await offeredRuns('done')).toEqual([]);
});
