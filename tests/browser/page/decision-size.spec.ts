// The rows of a decision's picture stay where they are drawn. `course.spec.ts` checks the size of each decision's picture.
import { expect, test, whole } from '../lab.ts';
import { windows } from '../stop-window.ts';

test.use({ isNew: true });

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
