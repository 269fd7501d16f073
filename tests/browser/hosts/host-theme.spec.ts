// Every embedded form is readable when the system, the host page and the lab disagree about the theme.
import { readFileSync } from 'node:fs';
import type { Locator } from '@playwright/test';
import axe from 'axe-core';
import { unzipSync } from 'fflate';
import { built, expect, page as htmlPage, siteFolder, test } from '../elsewhere.ts';
import { Lab } from '../lab.ts';

/** WCAG AA, for body text. */
const MIN_CONTRAST = 4.5;

const { color } = axe.commons as unknown as {
  color: { Color: new (...rgb: number[]) => object; getContrast(background: object, text: object): number };
};

/** Contrast of the lab's text with the pixel in its corner, outside any card. Styles alone cannot tell what shows through a frame. */
async function contrast(lab: Locator): Promise<number> {
  const page = lab.page();
  const text = await lab.evaluate((element) => getComputedStyle(element).color.match(/\d+/g)?.map(Number) ?? []);
  const box = await lab.boundingBox();
  if (!box) throw new Error('The lab is not displayed');
  const png = await page.screenshot({ clip: { x: Math.ceil(box.x), y: Math.ceil(box.y), width: 1, height: 1 } });
  const background = await page.evaluate(
    async (bytes) => {
      const canvas = new OffscreenCanvas(1, 1).getContext('2d') as OffscreenCanvasRenderingContext2D;
      canvas.drawImage(await createImageBitmap(new Blob([new Uint8Array(bytes)])), 0, 0);
      return [...canvas.getImageData(0, 0, 1, 1).data.slice(0, 3)];
    },
    [...png],
  );
  return color.getContrast(new color.Color(...background), new color.Color(...text));
}

const hostStyles = ['', 'background: #111', 'color-scheme: dark', 'color-scheme: light dark; background: #fff'];

const frame = (address: string): string => `<iframe src="${address}" width="900" height="600"></iframe>`;

const forms: Record<string, (theme: string) => string> = {
  element: (theme) => `<script type="module" src="dlq-lab.js"></script><dlq-lab theme="${theme}"></dlq-lab>`,
  '3D element': (theme) => `<script type="module" src="dlq-lab-walls.js"></script><dlq-lab lab="walls" theme="${theme}"></dlq-lab>`,
  frame: (theme) => frame(`embed.html?theme=${theme}`),
  'single file': (theme) => frame(`dlq-lab.html?theme=${theme}`),
  SCORM: () => frame('sco.html'),
};

for (const [form, markup] of Object.entries(forms)) {
  test(`${form}: text is readable on any host page`, async ({ page, elsewhere }) => {
    const sco = unzipSync(readFileSync(`${siteFolder}/dlq-lab-scorm-1.2.zip`));
    const scripts = Object.entries(sco).filter(([name]) => name.endsWith('.js'));
    const systemsByTheme = { auto: ['dark', 'light'], light: ['dark'], dark: ['light'] } as const;
    const origin = await elsewhere.serve({
      ...Object.fromEntries(Object.keys(systemsByTheme).map((theme) => [`/${theme}`, htmlPage(markup(theme))])),
      ...Object.fromEntries(['dlq-lab.js', 'dlq-lab-walls.js', 'embed.html', 'dlq-lab.html'].map((file) => [`/${file}`, built(file)])),
      '/sco.html': { type: 'text/html', body: Buffer.from(sco['index.html'] ?? []) },
      ...Object.fromEntries(scripts.map(([name, body]) => [`/${name}`, { type: 'text/javascript', body: Buffer.from(body) }])),
    });
    const lab = (form.endsWith('element') ? page : page.frameLocator('iframe')).locator('dlq-lab');
    for (const [theme, systems] of Object.entries(systemsByTheme)) {
      await page.goto(`${origin}/${theme}`);
      await expect(lab.getByRole('button').first()).toBeVisible();
      if (form === 'SCORM') await lab.locator('.theme select').selectOption(theme);
      for (const colorScheme of systems) {
        await page.emulateMedia({ colorScheme });
        for (const style of hostStyles) {
          await page.evaluate((style) => document.documentElement.setAttribute('style', style), style);
          await expect.poll(() => contrast(lab), `theme ${theme}, system ${colorScheme}, page "${style}"`).toBeGreaterThan(MIN_CONTRAST);
        }
      }
    }
  });
}

test('the embed preview follows the theme selected on the site', async ({ page }) => {
  const lab = new Lab(page, 'en');
  await page.goto('./?theme=dark');
  await (await lab.panel('share')).getByText(lab.text.embed.preview, { exact: true }).click();
  const preview = page.locator('dlq-lab dlq-lab');
  await expect(preview.getByRole('button').first()).toBeVisible();
  const siteColor = await page.locator('html').evaluate((root) => getComputedStyle(root).color);
  await expect(preview).toHaveCSS('color', siteColor);
});
