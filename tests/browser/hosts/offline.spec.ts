// Without a network: after one visit the site works whole, and a newer version takes over whole or not at all.
import { readdirSync, readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { texts } from '../../../web/src/ui/text/language.ts';
import { updateTexts } from '../../../web/src/site/text/update.ts';
import { checkInPage, solutionOf } from '../code-driver.ts';
import { type Answer, check, expect, listen, siteFolder, test } from '../elsewhere.ts';
import { speak, whole } from '../lab.ts';

test.use({ keepsOffline: true });

const kinds: Record<string, string> = { js: 'text/javascript', css: 'text/css', html: 'text/html', wasm: 'application/wasm', svg: 'image/svg+xml' };

/** The site as a host sends it. */
function site(): Record<string, Answer> {
  const files = [...readdirSync(siteFolder), ...readdirSync(`${siteFolder}/assets`).map((name) => `assets/${name}`)].filter((name) => name.includes('.'));
  const answers = Object.fromEntries(
    files.map((name) => [`/${name}`, { type: kinds[name.split('.').pop() ?? ''] ?? 'application/json', body: readFileSync(`${siteFolder}/${name}`) }]),
  );
  return { ...answers, '/': answers['/index.html'] as Answer };
}

/** Replaces the site with its next version: every asset has another name, and the old ones are gone. */
function deployNext(answers: Record<string, Answer>): void {
  const assets = readdirSync(`${siteFolder}/assets`);
  const next = (text: string) => assets.reduce((text, name) => text.replaceAll(name, name.replace('.', '.next.')), text);
  for (const [path, answer] of Object.entries(answers)) {
    delete answers[path];
    const isText = /html|javascript/.test(answer.type) && !/^\/(dlq-lab|embed)/.test(path);
    answers[next(path)] = isText ? { ...answer, body: next(answer.body.toString()).replace(/^const version = `[^`]*/m, '$&-next').replace(/(<title [^>]*data-en=")/, '$1NEXT ') } : answer;
  }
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
  await page.goto(`${origin}/code.html?lang=en#ack-order`);
  expect(await page.evaluate(checkInPage, solutionOf('ack-order'))).toMatchObject({ verdict: 'passed' });
  await page.goto(`${origin}/course.html`);
  await whole(page);
  await page.goto(`${origin}/levels.html?lang=th`);
  await whole(page);
  await expect(page.locator('[data-action=receive_cycle]')).toBeVisible();
  await page.goto(`${origin}/practice.html`);
  await expect(page.locator('#levels .badge')).toBeVisible();
  await new Promise<void>((done) => server.listen(Number(new URL(origin).port), '127.0.0.1', done));
  deployNext(answers);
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

test('a waiting update is announced and applied on request, while another tab keeps its input and its files', async ({ page, context, elsewhere }) => {
  const { en, th } = updateTexts;
  const answers = site();
  const origin = await elsewhere.serve(answers);
  await page.goto(`${origin}/tools.html?lang=en`);
  await kept(page);
  const other = await context.newPage();
  await other.goto(`${origin}/teach.html?lang=en`);
  await other.locator('#codes textarea').first().fill('a class list');
  await page.reload();
  await expect(page.getByRole('alert')).toHaveCount(0);
  const oldAsset = Object.keys(answers).find((path) => path.endsWith('.wasm')) as string;

  deployNext(answers);
  await page.evaluate(async () => void (await (await navigator.serviceWorker.ready).update()));
  await expect(page.getByRole('alert')).toContainText(en.available);
  await page.getByRole('button', { name: en.later }).click();
  await expect(page.getByRole('alert')).toHaveCount(0);
  await page.reload();
  await page.getByRole('button', { name: en.reload }).press('Enter');
  await expect(page).toHaveTitle(/^NEXT/);
  await expect(page.getByRole('alert')).toHaveCount(0);
  await page.close();

  await expect(other.locator('#codes textarea').first()).toHaveValue('a class list');
  expect(await other.evaluate(async (path) => (await fetch(path)).status, oldAsset)).toBe(200);
  await speak(other, 'th');
  await Promise.all([other.waitForEvent('load'), other.getByRole('button', { name: th.reload }).click()]);
  await expect(other.locator('title')).toHaveAttribute('data-en', /^NEXT/);
  await expect(async () => {
    await other.reload();
    expect(await other.evaluate(() => caches.keys())).toEqual([expect.stringMatching(/-next$/)]);
  }).toPass();
});

test('the manifest names the site, its icon and its pages', async ({ request }) => {
  const [, href] = /rel="manifest" href="([^"]+)/.exec(await (await request.get('./')).text()) ?? [];
  const manifest = (await (await request.get(href as string)).json()) as { name: string; icons: { src: string }[]; shortcuts: { url: string }[] };
  expect(manifest.name).toBe('DLQ Lab');
  for (const { src } of manifest.icons) expect((await request.get(src)).headers()['content-type']).toContain('image/svg+xml');
  for (const { url } of manifest.shortcuts) expect((await request.get(url)).status()).toBe(200);
});
