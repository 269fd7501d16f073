// The messaging patterns in the delivery lab, and their exercises.
import type { Page } from '@playwright/test';
import { payments, receipts } from '../../../web/src/labs/patterns/stops/exactly-once/decisions.ts';
import { outbox } from '../../../web/src/labs/patterns/stops/outbox/decisions.ts';
import { upsert } from '../../../web/src/labs/patterns/stops/upsert/decisions.ts';
import { words } from '../../../web/src/labs/patterns/words.en.ts';
import { faults } from '../axe.ts';
import { causeFailure, choose, expectOptions, openSimulator } from '../decision.ts';
import { expect, openExperiment, speak, testOf, turnTo } from '../lab.ts';
import { playToTakeaway } from '../solvers/guided.ts';
import { stopTexts } from '../words.ts';

const control = (page: Page, name: string) => page.locator(`[data-action=${name}]`);

const test = testOf('delivery');

const { diagram } = words;

const things = (page: Page, kind: string) => page.locator(`.seq-thing[data-kind=${kind}]`);

/** Checks the labels of a decision's diagram that are red. */
const harms =
  (page: Page, ...labels: string[]) =>
  () =>
    expect(page.locator('.seq-step:is([data-tone=bad], [data-fault]) .seq-label')).toHaveText(labels);

test('each fix of the dual write ships what its sentence says', async ({ page, opened }) => {
  const { crash, neverPublished } = words.diagram;
  await opened('outbox');
  await expectOptions(page, outbox, {
    failure: {
      figure: '0',
      says: 'crashed before publishing its event',
      more: harms(page, crash, neverPublished, diagram.neverShipped),
    },
    publishFirst: {
      figure: '1',
      says: 'ships 1 parcel for 0 orders',
      result: 'No order',
      more: harms(page, crash, diagram.deliver('o1'), diagram.neverSaved),
    },
    dedup: {
      figure: '0',
      says: 'so 0 parcels ship',
      result: 'No parcel',
      more: harms(page, crash, neverPublished, diagram.nothingToDeduplicate),
    },
    outbox: { figure: '1', says: 'can repeat one after a crash', more: harms(page, crash) },
  });
  await openSimulator(page);
  await page.getByRole('button', { name: words.canFail }).click();
  await expect(things(page, 'parcel')).toHaveCount(2);
  await expect(things(page, 'parcel').last()).toHaveAttribute('data-tone', 'bad');
  await expect(page.locator('.sequence')).toHaveCount(1);
});

test('each fix of the late message keeps the address and the table that its sentence says', async ({ page, opened }) => {
  const more = harms(page, diagram.idIsNew('u1', diagram.overwrite));
  await opened('upsert');
  await expectOptions(page, upsert, {
    failure: { figure: 'Chiang Mai', says: 'goes back to Chiang Mai', more: harms(page, diagram.overwrite) },
    pruned: { figure: 'Chiang Mai', says: 'its ID is new, and Chiang Mai returns', result: 'Chiang Mai', more },
    forever: { figure: 'Chiang Mai', says: 'gains 284 GB a year, and Chiang Mai still returns', result: 'Chiang Mai', more },
    guard: { figure: 'Phuket', says: 'Phuket stays, with no table', more: harms(page) },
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

test('a crash before the receipt asks for a later one', async ({ page, opened }) => {
  await opened('exactly-once');
  await page.locator('[data-cause="2"]').click();
  await expect(page.locator('.dock .banner')).toContainText(/2 payments.*1 receipt.*try a later crash/);
  await expect(page.locator('.dock .banner')).not.toHaveClass(/good/);
  await expect(page.locator('[data-option]')).toHaveCount(0);
  await control(page, 'retry').click();
  await expect(page.locator('.cause-tried')).toHaveText('△ 1 receipt, 2 payments');
});

test('the outbox’s amber crash point replays the second parcel', async ({ page, opened }) => {
  await opened(outbox.options[outbox.right]);
  await page.getByRole('button', { name: 'After publishing △ 1 order, 2 parcels' }).click();
  await expect(things(page, 'parcel')).toHaveCount(2);
  await expect(page.locator('.dock .banner.partial')).toContainText('publishes it again');
});

test('exactly-once needs one fix for the receipts and another for the payments', async ({ page, opened }) => {
  const { crash, again, pay } = words.diagram;
  await opened('exactly-once');
  await expectOptions(page, receipts, {
    failure: { figure: '2', says: '2 receipts, and there are 2 payments', more: harms(page, crash, again(pay), diagram.readsAborted) },
    key: {
      figure: '2',
      says: /makes 1 payment.*gets 2 receipts/,
      result: 'Still 2',
      more: harms(page, crash, diagram.readsAborted),
    },
    isolation: { figure: '1', says: 'still made 2 payments', more: harms(page, crash, again(pay)) },
  });
  await page.locator('[data-forward]').click();
  await expectOptions(page, payments, {
    failure: { figure: '2', says: 'gets 1 receipt, but the bank made 2 payments' },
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
    if (link === 'rebalance') await playToTakeaway(page);
    await expect(page.locator('.takeaway')).toHaveCount(1);
    await expect(page.locator('.takeaway dt:not(:has(a))')).toHaveCount(0);
  }
});

test('a pattern’s run that is no option opens in the simulator, and leads back to the question', async ({ page, opened }) => {
  await opened('1.patterns.s10~d~s5...upsert');
  await expect(things(page, 'record')).toHaveText(['Chiang Mai', 'Phuket', 'Chiang Mai']);
  await harms(page, diagram.overwrite, 'SMS again')();
  await expect(page.getByRole('button', { name: words.stepThrough })).toBeVisible();
  await page.setViewportSize({ width: 320, height: 844 });
  await page.getByRole('button', { name: stopTexts.en.backToStop }).click();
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
    await expect(page.locator('.seq-thing[data-tone=bad]')).toHaveText([['duplicated 0, 1, 2'], ['duplicated 2'], []][index] as string[]);
  }
  await expect(outcome).toHaveText(fixed);
  await expect(result).toHaveClass(/good/);
  await expect(page.locator('.seq-thing[data-tone=good]')).toContainText('skipped 0, 1, 2');
  await expect(page.locator('.picker')).toHaveValue('rebalance');
  await expect(forward).toHaveAttribute('data-action', /^next-/);
  await expect(page.getByRole('button', { name: words.canFail, includeHidden: true })).toHaveCount(0);

  await openExperiment(page);
  await page.getByLabel(words.settings['offset-commit'], { exact: true }).selectOption({ label: words.choices['before-batch'] });
  await page.getByRole('button', { name: words.canFail }).click();
  await expect(outcome).toHaveText('3');
  await expect(page.locator('.seq-thing[data-tone=bad]')).toHaveText('lost 0, 1, 2');
  await expect(page).toHaveURL(/#1\.patterns\.s2~r~s5\.\.\.rebalance_before-batch_idempotent-handler$/);
  expect(await faults(page)).toEqual([]);

  await opened(new URL(page.url()).hash.slice(1));
  await expect(outcome).toHaveText('3');
  await forward.click();
  await expect(outcome).toHaveText(fixed);
});
