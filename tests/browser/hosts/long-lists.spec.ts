// Long lists of completion codes, in the npm package and the small single file: every line is verified, or the list is refused.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { words } from '../../../web/src/ui/text/levels.en.ts';
import { faults } from '../axe.ts';
import { dist, expect, siteFolder, test } from '../elsewhere.ts';
import { whole } from '../lab.ts';

const CODE = 'dlq1.first-contact.1.c..tnD23tc';
const [MAX_BYTES, MAX_LINES] = [10_000_000, 200_000];

const listOf = (count: number): string => Array.from({ length: count }, (_, index) => `S${index + 1} ${CODE}`).join('\n');

/** The number of right codes and the last row's name, or else what the error says. */
function verifyInNode(list: string): unknown {
  const program = `import { readFileSync } from 'node:fs';
    import { isRefused, verifyCodes } from '${pathToFileURL(`${dist}/package/engine.js`)}';
    const result = await verifyCodes(readFileSync(0, 'utf8')).then(
      (rows) => [rows.filter(({ verdict }) => verdict === 'right').length, rows.at(-1).name],
      (error) => [isRefused(error), error.code, error.detail, error.message],
    );
    console.log(JSON.stringify(result));`;
  return JSON.parse(execFileSync(process.execPath, ['--input-type=module', '--eval', program], { input: list, encoding: 'utf8' }));
}

test('verifyCodes verifies every line up to its limit', () => {
  expect(verifyInNode(listOf(2100))).toEqual([2100, 'S2100']);
  expect(verifyInNode(listOf(MAX_LINES))).toEqual([MAX_LINES, `S${MAX_LINES}`]);
});

test('verifyCodes refuses a list beyond its limit, and states the limit', () => {
  const detail = { reason: 'list_too_large', max_bytes: MAX_BYTES, max_lines: MAX_LINES };
  const refusal = [true, 'bad_argument', detail, expect.stringMatching(/200000 lines.*10000000 bytes.*Split/)];
  expect(verifyInNode(listOf(MAX_LINES + 1))).toEqual(refusal);
  expect(verifyInNode(`${CODE} `.padEnd(MAX_BYTES + 1, 'x'))).toEqual(refusal);
});

/** Pastes a list in place of the last one, and verifies it. */
async function verifyInFile(page: Page, list: string): Promise<void> {
  await page.evaluate((text) => navigator.clipboard.writeText(text), list);
  await page.getByRole('textbox', { name: words.teacherList }).selectText();
  await page.keyboard.press('ControlOrMeta+V');
  await page.getByRole('button', { name: words.check }).click();
  await whole(page);
}

test.describe('the small single file', () => {
  test.use({ isNew: true, permissions: ['clipboard-write'] });
  test.beforeEach(async ({ page }) => {
    await page.goto(`${pathToFileURL(`${siteFolder}/dlq-lab.html`)}?lab=teach&lang=en`);
    await whole(page);
  });

  test('verifies every pasted line, and its CSV has the rows that the table leaves out', async ({ page }) => {
    const status = page.locator('#codes').getByRole('status');
    await verifyInFile(page, listOf(2100));
    await expect(status).toHaveText(words.counted(2100, 2100));
    await expect(page.locator('tbody tr')).toHaveCount(2100);
    await verifyInFile(page, listOf(30_000));
    await expect(status).toHaveText(words.counted(30_000, 30_000));
    await expect(page.getByText(words.firstRows(await page.locator('tbody tr').count()))).toBeVisible();
    const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: words.csv }).click()]);
    expect(readFileSync(await file.path(), 'utf8').match(/"right"/g)).toHaveLength(30_000);
  });

  test('refuses a list beyond the limit, and then verifies a shorter one', async ({ page }) => {
    await verifyInFile(page, listOf(MAX_LINES + 1));
    await expect(page.getByRole('alert')).toHaveText(words.listTooLarge(MAX_BYTES, MAX_LINES));
    await expect(page.getByRole('table')).toHaveCount(0);
    expect(await faults(page)).toEqual([]);
    await verifyInFile(page, listOf(2));
    await expect(page.locator('#codes').getByRole('status')).toHaveText(words.counted(2, 2));
    await expect(page.getByRole('alert')).toHaveCount(0);
  });
});
