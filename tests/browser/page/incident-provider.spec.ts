// The provider in the drill's picture, the harm that is known, and the report's time bar.
import type { Page } from '@playwright/test';
import { drills } from '../../../web/src/core/types/incident.ts';
import { words } from '../../../web/src/labs/incident/words.en.ts';
import { faults } from '../axe.ts';
import { openRun } from '../drill-reference.ts';
import { expect, testOf, turnTo } from '../lab.ts';
import { ensureConsole } from '../quiz-player.ts';
import { windows } from '../stop-window.ts';

const test = testOf('incident', ensureConsole);
const openLane = (page: Page, key: string) => page.locator(`[data-key="${key}"] .lane`).click();
const markup = (page: Page, selector: string) => page.locator(selector).evaluate((it) => it.outerHTML.replace(/<!--.*?-->/g, ''));

test('the provider has a question mark until a row or a lookup has answered', async ({ page, opened }) => {
  const shown = page.locator('.provider :is(.coin.unknown, .answer)');
  const { executed, not_executed } = words.scene.answers;
  await opened('2.incident.l..p.missing-row-3');
  await expect(shown).toHaveText('?');
  await page.locator('[data-action=request_report]').click();
  for (const [key, expected] of [
    ['1451', not_executed],
    ['1452', executed],
    ['1363', '?'],
  ] as const) {
    await openLane(page, key);
    await expect(shown).toHaveText(expected);
  }
  await expect(page.locator('.provider .unseen')).toHaveText(`Report: ${words.table.noRow}`);
  await page.locator('[data-action=look-up]').click();
  await expect(shown).toHaveText(not_executed);
  expect(await faults(page)).toEqual([]);
});

test('harm is drawn only once support has posted it, with its count', async ({ page, opened }) => {
  const link = (steps: string) => `2.incident.l~p~a1363~m1363-1~e1363-0~r1363-20-20-1~${steps}..p.missing-row-2`;
  const harms = page.locator('.provider .harms b');
  await opened(link('t2'));
  // The duplicates have happened, but nobody has reported them yet.
  expect((await openRun(link('t2~c'))).screen({}).screen.debrief?.score.tally.duplicated).toBeGreaterThan(0);
  await expect(page.locator('.post.complaint')).toHaveCount(0);
  await expect(page.locator('.provider .cast')).not.toHaveAttribute('data-harmed');
  await expect(harms).toHaveCount(0);
  const { debrief } = (await openRun(link('t3~c'))).screen({}).screen;
  await turnTo(page, link('t3'));
  await expect(page.locator('.post.complaint')).toBeVisible();
  await expect(page.locator('.provider .cast')).toHaveAttribute('data-harmed');
  await expect(harms).toHaveText([words.scene.harms.duplicated(debrief?.score.tally.duplicated ?? 0)]);
  await turnTo(page, link('t3~a1163~z1163-0~t2'));
  await expect(harms).toHaveText([/twice/, /lost/]);
});

for (const size of [windows.phone, { width: 360, height: 560 }, { width: 320, height: 560 }, windows.sideways]) {
  test(`at ${size.width} × ${size.height}, the provider is beside the consumer, and every harm fits between the trays`, async ({
    page,
    opened,
  }) => {
    await page.setViewportSize(size);
    const allHarms = '2.incident.l~d~u-0~f~a122~z122-0~x~w2..p.payments-v2-3';
    await opened(allHarms);
    await expect(page.locator('.provider .harms b')).toHaveCount(3);
    for (const link of [allHarms, allHarms.replace('~w2', '~w2~c'), ...drills.map((drill) => `2.incident.l..p.${drill}-3`)]) {
      await turnTo(page, link);
      await ensureConsole(page);
      const box = (part: string) => page.locator(part).evaluate((it) => it.getBoundingClientRect().toJSON() as DOMRect);
      const [consumer, provider, succeeded] = await Promise.all([box('.consumer'), box('.provider .actor'), box('.succeeded')]);
      expect(provider.left, link).toBeGreaterThan(consumer.left);
      expect(provider.bottom, link).toBeCloseTo(consumer.bottom, -1);
      const edges = await page
        .locator('.provider :is(.actor, .harms b)')
        .evaluateAll((all) => all.map((it) => it.getBoundingClientRect().right));
      expect(Math.max(...edges), link).toBeLessThanOrEqual(succeeded.left);
    }
  });
}

test('the time bar puts the failures before or after the cutoff, as their times are', async ({ page, opened }) => {
  await opened('2.incident.l~p..p.missing-row-3');
  const edges = (part: string) => page.locator(`.time-bar ${part}`).evaluate((it) => it.getBoundingClientRect().toJSON() as DOMRect);
  await openLane(page, '1451');
  const cutoff = (await edges('.covered')).right;
  expect((await edges('.calls')).right).toBeLessThanOrEqual(cutoff + 1);
  await openLane(page, '1363');
  await expect(page.locator('.calls-label')).toContainText('17:19–17:38');
  expect((await edges('.calls')).left).toBeGreaterThan(cutoff);
  expect((await edges('.covered')).right).toBe(cutoff);
});

test('groups that only the log tells apart have the same provider and report, and their calls differ only in their lane', async ({
  page,
  opened,
}) => {
  // A group without a row, for each message type, period of failures and account. The report ends at the alert in all of them.
  const found = new Map<string, Record<string, { link: string; key: string }>>();
  for (let seed = 1; seed <= 80; seed++) {
    // With the report read first, the link opens in the console.
    const link = `2.incident.p~l..p.missing-row-${seed}`;
    const run = await openRun(link);
    const { groups, provider, types } = run.screen({}).screen;
    for (const { key, kind } of groups.filter((group) => group.provider === 'no_row' && provider.report_cutoff === '17:40')) {
      const { first_failure, last_failure, log } = run.screen({ groups: [key] }).screen.selection ?? {};
      const account = log?.some(({ text }) => text.includes('account=fallback')) ? 'fallback' : 'main';
      const period = `${types[kind]} ${first_failure} ${last_failure}`;
      found.set(period, { ...found.get(period), [account]: { link, key } });
    }
  }
  const twins = [...found.values()].map(Object.values).filter((pair) => pair.length === 2);
  expect(twins.length).toBeGreaterThan(2);
  await opened('missing-row-1');
  for (const pair of twins) {
    const [pictures, lanes] = [[] as string[][], new Set<string>()];
    for (const { link, key } of pair) {
      await turnTo(page, link);
      await openLane(page, key);
      pictures.push(
        await Promise.all(['.road', '[data-fact=report]', '.covered', '.calls', '.calls-label'].map((part) => markup(page, part))),
      );
      lanes.add(await page.locator('.account:has(+ .track .calls)').innerText());
    }
    expect(pictures[0]).toEqual(pictures[1]);
    expect(lanes).toEqual(new Set(['Main account', 'Fallback account']));
  }
});

test('on a laptop, a debrief’s time bar leaves room for three lanes', async ({ page, opened }) => {
  await page.setViewportSize(windows.laptop);
  await opened('2.incident.l~p~c..p.missing-row-2');
  await expect(page.locator('.scene .time-bar')).toBeVisible();
  await expect(page.locator('.group')).toHaveCount(3);
  await expect(page.locator('.group').last()).toBeInViewport({ ratio: 0.99 });
});
