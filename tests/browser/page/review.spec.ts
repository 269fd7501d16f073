// The final review: its score, its misses, and what finishes its stop.
import type { Page } from '@playwright/test';
import { words as endings } from '../../../web/src/site/endings/words.en.ts';
import { questions } from '../../../web/src/site/review/questions.ts';
import { words as marked } from '../../../web/src/site/review/words.en.ts';
import { faults } from '../axe.ts';
import { expect, test } from '../lab.ts';
import { displayed } from '../words.ts';

const words = displayed(marked);

test.use({ isNew: true });

async function answer(page: Page, option: string): Promise<void> {
  await page.locator(`[data-option=${option}]`).press('Enter');
  await expect(page.locator('[data-forward]')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.locator('.overview h2').first()).toBeFocused();
}

test('a miss links to its stop, and is offered until it is answered correctly', async ({ page }) => {
  await page.goto('./learn.html#end');
  for (const { id, right } of questions) await answer(page, id === 'stock' ? 'nine' : right);
  const retry = page.getByRole('link', { name: endings.missed(1) });
  for (const option of ['eight', 'ten']) {
    await retry.click();
    await expect(page.locator('.review .story')).toHaveText(words.questions.stock.story);
    await expect(page.locator('.review a')).toHaveAttribute('href', './code.html#inbox');
    await answer(page, option);
    await expect(page.getByText(endings.score(9, 10))).toBeVisible();
  }
  await expect(retry).toHaveCount(0);
  await page.goto('./learn.html');
  await expect(page.locator('.path .done .name')).toHaveText(['Final review']);
});

test('a review that was left halfway resumes, unfinished', async ({ page }) => {
  await page.goto('./learn.html#end');
  await page.locator('[data-option=hold]').click();
  await expect(page.locator('.explained p')).toHaveText(Object.values(words.questions.coupon.options).map(({ why }) => why));
  expect(await faults(page)).toEqual([]);
  await page.reload();
  await expect(page.locator('.review h2')).toHaveText(words.number(2, 10));
  await page.locator('.chapter-link').click();
  await expect(page.locator('.tile:not(.done) [aria-current] .name')).toHaveText('Final review');
});

test('a visit in a version 2 position finishes the stop', async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem('dlq-lab-course-v1', 'last=end&page.end=1'));
  await page.goto('./learn.html');
  await expect(page.locator('.path .done .name')).toHaveText(['Final review']);
});
