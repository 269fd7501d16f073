// The flow lab's decisions: what each option's run shows, and how they sit beside Experiment and other links.
import type { Page } from '@playwright/test';
import { consumerLag, hotPartition, poison } from '../../web/src/labs/flow/decisions.ts';
import { choose, expectOptions } from './decision.ts';
import { expect, openExperiment, testOf, whole } from './lab.ts';
import { flowTexts } from './words.ts';

const test = testOf('flow');

/** The picture says this, and has so many of each selector. */
const shows = (page: Page, words: string | RegExp, counts: Record<string, number> = {}) =>
  async function more(): Promise<void> {
    const picture = page.locator('.outcome');
    await expect(picture).toContainText(words);
    for (const [selector, count] of Object.entries(counts)) await expect(picture.locator(selector), selector).toHaveCount(count);
  };

test('each fix of the poison messages blocks or loses what its sentence says', async ({ page, opened }) => {
  await opened();
  await expectOptions(page, poison, {
    failure: {
      figure: '5,827',
      says: '5,827 orders wait behind them',
      more: shows(page, '4 consumers each retry', { '.track .poison': 4 }),
    },
    restart: {
      figure: '5,827',
      says: 'the same malformed order again',
      result: '5,827',
      more: shows(page, /1,410 blocked.*4 consumers restarted/s, { '.track .poison': 4 }),
    },
    skip: {
      figure: '127',
      says: 'Nothing is blocked, but 110 valid orders',
      result: '127 lost',
      more: shows(page, '127 orders thrown away', { '.track .poison': 0, '.heap .order': 110, '.heap .poison': 17 }),
    },
    park: { figure: '0', says: 'keeps 16 poison messages', more: shows(page, '6,144 orders done', { '.track .poison': 0, '.heap i': 16 }) },
  });
});

test('each fix of the hot partition has the wait and the order that its sentence says', async ({ page, opened }) => {
  await opened('hot-key');
  await expectOptions(page, hotPartition, {
    failure: {
      figure: '287 s Out of order 0',
      says: '5,574 payments wait',
      more: shows(page, 'Merchant A: 5,574 waiting', { '.consumer': 8, '.consumer.bad': 1 }),
    },
    double: {
      figure: '267 s Out of order 0',
      says: 'still has one consumer',
      result: '267 s',
      more: shows(page, 'Merchant A: 4,912 waiting', { '.consumer': 16, '.consumer.bad': 1 }),
    },
    shared: {
      figure: '1 s Out of order 234',
      says: 'the later one can finish first',
      result: '234 reordered',
      more: shows(page, /sent payment 3 → payment 4\s+Processed as payment 4 → payment 3/),
    },
    account: { figure: '2 s Out of order 0', says: 'per account', more: shows(page, 'keeps up', { '.consumer.good': 8 }) },
  });
});

test('each way to catch up has the lag and the loss that its sentence says', async ({ page, opened }) => {
  await opened('useful-age');
  await expectOptions(page, consumerLag, {
    failure: { figure: '81 min Lost 0', says: '81 minutes old', more: shows(page, '7,464 messages', { '.lane': 4, '.ledger.stale': 0 }) },
    retention: {
      figure: '0 min Lost 13,351',
      says: '2,610 ledger events are gone',
      result: '13,351 lost',
      more: shows(page, /login code: 6,692.*notification: 4,049.*ledger event: 2,610/s),
    },
    consumers: {
      figure: '81 min Lost 0',
      says: '12 of them have nothing to read',
      result: '81 min',
      more: shows(page, '7,464 messages', { '.idle .consumer': 12 }),
    },
    expire: { figure: '0 min Lost 0', says: '37 minutes after the restart', more: shows(page, /11,283 stale.*ledger event: 0/s) },
  });
});

test('only the right option is reported as fixed', async ({ page, opened }) => {
  const summaries: unknown[] = [];
  await page.exposeFunction('report', (summary: unknown) => summaries.push(summary));
  await page.addInitScript(`addEventListener('dlq-lab-step', ({ detail }) => report(detail.summary))`);
  await opened();
  for (const option of ['skip', 'park']) await choose(page, option);
  await expect.poll(() => summaries).toEqual([false, false, true].map((fixed) => ({ scenario: 'poison', fixed })));
});

test('a link that is no option opens its own run with Experiment, and leads back to the question', async ({ page, opened }) => {
  await opened('1.flow....hot-key');
  await expect(page.locator('.world')).toHaveCount(2);
  await expect(page.locator('details.experiment')).toHaveAttribute('open');
  await page.locator('[data-forward]').click();
  await expect(page.locator('.figure')).toContainText('287 s');
  await expect(page.locator('[data-option]')).toHaveCount(3);
});

test('Experiment plays the chosen run, and a fault there leaves the decision', async ({ page, opened }) => {
  await opened();
  await choose(page, 'skip');
  await openExperiment(page);
  await expect(page.locator('.experiment .world')).toHaveCount(1);
  await page.getByRole('slider', { name: flowTexts.en.time }).fill('300');
  await expect(page.locator('[data-option]')).toHaveCount(3);
  await page.getByRole('button', { name: 'Crash consumer C2' }).click();
  await whole(page);
  await expect(page).toHaveURL(/#1\.flow\.k\d+-2\.\.\.poison~1.*~y1~/);
  await expect(page.locator('.headline')).toHaveCount(0);
  await page.locator('[data-action=undo]').click();
  await page.locator('[data-action=reset]').click();
  await expect(page.locator('.figure')).toHaveText('5,827');
});
