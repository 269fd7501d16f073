// What release af0ff6bf stored at each of its 29 stops opens in today's order, and its hand-in gets the same grades.
import { readFileSync } from 'node:fs';
import type { StopId } from '../../../web/src/site/path.ts';
import { words as navigation } from '../../../web/src/site/text/navigation.en.ts';
import { words as gradebook } from '../../../web/src/teach/gradebook/words.en.ts';
import course from '../../released/af0ff6bf/course.json' with { type: 'json' };
import grades from '../../released/af0ff6bf/grades.json' with { type: 'json' };
import { expect, test, whole } from '../lab.ts';
import { open, restore } from '../released-links.ts';

/** Elsewhere, Continue opens the stop where the learner was. */
const BUTTONS: Record<string, string> = {
  lifecycle: 'Start chapter 1',
  lesson: 'Continue: Your first alert',
  delivery: 'Continue: Choose an idempotency key',
  finished: 'Hand in',
};

test.use({ isNew: true });

test('progress from each stop of af0ff6bf keeps every tick, and Continue skips no open stop', async ({ page }) => {
  expect(course).toHaveLength(30);
  await open(page, 'learn.html');
  const ticks: string[] = [];
  for (const { stop, changes, newTicks } of course) {
    await restore(page, changes);
    await page.evaluate(() => dispatchEvent(new StorageEvent('storage')));
    await whole(page);
    ticks.push(...newTicks);
    const shown = await page.locator('.path .done a').evaluateAll((all) => all.map((it) => it.getAttribute('href')));
    expect(shown.sort(), stop).toEqual(ticks.sort());
    await expect(page.locator('.summary .primary')).toHaveText(BUTTONS[stop] ?? `Continue: ${navigation.stops[stop as StopId]}`);
  }
  expect(ticks).toHaveLength(29);
  await page.locator('.summary .primary').click();
  await expect(page.locator('.total')).toContainText('8 of 9');
});

test('a hand-in of af0ff6bf gets the same CSV by default, and for each assignment', async ({ page }) => {
  await open(page, 'teach.html#codes');
  await page.getByRole('textbox', { name: gradebook.field }).fill(grades.handIn);
  await page.getByRole('button', { name: gradebook.grade, exact: true }).click();
  for (const [index, csv] of grades.csv.entries()) {
    if (index > 0) await page.getByRole('combobox', { name: gradebook.assign.label }).selectOption({ index });
    await whole(page);
    const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: gradebook.downloadGrades }).click()]);
    expect(readFileSync(await file.path(), 'utf8')).toBe(csv);
  }
});
