// The messaging patterns in the delivery lab, and their exercises.
import type { Page } from '@playwright/test';
import { words as exerciseWords } from '../../../web/src/exercises/patterns/words.en.ts';
import { outbox, payments, receipts, upsert } from '../../../web/src/labs/patterns/decisions.ts';
import { words } from '../../../web/src/labs/patterns/words.en.ts';
import { en as text } from '../../../web/src/ui/text/en.ts';
import { faults } from '../axe.ts';
import { causeFailure, choose, expectOptions } from '../decision.ts';
import { codeField } from '../exercise.ts';
import { expect, openExperiment, speak, testOf, turnTo } from '../lab.ts';

const control = (page: Page, name: string) => page.locator(`[data-action=${name}]`);

const test = testOf('delivery');

const { diagram } = words;

const card = (page: Page, actor: string) => page.locator(`[data-actor=${actor}] .seq-record`);

/** Checks the labels of a decision's diagram that are red. */
const harms =
  (page: Page, ...labels: string[]) =>
  () =>
    expect(page.locator('.run li:is([data-tone=bad], [data-crash]) > .seq-label')).toHaveText(labels);

test('each fix of the dual write ships what its sentence says', async ({ page, opened }) => {
  const { crash, never, event, insertOrder } = words.diagram;
  await opened('outbox');
  await expectOptions(page, outbox, {
    failure: {
      figure: '0',
      says: 'crashed before publishing its event',
      more: harms(page, crash, never(event), diagram.neverShipped),
    },
    publishFirst: {
      figure: '1',
      says: 'ships 1 parcel for 0 orders',
      result: 'No order',
      more: harms(page, crash, never(insertOrder), `m1: ${diagram.withoutOrder}`),
    },
    dedup: {
      figure: '0',
      says: 'so 0 parcels ship',
      result: 'No parcel',
      more: harms(page, crash, never(event), diagram.nothingToDeduplicate),
    },
    outbox: { figure: '1', says: 'can repeat one after a crash', more: harms(page, crash) },
  });
  await openExperiment(page);
  await page.getByRole('button', { name: words.canFail }).click();
  await expect(card(page, 'consumer')).toHaveText(['parcel', '+parcel duplicate']);
  await expect(card(page, 'database')).toHaveText(['order', 'event ✓']);
  await expect(page.locator('.sequence')).toHaveCount(1);
});

test('each fix of the late message keeps the address and the table that its sentence says', async ({ page, opened }) => {
  const overwritten = 'old Chiang Mai overwrites';
  const more = harms(page, diagram.delayed, `ID m1 is new: ${overwritten}`);
  await opened('upsert');
  await expectOptions(page, upsert, {
    failure: { figure: 'Chiang Mai', says: 'goes back to Chiang Mai', more: harms(page, diagram.delayed, overwritten) },
    pruned: { figure: 'Chiang Mai', says: 'its ID is new, and Chiang Mai returns', result: 'Chiang Mai', more },
    forever: { figure: 'Chiang Mai', says: 'gains 284 GB a year, and Chiang Mai still returns', result: 'Chiang Mai', more },
    guard: { figure: 'Phuket', says: 'Phuket stays, with no table', more: harms(page, diagram.delayed) },
  });
});

test('the upsert’s version 1 links give their addresses', async ({ page, opened }) => {
  await opened('upsert');
  for (const [run, address] of [
    ['s10~d~s5...upsert_plain-upsert_no-table', 'Chiang Mai'],
    ['s12~d~s3...upsert_plain-upsert_kept-forever', 'Phuket'],
    ['s12~d~s6...upsert_plain-upsert_pruned', 'Chiang Mai'],
    ['s10~d~s3...upsert_version-guard_no-table', 'Phuket'],
  ] as const) {
    await turnTo(page, `1.patterns.${run}_stable-key`);
    await expect(page.locator('.headline .figure')).toHaveText(address);
  }
});

test('the cards show the count that is not the headline', async ({ page, opened }) => {
  await opened('outbox');
  for (const [decision, actor, states] of [
    [outbox, 'database', ['order', 'order event ✓', 'no order', 'order']],
    [receipts, 'bank', ['2 payments', '1 payment', '2 payments']],
    [payments, 'downstream', ['receipt', 'receipt', 'receipt']],
  ] as const)
    for (const [index, link] of [decision.failure, ...Object.values(decision.options)].entries()) {
      await turnTo(page, link);
      await expect(page.locator(`[data-actor=${actor}] .seq-state`)).toHaveText(states[index] as string);
    }
});

test('a crash before the receipt asks for a later one', async ({ page, opened }) => {
  await opened('exactly-once');
  await page.locator('[data-cause="2"]').click();
  await expect(page.locator('.dock .banner')).toContainText(/2 payments.*1 receipt.*try a later crash/);
  await expect(page.locator('[data-option]')).toHaveCount(0);
});

