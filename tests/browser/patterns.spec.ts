// The messaging patterns in the delivery lab, and their exercises.
import type { Page } from '@playwright/test';
import { words as exerciseWords } from '../../web/src/exercises/patterns/words.en.ts';
import { outbox, payments, receipts, upsert } from '../../web/src/labs/patterns/decisions.ts';
import { words } from '../../web/src/labs/patterns/words.en.ts';
import { en as text } from '../../web/src/ui/text/en.ts';
import { faults } from './axe.ts';
import { choose, expectOptions } from './decision.ts';
import { codeField } from './exercise.ts';
import { expect, openExperiment, speak, testOf } from './lab.ts';

const control = (page: Page, name: string) => page.locator(`[data-action=${name}]`);

const test = testOf('delivery');

const { picture } = words.decisions;

/** Checks the labels of a decision's diagram that are red. */
const harms =
  (page: Page, ...labels: string[]) =>
  () =>
    expect(page.locator('.decision li[data-tone=bad] > .seq-label')).toHaveText(labels);

test('each fix of the dual write ships what its sentence says', async ({ page, opened }) => {
  const { crash, never, event, insertOrder } = words.diagram;
  await opened('outbox');
  await expectOptions(page, outbox, {
    failure: {
      figure: '0 Orders saved 1',
      says: 'crashes between the two writes',
      more: harms(page, crash, never(event), picture.neverShipped),
    },
    publishFirst: {
      figure: '1 Orders saved 0',
      says: 'ships 1 parcel for 0 orders',
      result: 'No order',
      more: harms(page, crash, never(insertOrder), 'm1: ship', picture.withoutOrder),
    },
    dedup: {
      figure: '0 Orders saved 1',
      says: 'so 0 parcels ship',
      result: 'No parcel',
      more: harms(page, crash, never(event), picture.nothingToDeduplicate),
    },
    outbox: { figure: '1 Orders saved 1', says: 'a relay that crashes can publish twice', more: harms(page, crash) },
  });
  await openExperiment(page);
  await page.getByRole('button', { name: words.canFail }).click();
  await expect(page.locator('.current .seq-outcome')).toHaveText('1 order saved · 2 parcels shipped (1 duplicate)');
});

test('each fix of the late message keeps the address and the table that its sentence says', async ({ page, opened }) => {
  await opened('upsert');
  await expectOptions(page, upsert, {
    failure: { figure: 'Chiang Mai', says: 'goes back to Chiang Mai', more: harms(page, picture.overwritten(1)) },
    pruned: {
      figure: 'Chiang Mai Table after a year 3 GB',
      says: /stays at 3 GB.*Chiang Mai returns/,
      result: 'Stale',
      more: harms(page, picture.idDeleted, picture.overwritten(1)),
    },
    forever: {
      figure: 'Phuket Table after a year 284 GB',
      says: 'At 100 messages a second, the table gains 284 GB a year',
      result: '284 GB',
      more: harms(page, picture.growing(284)),
    },
    guard: { figure: 'Phuket', says: 'Phuket stays, with no table', more: harms(page) },
  });
});

test('exactly-once needs one fix for the receipts and another for the payments', async ({ page, opened }) => {
  const { crash, again, pay } = words.diagram;
  await opened('exactly-once');
  await expectOptions(page, receipts, {
    failure: { figure: '2 Payments 2', says: '2 receipts and 2 payments', more: harms(page, crash, again(pay), picture.readsAborted(2)) },
    key: {
      figure: '2 Payments 1',
      says: /makes 1 payment.*reads 2 receipts/,
      result: 'Still 2',
      more: harms(page, crash, picture.readsAborted(2)),
    },
    isolation: { figure: '1 Payments 2', says: 'still made 2 payments', more: harms(page, crash, again(pay)) },
  });
  await page.locator('[data-forward]').click();
  await expectOptions(page, payments, {
    failure: { figure: '2 Receipts read 1', says: 'reads 1 receipt, but the bank made 2 payments' },
    idempotence: {
      figure: '2 Receipts read 1',
      says: 'makes 2 payments',
      result: 'Still 2',
      more: harms(page, crash, again(pay), picture.outsideKafka),
    },
    key: { figure: '1 Receipts read 1', says: 'there is 1 payment', more: harms(page, crash) },
  });
});

test('every pattern’s takeaway cites its systems', async ({ page, opened }) => {
  for (const link of [...[outbox, upsert, payments].map(({ options, right }) => options[right]), 'rebalance']) {
    await opened(link);
    await expect(page.locator('.takeaway')).toHaveCount(1);
    await expect(page.locator('.takeaway dt:not(:has(a))')).toHaveCount(0);
  }
});

test('a pattern’s run that is no option opens with Experiment, and leads back to the question', async ({ page, opened }) => {
  await opened('1.patterns.s10~d~s5...upsert');
  await expect(page.locator('.seq-stored')).toHaveText(['v1 Chiang Mai', 'v2 Phuket', 'v1 Chiang Mai']);
  await expect(page.locator('.seq-outcome')).toHaveText('Address: Chiang Mai (stale) · 3 SMS (1 duplicate)');
  await expect(page.getByRole('button', { name: words.stepThrough })).toBeVisible();
  await page.setViewportSize({ width: 320, height: 844 });
  await page.getByRole('button', { name: text.decision.back }).click();
  await choose(page, 'pruned');
  await speak(page, 'th');
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(320);
  expect(await faults(page)).toEqual([]);
  await page.locator('.picker').selectOption('crash');
  await expect(page.locator('dlq-lab-patterns')).toHaveCount(0);
  await expect(page.locator('[data-decision=crash]')).toBeVisible();
});

test('the forward button leads the rebalance from its failure to its fix, and a link reopens a run', async ({ page, opened }) => {
  const result = page.locator('.dock .banner');
  const forward = page.locator('[data-forward]');
  const outcome = page.locator('.current .seq-outcome');
  const fixed = '6 records · 6 processed';
  await opened('rebalance');
  await expect(page.getByRole('heading', { name: words.patterns.rebalance.title, exact: true, level: 2 })).toBeVisible();
  for (const [index, stage] of words.guide.stages.entries()) {
    await forward.press('Enter');
    await expect(result).toHaveText(stage.result);
    await expect(forward).toBeFocused();
    await expect(page.locator('.seq-outcome').first(), 'the failure stays').toHaveAttribute('data-tone', 'bad');
    if (index === 0) await expect(outcome).toHaveText('6 records · 9 processed (3 duplicates)');
  }
  await expect(outcome).toHaveText(fixed);
  await expect(result).toHaveClass(/good/);
  await expect(page.locator('.run h3').first()).toContainText('Before:');
  await expect(page.locator('.record.duplicate')).toHaveText(['0', '1', '2']);
  await expect(page.locator('.current .record.skipped')).toHaveText(['0', '1', '2']);
  await expect(page.locator('.current .seq-arrow')).toHaveCount(3);
  await expect(page.locator('.picker')).toHaveValue('rebalance');
  await expect(forward).toHaveAttribute('data-action', /^next-/);
  await expect(page.getByRole('button', { name: words.canFail, includeHidden: true })).toHaveCount(0);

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
  await expect(outcome).toHaveText(fixed);
});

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
