// Every compact lab fits one screen in a text column, whatever the height of the viewport.
import type { Locator, Page } from '@playwright/test';
import { order } from '../../../web/src/site/structure.ts';
import { expect, redriveGates, test, whole } from '../lab.ts';

const COLUMN_WIDTH = 624;
const MAX_HEIGHT = 800;
const FIRST_ACTIONS = 3;

/** The main lab's cases, and exercises with a layout that the first of their set does not have. */
const otherLayouts = [
  'lifecycle#story',
  'lifecycle#story4',
  'incident#payments-7',
  'incident-v2#payments-v2-7',
  'levels#two-gates',
  'code#agent-tool',
  'code#inbox-sql',
  'flow#idle-consumers',
  'timers#slow-job',
  'flow-levels#two-questions',
  'flow-levels#the-storm',
  'flow-levels#drain-in-an-hour',
  'flow-levels#somebody-looks',
  'schedule-levels#a-claim-that-holds',
];

/** Replaces the page's content with a compact lab, and waits until it is ready. */
async function embed(page: Page, address: string): Promise<Locator> {
  const [lab, start = ''] = address.split('#');
  await page.evaluate(
    ({ width, ...properties }) =>
      new Promise<void>((resolve) => {
        const element = Object.assign(document.createElement('dlq-lab'), properties);
        Object.assign(element.style, { width: `${width}px`, minHeight: '0', padding: '0' });
        element.addEventListener('dlq-lab-ready', () => resolve());
        document.body.replaceChildren(element);
      }),
    { lab, start, compact: true, bare: true, width: COLUMN_WIDTH },
  );
  return page.locator('dlq-lab');
}

/** The greater of the heights in Thai and English. */
async function heightOf(lab: Locator): Promise<number> {
  await whole(lab.page());
  const height = await lab.evaluate(async (element: HTMLElement) => {
    const heights = [];
    for (const language of ['th', 'en']) {
      element.lang = language;
      await new Promise(requestAnimationFrame);
      await document.fonts.ready;
      heights.push(element.offsetHeight);
    }
    return Math.max(...heights);
  });
  // A tool asks its worker again in the new language.
  await whole(lab.page());
  return height;
}

test('every compact lab fits one screen and has no site links', async ({ page }) => {
  test.slow();
  await page.emulateMedia({ reducedMotion: 'reduce' });
  // Anything that grows with the viewport exceeds the limit here.
  await page.setViewportSize({ width: 800, height: 2 * MAX_HEIGHT });
  await page.goto('./refund.html');
  await whole(page);
  for (const address of [...order, ...otherLayouts]) {
    const lab = await embed(page, address);
    const next = lab.locator('.control-bar .primary');
    expect.soft(await heightOf(lab), `${address} at its start`).toBeLessThanOrEqual(MAX_HEIGHT);
    for (let action = 1; action <= FIRST_ACTIONS && (await next.count()) > 0; action++) {
      await next.first().dispatchEvent('click');
      await whole(page);
      // A coding exercise's result makes it higher, until the reader closes that.
      for (const result of await lab.locator('details[data-panel=result][open] > summary').all()) await result.dispatchEvent('click');
      expect.soft(await heightOf(lab), `${address} after action ${action}`).toBeLessThanOrEqual(MAX_HEIGHT);
    }
    expect.soft(await lab.locator('a[href]:not([href^="https:"], [download])').count(), `site links in ${address}`).toBe(0);
  }

  const lifecycle = await embed(page, 'lifecycle#1.lifecycle.c');
  await expect(lifecycle.locator('.gate b:visible')).toHaveCount(redriveGates.length);
  // Quarantined and Redrive budget have no input.
  await expect(lifecycle.locator('.gate:has(input:visible)')).toHaveCount(redriveGates.length - 2);
  await lifecycle.locator('[data-action=hold]').click();
  await expect(lifecycle.locator('.decision')).toBeVisible();
  expect(await heightOf(lifecycle), 'lifecycle with its decision note').toBeLessThanOrEqual(MAX_HEIGHT);
});
