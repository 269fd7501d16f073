// The flow lab's outline, notes and percentages, checked without a page.
import { expect, test } from '@playwright/test';
import { scenes } from '../../../web/src/core/types/flow.ts';
import { lessons as en } from '../../../web/src/labs/flow/lessons/words.en.ts';
import { lessons as th } from '../../../web/src/labs/flow/lessons/words.th.ts';
import { outline } from '../../../web/src/labs/flow/outline.ts';
import { fromPercent, toPercent } from '../../../web/src/labs/flow/percent.ts';
import { articles } from '../../../web/src/labs/flow/sources.ts';

test('the outline has each scenario once', () => {
  expect(outline.flatMap(([, listed]) => listed).toSorted()).toEqual(scenes.toSorted());
});

test('each note, with its link to an article, is in both languages', () => {
  for (const scene of scenes) {
    for (const lessons of [en, th]) {
      expect(Boolean(lessons[scene].note?.link), scene).toBe(scene in articles);
    }
    expect(Boolean(th[scene].note), scene).toBe(Boolean(en[scene].note));
  }
});

test('a percentage converts to parts per million without rounding', () => {
  expect(['20', ' 20 % ', '0.3', '.07', '0', '100'].map(fromPercent)).toEqual(['200000', '200000', '3000', '700', '0', '1000000']);
  expect(['', '.', '-1', '1e3', '1,5', '0.00001'].map(fromPercent)).toEqual(['', '', '', '', '', '']);
  for (const share of [0, 1, 7, 500, 290_001, 1_000_000]) expect(fromPercent(String(toPercent(share)))).toBe(String(share));
});
