// Queue vs. log, retry storms and DLQ monitoring: what each option's run shows.
import type { Page } from '@playwright/test';
import { retryStorm } from '../../../web/src/labs/flow/stops/retry-storm/decisions.ts';
import { monitoring } from '../../../web/src/labs/flow/stops/run-book/decisions.ts';
import { queueOrLog } from '../../../web/src/labs/flow/stops/second-reader/decisions.ts';
import { expectOptions } from '../decision.ts';
import { expect, testOf } from '../lab.ts';

const test = testOf('flow');

/** The picture has these counts, and so many of each selector. */
const shows = (page: Page, counts: Record<string, string>, drawn: Record<string, number> = {}) =>
  async function more(): Promise<void> {
    for (const [name, value] of Object.entries(counts)) await expect(page.locator(`.scene [data-count=${name}]`)).toHaveText(value);
    for (const [selector, count] of Object.entries(drawn)) await expect(page.locator(`.scene ${selector}`)).toHaveCount(count);
  };

test('each retry policy leaves as many orders unconfirmed as its sentence says', async ({ page, opened }) => {
  await opened('retry-storm');
  /** A wave is a second whose refused calls reach above the middle of the chart. */
  const showsWaves =
    (dead: string, late: string, waves: number, cut: string[] = []) =>
    async () => {
      await expect(page.locator('.calls .cut')).toHaveText(cut);
      // Every policy gets the same 12,993 orders, and each is counted once.
      const done = (12_993 - Number(dead.replace(',', '')) - Number(late)).toLocaleString('en');
      await shows(page, { done, dead, late })();
      const bars = (await page.locator('.calls path[data-tone=bad]').getAttribute('d')) ?? '';
      expect([...bars.matchAll(/V-([\d.]+)/g)].filter(([, height]) => Number(height) > 50)).toHaveLength(waves);
      // Heights are negative. No accepted bar is above the limit, and no refusal ends below it.
      const heights = async (part: string) =>
        [...((await page.locator(`.calls path${part}`).getAttribute('d')) ?? '').matchAll(/(?:V|M0 )-([\d.]+)/g)].map(([, it]) =>
          Number(it),
        );
      const [limit = Number.NaN] = await heights('.limit');
      expect(Math.max(...(await heights('[data-tone=good]')))).toBeLessThanOrEqual(limit + 0.1);
      expect(Math.min(...(await heights('[data-tone=bad]')))).toBeGreaterThanOrEqual(limit - 0.1);
    };
  await expectOptions(page, retryStorm, {
    failure: {
      figure: '1,328',
      says: 'about 2,100 orders at once to an API that takes at most 150 a second',
      more: showsWaves('1,038', '290', 8),
    },
    double: { figure: '1,696', says: 'waves are further apart', result: '1,696', more: showsWaves('992', '704', 4) },
    immediate: {
      figure: '1,888',
      says: '1,888 orders use up all 8 attempts',
      result: '1,888',
      more: showsWaves('1,888', '0', 2, ['↑ 8,990: off the chart']),
    },
    randomize: { figure: '0', says: 'This is jitter', more: showsWaves('0', '0', 1) },
  });
});

test('each way to watch the DLQ leaves an order unseen for as long as its sentence says', async ({ page, opened }) => {
  await opened('run-book');
  await expectOptions(page, monitoring, {
    failure: { figure: '71 h', says: '11 orders failed', more: shows(page, { seen: '0', unseen: '11', pages: '0 pages' }) },
    threshold: {
      figure: '66 h',
      says: 'The first one waited 66 hours',
      result: '66 h',
      more: shows(page, { seen: '1', late: '10' }, { '.waits [data-tone=bad]': 1 }),
    },
    daily: {
      figure: '21 h',
      says: 'longest wait is 21 hours',
      result: '21 h',
      more: shows(page, {}, { '.waits [data-tone=bad]': 1, '[data-count=pages]': 0 }),
    },
    any: {
      figure: '1 h',
      says: 'costs 11 pages',
      more: shows(page, { pages: '11 pages' }, { '.waits [data-tone=good]': 1 }),
    },
  });
});

test('each broker still has the orders that its sentence says', async ({ page, opened }) => {
  await opened('second-reader');
  const reports = (read: string, missing: string, cells: number) => shows(page, { read, missing }, { '.kept': cells, '.read': cells });
  await expectOptions(page, queueOrLog, {
    failure: { figure: '7,372', says: 'finds 0 of 7,372', more: reports('0', '7,372', 0) },
    queue: { figure: '7,372', says: 'No change', result: '7,372 missing', more: reports('0', '7,372', 0) },
    shortLog: {
      figure: '3,011',
      says: '3,011 are gone',
      result: '3,011 missing',
      more: async () => {
        await reports('4,361', '3,011', 18)();
        await shows(page, { deleted: '3,011', stored: '4,361' })();
      },
    },
    log: { figure: '0', says: 'can read everything', more: reports('7,372', '0', 30) },
  });
});

test('an empty queue is drawn without envelopes', async ({ page, opened }) => {
  await opened('second-reader');
  await shows(page, { stored: '0' }, { '.kept': 0 })();
});
