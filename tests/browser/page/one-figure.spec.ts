// Screens on which two figures for one thing can differ, or whose link can open another screen.
import type { Page } from '@playwright/test';
import { hotPartition } from '../../../web/src/labs/flow/stops/hot-key/decisions.ts';
import { poison } from '../../../web/src/labs/flow/stops/poison/decisions.ts';
import { retryStorm } from '../../../web/src/labs/flow/stops/retry-storm/decisions.ts';
import { queueOrLog } from '../../../web/src/labs/flow/stops/second-reader/decisions.ts';
import { consumerLag } from '../../../web/src/labs/flow/stops/useful-age/decisions.ts';
import type { Decision } from '../../../web/src/ui/decision/table.ts';
import { csvColumns, secondsOf } from '../charts.ts';
import { causeFailure, choose, openSimulator, solve } from '../decision.ts';
import { check } from '../exercise.ts';
import { expect, openExperiment, test, whole } from '../lab.ts';
import { open } from '../stored-links.ts';
import { flowTexts, timersTexts } from '../words.ts';

const words = flowTexts.en;

const figure = (page: Page) => page.locator('.headline .figure');
const result = (page: Page) => page.locator('.dock .banner');
const metric = (page: Page, name: string) => page.locator('.figures tr', { hasText: name }).locator('td').first();

/** Solves a flow stop, and returns to its failure or a wrong option. */
async function solveAndShow(page: Page, { start, right }: Decision, option?: string): Promise<void> {
  await open(page, `./flow.html?lang=en#${start}`);
  await choose(page, right);
  await page.locator('[data-action=undo]').click();
  await (option ? choose(page, option) : whole(page));
}

/** The same screen follows a reload, and opens from Share. */
async function expectReopened(page: Page, expectScreen: () => Promise<void>): Promise<void> {
  await expectScreen();
  await page.locator('[data-action=share]').click();
  const link = await page.getByRole('dialog').locator('.share input').inputValue();
  await expect(page).toHaveURL(link);
  await page.reload();
  await expectScreen();
  await page.evaluate(() => localStorage.clear());
  await open(page, link);
  await expectScreen();
}

for (const [decision, option, catchesUp] of [
  [hotPartition, undefined, false],
  [hotPartition, 'double', false],
  [poison, undefined, false],
  [consumerLag, undefined, false],
  [consumerLag, 'retention', true],
] as const)
  test(`${decision.id}, ${option ?? 'unfixed'}: the snapshot says when the run caught up, as its chart does`, async ({ page }) => {
    await solveAndShow(page, decision, option);
    await openSimulator(page);
    const snapshot = page.locator('.snapshots section').first();
    await expect(snapshot).toBeVisible();
    await expect(snapshot).not.toContainText(/drains in|never drains/i);
    await page.getByRole('slider', { name: words.time }).fill('400');
    await whole(page);
    await page.getByRole('combobox', { name: words.chart, exact: true }).selectOption('depth');
    const [times = [], backlog = []] = await csvColumns(page, words.csv);
    const emptied = times[backlog.indexOf(0, backlog.indexOf(Math.max(...backlog)))];
    expect(emptied !== undefined).toBe(catchesUp);
    const [, said] = /caught up at (.+?)\.\s/.exec(await snapshot.innerText().then((text) => `${text} `)) ?? [];
    if (emptied === undefined) await expect(snapshot).toContainText('had not caught up by its end');
    else expect(Math.abs(secondsOf(said) - emptied / 1000)).toBeLessThan(60);
  });

test('consumer lag: the metrics are not under the picture of hour 3, and name their span and their kind of lateness', async ({ page }) => {
  await solveAndShow(page, consumerLag);
  await openExperiment(page);
  await expect(page.locator('dlq-lab-lanes')).toContainText('11,166');
  await expect(page.locator('.figures')).toHaveCount(0);
  await openSimulator(page);
  await expect(metric(page, 'Over the latency target')).toHaveText('31,078');
  await expect(page.locator('.figures')).toContainText('whole run of 5 h');
  await expect(page.locator('.figures')).not.toContainText(/\blate\b/i);
});

test('retry storms: there is one peak, and the chart’s maximum is its CSV’s', async ({ page }) => {
  await solveAndShow(page, retryStorm);
  const [, peak] = /peak ([\d,]+)/.exec(await page.locator('dlq-lab-flow-scene').ariaSnapshot()) ?? [];
  await openSimulator(page);
  await expect(metric(page, 'Peak attempts per second')).toHaveText(peak as string);
  const [, calls = []] = await csvColumns(page, words.stage.csv);
  await expect(page.locator('.chart header')).toContainText(`Chart max: ${Math.max(...calls).toLocaleString('en')}`);
});

test('queue or log: the chart’s maximum is its highest line’s, which here is the healthy one', async ({ page }) => {
  await open(page, `./flow.html?lang=en#${queueOrLog.start}`);
  await solve(page);
  await openSimulator(page);
  const [, queue = [], log = []] = await csvColumns(page, words.stage.csv);
  expect(Math.max(...log)).toBeGreaterThan(Math.max(...queue));
  await expect(page.locator('.chart .most')).toHaveText(`Chart max: ${Math.max(...log).toLocaleString('en')}`);
});

