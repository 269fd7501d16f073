// Handing in from Practice to the gradebook, and importing codes by link, pasted text and file.
import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { words as ending } from '../../../web/src/site/endings/words.en.ts';
import { words as marks } from '../../../web/src/site/hand-in/words.en.ts';
import { words as overview } from '../../../web/src/site/text/overview.en.ts';
import { progressFragment } from '../../../web/src/site/transfer/format.ts';
import { words } from '../../../web/src/site/transfer/words.en.ts';
import { words as gradebook } from '../../../web/src/teach/gradebook/words.en.ts';
import { words as form } from '../../../web/src/ui/hand-in-form/words.en.ts';
import { faults } from '../axe.ts';
import { referenceCode } from '../drill-reference.ts';
import { stored } from '../exercise.ts';
import { whole } from '../lab.ts';
import { windows } from '../stop-window.ts';

const storedCodes: Record<string, string[]> = JSON.parse(
  readFileSync(new URL('../../stored/completion-codes/1/every-exercise.json', import.meta.url), 'utf8'),
);
const [FIRST = '', SECOND = '', THIRD = ''] = storedCodes['levels'] ?? [];
const CASE = 'dlq1.charge-timeout.1.h.4.cnGXniQ';
const CUSTOM = 'dlq1.custom-email-0123456789ab.1.c..HZwLk7g';

test('Practice asks before it adds a link, merges without downgrading, and hands in everything', async ({ page }) => {
  const card = page.locator('#codes');
  const status = card.getByRole('status');
  const button = (name: string) => card.getByRole('button', { name }).first();
  await page.goto(`./levels.html?lang=en&solved=${FIRST}`);
  await expect(page.getByText('1 of 13 solved')).toBeVisible();
  expect(page.url()).not.toContain('solved');
  await page.evaluate(() => localStorage.setItem('dlq-lab-code-passes-v1', 'ack-order.python=own'));

  const sent = [FIRST, SECOND, CASE, CUSTOM, THIRD.slice(0, -1), 'dlqs1.ack-order.py.seen', 'dlqs1.no-such-task.js.own'];
  await page.goto(`./practice.html?lang=en#${progressFragment({ entries: sent, ticks: [] })}`);
  await expect(card.getByText(words.offer('7 codes'))).toBeFocused();
  await expect(page.getByText(marks.others(2))).toBeVisible();
  await button(words.add).click();
  await expect(status).toContainText(`${words.result(2, 2, 2)} ${words.pending(1)}`);
  await expect(page.getByText(marks.others(5))).toBeVisible();
  await expect(page.getByText(marks.teachersOwn(1))).toHaveCount(0);
  await expect(page).toHaveURL(/practice\.html\?lang=en#codes$/);

  await page.evaluate(() => Object.assign(navigator.clipboard, { writeText: () => Promise.reject(new Error()) }));
  const result = card.locator('.hand-in-result');
  await button(marks.copy).click();
  await expect(result).toHaveText(form.needs.name);
  await page.keyboard.type('Malee\n');
  await expect(result).toHaveText(form.needs.id);
  await page.keyboard.type('6501\n');
  await expect(result).toContainText(form.notCopied);
  const all = card.getByRole('textbox', { name: form.field });
  await expect(all).toBeFocused();
  const [, payload = ''] = (await all.inputValue()).split('.');
  const unmarked = [FIRST, SECOND, CASE, CUSTOM].map((code) => code.split('.').slice(1, -1).join('.'));
  expect(Buffer.from(payload, 'base64url').toString().split('\n').slice(1)).toEqual([
    'Malee',
    '6501',
    ...unmarked,
    'dlqs1.ack-order.py.own',
    '',
  ]);

  await card.getByText(words.move).click();
  const buffer = Buffer.from(`\ufeff${FIRST}\r\n${THIRD}\r\n`, 'utf16le');
  await card.getByLabel(words.file).setInputFiles({ name: 'progress.txt', mimeType: 'text/plain', buffer });
  await expect(status).toHaveText(words.result(1, 1, 0));
  await expect(all, 'the hand-in from before the import').toHaveCount(0);

  await page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException('', 'QuotaExceededError');
    };
  });
  await card
    .getByLabel(words.paste)
    .fill(`D${storedCodes['levels']?.[3]?.slice(1, 20)}\n> ${storedCodes['levels']?.[3]?.slice(20)} dlqs1.ack-order.js.own`);
  await button(words.add).click();
  await expect(status).toHaveText(`${words.unsaved(2)} ${words.result(0, 0, 0)}`);
  await expect(page.getByText(marks.others(6))).toBeVisible();
});

