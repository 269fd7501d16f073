// What a drill shows and offers once it gets crowded or goes wrong.
import type { Page } from '@playwright/test';
import { words as debriefWords } from '../../../web/src/labs/incident/debrief/words.en.ts';
import { words as evidenceWords } from '../../../web/src/labs/incident/evidence/words.en.ts';
import { words as wordsSource } from '../../../web/src/labs/incident/words.en.ts';
import { referenceLink } from '../drill-reference.ts';
import { expect, Lab, testOf, turnTo } from '../lab.ts';
import { ensureConsole } from '../quiz-player.ts';
import { expectStopFits, windows } from '../stop-window.ts';
import { displayed } from '../words.ts';

const words = displayed(wordsSource);

const test = testOf('incident', ensureConsole);
const action = (page: Page, name: string) => page.locator(`[data-action=${name}]`);
const finalDrill = (steps: string) => `2.incident.${steps}..p.payments-v2-7`;

async function press(page: Page, ...actions: string[]): Promise<void> {
  for (const name of actions) await action(page, name).click();
}

test.describe('in Thai, on a phone', () => {
  test.use({ language: 'th', viewport: windows.phone });

  test('the hint leaves one notice, a whole group and a cue to scroll', async ({ page, opened }) => {
    const notices = page.locator('.result, .latest-post:not(.unseen) .post');
    const cue = page.locator('.more-lanes');
    await opened(finalDrill('l~d~u-0~b~p~w5'));
    // The wait brings a post as well as a result.
    for (const name of ['hint', 'wait', 'look-up']) {
      await press(page, name);
      await expect(notices).toHaveCount(1);
      for (const part of [notices, page.locator('.group.open'), cue]) await expect(part).toBeInViewport({ ratio: 0.99 });
      await expect(cue).toContainText('↓');
    }
    await press(page, 'hint', 'hint');
    await expect(notices).toHaveRole('note');
    await page.locator('.group').last().scrollIntoViewIfNeeded();
    await expect(cue).toHaveText(/^↑[^↓]+$/);
    await turnTo(page, '2.incident.l..p.first-incident-v2-7');
    await expect(cue).toBeEmpty();
  });
});

test('after the right rollback, the hint leads through each wrong one', async ({ page, opened }) => {
  const [question, status] = [page.locator('.drill-question'), page.locator('#fix-status')];
  const undo = async (service: string) => {
    await press(page, 'show-deploys');
    await expect(status).toHaveText(evidenceWords.deploys.needsUndo);
    await page.locator('.deploys li', { hasText: service }).getByRole('button').click();
  };
  await opened(finalDrill('l~d~u-1~u-2~u-0'));
  await expect(page.locator('[data-forward]')).toHaveText(words.forward.showDeploys);
  await expect(question).not.toContainText('orders-consumer');
  await press(page, 'hint');
  await expect(question).toHaveText(words.rollbacks.reported('orders-consumer'));
  await undo('orders-consumer');
  await expect(question).toHaveText(words.rollbacks.which);
  await undo('orders-config');
  await page.locator('[data-open=deploys]').click();
  await expect(status).toHaveText(evidenceWords.deploys.nothingToFix);
});

test('after a second fix, the new canary names its group and selects it', async ({ page, opened }) => {
  const open = page.locator('.group.open');
  await opened(finalDrill('l~d~u-0~b~p'));
  await new Lab(page, 'en').holdTime();
  await page.locator('[data-key="14131"] .lane').click();
  await press(page, 'redrive');
  await page.locator('dialog [value=none]').check();
  await press(page, 'confirm');
  while (await page.locator('.playback').isVisible()) await press(page, 'next-minute');
  await expect(open).toContainText(words.table.failedAgain);
  await action(page, 'fix_segment').nth(1).click();
  await expect(open).toHaveAttribute('data-key', '14131');
  await page.locator('.lane', { hasText: words.table.failedAgain }).click();
  await expect(action(page, 'canary')).toContainText('Refunds · KeyError');
  await press(page, 'canary');
  await expect(open).toHaveAttribute('data-key', '14131');
});

test('"Send the rest" is never the dark button, with or without evidence', async ({ page, opened }) => {
  const careful = (await referenceLink('first-incident-v2-1')).replace(/(~r[^~]+~t\d*)~[^.]+/, '$1');
  for (const link of [careful, '2.incident.a0~m0-1~e0-0~r0-3-3-1~t..p.missing-row-7']) {
    await opened(link);
    await expect(page.locator('[data-forward]')).toHaveAttribute('data-action', 'send-rest');
    await expect(page.locator('dlq-panel .primary')).toHaveCount(0);
    await press(page, 'send-rest');
    await expect(page.getByRole('dialog', { name: words.sendRest.title })).toBeVisible();
  }
});

for (const window of ['phone', 'laptop'] as const) {
  test(`on a ${window}, a complaint offers to close the run once no redrive is running`, async ({ page, opened }) => {
    await page.setViewportSize(windows[window]);
    await opened('2.incident.l~f~a0~m0-1~e0-0~r0-60-3-0..p.first-incident-v2-1');
    while ((await page.locator('.post.complaint').count()) === 0) await press(page, 'next-minute');
    await expect(action(page, 'close-failed')).toHaveCount(0);
    await press(page, 'stop');
    await expect(action(page, 'close-failed')).toBeInViewport({ ratio: 1 });
    await expectStopFits(page);
    await press(page, 'close-failed');
    await expect(page.getByRole('dialog', { name: words.close.question })).toBeVisible();
    await press(page, 'confirm');
    await expect(page.locator('.verdict')).toContainText('twice');
  });
}

test('the consumer stops smiling at a duplicate, but only once it is known', async ({ page, opened }) => {
  const worried = page.locator('.consumer [data-worried]');
  await opened('2.incident.a0~m0-1~e0-0~r0-20-20-1~t..p.missing-row-7');
  await expect(worried.or(action(page, 'close-failed'))).toHaveCount(0);
  await press(page, 'close-incident', 'confirm');
  await expect(page.locator('.verdict')).toContainText('repeated a side effect');
  await expect(worried).toBeVisible();
  await turnTo(page, await referenceLink('missing-row-7'));
  await expect(worried).toHaveCount(0);
});

test('the final drill states the rule about keys in every variant, and a failure links to the bonus', async ({ page, opened }) => {
  const bonus = page.getByRole('link', { name: debriefWords.bonus });
  await page.setViewportSize(windows.laptop);
  // An expired key, a fresh key, and none.
  for (const variant of [1, 2, 3]) {
    await opened(`payments-v2-${variant}`);
    await expect(page.getByText(/safe to repeat only if .* the provider still keeps/)).toBeInViewport({ ratio: 1 });
    await expectStopFits(page);
  }
  await press(page, 'read-logs', 'close-incident', 'confirm');
  await expect(bonus).toHaveAttribute('href', './learn.html?lang=en#bonus');
  await expectStopFits(page);
  await turnTo(page, await referenceLink('payments-v2-3'));
  await expect(bonus).toHaveCount(0);
});
