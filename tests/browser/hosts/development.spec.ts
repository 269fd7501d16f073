// The development server has no dead link, and its pages say when they are not compiled yet.
import { appendFileSync, readFileSync, renameSync } from 'node:fs';
import { pageFile } from '../../../web/src/core/manifest.ts';
import { order, overviews } from '../../../web/src/site/structure.ts';
import en from '../../../web/src/site/text/build.en.json' with { type: 'json' };
import th from '../../../web/src/site/text/build.th.json' with { type: 'json' };
import { test } from '../development-server.ts';
import { dist } from '../elsewhere.ts';
import { snippetOf } from '../gallery.ts';
import { expect, whole } from '../lab.ts';

test('every link and download of the five sections works on the development server', async ({ page, server: { origin } }) => {
  test.slow();
  const problems: string[] = [];
  page.on('response', (response) => response.status() >= 400 && problems.push(response.url()));
  page.on('pageerror', (error) => problems.push(`${page.url()}: ${error}`));
  const open = async (address: string) => {
    await page.goto(address);
    await whole(page);
    await expect(page.locator('.trouble, vite-error-overlay'), address).toHaveCount(0);
  };
  const links = new Set<string>();
  for (const section of ['index', ...overviews]) {
    await open(`${origin}/${section}.html`);
    const found = await page
      .locator('a[href], dlq-link-field input')
      .evaluateAll((all) => all.map((it) => (it instanceof HTMLAnchorElement ? it.href : (it as HTMLInputElement).value)));
    for (const link of found.filter((it) => it.startsWith(origin))) links.add(link);
  }

  await test.step('Teach names the command that makes each download, and the files of its snippet', async () => {
    for (const card of ['#scorm', '#offline']) {
      const file = /“cargo xtask build”, which writes dist\/(\S+)\./.exec(await page.locator(card).innerText())?.[1];
      expect(readFileSync(`${dist}/${file}`).length).toBeGreaterThan(0);
    }
    const gallery = page.locator('dlq-embed-gallery');
    await page.getByRole('link', { name: 'Open the gallery' }).click();
    await expect(gallery.locator('textarea')).toHaveValue(/src="\.\/dlq-lab\.js".*href="\.\/embed\.html/s);
    await expect(gallery).toContainText('cargo xtask build --embed');
    await snippetOf(page, 'refund:refund');
    await expect(gallery).toContainText('needs the full build');
    await expect(gallery.locator('iframe')).toHaveCount(0);
    await expect(gallery.getByRole('link', { name: 'The double refund' })).toHaveAttribute('href', './refund.html?lang=en');
    for (const file of ['embed.html', 'dlq-lab.js', 'dlq-lab-scorm-levels-1.2.zip'])
      expect(await (await page.request.get(`${origin}/${file}`)).text()).toContain('cargo xtask build');
  });

  expect([...links].map((link) => new URL(link).pathname.slice(1) || 'index.html')).toEqual(expect.arrayContaining(order.map(pageFile)));
  // Sorted, so that each page loads once for all of its fragments.
  for (const link of [...links].sort()) await open(link);
  expect(problems).toEqual([]);
});

test('a page waits for its own module, and only a later compilation reloads a page in use', async ({ page, context, server }) => {
  const { origin, modules, setStatus } = server;
  setStatus({ delivery: 'compiling', triage: 'compiling' });
  renameSync(`${modules}/delivery.js`, `${modules}/delivery.draft`);
  await page.goto(origin);
  await whole(page);
  await page.evaluate('window.isPlaying = true');

  const waiting = await context.newPage();
  await waiting.goto(`${origin}/delivery.html?lang=en#two-workers`);
  await expect(waiting.locator('h1')).toHaveText([th.compiling.title, en.compiling.title]);
  setStatus({ delivery: 'failed', triage: 'failed' });
  await expect(waiting.locator('h1')).toHaveText([th.failed.title, en.failed.title]);
  renameSync(`${modules}/delivery.draft`, `${modules}/delivery.js`);
  setStatus({ triage: 'compiling' });
  await whole(waiting);
  await expect(waiting.locator('h1')).toContainText('Two workers');
  expect(await page.evaluate('window.isPlaying')).toBe(true);

  const waits = async (name: string) => (await (await page.request.get(`${origin}/${name}.html`)).text()).includes(en.compiling.title);
  expect(await Promise.all(['learn', 'practice', 'teach', 'cases', 'bench'].map(waits))).toEqual([false, false, false, true, true]);

  await waiting.close();
  appendFileSync(`${modules}/lifecycle.js`, '\n');
  await page.waitForFunction('!window.isPlaying');
});
