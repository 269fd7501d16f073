// A page with the loader is printed before its lab is ready, as mdBook's printer icon does.
import { embedSnippet, loaderSnippet } from '../../../web/src/ui/embed/snippet.ts';
import { built, expect, page as hostPage, test } from '../elsewhere.ts';
import { whole } from '../lab.ts';

const FILES = ['dlq-lab-loader.js', 'dlq-lab.js', 'labs/flow.js'];

const snippet = embedSnippet('documentation', { lab: 'flow', title: 'Lab', language: 'en', isCompact: true }, '/');

const snippets = {
  'a snippet': snippet,
  'an earlier snippet, whose link is inside the element,': snippet.replace(/<p>(.*)<\/p>\n(.*)/, '$2$1'),
};

for (const [name, body] of Object.entries(snippets)) {
  for (const lateFile of ['dlq-lab.js', 'labs/flow.js']) {
    test(`${name} prints its link and no gap until ${lateFile} arrives`, async ({ page, elsewhere }) => {
      const files = Object.fromEntries(FILES.map((file) => [`/${file}`, built(file)]));
      const policy = "default-src 'none'; img-src data:; script-src 'self' 'wasm-unsafe-eval'; worker-src blob:";
      const host = hostPage(`${loaderSnippet('/')}<main>${body}</main>`, { 'content-security-policy': policy });
      const height = (): Promise<number> => page.locator('main').evaluate((main: HTMLElement) => main.offsetHeight);
      let sendFile: (() => Promise<void>) | undefined;
      await page.route(`**/${lateFile}*`, (route) => {
        sendFile = () => route.continue();
      });
      await page.goto(await elsewhere.serve({ ...files, '/': host }), { waitUntil: 'domcontentloaded' });
      await expect.poll(() => sendFile).toBeDefined();
      expect(await height()).toBeGreaterThan(500);

      await page.emulateMedia({ media: 'print' });
      expect(await height()).toBeLessThan(30);
      await expect(page.getByRole('link', { name: 'in DLQ Lab' })).toBeVisible();

      await sendFile?.();
      await whole(page);
      expect(await height()).toBeGreaterThan(300);
      expect(elsewhere.said).toEqual([]);
    });
  }
}
