// A decision's picture keeps one size, which fills a laptop's stage, and its number stays in view in a low window.
import type { Page } from '@playwright/test';
import { expect } from './lab.ts';
import { windows } from './stop-window.ts';

/** What a picture draws at its bottom. Lifelines and the card's own frame do not count. */
const MARKS = '.seq-thing, .seq-label, .seq-transaction > i, .event, .crash-points, .board, .scene > *';

/** Returns the check of each screen of one stop: every run has the size of the first frame, and each option's fills the stage. */
export function fillsStage(page: Page): () => Promise<void> {
  const card = page.locator('.card:has(> .headline)');
  let first: number | undefined;
  return async () => {
    const height = Math.round((await card.boundingBox())?.height ?? 0);
    first ??= height;
    expect.soft(height, 'the height of the picture').toBe(first);
    if ((await page.locator('[data-forward]:not([data-action=retry]), [data-option] .result').count()) === 0) return;
    const lowest = await card.locator(MARKS).evaluateAll((marks) => Math.max(...marks.map((it) => it.getBoundingClientRect().bottom)));
    expect.soft(lowest, 'the lowest mark of the picture').toBeGreaterThanOrEqual(windows.laptop.height * 0.8);
  };
}

export const expectNumberInView = (page: Page): Promise<void> =>
  expect(page.locator('.headline .figure > b')).toBeInViewport({ ratio: 0.99 });
