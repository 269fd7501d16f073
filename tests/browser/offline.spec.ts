// Without a network: after one visit the site works whole, and a newer version takes over whole or not at all.
import { readdirSync, readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { texts } from '../../web/src/text/language.ts';
import { type Answer, check, dist, expect, listen, test } from './elsewhere.ts';
import { whole } from './lab.ts';

test.use({ keepsOffline: true });

const kinds: Record<string, string> = { js: 'text/javascript', css: 'text/css', html: 'text/html', wasm: 'application/wasm', svg: 'image/svg+xml' };

/** The site as a host sends it. */
function site(): Record<string, Answer> {
  const files = [...readdirSync(dist), ...readdirSync(`${dist}/assets`).map((name) => `assets/${name}`)].filter((name) => name.includes('.'));
  const answers = Object.fromEntries(
    files.map((name) => [`/${name}`, { type: kinds[name.split('.').pop() ?? ''] ?? 'application/json', body: readFileSync(`${dist}/${name}`) }]),
  );
  return { ...answers, '/': answers['/index.html'] as Answer };
}

/** Waits until a version is kept. */
const kept = (page: Page) => page.evaluate(async () => (await navigator.serviceWorker.ready).active?.state !== undefined);

test('after one visit every page works offline; a newer version waits for the last page of the old one, and no page is made of both', async ({ page, context }) => {
  const answers = site();
  const { server, origin } = await listen(answers);
  await page.goto(`${origin}/?lang=en`);
  await whole(page);
  await kept(page);
  server.close();
  server.closeAllConnections();
  await page.goto(`${origin}/?lang=en#1.lifecycle.c`);
  await whole(page);
  await page.locator('[data-action=reset]').click();
  await expect(page.getByRole('status', { name: texts.en.answer.title })).toContainText('READY');
  await page.goto(`${origin}/check.html?lang=en`);
  await check(page);
  await page.goto(`${origin}/course.html`);
  await whole(page);
  await page.goto(`${origin}/levels.html?lang=th`);
  await whole(page);
  await expect(page.locator('[data-action=receive_once]')).toBeVisible();
  await page.goto(`${origin}/practice.html`);
  await expect(page.getByRole('progressbar')).toBeVisible();
  await new Promise<void>((done) => server.listen(Number(new URL(origin).port), '127.0.0.1', done));
  // The next version: other files by other names, and none of the old ones is there any more.
  const assets = readdirSync(`${dist}/assets`);
  const next = (text: string) => assets.reduce((text, name) => text.replaceAll(name, name.replace('.', '.next.')), text);
  for (const [path, answer] of Object.entries(answers)) {
    delete answers[path];
    const isText = /html|javascript/.test(answer.type);
    answers[next(path)] = isText ? { ...answer, body: next(answer.body.toString()).replace('dlq-lab-', 'dlq-lab-next-').replace(/(<title [^>]*data-en=")/, '$1NEXT ') } : answer;
  }
  const files = () => page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name).filter((name) => name.includes('/assets/')));
  await page.reload();
  await whole(page);
  await expect(page).toHaveTitle(/^DLQ Lab/);
  expect((await files()).filter((name) => name.includes('.next.'))).toEqual([]);
  await page.evaluate(async () => {
    const registration = await navigator.serviceWorker.ready;
    await registration.update();
  });
  await expect.poll(() => page.evaluate(async () => (await navigator.serviceWorker.ready).waiting?.state)).toBe('installed');
  const second = await context.newPage();
  await second.goto(`${origin}/?lang=en`);
  await expect(second).toHaveTitle(/^DLQ Lab/);
  await second.close();
  await page.close();
  const fresh = await context.newPage();
  await expect
    .poll(async () => {
      await fresh.goto('about:blank');
      await fresh.goto(`${origin}/?lang=en`);
      return fresh.title();
    })
    .toMatch(/^NEXT/);
  await whole(fresh);
  expect((await fresh.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name).filter((name) => name.includes('/assets/')))).filter((name) => !name.includes('.next.'))).toEqual([]);
  server.close();
  server.closeAllConnections();
});

test('the manifest names the site, its icon and its pages', async ({ request }) => {
  const [, href] = /rel="manifest" href="([^"]+)/.exec(await (await request.get('./')).text()) ?? [];
  const manifest = (await (await request.get(href as string)).json()) as { name: string; icons: { src: string }[]; shortcuts: { url: string }[] };
  expect(manifest.name).toBe('DLQ Lab');
  for (const { src } of manifest.icons) expect((await request.get(src)).headers()['content-type']).toContain('image/svg+xml');
  for (const { url } of manifest.shortcuts) expect((await request.get(url)).status()).toBe(200);
});
