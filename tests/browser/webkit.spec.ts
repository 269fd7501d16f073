// The third engine: the whole way and a check in WebKitGTK, driven over WebDriver on a screen of its own, wherever both are installed.
import { type ChildProcess, spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { pathToFileURL } from 'node:url';
import { test } from '@playwright/test';
import { en } from '../../web/src/text/en.ts';
import { dist } from './elsewhere.ts';
import { expect } from './lab.ts';
import { screen } from './screen.ts';
import { checkTexts, labWords, wallsTexts } from './words.ts';

/** WebKit's MiniBrowser. xtask sets this when the driver and Xvfb are installed too. */
const browser = process.env['WEBKIT'];

test.skip(!browser && !process.env['CI'], 'no WebKit, or no screen for it, is installed');

let shown: Awaited<ReturnType<typeof screen>>;
let driver: ChildProcess;
let session: string;
let wishes: string;

/** Asks the driver. */
async function ask(method: string, path: string, body?: unknown): Promise<unknown> {
  const answer = await fetch(`${session}${path}`, { method, ...(body ? { body: JSON.stringify(body) } : {}) });
  return ((await answer.json()) as { value: unknown }).value;
}

const run = (script: string, ...args: unknown[]) => ask('POST', '/execute/sync', { script, args });

test.beforeAll(async () => {
  expect(browser, 'CI needs WebKit: install webkit2gtk-driver and xvfb').toBeTruthy();
  shown = await screen();
  const port = await new Promise<number>((done) => {
    const server = createServer().listen(0, '127.0.0.1', () => {
      const { port } = server.address() as AddressInfo;
      server.close(() => done(port));
    });
  });
  // As in the other tests pictures stand at their end at once: WebKit asks the desktop's settings.
  wishes = mkdtempSync(`${tmpdir()}/dlq-lab-webkit-`);
  mkdirSync(`${wishes}/gtk-3.0`);
  writeFileSync(`${wishes}/gtk-3.0/settings.ini`, '[Settings]\ngtk-enable-animations=0\n');
  driver = spawn('WebKitWebDriver', [`--port=${port}`], {
    stdio: 'ignore',
    env: { ...process.env, ...shown.env, XDG_CONFIG_HOME: wishes, WEBKIT_DISABLE_COMPOSITING_MODE: '1', WEBKIT_DISABLE_SANDBOX_THIS_IS_DANGEROUS: '1' },
  });
  const options = { binary: browser, args: ['--automation'] };
  await expect
    .poll(() => fetch(`http://127.0.0.1:${port}/status`).then(({ ok }) => ok, () => false))
    .toBe(true);
  session = `http://127.0.0.1:${port}`;
  const { sessionId } = (await ask('POST', '/session', { capabilities: { alwaysMatch: { 'webkitgtk:browserOptions': options } } })) as { sessionId: string };
  session = `${session}/session/${sessionId}`;
});

test.afterAll(async () => {
  if (session) await ask('DELETE', '').catch(() => undefined);
  driver?.kill();
  shown?.close();
  if (wishes) rmSync(wishes, { recursive: true, force: true });
});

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
  await ask('POST', '/url', { url: `${test.info().project.use.baseURL}?lang=en#1.lifecycle.c` });
  await sees(en.answer.title, 'QUARANTINED');
  for (const name of [labWords.en.inputs.approved, labWords.en.inputs.fixed, 'v2']) await press('input', name);
  await move('redrive');
  await sees(en.answer.title, en.answer.moved.REDRIVEN);
  await move('consume');
  await sees(en.answer.title, en.answer.moved.SUCCEEDED);
});

test('a check runs to its end, on the site and in the one file from a disk', async () => {
  const { result, holds } = checkTexts.en;
  for (const page of [`${test.info().project.use.baseURL}check.html?lang=en`, `${pathToFileURL(`${dist}/dlq-lab.html`).href}?lang=en&lab=check`]) {
    await ask('POST', '/url', { url: `${page}#1.lifecycle.c` });
    await sees(result, holds('3,360'));
  }
});

test('the 3D view shows the failure, then the final gate holding the message', async () => {
  const words = wallsTexts.en;
  await ask('POST', '/url', { url: `${test.info().project.use.baseURL}walls.html?lang=en` });
  for (const act of ['passed', 'moved', 'slipped', 'fixed'] as const) {
    await sees(en.answer.title, words.acts[act][0] as string);
    await press('button', words.next[act]);
  }
  await sees(en.answer.title, words.acts.held[0] as string);
});
