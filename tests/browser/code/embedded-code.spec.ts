// A coding exercise in a page's text: only its editor scrolls, and its other parts are folds that grow.
import type { Frame, Locator } from '@playwright/test';
import { words } from '../../../web/src/labs/code/words.en.ts';
import { faults } from '../axe.ts';
import { embed, hosts } from '../embedded-view.ts';
import { expect, test, whole } from '../lab.ts';
import { windows } from '../stop-window.ts';

const COMPACT_HEIGHT = 800;
const column = { width: 732, height: windows.laptop.height };

/** Runs in the page. */
function scrollers(lab: Element): string[] {
  const descendants = (root: Element): Element[] =>
    [...root.children, ...(root.shadowRoot?.children ?? [])].flatMap((child) => [child, ...descendants(child)]);
  const scrolls = (it: Element) => /auto|scroll/.test(getComputedStyle(it).overflowY) && it.scrollHeight > it.clientHeight + 1;
  return descendants(lab)
    .filter(scrolls)
    .map(({ className }) => className);
}

const heightOf = (part: Locator): Promise<number> => part.evaluate((it: HTMLElement) => it.offsetHeight);
const fold = (frame: Frame, name: string): Locator => frame.locator(`details[data-panel=${name}]`);
const toggle = (frame: Frame, name: string): Promise<void> => fold(frame, name).locator('> summary').press('Enter');

async function check(frame: Frame, verdict: string): Promise<void> {
  await frame.locator('[data-action=check]').press('Enter');
  await expect(frame.locator('.verdict')).toHaveAttribute('data-verdict', verdict);
  await whole(frame);
}

for (const host of hosts) {
  for (const [name, viewport] of Object.entries({ column, phone: windows.phone })) {
    test(`the SQL exercise is solved in the ${host} on a ${name}, and its editor keeps its height`, async ({ page }) => {
      await page.setViewportSize(viewport);
      const frame = await embed(page, host, { lab: 'code', level: 'inbox-sql', lang: 'en', compact: '' });
      const [lab, editor] = [frame.locator('dlq-lab'), frame.locator('.editor')];
      const [closedHeight, editorHeight] = [await heightOf(lab), await heightOf(editor)];
      expect(closedHeight).toBeLessThanOrEqual(COMPACT_HEIGHT);
      await expect(fold(frame, 'result')).toHaveCount(0);

      await toggle(frame, 'instructions');
      await expect(frame.getByText(words.sql.statementsTitle)).toBeVisible();
      expect(await heightOf(lab)).toBeGreaterThan(closedHeight + 400);
      await check(frame, 'failed');
      await expect(fold(frame, 'result').locator('.sequence')).toBeVisible();
      expect(await lab.evaluate(scrollers)).toEqual(['cm-scroller']);
      expect(await heightOf(editor)).toBe(editorHeight);

      await toggle(frame, 'result');
      await expect(frame.locator('.hint-panel')).toHaveCount(0);
      await toggle(frame, 'hint');
      await frame.locator('.hint-panel summary').press('Enter');
      await frame.locator('[data-action=use-solution]').press('Enter');
      await check(frame, 'passed');
      await expect(frame.locator('.lesson')).toBeVisible();
    });
  }
}

test('the folds have no accessibility fault, and another task closes them', async ({ page }) => {
  const frame = await embed(page, 'element', { lab: 'code', level: 'inbox', lang: 'en' });
  for (const name of ['instructions', 'hint']) await toggle(frame, name);
  await check(frame, 'failed');
  expect((await faults(page)).filter((fault) => !/document-title|html-has-lang|landmark|region|heading-one/.test(fault))).toEqual([]);
  await frame.locator('select.picker').selectOption('inbox-sql');
  await expect(frame.locator('details[data-panel][open]')).toHaveCount(0);
  await expect(frame.locator('.hint-panel')).toHaveCount(0);
});

test('a page prints all of the code and the instructions, and then closes them again', async ({ page }) => {
  await page.setViewportSize(column);
  const frame = await embed(page, 'element', { lab: 'code', level: 'state-machine', lang: 'en', compact: '' });
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  await page.emulateMedia({ media: 'print' });
  await expect(frame.getByText(words.spec.dataTitle)).toBeVisible();
  await expect(frame.locator('.cm-content')).toContainText('function hold(record, reason)');
  expect(await frame.locator('dlq-lab').evaluate(scrollers)).toEqual([]);
  await page.emulateMedia({ media: 'screen' });
  await page.evaluate(() => dispatchEvent(new Event('afterprint')));
  await expect(frame.getByText(words.spec.dataTitle)).toBeHidden();
});

test('a lab that is fitted to a slide keeps its tabs', async ({ page }) => {
  const frame = await embed(page, 'element', { lab: 'code', level: 'inbox', lang: 'en', compact: '', style: '--fit-height: 600px' });
  await expect(frame.getByRole('radio', { name: words.panels.instructions })).toBeChecked();
  await expect(fold(frame, 'instructions')).toHaveCount(0);
});
