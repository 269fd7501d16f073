// A fold scrolls into view when the learner opens it.
import { runTo } from '../../../web/src/labs/refund/stops/refund/runs.ts';
import { choose } from '../decision.ts';
import { expect, testOf } from '../lab.ts';
import { windows } from '../stop-window.ts';

const test = testOf('refund');

test.use({ viewport: windows.phone });

test('a fold in the picture scrolls into view after a click', async ({ page, opened }) => {
  await opened();
  await choose(page, 'keyed');
  await page.locator('[data-action=experiment]').click();
  for (const part of ['.experiment > summary', '.experiment .transport']) await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 });
});

test('a fold that the story column links to scrolls into view after Enter', async ({ page, opened }) => {
  await page.setViewportSize(windows.laptop);
  await opened();
  await choose(page, 'keyed');
  await page.locator('dlq-panel [data-action=systems]').press('Enter');
  await expect(page.locator('.takeaway dd').last()).toBeInViewport();
});

test('a fold that a link opens leaves the picture in view', async ({ page, opened }) => {
  await opened(runTo({ variant: 'plain', moment: 'called' }));
  await expect(page.locator('.experiment')).toHaveAttribute('open');
  await expect(page.locator('.headline')).toBeInViewport({ ratio: 0.99 });
});
