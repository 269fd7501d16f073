// What a user does on the triage page.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { benchTexts } from '../words.ts';

export const fixture = (path: string) => readFileSync(new URL(`../../triage/${path}`, import.meta.url), 'utf8');

export const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
export const totals = (page: Page) => page.locator('.result h3');
export const group = (page: Page, name: string | RegExp) => page.locator('.group').filter({ hasText: name });

export async function drop(page: Page, files: Record<string, string | Uint8Array>): Promise<void> {
  const dataTransfer = await page.evaluateHandle((files) => {
    const transfer = new DataTransfer();
    for (const [name, content] of Object.entries(files))
      transfer.items.add(new File([typeof content === 'string' ? content : new Uint8Array(content)], name));
    return transfer;
  }, files);
  await page.locator('.tool').dispatchEvent('drop', { dataTransfer });
}

export async function enter(page: Page, label: string, value: string): Promise<void> {
  await page.getByLabel(label, { exact: true }).fill(value);
  await page.keyboard.press('Tab');
}

export async function download(page: Page, name: string): Promise<Buffer> {
  const started = page.waitForEvent('download');
  await button(page, name).press('Enter');
  return readFileSync(await (await started).path());
}

export const answer = (page: Page, name: string | RegExp, term: 'fixed' | 'effect', label: string) =>
  group(page, name)
    .getByRole('radiogroup', { name: benchTexts.en.terms[term] })
    .getByRole('radio', { name: label, exact: true })
    .press(' ');
