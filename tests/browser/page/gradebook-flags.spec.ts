// What the gradebook shows a teacher who does not look for it: the outcome, a cut hand-in, and what is in the total.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { words as authoring } from '../../../web/src/teach/authoring/words.en.ts';
import { words } from '../../../web/src/teach/gradebook/words.en.ts';
import storedCodes from '../../stored/completion-codes/1/every-exercise.json' with { type: 'json' };
import { referenceCode } from '../drill-reference.ts';
import { expect, test, whole } from '../lab.ts';
import { windows } from '../stop-window.ts';
import { open } from '../stored-links.ts';

const SHEET = `Student ID,Name,Codes\n6501,Student A,${storedCodes.levels.join(' ')}`;

test.use({ viewport: windows.laptop });

async function grade(page: Page, text: string): Promise<void> {
  await page.getByRole('textbox', { name: words.field }).fill(text);
  await page.getByRole('button', { name: words.grade, exact: true }).click();
  await whole(page);
}

test('Grade brings the result or the question into view, with the focus', async ({ page }) => {
  await open(page, 'teach.html#codes');
  await grade(page, SHEET);
  await expect(page.locator('.grades-summary')).toBeFocused();
  await expect(page.getByRole('row', { name: 'Student A' })).toBeInViewport();
  await grade(page, `${SHEET} ${await referenceCode('agent-v2-7')}`);
  await expect(page.locator('.bonus-question')).toBeFocused();
  await expect(page.locator('.bonus-question')).toBeInViewport({ ratio: 1 });
  await page.getByRole('button', { name: words.assign.askBonus.no }).click();
  await expect(page.getByRole('row', { name: 'Student A' })).toBeInViewport();
  await expect(page.locator('.grades-summary')).toBeFocused();
});

test('a cut hand-in is flagged in its row and in the download', async ({ page }) => {
  await open(page, 'teach.html#codes');
  await grade(page, `${SHEET}\n6502,Student B,dlqh1.NG`);
  await expect(page.locator('tbody .total')).toHaveText(['2', '0?']);
  const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: words.downloadGrades }).click()]);
  const rows = readFileSync(await file.path(), 'utf8').split('\r\n');
  expect(rows.filter((row) => row.includes(words.inDoubt))).toEqual([expect.stringContaining('Student B')]);
});

test('two rows with one name and no ID keep their total, and the gradebook asks about them', async ({ page }) => {
  await open(page, 'teach.html#codes');
  const codes = storedCodes.levels.join(' ');
  await grade(page, `Name,Codes\nMalee,${codes}\nMalee,${codes}`);
  await expect(page.locator('tbody .total')).toHaveText(['2?']);
  const question = page.getByRole('radiogroup', { name: 'Malee (Line 2), Malee (Line 3)' });
  await question.getByRole('radio', { name: words.differentStudents }).check();
  await expect(page.locator('tbody .total')).toHaveText(['2', '2']);
  await expect(page.getByRole('radiogroup')).toHaveCount(1);
});

test('one answer joins the rows of every student whose ID is written in two ways', async ({ page }) => {
  await open(page, 'teach.html#codes');
  const rows = [1, 2, 3, 4, 5].map((it) => `650${it}.0,Student ${it},\n650${it},Student ${it},${storedCodes.levels.join(' ')}`);
  await grade(page, ['Student ID,Name,Codes', ...rows].join('\n'));
  const question = page.getByRole('radiogroup');
  await expect(question).toHaveAccessibleName(/^6501\.0 Student 1 = 6501 Student 1, .* and 2 more$/);
  await question.getByRole('radio', { name: words.oneStudentEach }).check();
  await expect(page.locator('tbody .total')).toHaveText(['2', '2', '2', '2', '2']);
});

test('a student who spells their room in two ways keeps two totals, and the gradebook asks about them', async ({ page }) => {
  await open(page, 'teach.html#codes');
  await grade(page, `Name,Room,Seat,Codes\nMalee,M.5/1,7,${storedCodes.levels.join(' ')}\nMalee,5/1,7,`);
  await expect(page.locator('tbody .total')).toHaveText(['2?', '0?']);
  await expect(page.getByRole('radiogroup')).toContainText(words.doubts.similar_seat);
  await page.getByRole('radio', { name: words.oneStudent }).check();
  await expect(page.locator('tbody .total')).toHaveText(['2']);
});

test('one answer joins the rows of every student whose name is written in two orders', async ({ page }) => {
  await open(page, 'teach.html#codes');
  const rows = ['Anan', 'Krit', 'Ploy', 'Suda'].map((name) => `Suksai ${name},\n${name} Suksai,${storedCodes.levels.join(' ')}`);
  await grade(page, ['Name,Codes', ...rows].join('\n'));
  const question = page.getByRole('radiogroup');
  await expect(question).toHaveAccessibleName(/^Suksai Anan = Anan Suksai, .* and 1 more$/);
  await question.getByRole('radio', { name: words.oneStudentEach }).check();
  await expect(page.locator('tbody .total')).toHaveText(['2', '2', '2', '2']);
});

test('the unedited template is not graded, and an edited one is in the heading and the total', async ({ page }) => {
  await open(page, 'teach.html#exercise');
  await page.getByText(authoring.write).click();
  const [editor, create] = [page.getByRole('textbox', { name: authoring.field }), page.getByRole('button', { name: authoring.create })];
  const expectTotal = async (total: number) => {
    await grade(page, SHEET);
    await expect(page.locator('thead .total small')).toHaveText(`/ ${total}`);
    await expect(page.getByText(`Graded (${total})`)).toBeVisible();
  };
  const template = await editor.inputValue();
  for (const source of [template, `${template}\n`]) {
    await editor.fill(source);
    await create.click();
    await expect(page.getByText(authoring.unedited)).toBeVisible();
    await expect(page.getByRole('textbox', { name: authoring.link, exact: true })).toHaveValue(/#1\.exercise\./);
    await expectTotal(7);
  }
  await editor.fill(template.replace(authoring.template.title, 'Our exercise'));
  await create.click();
  await expect(page.getByText(authoring.outcomes.added('Our exercise'))).toBeVisible();
  await expectTotal(8);
});
