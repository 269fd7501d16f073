// The element's width in each kind of parent, in Firefox and WebKit, which size a parent by other code than Chromium.
import { expect, test } from '@playwright/test';
import { built, page as hostPage, listen } from '../elsewhere.ts';
import { launchFirefox, withoutFirefox } from '../firefox.ts';
import { columnPage, layoutFaults } from '../host-layouts.ts';
import { launchWebKit, withoutWebKit } from '../webkit.ts';

const READY = `<script>window.ready = new Promise((resolve) => addEventListener('dlq-lab-ready', resolve))</script>`;

const FAULTS = `window.ready.then(${layoutFaults})`;

let host: Awaited<ReturnType<typeof listen>>;

test.beforeAll(async () => {
  host = await listen({ '/': hostPage(READY + columnPage('<dlq-lab compact bare></dlq-lab>')), '/dlq-lab.js': built('dlq-lab.js') });
});

test.afterAll(() => host.server.close());

test('in Firefox, the lab fills its column in any parent', async () => {
  test.skip(...withoutFirefox);
  const firefox = await launchFirefox();
  try {
    const page = await firefox.browser.newPage();
    await page.goto(host.origin);
    expect(await page.evaluate(FAULTS)).toEqual([]);
  } finally {
    await firefox.close();
  }
});

test('in WebKit, the lab fills its column in any parent', async () => {
  test.skip(...withoutWebKit);
  const webkit = await launchWebKit();
  try {
    await webkit.send('/url', { url: host.origin });
    expect(await webkit.send('/execute/async', { script: `${FAULTS}.then(arguments[0])`, args: [] })).toEqual([]);
  } finally {
    await webkit.close();
  }
});
