// A chapter keeps its text in place: after Back in a site that changes pages without a reload, and on paper.
import type { Page } from '@playwright/test';
import { withoutScrollAnchoring } from '../documentation-site.ts';
import { expect, test } from '../elsewhere.ts';
import { whole } from '../lab.ts';
import { chapterPage, labFiles, section, snippetOf, TEN_LABS } from '../long-chapter.ts';
import { windows } from '../stop-window.ts';
import { labWords } from '../words.ts';

const CHAPTER = TEN_LABS.slice(0, 5).map(section).join('');

/** In pixels. */
const LINE = 20;

/** Does what a router does: changes the address, replaces the page, and scrolls at once. Returns the labs' heights at that moment. */
const navigate = (page: Page, path: string, content: string, offset: number): Promise<number[]> =>
  page.locator('main').evaluate(
    (main, to) => {
      history.pushState(null, '', to.path);
      main.innerHTML = to.content;
      scrollTo(0, to.offset);
      return [...main.querySelectorAll<HTMLElement>('dlq-lab')].map((lab) => lab.offsetHeight);
    },
    { path, content, offset },
  );

const topOf = (page: Page, selector: string): Promise<number> => page.locator(selector).evaluate((it) => it.getBoundingClientRect().top);

for (const hasAnchoring of [true, false]) {
  test(`Back returns to the same paragraph below a played lab, ${hasAnchoring ? 'with' : 'without'} scroll anchoring`, async ({
    page,
    elsewhere,
  }) => {
    if (!hasAnchoring) await withoutScrollAnchoring(page);
    await page.setViewportSize(windows.phone);
    await page.goto(await elsewhere.serve({ ...labFiles(), '/': chapterPage(CHAPTER) }));
    await whole(page);
    await page.getByRole('button', { name: labWords.en.deliver, exact: true }).click();
    await page.locator('[lab=timers] [data-cause]').first().click();
    await whole(page);
    await page.locator('#after-3').evaluate((paragraph) => paragraph.scrollIntoView());
    const offset = await page.evaluate(() => scrollY);
    // The other page has one of the same labs, at another height.
    await navigate(page, '/other', `<div style="width: 300px">${snippetOf({ lab: 'flow' })}</div>`, 0);
    await whole(page);
    await navigate(page, '/', CHAPTER, offset);
    expect(Math.abs(await topOf(page, '#after-3'))).toBeLessThan(LINE);
    await whole(page);
    expect(Math.abs(await topOf(page, '#after-3'))).toBeLessThan(LINE);
    expect(await page.evaluate(() => JSON.stringify([localStorage, sessionStorage]))).not.toMatch(/height/i);
  });
}

test('a height is reserved again only at the width where the lab had it', async ({ page, elsewhere }) => {
  const snippet = snippetOf({ lab: 'flow' });
  await page.setViewportSize(windows.phone);
  await page.goto(await elsewhere.serve({ ...labFiles(), '/': chapterPage(snippet) }));
  await whole(page);
  const { height = 0 } = (await page.locator('dlq-lab').boundingBox()) ?? {};
  const typical = Number(await page.locator('dlq-lab > svg').getAttribute('height'));
  expect(Math.abs(height - typical)).toBeGreaterThan(LINE);
  expect(await navigate(page, '/', snippet, 0)).toEqual([Math.round(height)]);
  await whole(page);
  await navigate(page, '/other', '', 0);
  await page.setViewportSize(windows.laptop);
  expect(await navigate(page, '/', snippet, 0)).toEqual([typical]);
});

test('in print, each snippet’s link is on the page of its lab', async ({ page, elsewhere }) => {
  await page.goto(await elsewhere.serve({ ...labFiles(), '/': chapterPage(CHAPTER) }));
  await whole(page);
  await page.emulateMedia({ media: 'print' });
  // Columns break as pages do, and a script can measure them.
  await page.addStyleTag({ content: 'main { columns: 700px; column-fill: auto; height: 1000px }' });
  const shifts = await page
    .locator('dlq-lab')
    .evaluateAll((labs) => labs.map((lab) => (lab as HTMLElement).offsetLeft - (lab.previousElementSibling as HTMLElement).offsetLeft));
  expect(shifts).toEqual([0, 0, 0, 0, 0]);
  expect((await page.locator('dlq-lab').last().boundingBox())?.x).toBeGreaterThan(1400);
});
