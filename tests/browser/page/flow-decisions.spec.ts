// How the flow lab's decisions sit beside Experiment and other links.
import { causeFailure, choose } from '../decision.ts';
import { expect, openExperiment, testOf, whole } from '../lab.ts';

const test = testOf('flow');

test('only the right option is reported as fixed', async ({ page, opened }) => {
  const summaries: unknown[] = [];
  await page.exposeFunction('report', (summary: unknown) => summaries.push(summary));
  await page.addInitScript(`addEventListener('dlq-lab-step', ({ detail }) => report(detail.summary))`);
  await opened();
  for (const option of ['skip', 'park']) await choose(page, option);
  await expect.poll(() => summaries).toEqual([false, false, false, true].map((fixed) => ({ scenario: 'poison', fixed })));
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
  await expect(page.locator('dlq-lab-lanes')).toHaveCount(1);
  await page.locator('.transport input').fill('60');
  await expect(page.locator('[data-option]')).toHaveCount(3);
  await page.getByRole('button', { name: 'Crash consumer C2' }).click();
  await whole(page);
  await expect(page).toHaveURL(/#1\.flow\.k\d+-2\.\.\.poison~1.*~y1~/);
  await expect(page.locator('.headline')).toHaveCount(0);
  await page.locator('[data-action=undo]').click();
  await page.locator('[data-action=reset]').click();
  await causeFailure(page);
  await expect(page.locator('.figure')).toHaveText('5,827');
});