test('the outbox’s amber crash point replays the second parcel', async ({ page, opened }) => {
  await opened(outbox.options[outbox.right]);
  await page.getByRole('button', { name: 'After publishing △ 1 order, 2 parcels' }).click();
  await expect(card(page, 'consumer')).toHaveCount(2);
  await expect(page.locator('.dock .banner.partial')).toContainText('publishes it again');
});

test('exactly-once needs one fix for the receipts and another for the payments', async ({ page, opened }) => {
  const { crash, again, pay } = words.diagram;
  await opened('exactly-once');
  await expectOptions(page, receipts, {
    failure: { figure: '2', says: '2 receipts and 2 payments', more: harms(page, crash, again(pay), diagram.readsAborted(2)) },
    key: {
      figure: '2',
      says: /makes 1 payment.*reads 2 receipts/,
      result: 'Still 2',
      more: harms(page, crash, diagram.readsAborted(2)),
    },
    isolation: { figure: '1', says: 'still made 2 payments', more: harms(page, crash, again(pay)) },
  });
  await page.locator('[data-forward]').click();
  await expectOptions(page, payments, {
    failure: { figure: '2', says: 'reads 1 receipt, but the bank made 2 payments' },
    idempotence: {
      figure: '2',
      says: 'makes 2 payments',
      result: 'Still 2',
      more: harms(page, crash, again(pay), diagram.outsideKafka),
    },
    key: { figure: '1', says: 'there is 1 payment', more: harms(page, crash) },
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
  await expect(page.locator('.seq-label', { hasText: 'write' })).toHaveText([
    'write Chiang Mai',
    'write Phuket',
    'old Chiang Mai overwrites',
  ]);
  await expect(card(page, 'database')).toHaveText('✕Chiang Mai stale');
  await expect(card(page, 'sms')).toHaveText(['Chiang Mai', 'Phuket', '+Chiang Mai duplicate']);
  await expect(page.getByRole('button', { name: words.stepThrough })).toBeVisible();
  await page.setViewportSize({ width: 320, height: 844 });
  await page.getByRole('button', { name: text.decision.back }).click();
  await choose(page, 'pruned');
  await speak(page, 'th');
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(320);
  expect(await faults(page)).toEqual([]);
  await page.locator('.picker').selectOption('crash');
  await expect(page.locator('dlq-lab-patterns')).toHaveCount(0);
  await causeFailure(page);
  await expect(page.locator('[data-decision=crash]')).toBeVisible();
});

test('the forward button leads the rebalance from its failure to its fix, and a link reopens a run', async ({ page, opened }) => {
  const result = page.locator('.dock .banner');
  const forward = page.locator('[data-forward]');
  const outcome = page.locator('.headline .figure');
  const fixed = '6';
  await opened('rebalance');
  await expect(page.getByRole('heading', { name: words.patterns.rebalance.title, exact: true, level: 2 })).toBeVisible();
  for (const [index, stage] of words.guide.stages.entries()) {
    await forward.press('Enter');
    await expect(result).toHaveText(stage.result);
    await expect(forward).toBeFocused();
    await expect(outcome).toHaveText(['9', '7', fixed][index] as string);
    await expect(page.locator('.seq-record.duplicate')).toHaveText([[/0/, /1/, /2/], [/2/], []][index] as RegExp[]);
  }
  await expect(outcome).toHaveText(fixed);
  await expect(result).toHaveClass(/good/);
  await expect(page.locator('.seq-record.skipped')).toContainText(['0', '1', '2']);
  await expect(page.locator('.seq-arrow')).toHaveCount(4);
  await expect(page.locator('.picker')).toHaveValue('rebalance');
  await expect(forward).toHaveAttribute('data-action', /^next-/);
  await expect(page.getByRole('button', { name: words.canFail, includeHidden: true })).toHaveCount(0);

  await openExperiment(page);
  await page.getByLabel(words.settings['offset-commit'], { exact: true }).selectOption({ label: words.choices['before-batch'] });
  await page.getByRole('button', { name: words.canFail }).click();
  await expect(outcome).toHaveText('3');
  await expect(page.locator('.seq-record.lost')).toContainText(['0', '1', '2']);
  await expect(page).toHaveURL(/#1\.patterns\.s2~r~s5\.\.\.rebalance_before-batch_idempotent-handler$/);
  expect(await faults(page)).toEqual([]);

  await opened(new URL(page.url()).hash.slice(1));
  await expect(outcome).toHaveText('3');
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

testOf('pattern-exercises')('the solved relay exercise shows its consumer skipping the duplicate', async ({ page, opened }) => {
  await opened('outbox-relay');
  for (const name of ['step', 'step', 'step', 'crash']) await control(page, name).press('Enter');
  await expect(page.locator('dlq-panel')).toBeFocused();
  for (const choice of ['relay-publishes-first', 'stable-id', 'dedup'] as const)
    await page.locator('select', { hasText: words.choices[choice] }).selectOption({ label: words.choices[choice] });
  await control(page, 'check').click();
  await expect(page.locator('.sequence li').last()).toContainText('ID m1 is known: skip');
  await expect(page.locator('.crash-points')).toHaveCount(0);
});
