// Which practice runs of a drill count as passed on a replay, and how to earn the mark afterwards.
import type { Page } from '@playwright/test';
import { storageKeys } from '../../../web/src/core/storage.ts';
import { words } from '../../../web/src/labs/incident/debrief/words.en.ts';
import { referenceCode, referenceLink } from '../drill-reference.ts';
import { expect, testOf } from '../lab.ts';
import { ensureConsole } from '../quiz-player.ts';

const test = testOf('incident', ensureConsole);

const VARIANT = 'first-incident-v2-1';
const PASS = 'passed.first-incident-v2';

const stored = (page: Page) => page.evaluate(() => JSON.stringify(localStorage));
const beforeLastDecision = async () => (await referenceLink(VARIANT)).replace(/~a[^~]+~z[^.]+/, '').replace('..p.', '...');

async function press(page: Page, ...actions: string[]): Promise<void> {
  for (const name of actions) await page.locator(`[data-action=${name}]`).click();
}

async function failReplayAndPass(page: Page, load: (link: string) => Promise<unknown>): Promise<void> {
  await press(page, 'wait', 'close-incident', 'confirm', 'replay');
  await expect(page).toHaveURL(/~w\.\.p\./);
  await load(new URL(page.url()).hash.slice(1));
  await press(page, 'archive');
  expect(await stored(page)).not.toContain(PASS);
  await page.evaluate(() => addEventListener('dlq-lab-level-passed', () => localStorage.setItem('event', 'level-passed')));
  await page.locator('dialog [value=already_done]').check();
  await press(page, 'confirm');
  await expect(page.locator('.verdict.passed')).toBeVisible();
  expect(await stored(page)).not.toMatch(/dlq1\.|level-passed/);
}

test('a replay of the learner’s own attempt counts after a reload, with no code or event', async ({ page, opened }) => {
  await opened('missing-row-1');
  const attempt = new URLSearchParams({ [`first.${VARIANT}`]: `open:${await beforeLastDecision()}` }).toString();
  await page.evaluate((entries) => void Object.assign(localStorage, entries), { [storageKeys.drills(undefined)]: attempt });
  await opened(VARIANT);
  await failReplayAndPass(page, opened);
  expect(await stored(page)).toContain(PASS);
});

test('a run from a link does not count, whether it is finished, continued, replayed or reloaded', async ({ page, opened }) => {
  await opened(await referenceLink(VARIANT));
  await opened(await beforeLastDecision());
  await failReplayAndPass(page, opened);
  expect(await stored(page)).not.toContain(PASS);
});

for (const hasMark of [false, true]) {
  test(`Replay and its pass say "no mark yet" ${hasMark ? 'no longer once the drill has' : 'while the drill lacks'} a code`, async ({
    page,
    opened,
  }) => {
    const code = await referenceCode(hasMark ? 'first-incident-v2-2' : 'missing-row-2');
    await opened(VARIANT);
    await page.evaluate((code) => localStorage.setItem('dlq-lab-incident-v2', code), code);
    await opened(await beforeLastDecision());
    await press(page, 'close-incident', 'confirm');
    await expect(page.locator('[data-forward]')).toHaveText(hasMark ? words.replay : words.noMark.replay(words.replay));
    await press(page, 'replay', 'archive');
    await page.locator('dialog [value=already_done]').check();
    await press(page, 'confirm');
    const verdict = hasMark ? words.verdicts.passed : `${words.noMark.passed} ${words.noMark.how}`;
    await expect(page.locator('dlq-panel').getByRole('status')).toHaveText(verdict);
  });
}

test('a first attempt that passes says that it has earned the mark', async ({ page, opened }) => {
  await opened('missing-row-1');
  const attempt = new URLSearchParams({ [`first.${VARIANT}`]: `open:${await beforeLastDecision()}` }).toString();
  await page.evaluate((entries) => void Object.assign(localStorage, entries), { [storageKeys.drills(undefined)]: attempt });
  await opened(VARIANT);
  await press(page, 'archive');
  await page.locator('dialog [value=already_done]').check();
  await press(page, 'confirm');
  await expect(page.locator('dlq-panel').getByRole('status')).toHaveText(words.verdicts.marked);
  await expect(page.locator('.control-bar [data-action=new-variant]')).toHaveCount(0);
});

test('new-DRILL starts a run that can earn a mark, or resumes one that is unfinished', async ({ page, opened }) => {
  await opened('missing-row-1');
  await press(page, 'read-logs', 'close-incident', 'confirm', 'replay');
  await opened('new-missing-row');
  await expect(page).toHaveURL(/#missing-row-(?!1$)\d+$/);
  await expect(page.locator('dlq-lab-incident')).toHaveJSProperty('entry', 'missing-row');
  await press(page, 'read-logs');
  await expect(page).toHaveURL(/#2\.incident\.l\.\.\.missing-row-\d+$/);
  const unfinished = page.url();
  for (const link of ['missing-row-1', VARIANT, 'new-missing-row']) await opened(link);
  await expect(page).toHaveURL(unfinished);
});