for (const [option, tone] of [
  [undefined, /wrong/],
  [hotPartition.right, /good/],
] as const)
  test(`hot partitions, ${option ?? 'unfixed'}: the simulator marks the system as failing only if it lacks the fix`, async ({ page }) => {
    await solveAndShow(page, hotPartition, option);
    await openSimulator(page);
    await expect(page.locator('.world')).toHaveClass([tone, /good/]);
  });

test('hot partitions: two equal systems that have too few consumers are both marked as failing', async ({ page }) => {
  await open(page, './flow.html?lang=en#1.flow....hot-key~1~b1~r2400~k200~w2~ss1~q8/v3~whole~simulator');
  await expect(page.locator('.world .count')).toHaveText([/Backlog: \d+,\d{3}/, /Backlog: \d+,\d{3}/]);
  await expect(page.locator('.world')).toHaveClass([/wrong/, /wrong/]);
});

test('hot partitions: with too few consumers, the system with the fix is not marked as healthy', async ({ page }) => {
  await open(page, './flow.html?lang=en#1.flow....hot-key~1~b1~r2400~k200~ks2~w3~ss1~q8/v3~whole~simulator');
  await expect(page.locator('.world .count')).toHaveText([/Backlog: \d+,\d{3}/, /Backlog: \d+,\d{3}/]);
  await expect(page.locator('.world')).toHaveClass([/wrong/, /^card world\s*$/]);
});

test('timers: a strategy that skips the duplicate is not drawn sending it twice', async ({ page }) => {
  const { matrix, short, verdict } = timersTexts.en;
  await open(page, './timers.html?lang=en');
  await solve(page);
  await openSimulator(page);
  await page.getByRole('region', { name: matrix }).locator('summary').first().click();
  const cells = await page.locator('.matrix .cells .cell', { hasText: short.absorbed }).all();
  expect(cells.length).toBeGreaterThan(0);
  for (const cell of cells) {
    await cell.click();
    await whole(page);
    await expect(page.getByText(/Reminder \d again/)).toHaveCount(0);
    await expect(result(page)).toContainText(verdict.absorbed);
  }
});

test('the redrive’s Experiment has the slider’s rate, which Check keeps, and no second count of late orders', async ({ page }) => {
  await open(page, './flow-levels.html?lang=en#ten-thousand-letters');
  await page.locator('[data-cause]').click();
  await whole(page);
  await page.locator('.rate input').fill('1');
  await expect(page.locator('.headline .caption')).toContainText('2 a second');
  await expect(figure(page)).toHaveText('8,200');
  await openExperiment(page);
  await expect.soft(page.locator('summary', { hasText: /^\s*Experiment/ })).toHaveCount(1);
  await expect.soft(page.locator('.figures')).not.toContainText(/\blate\b/i);
  await expect.soft(page.locator('select.deed')).toHaveValue('redrive_rate');
  await check(page);
  await whole(page);
  await expect(page.locator('.headline .caption')).toContainText('2 a second');
  await expect(figure(page)).toHaveText('8,200');
});

test('exactly-once: the second question, and its option that changes nothing, have their own links', async ({ page }) => {
  await open(page, './delivery.html?lang=en#exactly-once');
  await choose(page, 'isolation');
  await page.locator('[data-forward]').click();
  await expectReopened(page, async () => {
    await expect(page.locator('[data-decision=exactly-once-payments]')).toBeVisible();
    await expect(result(page)).toContainText('the bank made 2 payments');
  });
  await choose(page, 'idempotence');
  await expectReopened(page, () => expect(page.locator('[data-option=idempotence] .result')).toContainText('Still 2'));
});

test('periodic jobs: the late freeze has its own link', async ({ page }) => {
  await open(page, './periodic.html?lang=en#lead-lost');
  await choose(page, 'fenced');
  await page.locator('[data-point]', { hasText: 'Late freeze' }).click();
  await expectReopened(page, async () => {
    await expect(page.locator('[data-point][aria-current=true]')).toContainText('Late freeze');
    await expect(figure(page)).toHaveText('1');
  });
});

test('the refund: a paused run’s link has its position', async ({ page }) => {
  await open(page, './refund.html?lang=en');
  await solve(page);
  await openExperiment(page);
  await page.locator('[data-action=undo]').click();
  await page.locator('.transport input').fill('2');
  await expectReopened(page, () => expect(figure(page)).toHaveText('฿100'));
});

test('hot partitions: before the answer, nothing leads to the fix', async ({ page }) => {
  await open(page, './flow.html?lang=en#hot-key');
  await causeFailure(page);
  await expect(page.locator('[data-action=experiment], details.experiment, [data-action=simulator]')).toHaveCount(0);
});

test('periodic jobs: the forward button leads through the late freeze and its fix, and the tick comes before them', async ({ page }) => {
  const forward = page.locator('[data-forward]');
  await open(page, './periodic.html?lang=en#lead-lost');
  await choose(page, 'fenced');
  expect(await page.evaluate(() => JSON.stringify({ ...localStorage }))).toContain('decision.periodic-frozen');
  for (const [name, duplicates] of [
    ['Late freeze', '1'],
    ['+ Idempotent', '0'],
  ] as const) {
    await expect(forward).toContainText(name);
    await forward.press('Enter');
    await expect(page.locator('[data-point][aria-current=true]')).toContainText(name);
    await expect(figure(page)).toHaveText(duplicates);
    await expect(forward).toBeFocused();
  }
  await expect(forward).toHaveAttribute('data-action', 'next-page');
});
