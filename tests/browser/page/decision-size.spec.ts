// A decision's picture keeps one size, which fills a laptop's stage, and its number stays in view in a low window.
import type { Page } from '@playwright/test';
import { path } from '../../../web/src/site/path.ts';
import { addressOf, walkStop } from '../course-walk.ts';
import { expect, test, whole } from '../lab.ts';
import { windows } from '../stop-window.ts';

/** What a picture draws at its bottom. Lifelines and the card's own frame do not count. */
const MARKS = '.seq-thing, .seq-label, .seq-transaction > i, .event, .crash-points, .board, .scene > *';

const card = (page: Page) => page.locator('.card:has(> .headline)');

const lowestMark = (page: Page): Promise<number> =>
  card(page)
    .locator(MARKS)
    .evaluateAll((marks) => Math.max(...marks.map((mark) => mark.getBoundingClientRect().bottom)));

test.use({ isNew: true });

for (const stop of Object.values(path).flat()) {
  if (!stop.decisions) continue;
  const address = addressOf(stop, 'en');

  test(`${stop.id}: every run has the size of the first frame, and each option's fills the stage`, async ({ page }) => {
    await page.setViewportSize(windows.laptop);
    await page.goto(address);
    const heights = new Set<number>();
    await walkStop(page, stop, 'en', async () => {
      heights.add(Math.round((await card(page).boundingBox())?.height ?? 0));
      if ((await page.locator('[data-forward]:not([data-action=retry]), [data-option] .result').count()) > 0)
        expect(await lowestMark(page)).toBeGreaterThanOrEqual(windows.laptop.height * 0.8);
    });
    expect([...heights]).toHaveLength(1);
  });

  test(`${stop.id}: sideways, the number is in view at every step`, async ({ page }) => {
    await page.setViewportSize(windows.sideways);
    await page.goto(address);
    await walkStop(page, stop, 'en', () => expect(page.locator('.headline .figure > b')).toBeInViewport({ ratio: 0.99 }));
  });
}

for (const [name, address, cause] of [
  ['two workers', './delivery.html#two-workers', '[data-cause]:not([aria-disabled=true])'],
  ['two servers', './clocks.html#skew', '[data-cause]'],
] as const) {
  test(`the rows of ${name} stay in place when the next one is drawn`, async ({ page }) => {
    await page.setViewportSize(windows.laptop);
    await page.goto(address);
    const rows = async () => {
      await whole(page);
      return page
        .locator('.seq-step:not(.seq-control)')
        .evaluateAll((all) => all.map((row) => Math.round(row.getBoundingClientRect().bottom)));
    };
    const before = await rows();
    await page.locator(cause).first().click();
    const after = await rows();
    expect(after.length).toBeGreaterThan(before.length);
    expect(after.slice(0, before.length)).toEqual(before);
  });
}
