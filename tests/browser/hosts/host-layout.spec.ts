// The element in a host page's layout: its width in any parent, its margin, and the page's own custom properties.
import type { Page } from '@playwright/test';
import { embeddable } from '../../../web/src/site/structure.ts';
import { embed } from '../embedded-view.ts';
import { sampleIn } from '../guide-samples.ts';
import { columnPage, layoutFaults } from '../host-layouts.ts';
import { expect, test, whole } from '../lab.ts';

async function open(page: Page, content: string): Promise<void> {
  await page.route('**/host.html', (route) => route.fulfill({ contentType: 'text/html', body: `<!doctype html>${columnPage(content)}` }));
  await page.goto('./host.html');
  await whole(page);
}

test('every lab fills its column in any parent, within the author’s own margin, padding and width', async ({ page }) => {
  await open(page, '<dlq-lab></dlq-lab>');
  for (const lab of embeddable) {
    await page.locator('#parent').evaluate((parent, name) => {
      parent.setAttribute('style', 'display: flex');
      parent.innerHTML = `<dlq-lab lab="${name}" lang="th" compact bare></dlq-lab>`;
    }, lab);
    await whole(page);
    await expect.soft(page.locator('.trouble'), lab).toHaveCount(0, { timeout: 1000 });
    expect.soft(await page.evaluate(layoutFaults), lab).toEqual([]);
  }
});

test('the lab has a margin below it, which any rule of the page overrides', async ({ page }) => {
  await open(page, '<dlq-lab compact bare></dlq-lab>');
  await expect(page.locator('dlq-lab')).toHaveCSS('margin', '0px 0px 24px');
  await page.addStyleTag({ content: '@layer reset { :where(dlq-lab) { margin-bottom: 3px } }' });
  await expect(page.locator('dlq-lab')).toHaveCSS('margin-bottom', '3px');
});

test('a frame, a slide, a SCORM package’s lab and the site have no margin', async ({ page }) => {
  const frame = await embed(page, 'frame', { compact: '' });
  await expect(frame.locator('dlq-lab')).toHaveCSS('margin', '0px');
  await embed(page, 'element', { compact: '', style: '--fit-height: 600px' });
  await expect(page.locator('dlq-lab')).toHaveCSS('margin', '0px');
  await embed(page, 'element', { compact: '' });
  await page.locator('dlq-lab').evaluate((lab) => Object.assign(lab, { isPackaged: true }));
  await expect(page.locator('dlq-lab')).toHaveCSS('margin', '0px');
  await page.goto('./refund.html');
  await whole(page);
  await expect(page.locator('dlq-lab')).toHaveCSS('margin', '0px');
});

test('the reference’s rule shields the lab from a page’s own --size', async ({ page }) => {
  const host = '<style>:root { --size: 3rem }</style><dlq-lab compact bare></dlq-lab>';
  const content = page.locator('dlq-lab > div');
  await open(page, host);
  await expect(content).toHaveCSS('font-size', '48px');
  await open(page, `<style>${sampleIn('docs/reference/embedding.md', 'shield')}</style>${host}`);
  await expect(content).toHaveCSS('font-size', '16px');
});
