// Several editors of one draft, on one page or in two tabs: none saves over another's work.
import type { Locator, Page } from '@playwright/test';
import { expect, test, whole } from '../lab.ts';

const KEY = 'dlq-lab-code-v1';

/** Opens a host page with an editor for each task. */
async function open(page: Page, ...tasks: string[]): Promise<void> {
  const labs = tasks.map((task) => `<dlq-lab lab="code" level="${task}" lang="en" compact bare></dlq-lab>`).join('');
  const body = `<!doctype html><meta charset="utf-8"><script type="module" src="dlq-lab.js"></script>${labs}`;
  await page.route('**/host.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('./host.html');
  await whole(page);
}

const editor = (page: Page, index = 0): Locator => page.getByRole('textbox').nth(index);

async function prepend(field: Locator, text: string): Promise<void> {
  await field.press('ControlOrMeta+Home');
  await field.pressSequentially(text);
}

test('two editors of one task keep the work of both, also after a reload, and leave another task alone', async ({ page }) => {
  await open(page, 'inbox', 'inbox', 'ack-order');
  await prepend(editor(page, 0), '/*one*/');
  await prepend(editor(page, 1), '/*two*/');
  for (const index of [0, 1]) await expect(editor(page, index)).toContainText('/*two*//*one*/');
  await page.reload();
  for (const index of [0, 1]) await expect(editor(page, index)).toContainText('/*two*//*one*/');
  await expect(editor(page, 2)).not.toContainText('/*one*/');
});

test('a stored draft opens in both, and Undo in one takes back Reset in the other', async ({ page }) => {
  await page.addInitScript((key) => localStorage.setItem(key, 'inbox=%2F%2F+stored'), KEY);
  await open(page, 'inbox', 'inbox');
  for (const index of [0, 1]) await expect(editor(page, index)).toHaveText('// stored');
  await page.locator('[data-action=reset]').last().click();
  await expect(editor(page, 0)).toContainText('function handler');
  await page.locator('[data-action=undo]').first().click();
  for (const index of [0, 1]) await expect(editor(page, index)).toHaveText('// stored');
});

test('two tabs keep the work of both, and forget a draft that was erased', async ({ page, context }) => {
  const other = await context.newPage();
  for (const tab of [page, other]) await open(tab, 'inbox');
  await prepend(editor(page), '/*one*/');
  await expect(editor(other)).toContainText('/*one*/');
  await prepend(editor(other), '/*two*/');
  await expect(editor(page)).toContainText('/*two*//*one*/');
  await other.evaluate((key) => localStorage.removeItem(key), KEY);
  await expect(editor(page)).not.toContainText('/*one*/');
  await expect(page.locator('[data-action=undo]')).toBeDisabled();
});
