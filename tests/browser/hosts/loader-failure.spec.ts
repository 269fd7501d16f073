// What `dlq-lab-loader.js` shows in place of the labs when it cannot load `dlq-lab.js`.
import { cpSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { Locator, Page } from '@playwright/test';
import { embedSnippet, loaderSnippet } from '../../../web/src/ui/embed/snippet.ts';
import type { Language } from '../../../web/src/ui/text/language.ts';
import { type Answer, built, type Elsewhere, expect, page as hostPage, siteFolder, test } from '../elsewhere.ts';
import { whole } from '../lab.ts';
import { windows } from '../stop-window.ts';

const ENGLISH = /^This lab cannot start/;
const THAI = /^เปิดแล็บนี้ไม่ได้/;

const snippet = (language: Language): string =>
  embedSnippet('documentation', { lab: 'lifecycle', title: 'Lab', language, isCompact: true }, '/');

const notices = (page: Page): Locator => page.getByText('/dlq-lab.js');

/** Opens a page under the documented policy, and returns the address of its lab's script. That is on another origin. */
async function openHost(page: Page, elsewhere: Elsewhere, body: string, script?: Answer, loading = 'defer'): Promise<string> {
  const origin = await elsewhere.serve({ '/dlq-lab-loader.js': built('dlq-lab-loader.js'), ...(script && { '/dlq-lab.js': script }) });
  const policy = `default-src 'none'; img-src data:; script-src ${origin} 'wasm-unsafe-eval'; require-trusted-types-for 'script'; trusted-types lit-html dlq-lab`;
  const loader = loaderSnippet(`${origin}/`).replace('defer', loading);
  await page.goto(await elsewhere.serve({ '/': hostPage(`${loader}<main>${body}</main>`, { 'content-security-policy': policy }) }));
  return `${origin}/dlq-lab.js`;
}

const failures: Record<string, () => Answer | undefined> = {
  'is missing': () => undefined,
  'is the host’s fallback page': () => hostPage('<h1>Home</h1>', { 'access-control-allow-origin': '*' }),
  'has no CORS header': () => ({ ...built('dlq-lab.js'), headers: {} }),
  'is empty': () => ({ ...built('dlq-lab.js'), body: '' }),
};

test.use({ viewport: windows.phone });

for (const [failure, script] of Object.entries(failures)) {
  test(`when the lab’s script ${failure}, each lab names it in place of its gap`, async ({ page, elsewhere }) => {
    const address = await openHost(page, elsewhere, snippet('en') + snippet('th'), script());
    await expect(notices(page)).toHaveText([ENGLISH, THAI]);
    await expect(notices(page)).toContainText([address, address]);
    for (const lab of await page.locator('dlq-lab').all()) {
      expect((await lab.boundingBox())?.height).toBeLessThan(150);
      // A framework that hydrates the page must find what its server rendered.
      expect(await lab.innerHTML()).toMatch(/^\s*<svg [^>]*><\/svg>\s*$/);
    }
    await expect(page.getByRole('link').last()).toBeInViewport();
    expect(elsewhere.said.join()).not.toMatch(/Content Security Policy|Trusted/i);
  });
}

test('as a module, the loader names the whole address too', async ({ page, elsewhere }) => {
  const address = await openHost(page, elsewhere, snippet('en'), undefined, 'type="module"');
  await expect(notices(page)).toContainText(address);
});

test('in a page that is opened from a disk, each lab says to use a server', async ({ page }, testInfo) => {
  for (const file of ['dlq-lab-loader.js', 'dlq-lab.js']) cpSync(`${siteFolder}/${file}`, testInfo.outputPath(file));
  writeFileSync(
    testInfo.outputPath('page.html'),
    hostPage(`<meta charset="utf-8">${loaderSnippet('./')}${snippet('en')}${snippet('th')}`).body,
  );
  await page.goto(pathToFileURL(testInfo.outputPath('page.html')).href);
  await expect(page.locator('dlq-lab p')).toHaveText([/opened from a disk.*web server/, /ดิสก์.*เว็บเซิร์ฟเวอร์/]);
});

test('the notice follows the page’s language, keeps the element’s content, and appears once in each lab', async ({ page, elsewhere }) => {
  await openHost(page, elsewhere, '<dlq-lab><p>Own content</p></dlq-lab>');
  await expect(notices(page)).toHaveText([ENGLISH]);
  await expect(page.getByText('Own content')).toBeVisible();
  await page.evaluate(() => document.documentElement.setAttribute('lang', 'th-TH'));
  await expect(notices(page)).toHaveText([THAI]);
  await page.locator('main').evaluate((main) => main.append(document.createElement('dlq-lab')));
  await expect(notices(page)).toHaveText([THAI, THAI]);
  // A new first lab starts another attempt.
  await page.locator('main').evaluate((main) => main.prepend(document.createElement('dlq-lab')));
  await expect(notices(page)).toHaveText([THAI, THAI, THAI]);
});

test('the notice goes away when a later attempt loads the lab', async ({ page, elsewhere }) => {
  await page.route('**/dlq-lab.js', (route) => route.abort(), { times: 1 });
  await openHost(page, elsewhere, '<dlq-lab compact><p>Own content</p></dlq-lab>', built('dlq-lab.js'));
  await expect(notices(page)).toHaveCount(1);
  await page.locator('main').evaluate((main) => main.prepend(document.createElement('dlq-lab')));
  await whole(page);
  await expect(notices(page)).toHaveCount(0);
  await expect(page.getByText('Own content')).toBeHidden();
  await expect(page.locator('main > dlq-lab').last().locator('[data-forward]')).toBeVisible();
});
