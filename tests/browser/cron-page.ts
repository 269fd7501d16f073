// The cron analyzer's test fixture and locators.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { expect, testOf, whole } from './lab.ts';
import { crontabTexts } from './words.ts';

/** A Friday. */
export const NOW = '2026-03-20T12:00:00Z';
export const ZONE = 'Asia/Bangkok';

export const words = crontabTexts.en;

export const panel = (page: Page, name: string) => page.getByRole('region', { name, exact: true });
export const status = (page: Page) => page.locator('.dock').getByRole('status');
export const input = (page: Page) => page.locator('.paste textarea');
export const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

export const test = testOf('crontab', (page) => expect(page.locator('.lanes')).toBeVisible()).extend({
  timezoneId: ZONE,
  page: async ({ page }, use) => {
    await page.clock.setFixedTime(NOW);
    await use(page);
    expect(new URL(page.url()).hash, 'input stays out of the address').toBe('');
  },
});

export async function openFiles(page: Page, files: Record<string, string | Buffer>): Promise<void> {
  const payloads = Object.entries(files).map(([name, content]) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(content) }));
  await page.locator('input[type=file]').setInputFiles(payloads);
  await expect(page.locator('.paste option')).toHaveText(Object.keys(files));
  await whole(page);
}

export async function downloaded(page: Page, start: () => Promise<void>): Promise<Buffer> {
  const download = page.waitForEvent('download');
  await start();
  return readFileSync(await (await download).path());
}
