// Each snippet of the gallery reserves about its lab's height, and the lab is never lower on its way there.
import type { Page } from '@playwright/test';
import { allGroups, chapterGroups, type Entry } from '../../../web/src/site/teach/gallery/entries.ts';
import { typicalHeight } from '../../../web/src/ui/embed/heights.ts';
import { embedSnippet } from '../../../web/src/ui/embed/snippet.ts';
import { expect, page as hostPage, test } from '../elsewhere.ts';
import { whole } from '../lab.ts';
import { windows } from '../stop-window.ts';

/** In pixels. A picture can gain or lose a line once it has measured itself. */
const SETTLING = 30;

const wholeLabs = allGroups(true)
  .flatMap(({ entries }) => entries)
  .filter(({ embed }) => !embed.isCompact);

async function openHost(page: Page): Promise<void> {
  const { type, body } = hostPage('<script type="module" src="dlq-lab.js"></script><main style="max-width: 720px"></main>');
  await page.route('**/chapter.html', (route) => route.fulfill({ contentType: type, body }));
  await page.goto('chapter.html');
}

/** Its heights, from the moment of its insertion until it has loaded. */
async function heightsOf(page: Page, embed: Entry['embed']): Promise<number[]> {
  const heights = await page.locator('main').evaluateHandle(
    (main, snippet) => {
      main.innerHTML = snippet;
      const lab = main.querySelector('dlq-lab') as HTMLElement;
      const seen = [lab.offsetHeight];
      new ResizeObserver(() => seen.push(lab.offsetHeight)).observe(lab);
      return seen;
    },
    embedSnippet('documentation', { ...embed, title: 'Lab', language: 'en', selfStudy: true }, './'),
  );
  await whole(page);
  return [...(await heights.jsonValue()), await page.locator('main > dlq-lab').evaluate((lab: HTMLElement) => lab.offsetHeight)];
}

test('no topic of the gallery collapses while it loads', async ({ page }) => {
  await openHost(page);
  for (const { id, embed } of chapterGroups.flatMap(({ entries }) => entries)) {
    const heights = await heightsOf(page, embed);
    const reserved = typicalHeight(embed.lab, embed.isCompact);
    expect.soft(heights[0], id).toBe(reserved);
    expect.soft(Math.min(...heights), `${id}: ${heights}`).toBeGreaterThanOrEqual(Math.min(reserved, heights.at(-1) ?? 0) - SETTLING);
  }
});

for (const isCompact of [true, false]) {
  test(`each ${isCompact ? 'compact' : 'whole'} lab’s reserved height is between a phone’s and a column’s`, async ({ page }) => {
    await openHost(page);
    for (const { embed } of wholeLabs) {
      let total = 0;
      for (const viewport of [windows.phone, windows.laptop]) {
        await page.setViewportSize(viewport);
        total += (await heightsOf(page, { ...embed, isCompact })).at(-1) ?? 0;
      }
      const error = Math.abs(1 - typicalHeight(embed.lab, isCompact) / (total / 2));
      expect.soft(error, `${embed.lab} in ui/embed/heights.ts has about ${total / 2} px`).toBeLessThan(0.2);
    }
  });
}

test('a broken start keeps the height until the lab is ready', async ({ page }) => {
  await openHost(page);
  const heights = await heightsOf(page, { lab: 'flow-levels', level: 'no-such-exercise', isCompact: true });
  expect(Math.min(...heights)).toBeGreaterThanOrEqual(Math.min(heights[0] ?? 0, heights.at(-1) ?? 0) - SETTLING);
});
