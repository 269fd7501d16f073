// How fast the bench reads a large export, and whether the page's own thread is free meanwhile. Results are asserted, times only printed.
import { appendFileSync, rmSync, statSync } from 'node:fs';
import { sized } from './benchmark.ts';
import { expect, test } from './lab.ts';
import { benchTexts } from './words.ts';

const words = benchTexts.en;

const RECORDS = sized(10_000, 100);
const PAGE_TURNS = sized(20, 1);

/** An order with escapes, numbers and two alphabets. */
const order = JSON.stringify({
  operation_id: 'op-0',
  schema: 'order.v1',
  lines: Array.from({ length: 100 }, (_, line) => ({ sku: `A-${line}`, name: `สินค้า ${line}`, quantity: line % 7, price: line / 4 })),
});

const record = (at: number) =>
  JSON.stringify({ MessageId: `m-${at}`, Body: order.replace('op-0', `op-${at}`), Attributes: { DeadLetterQueueSourceArn: 'arn:aws:sqs:eu-west-1:0:q', SentTimestamp: '1773134130250' } });

test('a large export in Chromium', async ({ page }, info) => {
  test.setTimeout(300_000);
  const file = info.outputPath('export.jsonl');
  for (let from = 0; from < RECORDS; from += 100) appendFileSync(file, `${Array.from({ length: 100 }, (_, at) => record(from + at)).join('\n')}\n`);
  const { size } = statSync(file);
  await page.goto('./bench.html?lang=en');
  await page.getByRole('button', { name: words.input.analyze, exact: true }).waitFor();
  await page.evaluate(() => {
    const seen = { tasks: [] as number[] };
    new PerformanceObserver((list) => seen.tasks.push(...list.getEntries().map(({ duration }) => duration))).observe({ type: 'longtask' });
    Object.assign(window, { seen });
  });
  const longest = async () => {
    const tasks = await page.evaluate(() => (window as unknown as { seen: { tasks: number[] } }).seen.tasks.splice(0));
    return `${Math.max(0, ...tasks).toFixed(0)} ms`;
  };
  const start = Date.now();
  await page.getByLabel(words.input.open).setInputFiles(file);
  await page.getByRole('region', { name: words.messages(RECORDS.toLocaleString('en')) }).waitFor({ timeout: 200_000 });
  const seconds = (Date.now() - start) / 1000;
  console.log(`an export of ${(size / 1e6).toFixed(0)} MB and ${RECORDS} records: ${(size / 1e6 / seconds).toFixed(0)} MB/s (budget 25), longest task of the page ${await longest()} (budget 50)`);
  rmSync(file);
  await page.locator('.group th button').click();
  await page.locator('.message').waitFor();
  await longest();
  for (let part = 0; part < PAGE_TURNS; part++) {
    await page.getByRole('button', { name: words.groups.next }).click();
    await expect(page.getByText(words.groups.page(part + 2, RECORDS / 10))).toBeVisible();
  }
  await page.getByRole('textbox', { name: words.terms.ttl, exact: true }).fill('24h');
  await page.keyboard.press('Tab');
  await page.getByText(words.result.expired).waitFor({ timeout: 200_000 });
  console.log(`${PAGE_TURNS} page turns, one change of the terms, one group: longest task ${await longest()} (budget 50)`);
});
