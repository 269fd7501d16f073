// Operates the code lab as a learner does who brings their own code.
import type { Frame, Page } from '@playwright/test';
import { expect, whole } from './lab.ts';

export async function paste(lab: Page | Frame, source: string): Promise<void> {
  const editor = lab.locator('.editor').getByRole('textbox');
  await editor.press('ControlOrMeta+a');
  await editor.evaluate((element, text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', text);
    element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  }, source);
  await whole(lab);
}

export async function check(lab: Page | Frame, expected: string, text = ''): Promise<void> {
  await lab.locator('.editor').getByRole('textbox').press('ControlOrMeta+Enter');
  await whole(lab);
  await expect(lab.locator('.verdict')).toHaveAttribute('data-verdict', expected);
  await expect(lab.locator('.verdict')).toContainText(text);
}

export async function open(page: Page, task: string): Promise<void> {
  await page.goto(`./code.html?lang=en#${task}`);
  await whole(page);
}
