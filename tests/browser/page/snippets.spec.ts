// The snippets that Teach writes, pasted unedited into Markdown on a host that has only the files that EMBEDDING.md says to copy.
import { readdirSync, readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { marked } from 'marked';
import { outline } from '../../../web/build/outline.ts';
import { FRAME_SCRIPT_HASH } from '../../../web/src/labs/code/sandbox/policy.ts';
import { words as debrief } from '../../../web/src/labs/incident/debrief/words.en.ts';
import { type LabName, order } from '../../../web/src/site/structure.ts';
import { allGroups } from '../../../web/src/site/teach/gallery/entries.ts';
import { type Embed, embedSnippet } from '../../../web/src/ui/embed/snippet.ts';
import { words } from '../../../web/src/ui/embed/words.en.ts';
import { leaveBrief } from '../drill-player.ts';
import { built, type Elsewhere, expect, page as hostPage, siteFolder, test } from '../elsewhere.ts';
import { codeField, forward, solveFirstContact } from '../exercise.ts';
import { openGallery, skipPreviews, snippetOf } from '../gallery.ts';
import { openLabMenu, whole } from '../lab.ts';
import { answer, ensureConsole, failQuiz } from '../quiz-player.ts';

const read = (file: string) => readFileSync(new URL(`../../../${file}`, import.meta.url), 'utf8');
const filesIn = (page: string) => /copy (`dlq-lab.js`.*?) from/.exec(read(page))?.[1]?.match(/(?<=`)[\w./-]+(?=`)/g) ?? [];

const FOLDER = '/course/lab/';
const POLICY = `default-src 'none'; img-src data:; script-src 'self' 'wasm-unsafe-eval' ${FRAME_SCRIPT_HASH}; worker-src blob:`;

function publish(elsewhere: Elsewhere, ...blocks: string[]): Promise<string> {
  const files = filesIn('EMBEDDING.md').flatMap((name) =>
    name.endsWith('/') ? readdirSync(`${siteFolder}/${name}`).map((it) => name + it) : name,
  );
  return elsewhere.serve({
    ...Object.fromEntries(files.map((file) => [FOLDER + file, { ...built(file), headers: {} }])),
    '/': hostPage(marked.parse(blocks.join('\n\n'), { async: false }), { 'content-security-policy': POLICY }),
  });
}

const snippet = (embed: Pick<Embed, 'lab' | 'level' | 'start'>) =>
  embedSnippet('element', { ...embed, title: 'A lab', language: 'en', isCompact: true }, FOLDER);
const entryOf = (lab: Locator) => lab.evaluate((element: HTMLElement & { entry?: string }) => element.entry);
const heightOf = (element: Locator) => element.evaluate((element) => element.getBoundingClientRect().height);

async function open(page: Page, url: string): Promise<void> {
  await page.goto(url);
  await whole(page);
}

test.use({ viewport: { width: 390, height: 664 } });

test('every lab’s snippet loads without a warning, keeps its exercise, and shares a link that opens', async ({
  page,
  elsewhere,
  baseURL,
}) => {
  // Teach offers the earlier drills to whoever has opened one.
  await open(page, 'incident.html#agent');
  await skipPreviews(page, baseURL);
  await openGallery(page, FOLDER);
  // The second exercise, since a set opens its first by default.
  const levelOf = (lab: LabName) => outline.en[lab]?.exercises[1]?.name;
  const snippets: string[] = [];
  const ids = allGroups(true).flatMap(({ entries }) => entries.map(({ id }) => id));
  for (const lab of order) snippets.push(await snippetOf(page, ids.find((id) => id.startsWith(`${lab}:${levelOf(lab) ?? ''}`)) ?? ''));
  for (const [index, lab] of order.entries()) expect(snippets[index]).toContain(`embed.html?lab=${lab}&`);
  await open(page, await publish(elsewhere, ...snippets));
  await expect(page.getByRole('link', { name: /^Open “.+” in DLQ Lab$/ })).toHaveCount(order.length);
  await expect(page.getByRole('alert').filter({ hasText: /./ })).toHaveCount(0);
  const links = new Map<LabName, string>();
  for (const name of order) {
    const lab = page.locator(`dlq-lab[lab=${name}]`);
    if (levelOf(name)) {
      expect(await entryOf(lab)).toBe(levelOf(name));
      await expect(lab.locator('select.picker')).toHaveCount(0);
    }
    await openLabMenu(lab);
    await lab.locator('[data-action=share]').press('Enter');
    links.set(name, await lab.locator('dlq-share .share input').inputValue());
    // The gallery's snippets have `self-study`, whose Share has no HTML to embed.
    await expect(lab.locator('.embedding')).toHaveCount(0);
    await lab.evaluate((element) => element.removeAttribute('self-study'));
    await expect(lab.locator('.embedding textarea')).toHaveValue(/>Open “.+” in DLQ Lab</);
    await page.keyboard.press('Escape');
  }
  for (const [name, link] of links) {
    await open(page, link);
    await expect(page.locator(`dlq-lab-${name}`)).toBeVisible();
    await expect(page.getByRole('alert').filter({ hasText: /./ })).toHaveCount(0);
    if (levelOf(name)) expect(await entryOf(page.locator('dlq-lab'))).toBe(levelOf(name));
  }
  // The console also reports each failed request.
  expect(elsewhere.said.filter((line) => !/GL Driver Message|software WebGL/.test(line))).toEqual([]);
});

test('the gallery names the guide’s files, and states each limit', async ({ page, baseURL }) => {
  await skipPreviews(page, baseURL);
  await openGallery(page);
  const gallery = page.locator('dlq-embed-gallery');
  expect(filesIn('README.md')).toEqual(filesIn('EMBEDDING.md'));
  for (const text of [...filesIn('README.md'), words.local]) await expect(gallery).toContainText(text);
  for (const typed of ['https://lab.example', ' https://lab.example/teach.html#embed']) {
    await gallery.getByLabel('URL of your own copy').fill(typed);
    expect(read('EMBEDDING.md')).toContain(await snippetOf(page, 'levels:first-contact'));
  }
  await expect(gallery).not.toContainText(words.local);
  await gallery.getByRole('combobox', { name: 'Format' }).selectOption('documentation');
  await expect(gallery.getByLabel('add this line')).toHaveValue('<script defer src="https://lab.example/dlq-lab-loader.js"></script>');
  await expect(gallery.locator('textarea')).toHaveValue(/^<p><a [^\n]*\n<dlq-lab [^\n]* self-study>\n[^\n]*\n<\/dlq-lab>$/);
  await expect(gallery).toContainText(words.loaderFile);
  await gallery.getByRole('combobox', { name: 'Format' }).selectOption('frame');
  await expect(gallery.locator('textarea')).toHaveValue(/^<iframe/);
  await expect(gallery).toContainText(words.formats.frame);
});

test('a finished exercise or case stays, and a reload keeps the pass', async ({ page, elsewhere }) => {
  const host = await publish(elsewhere, snippet({ lab: 'levels', level: 'first-contact' }), snippet({ lab: 'cases', level: 'retry-all' }));
  await open(page, host);
  const [exercise, triage] = [page.locator('[lab=levels]'), page.locator('[lab=cases]')];
  await solveFirstContact(exercise);
  await triage.locator('[data-action=redrive]').click();
  for (const lab of [exercise, triage]) {
    await forward(lab).press('Enter');
    expect(await entryOf(lab)).toBe(await lab.getAttribute('level'));
  }
  await open(page, host);
  await expect(codeField(exercise)).toHaveValue(/^dlq1\.first-contact\./);
});

test('each drill on a page resumes the variant that was started after a failure', async ({ page, elsewhere }) => {
  const drills = [
    { lab: 'incident-v2', level: 'missing-row' },
    { lab: 'incident-v2', level: 'agent-v2' },
    { lab: 'incident', level: 'agent' },
  ];
  const host = await publish(elsewhere, ...drills.map((drill) => snippet(drill)));
  const [quiz, ...consoles] = drills.map((_, index) => page.locator('dlq-lab').nth(index)) as [Locator, ...Locator[]];
  const variants = async () => {
    // Only the console shows the variant's number.
    const found = [];
    for (const lab of await page.locator('dlq-lab').all()) {
      await ensureConsole(lab);
      for (const start of await lab.locator('[data-action=start]').all()) await start.press('Enter');
      await lab.locator('[data-action=more-options]').press('Enter');
      found.push(await lab.locator('.variant input').inputValue());
      await page.keyboard.press('Escape');
    }
    return found;
  };
  await open(page, host);
  const failed = await variants();
  await open(page, host);
  await failQuiz(quiz);
  await answer(quiz, ['retry']);
  for (const lab of consoles) {
    await leaveBrief(lab);
    for (const control of ['[data-action=close-incident]', '[data-action=confirm]']) await lab.locator(control).press('Enter');
    await lab.getByRole('button', { name: debrief.newVariant }).press('Enter');
  }
  const started = await variants();
  expect(started.filter((variant, index) => variant !== failed[index])).toHaveLength(drills.length);
  await open(page, host);
  expect(await variants()).toEqual(started);
});

test('a snippet has a link and its height until the lab is ready, and leaves no gap', async ({ page, elsewhere }) => {
  const tall = snippet({ lab: 'cases', level: 'retry-all' }).replace(/height="\d+"/, 'height="3000"');
  const host = await publish(elsewhere, tall, tall.replace('"cases"', '"unknown"'));
  const lab = page.locator('dlq-lab').first();
  await page.route('**/dlq-lab.js', (route) => route.abort());
  await page.goto(host);
  expect(await heightOf(page.locator('body'))).toBeGreaterThan(6000);
  await page
    .getByRole('link', { name: words.fallback('A lab') })
    .first()
    .click();
  await expect.poll(() => entryOf(lab)).toBe('retry-all');
  await page.unrouteAll();

  let heightWhileLoading = 0;
  await page.route('**/labs/cases.js*', async (route) => {
    heightWhileLoading = await heightOf(lab);
    await route.continue();
  });
  await open(page, host);
  expect(heightWhileLoading).toBe(3000);
  for (const it of await page.locator('dlq-lab').all()) expect(await heightOf(it)).toBe(await heightOf(it.locator('> div')));
});

test('a snippet with its link after the element still gives its lab', async ({ page, elsewhere }) => {
  const snippet = `<script type="module" src="${FOLDER}dlq-lab.js"></script>
<dlq-lab lab="levels" level="first-contact" lang="en" compact bare self-study>
  <svg width="1" height="800" display="block" aria-hidden="true"></svg>
</dlq-lab>
<a href="${FOLDER}embed.html?lab=levels&amp;level=first-contact&amp;lang=en&amp;compact&amp;self-study">Open this lab in DLQ Lab</a>`;
  await open(page, await publish(elsewhere, snippet));
  const lab = page.locator('dlq-lab');
  expect(await heightOf(lab)).toBe(await heightOf(lab.locator('> div')));
  await lab.locator('[data-action=receive_cycle]').press('Enter');
  await expect(lab.locator('.dock')).toContainText('Solved.');
  await page.getByRole('link', { name: 'Open this lab' }).click();
  await expect.poll(() => entryOf(lab)).toBe('first-contact');
});

test('a title stays text in a snippet', () => {
  const html = embedSnippet('documentation', { lab: 'flow', title: '<b>{x} & y', language: 'en', isCompact: true }, FOLDER);
  expect(html).toContain('>Open “&#60;b&#62;&#123;x&#125; &#38; y” in DLQ Lab</a>');
});

test('a coding task in Python names the runtime', () => {
  const html = snippet({ lab: 'code', level: 'inbox', start: '2.code.inbox.python' });
  expect(html).toContain(' python="auto"');
  expect(html).toContain('&amp;python=auto');
});

test('each snippet gives one lab after Moodle’s editor', async ({ page, elsewhere }) => {
  const released = read('node_modules/tinymce/tinymce.js');
  // Moodle 4.2 patches TinyMCE 6.3 so that `xss_sanitization: false` skips the sanitizer, which is also what removes unknown elements.
  const patched = released.replace('purify.sanitize(body, getPurifyConfig(defaultedSettings, mimeType));', '');
  expect(patched).not.toBe(released);
  const edit = async (source: string, html: string): Promise<string> => {
    const parts = ['themes/silver/theme.js', 'models/dom/model.js', 'icons/default/icons.js'].map((it) =>
      read(`node_modules/tinymce/${it}`),
    );
    const editor = { type: 'text/javascript', body: Buffer.from([source, ...parts].join('\n')) };
    await page.goto(
      await elsewhere.serve({ '/': hostPage('<textarea></textarea><script src="tinymce.js"></script>'), '/tinymce.js': editor }),
    );
    const options = { convert_urls: false, extended_valid_elements: 'script[*],p[*],i[*]', xss_sanitization: false };
    const init = JSON.stringify({ selector: 'textarea', skin: false, content_css: false, ...options });
    return page.evaluate(`tinymce.init(${init}).then(([editor]) => (editor.setContent(${JSON.stringify(html)}), editor.getContent()))`);
  };
  const embed = { lab: 'levels', level: 'first-contact', title: 'A lab', language: 'en', isCompact: true } as const;
  const [element, frame] = [embedSnippet('element', embed, FOLDER), embedSnippet('frame', embed, FOLDER)];
  const withLinkInside = element.replace('<svg', 'Lab <a href="/">link</a> <svg');
  expect((await edit(patched, withLinkInside)).match(/<dlq-lab/g)?.length).toBeGreaterThan(1);

  await open(page, await publish(elsewhere, await edit(patched, element)));
  await expect(page.locator('dlq-lab')).toHaveCount(1);
  await expect.poll(() => entryOf(page.locator('dlq-lab'))).toBe('first-contact');
  // Unpatched, it removes the element, and leaves the link to that lab.
  expect((await edit(released, element)).match(/<a href="[^"]*embed\.html|<dlq-lab/g)).toHaveLength(1);
  for (const source of [patched, released])
    expect((await edit(source, frame)).match(/<iframe [^>]*sandbox="allow-scripts/g)).toHaveLength(1);
});
