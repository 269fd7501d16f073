// What the code lab needs from its host: which policies allow its sandbox, and that a check needs no network.
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { FRAME_SCRIPT, FRAME_SCRIPT_HASH } from '../../../web/src/labs/code/sandbox/policy.ts';
import { words } from '../../../web/src/labs/code/sandbox/words.en.ts';
import { checkInPage, solutionOf } from '../code-driver.ts';
import { built, expect, page as html, siteFolder, test } from '../elsewhere.ts';
import { whole } from '../lab.ts';
import { builtPython, inPythonHandler, isPythonFile, pythonSolutionOf } from '../python-sources.ts';

const solution = solutionOf('ack-order');

const python = pythonSolutionOf('ack-order');

const labFiles = () => Object.fromEntries(['dlq-lab.js', 'embed.html', 'labs/code.js'].map((file) => [`/${file}`, built(file)]));

const element = (scriptSources: string, attributes = '') =>
  html(`<script type="module" src="dlq-lab.js"></script><dlq-lab lab="code" lang="en" start="ack-order" ${attributes}></dlq-lab>`, {
    'content-security-policy': `default-src 'none'; img-src data:; script-src 'self' 'wasm-unsafe-eval' ${scriptSources}; worker-src blob:; require-trusted-types-for 'script'; trusted-types lit-html dlq-lab`,
  });

