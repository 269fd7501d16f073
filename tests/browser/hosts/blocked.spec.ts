// Where something that the lab needs is forbidden or missing: the page says what, and whom to ask.
import { pathToFileURL } from 'node:url';
import { pageWords } from '../../../web/build/words.ts';
import { texts } from '../../../web/src/ui/text/language.ts';
import { built, expect, siteFolder, page as written, test } from '../elsewhere.ts';

const { chrome } = texts.en;
const { site } = pageWords.en;

/** A page with one lab of the module, under a policy. */
const under = (policy: string, lab = 'lifecycle') =>
  written(`<dlq-lab lab="${lab}" lang="en"></dlq-lab><script type="module" src="./dlq-lab.js"></script>`, { 'content-security-policy': policy });

test('a policy forbids WebAssembly, workers or the script: the lab says what it misses, or what stands in the element is read', async ({ page, elsewhere }) => {
  const host = await elsewhere.serve({
    '/no-wasm': under("script-src 'self'; worker-src blob:"),
    '/no-worker': under("script-src 'self' 'wasm-unsafe-eval'; worker-src 'none'", 'check'),
    '/no-script': written(`<dlq-lab lab="lifecycle"><p>Open the lab at lab.example instead.</p></dlq-lab><script type="module" src="./dlq-lab.js"></script>`, {
      'content-security-policy': "script-src 'none'",
    }),
    '/dlq-lab.js': built('dlq-lab.js'),
  });
  const alert = page.getByRole('alert');
  for (const [path, missing] of [
    ['no-wasm', 'wasm-unsafe-eval'],
    ['no-worker', 'workers'],
  ]) {
    await page.goto(`${host}/${path}`);
    await expect(alert).toContainText(chrome.failed);
    await expect(alert).toContainText(missing as string);
    await expect(page.getByRole('combobox', { name: chrome.languages })).toBeVisible();
  }
  await page.goto(`${host}/no-script`);
  await expect(page.getByText('instead')).toBeVisible();
});

test.describe('without scripts', () => {
  test.use({ javaScriptEnabled: false });

  test('each page of the site says what it needs, and the one file has the lesson in it', async ({ page }) => {
    const missing = (language: string) => page.locator(`noscript p[lang=${language}]`);
    for (const path of ['./', './levels.html', './check.html', './delivery.html', './learn.html']) {
      await page.goto(path);
      await expect(missing('en')).toBeVisible();
      await expect(missing('en')).toContainText(site.noScript);
      await expect(missing('th')).toContainText(pageWords.th.site.noScript);
    }
    await page.goto(pathToFileURL(`${siteFolder}/dlq-lab.html`).href);
    await expect(missing('en')).toContainText(site.noScript);
    await expect(page.getByRole('article')).toHaveCount(2);
    for (const article of await page.getByRole('article').all()) await expect(article).toBeVisible();
  });
});

test.describe('in a browser that is too old', () => {
  const file = pathToFileURL(`${siteFolder}/dlq-lab.html`).href;
  const frame = pathToFileURL(`${siteFolder}/embed.html`).href;

  test('custom elements: the page, the one file and the frame say which browsers will do', async ({ page }) => {
    await page.addInitScript('delete window.customElements');
    for (const address of ['./?lang=en', file, frame]) {
      await page.goto(address);
      await expect(page.getByText('Chrome 123').first()).toBeVisible();
    }
  });

  test('unpacking: the frame says that it could not start, and the one file needs no DecompressionStream', async ({ page }) => {
    await page.addInitScript('delete window.DecompressionStream');
    await page.goto(`${frame}?lang=en`);
    await expect(page.getByRole('alert')).toContainText(chrome.failed);
    await page.goto(`${file}?lang=en`);
    await expect(page.locator('.control-bar .primary').first()).toBeVisible();
  });

  test('WebAssembly: the lab says that it needs it', async ({ page }) => {
    await page.addInitScript('delete window.WebAssembly');
    await page.goto('./?lang=en');
    await expect(page.getByRole('alert')).toContainText(chrome.failed);
    await expect(page.getByRole('alert')).toContainText('WebAssembly');
  });
});

test('storage that is forbidden: the levels work, and say that nothing is kept', async ({ page, elsewhere }) => {
  const host = await elsewhere.serve({ '/embed.html': built('embed.html') });
  const course = await elsewhere.serve({ '/': written(`<iframe src="${host}/embed.html?lab=levels&lang=en" sandbox="allow-scripts" style="width: 100%; height: 900px"></iframe>`) });
  await page.goto(`${course}/`);
  const frame = page.frameLocator('iframe');
  await frame.locator('[data-action=receive_cycle]').press('Enter');
  await expect(frame.getByText(texts.en.unsaved.notSaved)).toBeVisible();
  expect(elsewhere.said).toEqual([]);
});
