// The browser storage of release d8085457 opens with the same facts.
import { readFileSync } from 'node:fs';
import { words as review } from '../../../web/src/site/review/words.en.ts';
import { words as gradebook } from '../../../web/src/teach/gradebook/words.en.ts';
import { expect, test } from '../lab.ts';
import { open } from '../released-links.ts';

const stored = JSON.parse(readFileSync(new URL('../../released/d8085457/storage.json', import.meta.url), 'utf8')).localStorage;

test.use({ isNew: true });

test.describe('the browser storage of d8085457', () => {
  test.beforeEach(async ({ page }) => {
    await open(page, 'tools.html');
    await page.evaluate((stored) => void Object.assign(localStorage, stored), stored);
  });

  test('continues after the answered decision, and counts the replayed drill and the review as done', async ({ page }) => {
    await open(page, 'learn.html');
    await expect(page.getByRole('link', { name: /^Continue/ }).first()).toHaveAttribute('href', './flow.html#poison');
    const done = () => page.locator('.path .done a').evaluateAll((all) => all.map((it) => it.getAttribute('href')));
    await expect.poll(done).toEqual(['./incident.html#first-incident-v2', './flow.html#hot-key', './learn.html#end']);
  });

  test('keeps the review’s miss', async ({ page }) => {
    await open(page, 'learn.html#missed');
    await expect(page.locator('.review h2')).toHaveText(review.number(1, 1));
  });

  test('keeps the teacher’s assignment', async ({ page }) => {
    await open(page, 'teach.html#codes');
    await expect(page.getByRole('combobox', { name: gradebook.assign.label }).locator(':checked')).toHaveText(/^Chapter 2/);
  });
});
