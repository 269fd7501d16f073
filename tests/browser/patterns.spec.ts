// The messaging patterns in the delivery lab, and their exercises.
import type { Page } from '@playwright/test';
import { words as exerciseWords } from '../../web/src/exercises/patterns/words.en.ts';
import { words as workers } from '../../web/src/labs/delivery/two-workers/words.en.ts';
import { words } from '../../web/src/labs/patterns/words.en.ts';
import { faults } from './axe.ts';
import { codeField } from './exercise.ts';
import { expect, openExperiment, speak, testOf, turnTo } from './lab.ts';

const control = (page: Page, name: string) => page.locator(`[data-action=${name}]`);

/** The outcome lines of each pattern's first and last stage. */
const outcomes = {
  outbox: ['1 order saved · 0 parcels shipped', '1 order saved · 1 parcel shipped'],
  upsert: ['Address: Chiang Mai (stale) · 3 SMS (1 duplicate)', 'Address: Phuket · one SMS per move'],
  'exactly-once': ['2 receipts read (1 duplicate) · 2 payments (1 duplicate)', '1 receipt read · 1 payment'],
  rebalance: ['6 records · 9 processed (3 duplicates)', '6 records · 6 processed'],
} as const;

testOf('delivery')(
  'the forward button leads each topic from its failure to its fix, and a link reopens a run',
  async ({ page, opened }) => {
    await opened('two-workers');
    const result = page.locator('.dock .banner');
    const picker = page.locator('.picker');
    const forward = page.locator('[data-forward]');
    const outcome = page.locator('.current .seq-outcome');
    await expect(page.locator('.workers')).not.toContainText('offset');
    for (const expected of [workers.race, workers.challenge, workers.uniqueKey]) {
      await forward.press('Enter');
      await expect(result).toContainText(expected);
      await expect(picker).toHaveValue('two-workers');
    }
    for (const pattern of Object.keys(outcomes) as (keyof typeof outcomes)[]) {
      const { title, stages } = words.patterns[pattern];
      await turnTo(page, pattern);
      await expect(page.getByRole('heading', { name: title, exact: true, level: 2 })).toBeVisible();
      for (const [index, stage] of stages.entries()) {
        await expect(forward).toBeFocused();
        await forward.press('Enter');
        await expect(result).toHaveText(stage.result);
        await expect(page.locator('.seq-outcome').first(), 'the failure stays').toHaveAttribute('data-tone', 'bad');
        if (index === 0) await expect(outcome).toHaveText(outcomes[pattern][0]);
      }
      await expect(outcome).toHaveText(outcomes[pattern][1]);
      await expect(result).toHaveClass(/good/);
      await expect(page.locator('.run h3').first()).toContainText('Before:');
      if (pattern === 'outbox') await expect(page.locator('.run.current')).toContainText(words.diagram.idIsKnown(1));
      if (pattern === 'rebalance') {
        await expect(page.locator('.record.duplicate')).toHaveText(['0', '1', '2']);
        await expect(page.locator('.current .record.skipped')).toHaveText(['0', '1', '2']);
        await expect(page.locator('.current .seq-arrow')).toHaveCount(3);
      } else await expect(page.locator('.current .seq-transaction').first()).toBeVisible();
      await expect(picker).toHaveValue(pattern);
      await expect(forward).toHaveAttribute('data-action', /^next-/);
      await expect(page.getByRole('button', { name: words.canFail, includeHidden: true })).toHaveCount(0);
      await expect(page.locator('.takeaway dt:not(:has(a))')).toHaveCount(0);
    }

    await openExperiment(page);
    await page.getByLabel(words.settings['offset-commit'], { exact: true }).selectOption({ label: words.choices['before-batch'] });
    await page.getByRole('button', { name: words.canFail }).click();
    await expect(outcome).toContainText(words.diagram.harms.lost(3));
    await expect(page.locator('.record.lost')).toHaveText(['0', '1', '2']);
    await expect(page).toHaveURL(/#1\.patterns\.s2~r~s5\.\.\.rebalance_before-batch_idempotent-handler$/);
    expect(await faults(page)).toEqual([]);

    await opened(new URL(page.url()).hash.slice(1));
    await expect(outcome).toContainText(words.diagram.harms.lost(3));
    await forward.click();
    await expect(outcome).toHaveText(outcomes.rebalance[1]);
    await picker.selectOption('upsert');
    await forward.click();
    await expect(page.locator('.seq-stored')).toHaveText(['v1 Chiang Mai', 'v2 Phuket', 'v1 Chiang Mai']);
    await page.setViewportSize({ width: 320, height: 844 });
    await speak(page, 'th');
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(320);
    expect(await faults(page)).toEqual([]);
    await picker.selectOption('crash');
    await expect(page.locator('dlq-lab-patterns')).toHaveCount(0);
    await expect(control(page, 'crash')).toBeVisible();
  },
);

testOf('pattern-exercises')('an exercise needs the failure, then a safe design within its limit', async ({ page, opened }) => {
  await opened('rebalance-batch');
  const feedback = page.getByRole('status', { name: 'Exercise feedback' });
  const commit = page.getByLabel(words.settings['offset-commit'], { exact: true });
  const check = page.locator('[data-action=check]');
  await expect(commit).toBeDisabled();
  await expect(page.locator('.sequence li, .guarantees'), 'no run or verdict is given away').toHaveCount(0);
  await expect(check).toHaveCount(0);
  for (const name of ['step', 'step', 'rebalance']) await control(page, name).click();
  await expect(feedback).toHaveText(exerciseWords.nowFix);

  await commit.selectOption({ label: words.choices['each-record'] });
  await page.getByLabel(words.settings.handler).selectOption({ label: words.choices['idempotent-handler'] });
  await opened('rebalance-batch');
  await check.click();
  await expect(feedback).toContainText('it takes six commits');

  await commit.selectOption({ label: words.choices['after-batch'] });
  await check.click();
  await expect(feedback).toContainText('Solved.');
  await expect(codeField(page)).toHaveValue(/^dlq1\.rebalance-batch\./);
});
