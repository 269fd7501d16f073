// The incident drill's evidence, its channel, and the harm that the picture marks.
import type { Locator, Page } from '@playwright/test';
import { words } from '../../../web/src/labs/incident/evidence/words.en.ts';
import { formatMoney } from '../../../web/src/labs/incident/money.ts';
import { faults } from '../axe.ts';
import { referenceLink } from '../drill-reference.ts';
import { expect, testOf, turnTo } from '../lab.ts';
import { ensureConsole } from '../quiz-player.ts';

const test = testOf('incident', ensureConsole);

const action = (page: Page, name: string): Locator => page.locator(`[data-action=${name}]`);

test('a double click obtains one source, once, and the focus alone spends no time', async ({ page, opened }) => {
  await opened('expired-keys-1');
  const report = page.locator('[data-fact=report]');
  for (const source of await page.locator('.unread').all()) await source.focus();
  await expect(report).toHaveCount(0);
  await action(page, 'request_report').dblclick();
  await expect(report).toContainText(/main account, up to \d\d:\d\d/);
  await expect(page).toHaveURL(/#2\.incident\.p\./);
  await action(page, 'read_logs').click();
  await expect(page.locator('.time-bar :is(.covered, .calls-label)')).toHaveText([/up to \d\d:\d\d/, /\d\d:\d\d–\d\d:\d\d/]);
  await expect(page.locator('[data-fact=key]')).toContainText(/Sent .*\d (h|min) ago\. Keys are kept for \d+ h, per account/);
  await expect(page.locator('.excerpt')).toContainText('Idempotency-Key=');
  await expect(page).toHaveURL(/#2\.incident\.p~l\./);
});

test('a wrong rollback is reported in the channel, and can be undone in version 2 only', async ({ page, opened }) => {
  const deploys = page.locator('[data-open=deploys]');
  // No deploy is at fault in this drill.
  await opened('missing-row-1');
  await action(page, 'read_deploys').click();
  await action(page, 'roll_back').first().dblclick();
  await expect(page.locator('.post').first()).toHaveAttribute('data-type', 'rollback_broke');
  await expect(page).toHaveURL(/#2\.incident\.d~u-0\./);
  await deploys.press('Enter');
  await action(page, 'undo_rollback').press('Enter');
  await expect(page.locator('.post').first()).toHaveAttribute('data-type', 'failures_stopped');
  await expect(deploys).toBeFocused();

  await turnTo(page, '1.incident.d~u-0..p.payments-7');
  await deploys.click();
  await expect(page.getByRole('dialog')).toContainText(words.deploys.rolledBack);
  await expect(action(page, 'undo_rollback')).toHaveCount(0);
});

test('a second bug is fixed by naming a currency, and any named fix asks for a canary', async ({ page, opened }) => {
  const [, before, fix] = /(.*?)(~g-\d)/.exec(await referenceLink('payments-v2-2')) ?? [];
  expect(fix, 'the variant has a second bug').toBeDefined();
  for (const isRight of [false, true]) {
    await opened(`${before}..p.payments-v2-2`);
    await page.locator('.lane').filter({ hasNotText: 'HELD' }).first().click();
    await expect(action(page, 'fix_segment')).toHaveCount(0);
    await action(page, 'show-failure').click();
    const { currency } = JSON.parse(await page.getByRole('group', { name: words.message.body }).innerText());
    await action(page, 'fix_segment')
      .filter(isRight ? { hasText: currency } : { hasNotText: currency })
      .first()
      .click();
    await expect(page).toHaveURL(new RegExp(isRight ? `${fix}\\.` : '~g-'));
    await expect(action(page, 'fix_segment')).toHaveCount(0);
    await expect(page.locator('dlq-panel .due')).toContainText('Send a canary to test it');
  }
});

test('a complaint comes into view on a phone, More has the earlier posts, and harmed messages are marked only once closed', async ({
  page,
  opened,
}) => {
  // Every message is being redriven, including the calls that were executed.
  const link = (ending: string): string => `2.incident.l~f~a0~m0-1~e0-0~r0-300-20-1~t4${ending}..p.payments-v2-6`;
  await page.setViewportSize({ width: 390, height: 844 });
  await opened(link(''));
  const log = page.getByRole('log');
  await page.clock.install();
  await action(page, 'play').click();
  await page.clock.fastForward(2000);
  await expect(log).toContainText(/Support: Customer cus-\d+/);
  await expect(log).toBeInViewport({ ratio: 0.95 });
  await expect(log).toContainText(/฿\d+\.00|\d\.00 (USD|SGD)/);
  expect(await faults(page)).toEqual([]);
  await action(page, 'more-options').click();
  await expect(page.locator('dialog .post').last()).toHaveAttribute('data-type', 'alert');
  expect(await faults(page)).toEqual([]);
  await page.keyboard.press('Escape');

  await page.setViewportSize({ width: 1366, height: 657 });
  await expect(page.locator('.succeeded .envelope').first()).toBeVisible();
  await expect(page.locator('.harmed, .envelope.poison')).toHaveCount(0);
  await turnTo(page, link('~s~c'));
  await expect(page.locator('.succeeded.harmed .envelope.poison').first()).toBeVisible();
});

test('an amount in baht starts with its sign, and another currency keeps its code', () => {
  expect(['499.00 THB', '19.00 USD', ''].map(formatMoney)).toEqual(['฿499.00', '19.00 USD', '']);
});
