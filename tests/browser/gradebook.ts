// A teacher's way through the gradebook: a spreadsheet, its two downloads, a correction, and a chat file.
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Page } from '@playwright/test';
import { words } from '../../web/src/teach/gradebook/words.en.ts';
import storedCodes from '../stored/completion-codes/1/every-exercise.json' with { type: 'json' };
import { faults } from './axe.ts';
import { expect, test } from './lab.ts';

const PATTERN_CODE = 'dlq1.rebalance-batch.1.s2~r.rebalance_after-batch_idempotent-handler.4KaQFW8';
const OWN_EXERCISE = fileURLToPath(new URL('../../crates/labs/exercises/tests/email-redrive.json', import.meta.url));
const [FIRST = '', SECOND = ''] = storedCodes.levels;

/** `drillCode` solves variant 7 of the payments drill. */
export async function gradeClass(page: Page, drillCode: string): Promise<void> {
  const card = page.locator('#codes');
  const button = (name: string) => card.getByRole('button', { name, exact: true });
  const list = (name: string) => card.getByRole('list', { name });
  const total = (name: string) => card.getByRole('row', { name }).getByRole('cell').first();
  const saved = async (name: string) => {
    const [file] = await Promise.all([page.waitForEvent('download'), button(name).click()]);
    return readFileSync(await file.path(), 'utf8');
  };

  await test.step('a spreadsheet gives one row per student', async () => {
    const everything = [...Object.values(storedCodes).flat(), PATTERN_CODE, drillCode, 'dlqs1.ack-order.py.own'];
    const rows = [
      'Student ID\tName\tCodes',
      `6501\t=1+1\t${FIRST}ค่ะ ${SECOND.slice(0, -1)} ${drillCode}`,
      '6502\t<b>absent</b>\t',
      `\t\t${FIRST}`,
      `0065\tMalee\t"${everything.join('\n')}"`,
    ];
    await card.getByRole('textbox', { name: words.field }).fill(rows.join('\n'));
    await card.getByRole('combobox', { name: words.assign.label }).selectOption(words.assign.submitted);
    await button(words.grade).click();
    await expect(total('Malee')).toHaveText('47');
    await expect(total('=1+1')).toHaveText('2');
    await expect(total('<b>absent</b>')).toHaveText('0');
    await expect(card.getByRole('img', { name: words.marks.self_reported })).toHaveCount(1);
    await expect(list(words.lists.problems)).toContainText('6501 =1+1 · Line 2');
    await expect(list(words.lists.unattributed)).toContainText('Line 4');
    await expect(list(words.lists.shared)).toContainText('variant 7: 6501 =1+1, 0065 Malee');
  });

  await test.step('names and IDs stay text in both downloads', async () => {
    const grades = await saved(words.downloadGrades);
    expect(grades).toContain(`\r\n"6501","'=1+1","","2",`);
    expect(grades).toContain(`\r\n"'0065","Malee","","47",`);
    const details = await saved(words.downloadDetails);
    expect(details).toContain('"Line","Name","Level","Verdict","Used","Code"\r\n"2","6501 =1+1","DLQ exercises 1: ');
    expect(details).toContain('Payments incident (variant 7)","right"');
  });

  await test.step('a column can be corrected', async () => {
    await card.getByText(words.correct, { exact: true }).click();
    await card.getByRole('combobox', { name: 'Name' }).selectOption('other');
    await expect(card.getByRole('row', { name: 'Malee' })).toHaveCount(0);
  });

  await test.step('a code of the teacher’s exercise counts only while that exercise is selected', async () => {
    await page.locator('#exercise input[type=file]').setInputFiles(OWN_EXERCISE);
    const code = `dlq1.${await page.locator('#exercise li code').textContent()}.s1-2~a~f~d~k.`;
    const checksum = createHash('sha256').update(code).digest().subarray(0, 5).toString('base64url');
    await card.getByRole('textbox', { name: words.field }).fill(`Anan: ${code}.${checksum}`);
    await button(words.grade).click();
    await expect(total('Anan')).toHaveText('1?');
    await card.getByText(words.own.title(1)).click();
    await card.getByRole('checkbox', { name: 'The welcome email' }).uncheck();
    await expect(total('Anan')).toHaveText('0?');
    await expect(card.getByRole('alert')).toHaveCount(0);
    // As with an unassigned exercise of the course, its code is other solved work, and is not among the uncounted codes.
    expect(await saved(words.downloadGrades)).toContain('\r\n"","Anan","","0","0","",');
    await expect(card.getByRole('row', { name: 'Anan' })).toContainText(words.otherWork(1));
    expect(await saved(words.downloadDetails)).toContain('"The welcome email","right"');
  });

  await test.step('a chat file is read in its own encoding', async () => {
    const buffer = Buffer.from(`\ufeffพ. 23/12/2569\r\n10:32\tมาลี\tส่งงานค่ะ${FIRST}${SECOND}🙏`, 'utf16le');
    await card.locator('input[type=file]:not([multiple])').setInputFiles({ name: 'chat.txt', mimeType: 'text/plain', buffer });
    await expect(total('มาลี')).toHaveText('2?');
    await expect(card).toContainText(`${words.readAs(words.formats.line_export)} · UTF-16`);
    expect(await faults(page)).toEqual([]);
  });

  await test.step('Grade applies an edited class list, and reports senders that it lacks', async () => {
    await card.getByText(words.correct, { exact: true }).click();
    await card.getByRole('textbox', { name: words.classList }).fill('Anan');
    await button(words.grade).click();
    await expect(total('Anan')).toHaveText('0');
    await expect(card.getByRole('alert')).toHaveText(words.unlisted(1));
  });
}
