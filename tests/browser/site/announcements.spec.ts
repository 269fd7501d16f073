// What a screen reader is given while pictures move: each result and task once, after the focus has moved, and no frames.
import type { Locator, Page } from '@playwright/test';
import { forward } from '../exercise.ts';
import { expect, moving, test, whole } from '../lab.ts';
import { openConsole } from '../quiz-player.ts';
import { type Heard, listen } from '../screen-reader.ts';
import { windows } from '../stop-window.ts';

declare const heard: Heard;

/** After Enter on `control`, exactly these are said, in this order. */
async function expectSaid(control: Locator, ...sentences: RegExp[]): Promise<void> {
  const page = control.page();
  await expect(page.locator('[aria-live] > [aria-hidden=true]'), 'what is still to be said').toHaveCount(0);
  await control.focus();
  await page.evaluate(() => Object.assign(heard, { said: [], changes: 0 }));
  await page.keyboard.press('Enter');
  await expect.poll(() => page.evaluate(() => heard.said)).toEqual(sentences.map((it) => expect.stringMatching(it)));
}

async function open(page: Page, address: string): Promise<void> {
  await page.addInitScript(listen);
  await page.goto(`./${address}`);
  await whole(page);
}

test.use({ ...moving, viewport: windows.laptop, isNew: true });

test('a flow stop is quiet while it plays, and Next says the new stop', async ({ page }) => {
  await open(page, 'flow.html#poison');
  await expectSaid(page.locator('[data-cause]'), /orders wait behind them/, /^How do you handle a failed order/);
  // The run has about 190 frames.
  expect(await page.evaluate(() => heard.changes)).toBeLessThan(100);
  await expectSaid(page.locator('[data-option]').last(), /^This is a retry queue with a DLQ/);
  await expect(forward(page)).toBeFocused();
  await expectSaid(forward(page), /^Retry storms$/, /^Each order calls a payment API/, /everyone orders at once/);
  await expect(page).toHaveTitle('DLQ Lab: Retry storms');
  await expect(page.locator('.due')).toBeFocused();
});

test('the cases say the result, the task and a renamed button once each', async ({ page }) => {
  await open(page, '');
  await expectSaid(forward(page), /^QUARANTINED Attempts exhausted/, /Cannot read v2/, /^How do you get this order through/);
  await expectSaid(page.locator('[data-option=deploy]'), /^QUARANTINED Right/);
  await expectSaid(forward(page), /Approved/, /Now send it back/, /^Redrive$/);
  await page.locator('select.picker').selectOption('story4');
  await expect(page.locator('.due > :not([aria-hidden])')).toHaveText('What do you do?');
  await expectSaid(page.locator('[data-action=unchecked]'), /^Charged twice/, /^Rewind, with the gates on$/);
  await expectSaid(forward(page), /Gate 4 refuses/, /A timeout means/, /^Show result$/, /^Next case$/);
});

test('a drill leads the focus to the deploys and into a dialog, and says its verdict after that has closed', async ({ page }) => {
  await open(page, 'incident.html#first-incident-v2-7');
  await openConsole(page);
  await expectSaid(forward(page), /logs/, /What changed/, /^List the deploys/);
  await expectSaid(forward(page), /^Listed the deploys/, /Does any deploy explain/);
  await expect(page.getByRole('dialog', { name: 'Deploys' })).toBeFocused();
  await page.keyboard.press('Escape');
  await page.locator('[data-action=close-incident]').press('Enter');
  await expect(page.getByRole('dialog', { name: 'Close the incident?' })).toBeFocused();
  await expectSaid(page.locator('[data-action=confirm]'), /^Not passed/);
});

test('the review’s next question is described at the focus', async ({ page }) => {
  await open(page, 'learn.html#end');
  await expectSaid(page.locator('.review button').first(), /The answer is/);
  await expectSaid(forward(page), /^Choose one answer/);
  const [story, question] = await page.locator('.review :is(.story, h3)').allTextContents();
  await expect(page.locator('.review h2:focus')).toHaveAccessibleDescription(`${story} ${question}`);
});

test('forced colours keep the drill’s selected group, and the storm’s legend', async ({ page }) => {
  await page.emulateMedia({ forcedColors: 'active', reducedMotion: 'reduce' });
  const styles = (selector: string, property: string) =>
    page.locator(selector).evaluateAll((all, name) => all.map((it) => getComputedStyle(it).getPropertyValue(name)), property);
  await open(page, 'incident.html#first-incident-v2-7');
  await openConsole(page);
  const [own] = await styles('.group.open', 'border-bottom-color');
  expect(own).toBeDefined();
  expect(await styles('.group:not(.open)', 'border-bottom-color')).not.toContain(own);
  await open(page, 'flow.html#retry-storm');
  expect(new Set(await styles('.key i[data-tone]', 'background-color')).size).toBe(2);
});
