// What a drill shows after a redrive has failed, and what its debrief then says of this learner.
import type { Page } from '@playwright/test';
import { words as cardWords } from '../../../web/src/labs/incident/card/words.en.ts';
import { words as debriefWords } from '../../../web/src/labs/incident/debrief/words.en.ts';
import { words } from '../../../web/src/labs/incident/words.en.ts';
import { faults } from '../axe.ts';
import { referenceLink } from '../drill-reference.ts';
import { embed, hosts } from '../embedded-view.ts';
import { expect, Lab, testOf } from '../lab.ts';
import { ensureConsole } from '../quiz-player.ts';
import { expectStopFits, windows } from '../stop-window.ts';

const test = testOf('incident', ensureConsole);
const action = (page: Page, name: string) => page.locator(`[data-action=${name}]`);
const taskLine = (page: Page) => page.locator('.drill-question');
const verdict = (page: Page) => page.locator('dlq-panel').getByRole('status');

/** In `payments-v2-3`, whose limit is 20: the cause is fixed, and every group's evidence is in. */
const READY = '2.incident.l~d~u-1~b~p~k11631';
const whole = (key: string, rate: number) => `a${key}~m${key}-1~e${key}-0~r${key}-999-${rate}-1`;

async function redriveAll(page: Page, key: string, rate: number): Promise<void> {
  await page.locator(`[data-key="${key}"] .lane`).click();
  await action(page, 'redrive').click();
  await page.locator('dialog [value=none]').check();
  await page.getByRole('radio', { name: /^All \d+$/ }).check();
  await page.getByRole('radio', { name: String(rate), exact: true }).check();
  for (const name of ['confirm', 'next-minute']) await action(page, name).click();
}

test('a redrive above the limit says so, in the task line, the message and the next dialog', async ({ page, opened }) => {
  await page.setViewportSize(windows.phone);
  await opened(`${READY}..p.payments-v2-3`);
  await new Lab(page, 'en').holdTime();
  await redriveAll(page, '11611', 100);
  await expect(taskLine(page)).toHaveText(words.failed.overLimit(40, 100, 20));
  await expect(page.locator('.clock')).not.toContainText(words.stopped);
  await action(page, 'show-failure').click();
  await expect(page.locator('.redrive-error')).toHaveText(/^Failed in your redrive, at 18:\d\d: ReadTimeout$/);
  await expect(page.locator('.redrive-error')).toBeInViewport({ ratio: 1 });
  await expect(page.locator('[data-fact=status]')).toContainText(cardWords.failedRate(100));
  await expect(page.locator('[data-fact=status]')).not.toContainText('Recovered');
  await action(page, 'switch-pane').click();
  await expect(action(page, 'show-failure')).toHaveCount(0);
  await page.locator('[data-key="12231"] .lane').click();
  await expect(page.locator('.redrive-error')).toHaveCount(0);
  await action(page, 'redrive').click();
  await expect(page.getByRole('radio', { name: '10', exact: true })).toBeChecked();
  await expect(page.locator('dialog .failed-rate')).toHaveText(words.redrive.failedRate(100, 20));
});

for (const [host, lang] of hosts.flatMap((host) => ['th', 'en'].map((lang) => [host, lang] as const))) {
  test(`in a host page's ${host} on a phone, in ${lang}, the rate’s warning does not move Stop`, async ({ page }) => {
    await page.setViewportSize(windows.phone);
    const start = `${READY}~${whole('11611_12231_13231_13631', 50)}..p.payments-v2-3`;
    const frame = await embed(page, host, { lab: 'incident-v2', start, lang });
    const stop = frame.locator('[data-action=stop]');
    const place = await stop.boundingBox();
    await frame.locator('[data-action=next-minute]').dispatchEvent('click');
    await expect(frame.locator('.drill-question')).toContainText(/50.*20/);
    await page.evaluate(() => scrollTo(0, 0));
    expect(await stop.boundingBox()).toEqual(place);
  });
}

test('a new canary after a fix does not repeat a rate above the limit', async ({ page, opened }) => {
  await opened(`${READY}..p.payments-v2-3`);
  await new Lab(page, 'en').holdTime();
  await page.locator('[data-key="13231"] .lane').click();
  await action(page, 'redrive').click();
  await page.locator('dialog [value=none]').check();
  await page.getByRole('radio', { name: '100', exact: true }).check();
  for (const name of ['confirm', 'next-minute']) await action(page, name).click();
  await expect(taskLine(page)).toContainText(words.failed.otherError(100, 20));
  await action(page, 'fix_segment').nth(1).click();
  await action(page, 'canary').click();
  await page.clock.resume();
  await expect(page).toHaveURL(/~r13231-10-10-1\.\.p\./);
});

test('a failure before the fix leads to its error once, and then to the deploys', async ({ page, opened }) => {
  await page.setViewportSize(windows.phone);
  await opened('2.incident.l~d~a131~m131-1~e131-0~r131-3-3-1~t..p.first-incident-v2-1');
  await action(page, 'show-failure').click();
  await expect(page.locator('.redrive-error')).toContainText('KeyError');
  await action(page, 'switch-pane').click();
  await action(page, 'show-deploys').click();
  await expect(action(page, 'deploy_fix')).toBeVisible();
});

