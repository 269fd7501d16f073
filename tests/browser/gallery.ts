// Operates the embed gallery as an author does.
import type { Page } from '@playwright/test';
import { whole } from './lab.ts';

/** Opens it in English with its hosting notes. With `folder`, its snippets load the lab from there. */
export async function openGallery(page: Page, folder = ''): Promise<void> {
  await page.goto('teach.html?lang=en#embed');
  await whole(page);
  await page.getByRole('button', { name: 'HTML and hosting' }).click();
  await page.getByLabel('URL of your own copy').fill(folder);
}

/** The entry's group may be folded. */
export async function snippetOf(page: Page, id: string): Promise<string> {
  await page.locator(`[data-entry="${id}"]`).dispatchEvent('click');
  return page.locator('#hosting textarea').inputValue();
}

/** Most tests need only the snippets, and a preview takes a second to start. */
export const skipPreviews = (page: Page, site: string | undefined): Promise<unknown> =>
  page.route(`${site}embed.html*`, (route) => route.fulfill({ contentType: 'text/html' }));
