// What a reader expects of a documentation site that changes pages without a reload.
import { expect, type Page } from '@playwright/test';
import { whole } from './lab.ts';

/** The site's first page has no lab, and has these links to a chapter. */
export const links = { chapter: 'Open the chapter', heading: 'Go to the heading' };

const link = (page: Page, name: string) => page.getByRole('link', { name, exact: true });

async function expectLabsOpen(page: Page, count: number): Promise<void> {
  await expect(page.locator('dlq-lab')).toHaveCount(count);
  await whole(page);
  for (const lab of await page.locator('dlq-lab').all()) await expect(lab.locator('button:visible').first()).toBeVisible();
}

/** Starts on the first page. `leave` goes from the chapter to another page. */
export async function expectLabsAfterNavigation(page: Page, count: number, leave: () => Promise<void>): Promise<void> {
  await page.evaluate('window.isSameDocument = true');
  await link(page, links.chapter).click();
  await expectLabsOpen(page, count);
  await leave();
  await page.goBack();
  await expectLabsOpen(page, count);
  expect(await page.evaluate('window.isSameDocument')).toBe(true);
}

/** The heading is near the top of the window, and no bar covers it. */
export async function expectHeadingInView(page: Page, selector: string): Promise<void> {
  const isInView = (heading: Element): boolean => {
    const { left, top } = heading.getBoundingClientRect();
    return top < innerHeight / 3 && heading.contains(document.elementFromPoint(left + 2, top + 2));
  };
  await expect(page.locator('dlq-lab').first()).toBeAttached();
  await whole(page);
  await expect.poll(() => page.locator(selector).evaluate(isInView)).toBe(true);
}

/** Starts on the first page. The labs' code is cached the second time, and the third visit loads the chapter's own address. */
export async function expectLinkedHeading(page: Page, selector: string): Promise<void> {
  await link(page, links.heading).click();
  await expectHeadingInView(page, selector);
  await page.goBack();
  await link(page, links.heading).click();
  await expectHeadingInView(page, selector);
  const address = page.url();
  await page.goto('about:blank');
  await page.goto(address);
  await expectHeadingInView(page, selector);
}

/** Safari has none, so there the element alone keeps a heading in view. */
export const withoutScrollAnchoring = (page: Page): Promise<unknown> =>
  page.addInitScript(() => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync('html, body { overflow-anchor: none }');
    document.adoptedStyleSheets.push(sheet);
  });
