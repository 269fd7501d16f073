// The card of the console's open group, which has only what the learner has read.
import type { Locator, Page } from '@playwright/test';
import { words } from '../../../web/src/labs/incident/card/words.en.ts';
import { words as drillWords } from '../../../web/src/labs/incident/words.en.ts';
import { faults } from '../axe.ts';
import { expect, testOf, turnTo } from '../lab.ts';
import { ensureConsole } from '../quiz-player.ts';
import { windows } from '../stop-window.ts';

const test = testOf('incident', ensureConsole);
test.use({ viewport: windows.laptop });

const action = (page: Page, name: string): Locator => page.locator(`[data-action=${name}]`);
const openLane = (page: Page, index: number): Promise<void> => page.locator('.lane').nth(index).click();

test('the lanes appear once both the log and the report are read, and a group with no call has no bar', async ({ page, opened }) => {
  await opened('payments-v2-7');
  await expect(page.locator('.attempt, .time-bar, [role=tab]')).toHaveCount(0);
  await action(page, 'request_report').press('Enter');
  await expect(page.locator('.evidence')).toBeFocused();
  await expect(page.locator('[data-fact=report]')).toContainText(words.coverage('17:17', 'main'));
  await expect(page.locator('.time-bar')).toHaveCount(0);
  await action(page, 'read_logs').click();
  await expect(page.locator('.account')).toHaveText([words.accounts.main, words.accounts.fallback]);

  const seen = new Set<string | null>();
  for (let lane = 0; lane < (await page.locator('.lane').count()); lane++) {
    await openLane(page, lane);
    const lines = await page.locator('.excerpt p').allInnerTexts();
    const [hasCall, hasReply] = [lines.some((line) => line.startsWith('->')), lines.some((line) => line.startsWith('<-'))];
    await expect(page.locator('.attempt [data-line=call]')).toHaveCount(Number(hasCall));
    await expect(page.locator('.attempt [data-line=reply]')).toHaveCount(Number(hasReply));
    await expect(page.locator('.attempt [data-line=lost]')).toHaveCount(Number(hasCall && !hasReply));
    await expect(page.locator('.calls')).toHaveCount(Number(hasCall));
    seen.add(await page.locator('.attempt').getAttribute('data-failure'));
  }
  expect(seen.size).toBe(3);
  expect(await faults(page)).toEqual([]);
});

test('an agent’s card has each planned write, and one unnamed lane', async ({ page, opened }) => {
  await opened('2.incident.l~p..p.agent-v2-7');
  const { saved, unanswered, not_reached } = words.writes;
  const plans = new Set<string>();
  for (let lane = 0; lane < (await page.locator('.lane').count()); lane++) {
    await openLane(page, lane);
    plans.add((await page.locator('.attempt .seq-thing').allInnerTexts()).join());
    await expect(page.locator('.account')).toHaveText(['']);
  }
  expect([...plans]).toEqual(expect.arrayContaining([[not_reached, not_reached, not_reached].join(), [saved, saved, unanswered].join()]));
  expect(plans.size).toBe(3);
});

test('the provider is named by its job, in the picture and on the card', async ({ page, opened }) => {
  await opened('2.incident.l..p.expired-keys-7');
  for (const [lane, name] of ['Bank', 'Billing', 'Courier'].entries()) {
    await openLane(page, lane);
    await expect(page.locator('.provider .name > span:first-child, [data-actor=provider] b')).toHaveText([name, name]);
  }
});

test('a row says whether the report or a lookup answered for it', async ({ page, opened }) => {
  await opened('2.incident.l~p~b..p.missing-row-1');
  await expect(page.locator('.lane')).toHaveText([/Report: not charged · Our DB:/, /Report: charged/, /Report: no row/]);
  await openLane(page, 2);
  await action(page, 'look-up').click();
  await expect(page.locator('.lane')).toHaveText([/Report:/, /Report:/, /Lookup: not shipped/, /Lookup: shipped/]);
});

for (const name of ['phone', 'laptop'] as const) {
  test(`on a ${name}, the list, the clock and Hold each get a sentence when they first appear`, async ({ page, opened }) => {
    await page.setViewportSize(windows[name]);
    const { groups, clock, hold } = drillWords.introductions;
    const note = page.getByRole('note');
    await opened('payments-v2-7');
    if (name === 'phone') await action(page, 'start').click();
    await expect(note).toHaveText(`${groups} ${clock}`);
    await expect(note).toBeInViewport({ ratio: 1 });
    await action(page, 'read-logs').click();
    await expect(note).toHaveText(hold);
    await expect(note).toBeInViewport({ ratio: 1 });
    await turnTo(page, '2.incident.l~d..p.payments-v2-7');
    await expect(note).toHaveCount(0);
  });
}
