// `embed.html` has side margins as a page of its own, and none in a frame.
import type { Frame, Page } from '@playwright/test';
import { embed } from '../embedded-view.ts';
import { expect, test, whole } from '../lab.ts';
import { windows } from '../stop-window.ts';

const sideMargins = (place: Page | Frame): Promise<number[]> =>
  place.locator('dlq-lab').evaluate((lab) => {
    const { left, right } = lab.getBoundingClientRect();
    return [left, document.documentElement.scrollWidth - right];
  });

for (const [name, viewport] of Object.entries(windows)) {
  test(`embed.html has side margins only outside a frame (${name})`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await page.goto('embed.html?lab=lifecycle&compact');
    await whole(page);
    expect(await sideMargins(page)).toEqual([16, 16]);
    expect(await sideMargins(await embed(page, 'frame', { lab: 'lifecycle', compact: '' }))).toEqual([0, 0]);
  });
}
