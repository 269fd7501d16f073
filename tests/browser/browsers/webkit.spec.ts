// The third engine: the whole way and a check in WebKitGTK, driven over WebDriver on a screen of its own, wherever both are installed.
import { pathToFileURL } from 'node:url';
import { test } from '@playwright/test';
import { en } from '../../../web/src/ui/text/en.ts';
import { siteFolder } from '../elsewhere.ts';
import { expect } from '../lab.ts';
import { launchWebKit, type WebKit, withoutWebKit } from '../webkit.ts';
import { checkTexts, labWords, wallsTexts } from '../words.ts';

test.skip(...withoutWebKit);

let webkit: WebKit;

const run = (script: string, ...args: unknown[]) => webkit.send('/execute/sync', { script, args });

test.beforeAll(async () => {
  webkit = await launchWebKit();
});

test.afterAll(() => webkit?.close());

/** In the page: the element of a kind that is known by a name, or the first of its kind, in the shadow trees too; it is pressed, or its text is given. */
const FIND = `const [kind, press, name] = arguments;
const trees = [document];
const plain = (text) => (text ?? '').trim().replace(/\\s+/g, ' ');
for (const tree of trees) {
  for (const element of tree.querySelectorAll('*')) {
    if (element.shadowRoot) trees.push(element.shadowRoot);
    if (!element.matches(kind)) continue;
    const labels = [element, ...(element.labels ?? [])].map(({ textContent }) => plain(textContent));
    if (name && ![element.ariaLabel, ...labels].includes(name)) continue;
    if (press) element.click();
    return element.textContent;
  }
}
return null;`;

const press = (kind: string, name?: string) => expect.poll(() => run(FIND, kind, true, name)).not.toBeNull();

const sees = (name: string, words: string) => expect.poll(() => run(FIND, '[role=status]', false, name)).toContain(words);

const move = (name: keyof typeof en.moves) => press('button', en.moves[name]);

test('a link is opened, and the message goes the whole way', async () => {
  await webkit.send('/url', { url: `${test.info().project.use.baseURL}?lang=en#1.lifecycle.c..f` });
  await sees(en.answer.title, 'QUARANTINED');
  for (const name of [labWords.en.inputs.approved, labWords.en.inputs.fixed, 'v2']) await press('input', name);
  await move('redrive');
  await sees(en.answer.title, en.answer.moved.REDRIVEN);
  await move('consume');
  await sees(en.answer.title, en.answer.moved.SUCCEEDED);
});

test('a check runs to its end, on the site and in the one file from a disk', async () => {
  const { result, holds } = checkTexts.en;
  for (const page of [`${test.info().project.use.baseURL}check.html?lang=en`, `${pathToFileURL(`${siteFolder}/dlq-lab.html`).href}?lang=en&lab=check`]) {
    await webkit.send('/url', { url: `${page}#1.lifecycle.c` });
    await sees(result, holds('3,360'));
  }
});

test('the 3D view shows the failure, then the final gate holding the message', async () => {
  const words = wallsTexts.en;
  await webkit.send('/url', { url: `${test.info().project.use.baseURL}walls.html?lang=en` });
  for (const act of ['passed', 'moved', 'slipped', 'fixed'] as const) {
    await sees(en.answer.title, words.acts[act][0] as string);
    await press('button', words.next[act]);
  }
  await sees(en.answer.title, words.acts.held[0] as string);
});

test('no overview page scrolls sideways in the narrowest window', async ({ baseURL }) => {
  await webkit.send('/window/rect', { width: 390, height: 700 });
  for (const name of ['learn', 'practice', 'tools', 'teach']) {
    await webkit.send('/url', { url: `${baseURL}${name}.html?lang=en` });
    await expect.poll(() => run(FIND, '.theme select', false, null)).not.toBeNull();
    expect(await run('return document.documentElement.scrollWidth - innerWidth;'), name).toBeLessThanOrEqual(0);
  }
});
