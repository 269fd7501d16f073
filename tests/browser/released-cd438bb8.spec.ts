// The Share links and browser storage of release cd438bb8 open with the same facts.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { expect, test } from './lab.ts';

const fixture = (name: string): string => readFileSync(new URL(`../released/cd438bb8/${name}`, import.meta.url), 'utf8');

const links = JSON.parse(fixture('links.json')) as { link: string; shows: string }[];
const storage = JSON.parse(fixture('storage.json')) as Record<'localStorage' | 'sessionStorage', Record<string, string>>;

async function isShown(page: Page, text: string): Promise<boolean> {
  if (await page.getByText(text).count()) return true;
  const values = await page.locator('input, textarea').evaluateAll((fields) => fields.map((it) => (it as HTMLInputElement).value));
  return values.some((value) => value.includes(text));
}

test('each Share link of cd438bb8 shows what it did', async ({ page }) => {
  test.slow();
  expect(links).toHaveLength(22);
  for (const { link, shows } of links) {
    await page.goto('about:blank');
    await page.goto(link);
    // That release showed the same prices in dollars.
    await expect.poll(() => isShown(page, shows.replace('$', '฿')), { message: link }).toBe(true);
  }
});

test('the preferences, progress, drafts and tour answers of cd438bb8 are restored', async ({ page }) => {
  await page.goto('./practice.html');
  await page.evaluate((areas) => {
    Object.assign(localStorage, areas.localStorage);
    Object.assign(sessionStorage, areas.sessionStorage);
  }, storage);
  await page.reload();
  await expect(page.locator('html')).toHaveAttribute('lang', 'th');
  await expect(page.locator('html')).toHaveCSS('color-scheme', 'dark');
  await page.goto('./practice.html?lang=en');
  await expect(page.getByText(/\b6 of 79\b/)).toBeVisible();
  await page.goto('./code.html?lang=en#ack-order');
  await expect(page.getByText('// draft ทดสอบ & 1')).toBeVisible();
  await page.goto('./levels.html?lang=en#hold-note');
  await expect(page.locator('.note-form bdi')).toHaveText('video-review-17 ร่าง & 2');
  await page.goto('./learn.html?lang=en#end');
  await expect(page.locator('.checklist input').first()).toHaveValue('14 วัน; daily');
  await page.goto('./index.html?lang=en#story-recap');
  for (const [index, grade] of ['needless', 'unsafe', 'open'].entries())
    await expect(page.locator('.recap .case').nth(index)).toContainClass(grade);
});
