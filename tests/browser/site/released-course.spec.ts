// What a release stored at each of its 29 stops opens in today's order, and its hand-in gets the same grades.
import { readFileSync } from 'node:fs';
import { words as ownWords } from '../../../web/src/exercises/dlq/own-words/words.en.ts';
import { assigned, courseExercises } from '../../../web/src/site/assigned.ts';
import type { StopId } from '../../../web/src/site/path.ts';
import { words as navigation } from '../../../web/src/site/text/navigation.en.ts';
import { words as gradebook } from '../../../web/src/teach/gradebook/words.en.ts';
import storage from '../../released/14914917/storage.json' with { type: 'json' };
import { expect, test, whole } from '../lab.ts';
import { open, restore } from '../released-links.ts';

const recorded = (file: string) => JSON.parse(readFileSync(new URL(`../../released/${file}`, import.meta.url), 'utf8'));

const AT_THE_ENDS = { lifecycle: 'Start chapter 1', finished: 'Hand in' };

/** Elsewhere, Continue opens the stop where the learner was. */
const BUTTONS: Record<string, Record<string, string>> = {
  af0ff6bf: { ...AT_THE_ENDS, lesson: 'Continue: Your first alert', delivery: 'Continue: Choose an idempotency key' },
  '14914917': AT_THE_ENDS,
  ebef5562: AT_THE_ENDS,
  '3592d320': AT_THE_ENDS,
};

test.use({ isNew: true });

for (const [release, buttons] of Object.entries(BUTTONS)) {
  test(`progress from each stop of ${release} keeps every tick and mark, and Continue skips no open stop`, { tag: '@gate' }, async ({
    page,
  }) => {
    const course: { stop: string; changes: object; newTicks: string[] }[] = recorded(`${release}/course.json`);
    expect(course).toHaveLength(30);
    await open(page, 'learn.html');
    const ticks: string[] = [];
    const stored = {};
    for (const { stop, changes, newTicks } of course) {
      await restore(page, changes);
      await page.evaluate(() => dispatchEvent(new StorageEvent('storage')));
      await whole(page);
      ticks.push(...newTicks);
      const shown = await page.locator('.path .done a').evaluateAll((all) => all.map((it) => it.getAttribute('href')));
      expect(shown.sort(), stop).toEqual(ticks.sort());
      const codes = JSON.stringify(Object.assign(stored, changes));
      const marks = (names: string[]) => names.filter((name) => codes.includes(`dlq1.${name}.`)).length;
      await expect(page.locator('.score'), stop).toContainText(`${marks(courseExercises)} of 7`);
      await expect(page.locator('#bonus hgroup'), stop).toContainText(`Bonus: ${marks(assigned.bonus)} of 2`);
      await expect(page.locator('.summary .primary')).toHaveText(buttons[stop] ?? `Continue: ${navigation.stops[stop as StopId]}`);
    }
    expect(ticks).toHaveLength(29);
    await page.locator('.summary .primary').click();
    await expect(page.locator('.marks .credited')).toHaveCount(8);
  });

  test(`a hand-in of ${release} gets the same CSV with the bonus counted, for each assignment`, { tag: '@gate' }, async ({ page }) => {
    const grades: { handIn: string; csv: string[] } = recorded(`${release}/grades.json`);
    await open(page, 'teach.html#codes');
    await page.getByRole('textbox', { name: gradebook.field }).fill(grades.handIn);
    await page.getByRole('button', { name: gradebook.grade, exact: true }).click();
    await page.getByRole('button', { name: gradebook.assign.askBonus.yes }).click();
    const download = page.getByRole('button', { name: gradebook.downloadGrades });
    for (const [index, csv] of grades.csv.entries()) {
      if (index > 0) await page.getByRole('combobox', { name: gradebook.assign.label }).selectOption({ index });
      await whole(page);
      const [file] = await Promise.all([page.waitForEvent('download'), download.click()]);
      expect(readFileSync(await file.path(), 'utf8')).toBe(csv);
    }
  });
}

test('what a learner wrote in their own words in 14914917 is shown again', { tag: '@gate' }, async ({ page }) => {
  await open(page, 'learn.html');
  await restore(page, storage);
  for (const [exercise, text] of [
    ['hold-note', 'ถามธนาคารก่อน & hold until it answers\nOwner: on-call'],
    ['last-tick', 'age = now - created_at'],
  ] as const) {
    await open(page, `levels.html#${exercise}`);
    await page.getByText(ownWords.title).click();
    await expect(page.getByLabel(ownWords.exercises[exercise].question)).toHaveValue(text);
  }
});
