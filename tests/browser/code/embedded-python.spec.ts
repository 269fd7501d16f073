// Python in a host page: where `python="auto"` finds the runtime, and which language a coding exercise opens in.
import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { build } from 'vite';
import { words } from '../../../web/src/site/teach/gallery/words.en.ts';
import { checkInPage } from '../code-driver.ts';
import { type Answer, built, dist, type Elsewhere, expect, page as hostPage, siteFolder, test } from '../elsewhere.ts';
import { embed } from '../embedded-view.ts';
import { openGallery, skipPreviews, snippetOf } from '../gallery.ts';
import { whole } from '../lab.ts';
import { builtPython, isPythonFile, pythonSolutionOf } from '../python-sources.ts';

const FOLDER = '/th/latest/lab';

const radio = (page: Page, name: string) => page.getByRole('radio', { name });

/** Opens a nested page of a site that has the lab's files in `FOLDER`. */
async function openChapter(page: Page, elsewhere: Elsewhere, body: string): Promise<string> {
  const lab = ['dlq-lab.js', 'embed.html', 'labs/code.js'].map((file): [string, Answer] => [`/${file}`, built(file)]);
  const files = [...lab, ...Object.entries(builtPython())].map(([path, file]) => [FOLDER + path, file]);
  const origin = await elsewhere.serve({
    ...Object.fromEntries(files),
    '/th/latest/part/one.html': hostPage(`<meta charset="utf-8">${body}`),
  });
  await page.goto(`${origin}/th/latest/part/one.html`);
  await whole(page);
  return origin;
}

const element = (attributes: string): string =>
  `<script type="module" src="${FOLDER}/dlq-lab.js"></script><dlq-lab lab="code" level="ack-order" ${attributes}></dlq-lab>`;

test('the gallery’s Python snippet opens in Python, downloads it on Check, and yields to the learner’s choice', async ({
  page,
  elsewhere,
  baseURL,
}) => {
  test.slow();
  await skipPreviews(page, baseURL);
  await openGallery(page, FOLDER);
  await expect(page.getByLabel(words.codeLanguage)).toHaveCount(0);
  expect(await snippetOf(page, 'code:ack-order')).not.toContain('code-language');
  await page.getByLabel(words.codeLanguage).selectOption('python');
  expect(await snippetOf(page, 'levels:last-tick')).not.toContain('code-language');
  await openChapter(page, elsewhere, await snippetOf(page, 'code:ack-order'));
  await expect(radio(page, 'Python')).toBeChecked();
  await page.getByRole('textbox').fill('# my work');
  await page.reload();
  await whole(page);
  await expect(page.getByRole('textbox')).toHaveText('# my work');
  expect(elsewhere.asked.filter(isPythonFile)).toEqual([]);
  expect(await page.evaluate(checkInPage, pythonSolutionOf('ack-order'))).toMatchObject({ verdict: 'passed' });

  await radio(page, 'JavaScript').check();
  await page.reload();
  await expect(radio(page, 'JavaScript')).toBeChecked();

  await page.evaluate(() => localStorage.clear());
  await page.getByRole('link', { name: 'in DLQ Lab' }).click();
  await expect(radio(page, 'Python')).toBeChecked();
  expect(await page.evaluate(checkInPage, pythonSolutionOf('ack-order'))).toMatchObject({ verdict: 'passed' });
});

for (const [value, folder] of Object.entries({
  auto: `${FOLDER}/python/`,
  '/course/lab/python/': '/course/lab/python/',
  python: '/th/latest/part/python/',
  './auto': '/th/latest/part/auto/',
})) {
  test(`python="${value}" names ${folder}`, async ({ page, elsewhere }) => {
    const origin = await openChapter(page, elsewhere, element(`python="${value}"`));
    const request = page.waitForRequest(/pyodide\.mjs/);
    await radio(page, 'Python').check();
    expect((await request).url()).toContain(`${origin}${folder}pyodide.mjs`);
  });
}

test('a state machine that opens in Python starts at its first function with a gate', async ({ page }) => {
  await page.setViewportSize({ width: 700, height: 700 });
  const frame = await embed(page, 'frame', { lab: 'code', level: 'state-machine', compact: '', python: 'auto', 'code-language': 'python' });
  await expect(frame.locator('.cm-line', { hasText: 'def receive_cycle' })).toBeInViewport({ ratio: 0.9 });
});

test('without the attribute, the lab offers no Python, even if the runtime is beside its script', async ({ page, elsewhere }) => {
  await openChapter(page, elsewhere, element(''));
  await expect(page.getByRole('textbox')).toBeVisible();
  await expect(radio(page, 'Python')).toHaveCount(0);
});

test('a frame’s page that is opened from a disk says that Python needs a server', async ({ page }) => {
  await page.goto(`${pathToFileURL(`${siteFolder}/embed.html`)}?lab=code&python=auto&lang=en`);
  await whole(page);
  await radio(page, 'Python').check();
  await expect(page.locator('[data-python=failed]')).toContainText('Open the page through a web server');
});

test('in a bundle of the npm package, python="auto" tells the author what to do', async ({ page, elsewhere }) => {
  const options = { write: false, minify: false, modulePreload: false, rollupOptions: { input: `${dist}/package/dlq-lab.js` } };
  const bundle = await build({ configFile: false, logLevel: 'error', build: options });
  const chunks = [bundle].flat().flatMap((it) => ('output' in it ? it.output.filter((file) => file.type === 'chunk') : []));
  const scripts = chunks.map(({ fileName, code }) => [`/${fileName}`, { type: 'text/javascript', body: code }]);
  const entry = chunks.find(({ isEntry }) => isEntry)?.fileName;
  const body = `<script type="module" src="/${entry}"></script><dlq-lab lab="code" python="auto"></dlq-lab>`;
  await page.goto(await elsewhere.serve({ ...Object.fromEntries(scripts), '/': hostPage(body) }));
  await whole(page);
  await radio(page, 'Python').check();
  await expect(page.locator('[data-python=unavailable]')).toBeVisible();
  await expect(page.locator('.dock details')).toContainText('set the python attribute to its URL');
});
