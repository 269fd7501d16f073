// Stored hand-ins and submissions get the same grades in the Teach page's gradebook.
import { words as gradebook } from '../../../web/src/teach/gradebook/words.en.ts';
import { expect, test, whole } from '../lab.ts';
import { open } from '../stored-links.ts';
import { button, download, readJsonSample, readSample } from '../stored-samples.ts';

/** Each has the hand-in after one walk through the course, and the gradebook's CSV for each assignment. */
const WALKS = ['walk-1.json', 'walk-2.json', 'walk-3.json', 'walk-4.json'];

test.use({ isNew: true });

for (const file of WALKS) {
  test(`the hand-in of ${file} gets the same CSV with the bonus counted, for each assignment`, { tag: '@gate' }, async ({ page }) => {
    const grades = readJsonSample<{ handIn: string; csv: string[] }>(`grades/1/${file}`);
    await open(page, 'teach.html#codes');
    await page.getByRole('textbox', { name: gradebook.field }).fill(grades.handIn);
    await button(page, gradebook.grade).click();
    await page.getByRole('button', { name: gradebook.assign.askBonus.yes }).click();
    for (const [index, csv] of grades.csv.entries()) {
      if (index > 0) await page.getByRole('combobox', { name: gradebook.assign.label }).selectOption({ index });
      await whole(page);
      expect(await download(page.getByRole('button', { name: gradebook.downloadGrades }))).toBe(csv);
    }
  });
}

test('submissions.csv gets the same grades', async ({ page }) => {
  // Headings, and cells with a remark in parentheses, are display text.
  const values = (csv: string) =>
    csv
      .trim()
      .split('\r\n')
      .slice(1)
      .map((row) => row.split('","').map((cell) => cell.replace(/.*\((.*)\)$/, '$1')));
  await open(page, 'teach.html');
  const card = page.locator('#codes');
  await card.getByRole('textbox', { name: gradebook.field }).fill(readSample('grades/1/submissions.csv'));
  await card.getByRole('combobox', { name: gradebook.assign.label }).selectOption(gradebook.assign.submitted);
  await button(page, gradebook.grade).click();
  const exercise = {
    name: 'exercise.json',
    mimeType: 'application/json',
    buffer: Buffer.from(readSample('exercise-file/1/email-redrive.json')),
  };
  await page.locator('#exercise input[type=file]').setInputFiles(exercise);
  await expect(card.getByRole('row', { name: '0065' }).getByRole('cell').first()).toHaveText('5');
  expect(values(await download(button(page, gradebook.downloadGrades)))).toEqual(values(readSample('grades/1/grades.csv')));
  const withoutTitles = (csv: string) => values(csv).map((row) => row.toSpliced(2, 1));
  expect(withoutTitles(await download(button(page, gradebook.downloadDetails)))).toEqual(
    withoutTitles(readSample('grades/1/verified-codes.csv')),
  );
});
