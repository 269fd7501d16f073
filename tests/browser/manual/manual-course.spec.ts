// The graded class that docs/course.md shows.
import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { words } from '../../../web/src/teach/gradebook/words.en.ts';
import { sampleIn } from '../guide-samples.ts';

const GUIDE = 'docs/course.md';

test('the course guide’s hand-ins give the grades that it shows', async ({ page }) => {
  await page.goto('./teach.html?lang=en#codes');
  const gradebook = page.locator('#codes');
  await gradebook.getByRole('textbox', { name: words.field }).fill(sampleIn(GUIDE, 'hand-ins'));
  await gradebook.getByRole('combobox', { name: words.assign.label }).selectOption('Chapter 1: Dead-letter queues');
  await gradebook.getByRole('button', { name: words.grade, exact: true }).click();
  await expect(gradebook.getByRole('list', { name: words.lists.broken })).toContainText('Student C');

  const download = page.waitForEvent('download');
  await gradebook.getByRole('button', { name: words.downloadGrades }).click();
  const rows = readFileSync(await (await download).path(), 'utf8')
    .trim()
    .split('\r\n');
  const firstColumns = rows.map((row) => `${row.split(',').slice(0, 4).join(',')},…`);
  expect(firstColumns).toEqual(sampleIn(GUIDE, 'grades').split('\n'));
});
