// The built site on an ordinary host: its file names, missing files, link previews, and the teacher's assignment.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { pageWords } from '../../../web/build/words.ts';
import { words as gradebook } from '../../../web/src/teach/gradebook/words.en.ts';
import { built, expect, siteFolder, test } from '../elsewhere.ts';

test.use({ keepsOffline: true });

const files = readdirSync(siteFolder, { recursive: true, encoding: 'utf8' }).map((path) => path.replaceAll('\\', '/'));

const fileLike = (pattern: RegExp): string => files.find((path) => pattern.test(path)) ?? `no file matches ${pattern}`;

test('Jekyll drops or converts no file of the site', () => {
  expect(files.length).toBeGreaterThan(100);
  expect(files.filter((path) => /(^|\/)([_.#~]|(node_modules|vendor)$)|(~|\.md|\.markdown)$/.test(path))).toEqual([]);
});

for (const [kind, pattern] of [
  ['a script that every page needs', /^assets\/shared-/],
  ['a module that only another page’s worker needs', /^assets\/flow_bg-/],
] as const) {
  test(`the home page names a missing file: ${kind}`, async ({ page, elsewhere }) => {
    const missing = fileLike(pattern);
    const kept = files.filter((path) => path !== missing && /^(assets\/|(?!dlq-lab)[^/]+\.)/.test(path));
    const host = await elsewhere.serve({
      '/lab/': built('index.html'),
      ...Object.fromEntries(kept.map((path) => [`/lab/${path}`, built(path)])),
    });
    await page.goto(`${host}/lab/`);
    await expect(page.locator('.missing-files [role=alert] code')).toHaveText([missing]);
    await page.locator('.missing-files button').click();
    await expect(page.locator('.missing-files')).toHaveCount(0);
  });
}

test('every page has a link preview, which is in both languages for the home page', () => {
  const property = (page: string, name: string) =>
    new RegExp(`property="og:${name}" content="([^"]+)"`).exec(readFileSync(`${siteFolder}/${page}`, 'utf8'))?.[1];
  for (const page of files.filter((path) => /^(?!dlq-lab|embed).*\.html$/.test(path))) {
    for (const name of ['title', 'description']) expect(property(page, name), page).toBeTruthy();
    expect(existsSync(`${siteFolder}/${property(page, 'image')?.split('/').at(-1)}`), page).toBe(true);
  }
  expect(property('index.html', 'title')).toMatch(/\p{Script=Thai}.*safe to redrive/u);
  for (const { labs } of Object.values(pageWords)) expect(property('index.html', 'description')).toContain(labs.lifecycle.description);
});

test('the course lists seven graded exercises apart from its two coding tasks', async ({ page }) => {
  await page.goto('./teach.html#codes');
  await expect(page.getByText('Graded (7):')).toBeVisible();
  await expect(page.getByText(`${gradebook.codingSet}:`)).toHaveText(/^[^·]+·[^·]+$/);
});

test('the choice of what is assigned survives a reload', async ({ page }) => {
  await page.goto('./teach.html#codes');
  const choice = page.getByRole('combobox', { name: gradebook.assign.label });
  for (const title of ['Chapter 2: Idempotent consumers', gradebook.assign.submitted]) {
    await choice.selectOption(title);
    await page.reload();
    await expect(choice).toHaveValue(title);
  }
});
