// The service worker on a host that redirects `x.html` to `x`, as `npx serve` does.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import serve from 'serve-handler';
import { siteFolder } from '../elsewhere.ts';
import { expect, test, whole } from '../lab.ts';

test.use({ keepsOffline: true });

const labsByPath = { 'crash-levels.html': 'crash-levels', 'delivery?lang=th': 'delivery', 'index.html': 'lifecycle', '': 'lifecycle' };

test('pages open with and without .html, online and offline', { tag: '@gate' }, async ({ page }) => {
  const server = createServer((request, response) => serve(request, response, { public: siteFolder })).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const stop = () => server.close().closeAllConnections();
  const openPages = async () => {
    for (const [path, lab] of Object.entries(labsByPath)) {
      const response = await page.goto(`${origin}/${path}`);
      expect(response?.fromServiceWorker(), path).toBe(true);
      await expect(page.locator('dlq-lab').first()).toHaveJSProperty('lab', lab);
      await whole(page);
    }
  };
  try {
    await page.goto(`${origin}/levels.html`);
    expect(new URL(page.url()).pathname).toBe('/levels');
    await page.evaluate(async () => (await navigator.serviceWorker.ready).scope);
    await openPages();
    expect((await page.goto(`${origin}/missing`))?.status()).toBe(404);
    stop();
    await openPages();
  } finally {
    stop();
  }
});
