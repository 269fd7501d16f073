// The labs of one page download one at a time, nearest to the window first.
import type { Page, Route } from '@playwright/test';
import { type Elsewhere, expect, test } from '../elsewhere.ts';
import { whole } from '../lab.ts';
import { chapterPage, labFiles, section, snippetOf, TEN_LABS } from '../long-chapter.ts';

const CHAPTER = TEN_LABS.map(section).join('');

/** Holds each lab's file until the test sends it. */
class Downloads {
  /** The names of the files, in the order of their requests. */
  readonly asked: string[] = [];
  readonly #routes: Route[] = [];

  async hold(page: Page): Promise<void> {
    await page.route('**/labs/*', (route) => {
      this.asked.push(/labs\/(.+)\.js/.exec(route.request().url())?.[1] ?? '');
      this.#routes.push(route);
    });
  }

  /** The oldest request that has no answer. */
  async next(): Promise<Route> {
    await expect.poll(() => this.#routes.length, { intervals: [20] }).toBeGreaterThan(0);
    return this.#routes.shift() as Route;
  }

  async send(count: number): Promise<void> {
    for (let sent = 0; sent < count; sent++) await (await this.next()).continue();
  }
}

async function open(page: Page, elsewhere: Elsewhere, main: string, fragment = ''): Promise<Downloads> {
  const downloads = new Downloads();
  await downloads.hold(page);
  await page.addInitScript(() => {
    addEventListener('dlq-lab-ready', ({ target }) => (target as Element).toggleAttribute('data-ready', true));
  });
  const origin = await elsewhere.serve({ ...labFiles(), '/': chapterPage(main) });
  await page.goto(`${origin}/${fragment}`, { waitUntil: 'domcontentloaded' });
  return downloads;
}

const readyLabs = (page: Page) => page.locator('dlq-lab[data-ready]');

test('the labs download in the page’s order, an inline one waits for none, and all print', async ({ page, elsewhere }) => {
  const downloads = await open(page, elsewhere, CHAPTER);
  await expect(page.locator('[lab=lifecycle][data-ready], [lab=levels][data-ready]')).toHaveCount(2);
  await expect.poll(() => downloads.asked).toEqual(['flow']);
  await downloads.send(8);
  await whole(page);
  expect(downloads.asked).toEqual(['flow', 'incident-v2', 'timers', 'code', 'pattern-exercises', 'clocks', 'workflow', 'cases']);
  await expect(readyLabs(page)).toHaveCount(10);
  expect(await page.evaluate('scrollY')).toBe(0);
  await page.emulateMedia({ media: 'print' });
  for (const lab of await readyLabs(page).all()) expect((await lab.boundingBox())?.height).toBeGreaterThan(200);
});

test('after a link to a heading near the end, the lab below it downloads first', async ({ page, elsewhere }) => {
  const downloads = await open(page, elsewhere, CHAPTER, '#part-8');
  await downloads.send(8);
  await whole(page);
  expect([downloads.asked[0], downloads.asked.at(-1)]).toEqual(['workflow', 'flow']);
});

test('the lab that the reader reaches downloads next', async ({ page, elsewhere }) => {
  const downloads = await open(page, elsewhere, CHAPTER);
  const first = await downloads.next();
  await page.locator('[lab=clocks]').scrollIntoViewIfNeeded();
  await first.continue();
  await downloads.send(1);
  expect(downloads.asked.slice(0, 2)).toEqual(['flow', 'clocks']);
});

test('a lab in a closed tab or fold, or on a later slide, downloads last and becomes ready', async ({ page, elsewhere }) => {
  const hidden = `<div hidden>${snippetOf({ lab: 'timers' })}</div>
    <details><summary>More</summary>${snippetOf({ lab: 'clocks' })}</details>
    <div style="position: absolute; visibility: hidden">${snippetOf({ lab: 'workflow' })}</div>
    <div style="position: absolute; opacity: 0">${snippetOf({ lab: 'periodic' })}</div>`;
  const downloads = await open(page, elsewhere, `${hidden}${section({ lab: 'flow' }, 0)}${section({ lab: 'refund' }, 1)}`);
  await downloads.send(6);
  await expect(readyLabs(page)).toHaveCount(6);
  expect(downloads.asked.slice(0, 2)).toEqual(['flow', 'refund']);
});

test('labs that share a file are ready together, at the turn of the nearest', async ({ page, elsewhere }) => {
  const labs = [{ lab: 'clocks' }, { lab: 'timers' }, { lab: 'refund' }, { lab: 'clocks' }] as const;
  const downloads = await open(page, elsewhere, labs.map(section).join(''), '#part-3');
  await downloads.send(1);
  await expect(page.locator('[lab=clocks][data-ready]')).toHaveCount(2);
  await downloads.send(2);
  await whole(page);
  expect(downloads.asked).toEqual(['clocks', 'refund', 'timers']);
});

test('a download that fails or hangs holds up no other lab, and may still arrive', async ({ page, elsewhere }) => {
  const downloads = await open(page, elsewhere, CHAPTER);
  await (await downloads.next()).abort();
  const hanging = await downloads.next();
  await downloads.send(6);
  await expect(readyLabs(page)).toHaveCount(8);
  await hanging.continue();
  await page.locator('[data-action=retry-download]').click();
  await downloads.send(1);
  await expect(readyLabs(page)).toHaveCount(10);
});