test('the verdict of a fast redrive says what was sent and what happened, and its numbers add up', async ({ page, opened }) => {
  await opened(`${READY}~${whole('11611', 100)}~t~${whole('12231', 100)}~t~h0-3...payments-v2-3`);
  await expect(verdict(page)).toContainText(
    'you redrove 60 messages at 100 a minute, above the provider’s limit of 20, and 40 (card.charge) timed out. The whole run had 101 like this.',
  );
  await expect(page.locator('.verdict')).toHaveText('137 recoverable operations were not recovered');
  await expect(page.locator('.breakdown')).toHaveText('In the DLQ: 137 of these + 49 done despite a timeout + 79 others.');
  await expect(page.locator('.dlq > .tray b')).toHaveText(String(137 + 49 + 79));
  await expect(page.locator('.fates [data-destination=dlq]')).toContainText(debriefWords.fates.despiteTimeout);
});

test('a headline about undecided messages says what else the DLQ has', async ({ page, opened }) => {
  await opened(`${READY}~${whole('11611', 100)}~t~h11621-3~c...payments-v2-3`);
  await expect(page.locator('.verdict')).toHaveText('228 messages left undecided');
  await expect(page.locator('.breakdown')).toHaveText('In the DLQ: 228 undecided + 40 HELD after a redrive + 17 that you held.');
  await expect(page.locator('.dlq > .tray b')).toHaveText(String(228 + 40 + 17));
});

test('a pass without a canary names that mistake before the general advice', async ({ page, opened }) => {
  await page.setViewportSize(windows.phone);
  const groups = '11611_12231_13231_13631';
  await opened(`${READY}~${whole(groups, 20)}~w3~a11621_13232_13621~z11621_13621-0~z13232-1..p.payments-v2-3`);
  await expect(page.locator('.verdict.passed')).toContainText('to do differently');
  const mistake = page.locator('.verdict + ul li').first();
  await expect(mistake).toHaveText(/you redrove \d+ messages without a canary, and \d+ \(parcel\.ship\) failed on a second bug\.Instead, /);
  await expect(mistake).toBeInViewport({ ratio: 1 });
});

test('each error in Deploys has its own rate', async ({ page, opened }) => {
  await opened('2.incident.l~d~u-1~u-0..p.first-incident-v2-1');
  await page.locator('[data-open=deploys]').click();
  await expect(page.getByRole('dialog').locator('p').first()).toHaveText(
    /First KeyError: 'tax_id' at \d\d:\d\d\. No new failures with it\.Another error: UnknownSchemaVersion\. It continues: 1 a minute\./,
  );
});

test('a rollback that was undone too late is named beside an earlier guess', async ({ page, opened }) => {
  await opened('2.incident.l~d~u-0~a125~m125-1~e125-0~r125-3-3-1~t~u-1~w5~n-1~c...first-incident-v2-1');
  await expect(page.locator('.other-causes li')).toContainText(['you rolled back customer-api']);
});

test('a pass names finished work on hold', async ({ page, opened }) => {
  const link = await referenceLink('first-incident-v2-1');
  await opened(link.replace('~a1252~z1252-0', '~h1252-3'));
  await expect(page.locator('.held-finished')).toHaveText(debriefWords.heldFinished(15));
  await expect(page.locator('.held-finished')).toBeInViewport({ ratio: 1 });
  await opened(link);
  await expect(page.locator('.held-finished')).toHaveCount(0);
});

for (const [name, viewport] of Object.entries(windows)) {
  test(`after a pass without a mark, New variant is the main button and Next is beside it, in the ${name} window`, async ({
    page,
    opened,
  }) => {
    await page.setViewportSize(viewport);
    await opened(await referenceLink('missing-row-2'));
    const [forward, next] = [page.locator('[data-forward]'), page.locator('.control-bar [data-action^=next-]')];
    await expect(forward).toHaveText(debriefWords.noMark.newVariant);
    for (const button of [forward, next]) await expect(button).toBeInViewport({ ratio: 1 });
    expect((await next.boundingBox())?.y).toBe((await forward.boundingBox())?.y);
    await forward.click();
    await expect(page).toHaveURL(/#missing-row-(?!2$)\d+$/);
  });
}

test('on a phone, a decision is never in view without its group', async ({ page, opened }) => {
  await page.setViewportSize(windows.phone);
  await opened('2.incident.l~d~a116~m116-1~e116-0~r116-3-3-1~w..p.missing-row-8374');
  await page.locator('.lane').first().click();
  for (const source of ['request_report', 'read_database']) {
    await action(page, source).click();
    await page.locator('.card.evidence').evaluate((card) => card.scrollTo(0, card.scrollHeight));
    for (const part of [action(page, 'archive'), page.locator('.open-group .summary')]) await expect(part).toBeInViewport({ ratio: 0.99 });
  }
  await expectStopFits(page);
  expect(await faults(page)).toEqual([]);
  await page.locator('[data-open=deploys]').click();
  await expect(page.locator('dialog:modal .deploys')).toBeVisible();
  await expect(page.locator('dialog .decisions')).toHaveCount(0);
});
