// A file of a stop that fails to download once costs the learner no tick or mark.
import type { Page } from '@playwright/test';
import { path, type Stop } from '../../../web/src/site/path.ts';
import { texts } from '../../../web/src/ui/text/language.ts';
import { faults } from '../axe.ts';
import { addressOf, walkStop } from '../course-walk.ts';
import { solve } from '../decision.ts';
import { forward, stored } from '../exercise.ts';
import { expect, test, whole } from '../lab.ts';
import { windows } from '../stop-window.ts';

const { chrome } = texts.en;

/** The first stop on each page. The others of that page have the same files. */
const stops = Object.values(path)
  .flat()
  .filter((stop, _, all) => stop === all.find(({ page }) => page === stop.page));

/** The labs' pages share most of their files, which therefore fail only here. */
const FIRST_STOP = path.idempotency[0] as Stop;

const tryAgain = (page: Page) => page.getByRole('button', { name: chrome.tryAgain });

/** The names of the stored ticks, marks and passes. */
async function earned(page: Page): Promise<string[]> {
  return ((await stored(page)).match(/decision\.[\w-]+|dlq1\.[\w-]+|[\w.-]+=own|page\.end|final=hold/g) ?? []).sort();
}

/** Opens the stop as a new learner, and returns the files of the visit. */
async function visit(page: Page, stop: Stop): Promise<string[]> {
  await page.goto('./icon.svg');
  await page.evaluate(() => {
    for (const storage of [localStorage, sessionStorage]) storage.clear();
  });
  const files = new Set<string>();
  page.on('request', (request) => request.isNavigationRequest() || files.add(request.url()));
  await page.goto(addressOf(stop, 'en'));
  await Promise.race([whole(page), tryAgain(page).waitFor({ timeout: 0 })]);
  page.removeAllListeners('request');
  return [...files].filter((file) => file.startsWith('http'));
}

/** What the learner has at the stop's end, and where Next has led. */
async function finish(page: Page, stop: Stop): Promise<object> {
  await walkStop(page, stop, 'en', async () => {});
  await whole(page);
  return { earned: await earned(page), next: await page.locator('.stop-bar .counter').allInnerTexts() };
}

test.use({ viewport: windows.phone, isNew: true });

for (const stop of stops) {
  test(`${stop.page}: whichever file fails once, the learner finishes ${stop.id} with the same result`, async ({ page, context }) => {
    test.setTimeout(30 * 60_000);
    const failsEveryFile = stop === FIRST_STOP || stop.page === 'lesson' || process.env['DLQ_LAB_EVERY_FILE'];
    const common = failsEveryFile ? [] : await visit(page, FIRST_STOP);
    const files = (await visit(page, stop)).filter((file) => !common.includes(file));
    const expected = await finish(page, stop);
    expect(await earned(page)).not.toEqual([]);
    expect(files).not.toEqual([]);
    for (const file of files) {
      await test.step(file, async () => {
        let hasFailed = false;
        // For one whole page load, because Chromium requests a module again by itself if only its preload failed.
        await context.route(file, (route) => route.abort().finally(() => (hasFailed = true)));
        await visit(page, stop);
        await expect.poll(() => hasFailed).toBe(true);
        await context.unroute(file);
        if (await tryAgain(page).isVisible()) {
          await expect(tryAgain(page)).toBeInViewport({ ratio: 1 });
          await expect(page.getByRole('alert')).toContainText(chrome.notDownloadedOnSite);
          await tryAgain(page).click();
          await expect(tryAgain(page)).toHaveCount(0);
        }
        expect(await finish(page, stop)).toEqual(expected);
      });
    }
  });
}

for (const file of ['replay-passes', 'first-answers']) {
  test(`without ${file}, a learner who ignores the notice keeps the tick, and Next skips no stop`, async ({ page }) => {
    await page.route(`**/assets/${file}-*.js`, (route) => route.abort(), { times: 1 });
    await page.goto('./delivery.html#two-workers');
    await solve(page);
    await expect(tryAgain(page)).toBeInViewport({ ratio: 1 });
    expect(await faults(page)).toEqual([]);
    expect(await earned(page)).toEqual(['decision.two-workers']);
    await forward(page).click();
    await expect(page).toHaveURL(/learn\.html/);
  });
}
