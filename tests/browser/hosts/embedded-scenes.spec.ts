// The lesson's two scenes in a host page.
import type { Page } from '@playwright/test';
import { faults } from '../axe.ts';
import { embed } from '../embedded-view.ts';
import { expect, test, whole } from '../lab.ts';
import { handOver, RIGHT_NOTE, reachNote, solveExpiryScene } from '../lesson.ts';
import { windows } from '../stop-window.ts';

test.use({ viewport: windows.phone });

const listen = (page: Page, type: string): Promise<unknown> =>
  page.addInitScript((name) => {
    const heard: unknown[] = [];
    Object.assign(window, { heard });
    addEventListener(name, (event) => heard.push((event as CustomEvent).detail));
  }, type);

test('the first scene leads to the second, and each earns its exercise’s mark', async ({ page }) => {
  await listen(page, 'dlq-lab-level-passed');
  await embed(page, 'element', { lab: 'lesson', lang: 'en' });
  await solveExpiryScene(page);
  await expect(page.locator('.hand-in input[readonly]')).toHaveValue(/^dlq1\.last-tick\./);
  await page.locator('[data-forward]').click();
  await expect(page.getByRole('heading', { name: 'The next engineer' })).toBeVisible();
  await expect(page.locator('.due')).toBeFocused();
  await reachNote(page);
  await expect(page.locator('.note-items')).toHaveCSS('display', 'grid');
  await handOver(page, RIGHT_NOTE);
  await expect.poll(() => page.evaluate('heard')).toMatchObject([{ level: 'last-tick' }, { level: 'hold-note' }]);
  expect((await faults(page)).filter((fault) => !/document-title|html-has-lang|landmark|region|heading-one/.test(fault))).toEqual([]);
  expect(await page.evaluate(() => localStorage.getItem('dlq-lab-levels'))).toMatch(/last-tick.*hold-note/s);
});

test('a compact scene for self-study has no hand-in, and starts again', async ({ page }) => {
  await embed(page, 'element', { lab: 'lesson', level: 'last-tick', lang: 'en', compact: '', 'self-study': '' });
  await solveExpiryScene(page);
  await expect(page.locator('[data-forward]')).toHaveAttribute('data-action', 'again');
  await expect(page.locator('.hand-in')).toHaveCount(0);
  await page.locator('[data-forward]').click();
  await expect(page.locator('[data-cause]').first()).toBeFocused();
});

test('a scene follows the element’s language and level, and reports a level that it lacks', async ({ page }) => {
  await listen(page, 'dlq-lab-error');
  await embed(page, 'element', { lab: 'lesson', level: 'constructor', lang: 'en' });
  await expect(page.getByRole('alert')).toContainText('last-tick, hold-note');
  expect(await page.evaluate('heard')).toEqual([{ code: 'unknown_level', link: 'constructor' }]);
  await page.locator('dlq-lab').evaluate((lab) => Object.assign(lab, { level: 'hold-note', lang: 'th' }));
  await whole(page);
  await expect(page.getByRole('heading').first()).toHaveText(/^ส่ง.?เวร$/);
  await expect(page.getByRole('alert')).toHaveCount(0);
});