test('a page that closes while it verifies a link has stored none of it, and offers it again', async ({ page }) => {
  const work = { entries: [FIRST, await referenceCode('missing-row-1'), 'dlqs1.inbox.py.own'], ticks: ['refund'] };
  const parts = [/dlq1\.first-contact/, /dlq1\.missing-row/, /inbox\.python=own/, /page\.refund/];
  await page.route('**/incident_bg-*.wasm', () => {}, { times: 1 });
  await page.goto(`./practice.html?lang=en#${progressFragment(work)}`);
  // The other set's verifier is on the page by now, so it has finished when this one asks for its module.
  await Promise.all([page.waitForRequest('**/incident_bg-*.wasm'), page.getByRole('button', { name: words.add }).first().click()]);
  await expect(page.locator('#codes').getByRole('status')).toHaveText(words.verifying);
  for (const part of parts) expect(await stored(page)).not.toMatch(part);
  await page.reload();
  await page.locator('.offer').getByRole('button', { name: words.add }).click();
  await expect(page).toHaveURL(/#codes$/);
  for (const part of parts) expect(await stored(page)).toMatch(part);
});

test('a chapter’s ending says where the progress is, and its link takes that to another browser', async ({ page, browser }) => {
  await page.setViewportSize(windows.phone);
  await page.goto('./learn.html?lang=en#dlq-recap');
  await whole(page);
  await expect(page.getByText(ending.rest), 'without any progress').toHaveCount(0);
  const code = await referenceCode('missing-row-1');
  await page.evaluate((items) => void Object.assign(localStorage, items), {
    'dlq-lab-incident-v2': code,
    'dlq-lab-course-v1': 'decision.refund=1',
  });
  await page.reload();
  await whole(page);
  await expect(page.getByText(ending.rest)).toContainText('this browser');
  await page.evaluate(() => Object.assign(navigator.clipboard, { writeText: () => Promise.reject(new Error()) }));
  await expect(page.getByRole('button', { name: words.copyLink })).toBeInViewport({ ratio: 1 });
  await page.getByRole('button', { name: words.copyLink }).click();
  await expect(page.getByLabel(words.link)).toBeFocused();
  expect(await faults(page)).toEqual([]);

  const other = await browser.newPage();
  await other.goto(await page.getByLabel(words.link).inputValue());
  await other.locator('.offer').getByRole('button', { name: words.add }).click();
  await expect(other.locator('#codes').getByRole('status')).toContainText(`${words.result(1, 0, 0)} ${words.ticked(1)}`);
  await other.close();
});

test('hand-ins from one computer name their students, and the teacher settles what is in doubt', async ({ page }) => {
  const card = page.locator('#codes');
  await page.goto(`./levels.html?lang=en&solved=${FIRST}`);
  await expect(page.getByText('1 of 13 solved')).toBeVisible();
  await page.route('**/exercises_bg-*.wasm', (route) => route.abort(), { times: 1 });
  await page.goto('./practice.html?lang=en#codes');
  await page.getByRole('alert').getByRole('button', { name: overview.retry }).click();
  await expect(page.getByText(marks.others(1))).toBeVisible();

  const handIn = async (shown: string, name: string, id: string) => {
    await page.reload();
    await expect(card.getByLabel(form.student.name)).toHaveValue(shown);
    await card.getByLabel(form.student.name).fill(name);
    await card.getByLabel(form.student.id).fill(id);
    await card.getByRole('button', { name: marks.copy, exact: true }).click();
    if (shown) await card.getByRole('button', { name: form.mine }).click();
    return card.getByRole('textbox', { name: form.field }).inputValue();
  };
  const lines = [await handIn('', 'มาลี', '6501'), await handIn('มาลี', 'Ploy', '6502'), await handIn('Ploy', 'Ploy', '6520')];
  expect(await faults(page)).toEqual([]);

  await page.goto('./teach.html?lang=en#codes');
  const chat = [...lines.map((line) => `10:32\tSomebody\t${line}`), `10:33\tAnan\t${SECOND}`, `10:34\tKrit\t${lines[0]?.slice(0, -1)}x`];
  await card.getByRole('textbox', { name: gradebook.field }).fill(chat.join('\n'));
  await card.getByRole('button', { name: gradebook.grade, exact: true }).click();
  const totals = card.locator('tbody td.total');
  // Neither code is on the course's path.
  await expect(card.locator('.other-work summary')).toHaveText(Array(4).fill(gradebook.otherWork(1)));
  await card.getByRole('combobox', { name: gradebook.assign.label }).selectOption('DLQ exercises');
  await expect(card.locator('tbody th bdi')).toHaveText(['Anan', 'มาลี', 'Ploy', 'Ploy']);
  await expect(totals).toHaveText(['1?', '1', '1?', '1?']);
  await expect(card.getByRole('list', { name: gradebook.lists.broken })).toContainText('Line 5 · มาลี');
  expect(await faults(page)).toEqual([]);
  const [file] = await Promise.all([page.waitForEvent('download'), card.getByRole('button', { name: gradebook.downloadGrades }).click()]);
  expect(readFileSync(await file.path(), 'utf8')).toContain(gradebook.guessed('4'));

  await card.getByLabel(gradebook.confirm).check();
  const merge = card.getByRole('radiogroup', { name: '6502 Ploy (Line 2), 6520 Ploy (Line 3)' }).getByLabel(gradebook.oneStudent);
  await merge.press('Space');
  await expect(totals).toHaveText(['1', '1', '1']);
  await expect(merge).toBeFocused();

  await card.getByRole('textbox', { name: gradebook.field }).fill([`10:31\tKrit\t${SECOND}`, ...chat].join('\n'));
  await card.getByRole('button', { name: gradebook.grade, exact: true }).click();
  await expect(card.locator('tbody th bdi')).toHaveText(['Krit', 'Anan', 'มาลี', 'Ploy']);
});
