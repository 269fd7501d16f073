// The Share links and browser storage of release cd438bb8 open with the same facts.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { expect, test } from '../lab.ts';
import { expectRestored, open, recordReports, reported, valuesOf } from '../released-links.ts';

const fixture = (name: string): string => readFileSync(new URL(`../../released/cd438bb8/${name}`, import.meta.url), 'utf8');

const links = JSON.parse(fixture('links.json')) as { link: string; shows: string }[];
const storage = JSON.parse(fixture('storage.json')) as Record<'localStorage' | 'sessionStorage', Record<string, string>>;

/** That release narrated these runs in a guided sequence. Today's pages state the same results in other words. */
const reworded: Record<string, string> = {
  'paid 200 baht instead of 100': '฿200 instead of ฿100',
  'On hold': 'Held by you',
  'replica 2 reran the job': 'duplicated runs: 1, duplicate invoices: 1',
  'The timer fires late': 'Worker 1: marked timer 1 DONE. Each timer fired once.',
};

async function isShown(page: Page, text: string): Promise<boolean> {
  if (await page.getByText(text).count()) return true;
  return (await valuesOf(page.locator('input, textarea'))).some((value) => value.includes(text));
}

test('each Share link of cd438bb8 restores its state', async ({ page }) => {
  test.slow();
  const withState = links.filter(({ link }) => link.includes('#'));
  expect(withState).toHaveLength(20);
  await recordReports(page);
  // A set opens at its first unsolved exercise. With the linked ones solved, only a link opens them.
  const progress = Object.entries(storage.localStorage).filter(([key]) => key.endsWith('-levels'));
  await page.addInitScript((entries) => void Object.assign(localStorage, Object.fromEntries(entries)), progress);
  for (const { link, shows } of withState) {
    const [, fragment = ''] = link.split('#');
    // A fragment without a dot names a case or an exercise.
    const state = async () => (fragment.includes('.') ? (await reported(page)).link : (await valuesOf(page.locator('select.picker')))[0]);
    // That release showed the same prices in dollars.
    const read = async () => ({ state: await state(), isShown: await isShown(page, reworded[shows] ?? shows.replace('$', '฿')) });
    await expectRestored(page, link, read, { state: fragment, isShown: true });
  }
});

test('each Share link of cd438bb8 without a state opens its tool', async ({ page }) => {
  const withoutState = links.filter(({ link }) => !link.includes('#'));
  expect(withoutState).toHaveLength(2);
  for (const { link, shows } of withoutState) {
    await open(page, link);
    await expect.poll(() => isShown(page, shows), link).toBe(true);
  }
});

test('the preferences, progress, drafts and tour answers of cd438bb8 are restored', { tag: '@gate' }, async ({ page }) => {
  await page.goto('./practice.html');
  await page.evaluate((areas) => {
    Object.assign(localStorage, areas.localStorage);
    Object.assign(sessionStorage, areas.sessionStorage);
  }, storage);
  await page.reload();
  await expect(page.locator('html')).toHaveAttribute('lang', 'th');
  await expect(page.locator('html')).toHaveCSS('color-scheme', 'dark');
  await page.goto('./practice.html?lang=en');
  await expect(page.locator('section:not(#code, #handlers) .exercises .done')).toHaveCount(6);
  await page.goto('./code.html?lang=en#ack-order');
  await expect(page.getByText('// draft ทดสอบ & 1')).toBeVisible();
  await page.goto('./levels.html?lang=en#hold-note');
  await expect(page.locator('.note-form bdi')).toHaveText('video-review-17 ร่าง & 2');
  await page.goto('./learn.html?lang=en#checklist');
  await expect(page.locator('.checklist input').first()).toHaveValue('14 วัน; daily');
  await page.goto('./index.html?lang=en#story-recap');
  for (const [index, grade] of ['needless', 'unsafe', 'open'].entries())
    await expect(page.locator('.recap .case').nth(index)).toContainClass(grade);
});