test('only pages that can show the lab allow its sandbox, by its hash', () => {
  expect(FRAME_SCRIPT_HASH).toBe(`'sha256-${createHash('sha256').update(FRAME_SCRIPT).digest('base64')}'`);
  const policyOf = (file: string) => /Content-Security-Policy"\s+content="([^"]*)/.exec(readFileSync(`${siteFolder}/${file}`, 'utf8'))?.[1];
  const allowing = (source: string) => readdirSync(siteFolder).filter((file) => file.endsWith('.html') && policyOf(file)?.includes(source));
  expect(allowing(FRAME_SCRIPT_HASH)).toEqual(['code.html', 'dlq-lab-course.html', 'embed.html', 'teach.html']);
  expect(allowing('blob:')).toEqual(['code.html', 'dlq-lab-course.html', 'dlq-lab.html', 'embed.html', 'teach.html']);
  expect(allowing("'unsafe-")).toEqual([]);
});

test('an embedded lab checks code, or says what the policy of its host lacks', async ({ page, elsewhere }) => {
  const host = await elsewhere.serve({
    ...labFiles(),
    '/allowed': element(FRAME_SCRIPT_HASH),
    '/blocked': element(''),
    '/framed': html('<iframe name="lab" src="embed.html?lab=code#ack-order" sandbox="allow-scripts"></iframe>'),
  });
  await page.goto(`${host}/allowed`);
  expect(await page.evaluate(checkInPage, solution)).toMatchObject({ verdict: 'passed' });
  await page.goto(`${host}/framed`);
  expect(await page.frame('lab')?.evaluate(checkInPage, solution)).toMatchObject({ verdict: 'passed' });
  expect(elsewhere.said).toEqual([]);

  await page.goto(`${host}/blocked`);
  expect(await page.evaluate(checkInPage, solution)).toMatchObject({
    verdict: 'could_not_check',
    text: expect.stringContaining(FRAME_SCRIPT_HASH),
  });
});

test('an embedded lab runs Python from the copy that its host names, if that copy is intact', async ({ page, elsewhere }) => {
  test.slow();
  const files = builtPython();
  const damaged = built('python/pyodide.mjs');
  damaged.body = Buffer.from(damaged.body).fill(' ', 0, 1);
  const host = await elsewhere.serve({
    ...labFiles(),
    ...files,
    ...Object.fromEntries(Object.entries(files).map(([path, file]) => [`/damaged${path}`, file])),
    '/damaged/python/pyodide.mjs': damaged,
    '/': element(`${FRAME_SCRIPT_HASH}; connect-src 'self'`, 'python="damaged/python"'),
    '/framed': html('<iframe name="lab" src="embed.html?lab=code&python=python/#ack-order" sandbox="allow-scripts"></iframe>'),
  });
  await page.goto(host);
  await page.getByRole('textbox').waitFor();
  await page.getByText('Python', { exact: true }).click();
  await expect(page.locator('[data-python=failed]')).toBeVisible();
  expect(elsewhere.asked.filter((url) => url.includes('/damaged/python/pyodide.mjs'))).toHaveLength(1);
  await expect(page.locator('iframe')).toHaveCount(0);

  await page.goto(`${host}/framed`);
  expect(await page.frame('lab')?.evaluate(checkInPage, python)).toMatchObject({ verdict: 'passed' });
  expect(elsewhere.said).toEqual([]);
});

test.describe('with the service worker', () => {
  test.use({ keepsOffline: true });

  test('Python loads only on request and from the site, can be stopped, and then works offline', async ({ page, context, baseURL }) => {
    test.slow();
    const requests: string[] = [];
    context.on('request', (request) => requests.push(request.url()));
    await page.goto('./code.html?lang=en#ack-order');
    expect(await page.evaluate(checkInPage, solution)).toMatchObject({ verdict: 'passed' });
    await page.evaluate(() => navigator.serviceWorker.ready);
    expect(requests.filter(isPythonFile)).toEqual([]);

    expect(await page.evaluate(checkInPage, python)).toMatchObject({ verdict: 'passed' });
    expect(requests.filter(isPythonFile)).toHaveLength(4);
    // No limit inside the interpreter sees a loop in a built-in function.
    await page.getByRole('textbox').fill(inPythonHandler('sum(range(10**13))'));
    await page.locator('[data-action=check]').click();
    await expect(page.locator('[data-action=cancel]')).toBeVisible();
    await page.locator('[data-action=cancel]').click({ delay: 200 });
    await expect(page.locator('[data-verdict]')).toHaveAttribute('data-verdict', 'cancelled');
    await expect(page.locator('iframe')).toHaveCount(0);

    await context.setOffline(true);
    await page.reload();
    expect(await page.evaluate(checkInPage, python)).toMatchObject({ verdict: 'passed' });
    expect(requests.filter(isPythonFile)).toHaveLength(4);
    expect(requests.filter((url) => !url.startsWith('blob:') && !url.startsWith(`${baseURL}`))).toEqual([]);
  });
});

test('code that stops responding can be cancelled or times out, without any request', async ({ page, elsewhere }) => {
  await page.goto('./code.html?lang=en#ack-order');
  await page.getByRole('textbox').fill('function handler() { /(a+)+b/.test("a".repeat(99)); }');
  await whole(page);
  elsewhere.asked.length = 0;
  const verdict = page.locator('[data-verdict]');
  await page.locator('[data-action=check]').click();
  await page.locator('[data-action=cancel]').click();
  await expect(verdict).toHaveAttribute('data-verdict', 'cancelled');
  await expect(page.locator('iframe')).toHaveCount(0);

  await page.locator('[data-action=check]').click();
  await expect(verdict).toContainText(words.failures.timeout());
  await expect.poll(() => page.workers().length).toBe(1);
  expect(await page.evaluate(checkInPage, solution)).toMatchObject({ verdict: 'passed' });
  expect(elsewhere.asked.filter((url) => !url.startsWith('blob:'))).toEqual([]);
});

test('the progress bar is still with reduced motion, while Python loads', async ({ page, context }) => {
  await context.route(
    ({ href }) => isPythonFile(href),
    () => {},
  );
  for (const reducedMotion of ['reduce', 'no-preference'] as const) {
    await page.emulateMedia({ reducedMotion });
    await page.goto('about:blank');
    await page.goto('./code.html?lang=en#ack-order');
    await page.getByRole('radio', { name: 'Python' }).check();
    await expect(page.getByRole('progressbar')).toHaveJSProperty('position', reducedMotion === 'reduce' ? 0 : -1);
  }
});
