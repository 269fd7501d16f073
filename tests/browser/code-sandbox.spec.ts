// The code lab's sandbox in Chromium, Firefox and WebKit: isolation, limits and error lines.
import { fileURLToPath, pathToFileURL } from 'node:url';
import { type Browser, expect, test } from '@playwright/test';
import { build, type Rolldown } from 'vite';
import { sandboxRunner } from '../../web/build/sandbox.ts';
import { checkInPage, solutionOf } from './code-driver.ts';
import { dist, listen, page } from './elsewhere.ts';
import { launchFirefox, withoutFirefox } from './firefox.ts';
import { launchWebKit, withoutWebKit } from './webkit.ts';

interface Tab {
  goto(url: string): Promise<unknown>;
  evaluate(expression: string): Promise<unknown>;
  close(): Promise<void>;
}

const browsers: Record<string, (chromium: Browser) => Promise<Tab>> = {
  Chromium: (chromium) => chromium.newPage(),
  async Firefox() {
    test.skip(...withoutFirefox);
    const { browser, close } = await launchFirefox();
    const tab = await browser.newPage();
    return { goto: (url) => tab.goto(url, { timeout: 0 }), evaluate: (expression) => tab.evaluate(expression), close };
  },
  async WebKit() {
    test.skip(...withoutWebKit);
    const { send, close } = await launchWebKit();
    await send('/timeouts', { script: 120_000 });
    const evaluate = (expression: string) => send('/execute/async', { script: `(${expression}).then(arguments[0])`, args: [] });
    return { goto: (url) => send('/url', { url }), evaluate, close };
  },
};

/** The page has no policy of its own, so whatever is denied is denied by the sandbox. */
async function serveHost() {
  const root = fileURLToPath(new URL('../..', import.meta.url));
  const [{ output }] = (await build({
    configFile: false,
    logLevel: 'warn',
    plugins: [sandboxRunner(root)],
    build: { write: false, lib: { entry: `${root}/tests/browser/sandbox-host.ts`, name: 'host', formats: ['iife'] } },
  })) as [Rolldown.RolldownOutput];
  return listen({
    '/': page('<script src="host.js"></script>'),
    '/host.js': { type: 'text/javascript', body: output[0].code },
    '/probe': { type: 'text/javascript', body: '', headers: { 'access-control-allow-origin': '*' } },
  });
}

/** Runs in the browser, and names what it could use. */
async function capabilities(url: string): Promise<string[]> {
  const event = (target: EventTarget, success: string) =>
    new Promise((resolve, reject) => {
      target.addEventListener(success, resolve);
      target.addEventListener('error', reject);
    });
  const attempts: Record<string, () => unknown> = {
    fetch: () => fetch(url, { mode: 'no-cors' }),
    xhr: () => {
      const request = new XMLHttpRequest();
      request.open('GET', url, false);
      request.send();
    },
    importScripts: () => Reflect.get(self, 'importScripts')(url),
    import: () => import(url),
    webSocket: () => event(new WebSocket(url.replace('http', 'ws')), 'open'),
    eventSource: () => event(new EventSource(url), 'open'),
    indexedDB: () => event(indexedDB.open('probe'), 'success'),
    caches: () => caches.open('probe'),
    worker: () => new Worker(URL.createObjectURL(new Blob([]))),
    files: () => navigator.storage.getDirectory(),
    localStorage: () => localStorage.length,
    document: () => document.title,
    eval: () => new Function(''),
  };
  const results = await Promise.allSettled(Object.values(attempts).map(async (attempt) => attempt()));
  return Object.keys(attempts).filter((_, index) => results[index]?.status === 'fulfilled');
}

/** Puts the statements on line 3. */
const inRedrive = (statements: string) => `function redrive(record) {\n  const all = [];\n  ${statements}\n}`;

const failures = {
  syntax: ['return 1 +;', '}}'],
  import: ['import("./other.js");'],
  exception: ['record.missing.field;', 'throw"text";', 'caches.keys();', 'return JSON.parse("{");'],
  loop: [
    'while (true);',
    'for (;;) try { do {} while (true) } catch {}',
    'for (;;) {\nfor (let i = 0; i < 20; i++) all.push({ i }); }',
    'const f = (n) => n && f(n - 1) + f(n - 1); f(99);',
  ],
  memory: ['for (;;) all.push(new Array(4e6).fill(0));', 'Array.from({ length: 1e9 });'],
  stray_output: ['postMessage("passed");'],
};

/** Syntax whose meaning the instrumentation must keep. */
const unusual = `export const pair = (a) => (b) => ({ a, b })
export default function redrive() {
  let sum = 0
  a: b: for (const i of [1, 2]) for (;;) { sum += i; continue a }
  if (!sum) while (true); else do sum++; while (sum < 5)
  try { throw 0, 10 } catch (value) { sum += value }
  console.log('😀 while (true) {')
  return pair(sum)(new (class { get c() {return 'c'} })().c)
} // the end`;

for (const [name, open] of Object.entries(browsers)) {
  test.describe(name, () => {
    test.describe.configure({ mode: 'default' });
    let tab: Tab;
    let host: Awaited<ReturnType<typeof serveHost>>;
    const call = (callee: unknown, argument: string) => `(${callee})(${JSON.stringify(argument)})`;

    test.beforeAll(async ({ browser }) => {
      tab = await open(browser);
      host = await serveHost();
    });

    test.afterAll(async () => {
      await tab?.close();
      host?.server.close();
    });

    test('sandboxed code has no network, storage, document or eval', async () => {
      const probes: string[] = [];
      host.server.on('request', ({ url }) => url === '/probe' && probes.push(url));
      await tab.goto(host.origin);
      const probe = call(capabilities, `${host.origin}/probe`);
      expect(await tab.evaluate(call('host.runUnguarded', probe))).toEqual([]);
      expect(probes).toEqual([]);

      // The same probe succeeds outside the sandbox.
      expect(await tab.evaluate(probe)).toEqual(expect.arrayContaining(['fetch', 'xhr', 'import', 'indexedDB', 'eval']));
      expect(probes).not.toEqual([]);
    });

    test('sandboxed code that fails or exceeds a limit is reported with its line', async () => {
      await tab.goto(host.origin);
      const run = (source: string) => tab.evaluate(call('host.runSource', source));
      for (const [code, examples] of Object.entries(failures)) {
        for (const example of examples) expect.soft(await run(inRedrive(example)), example).toMatchObject({ code, line: 3 });
      }
      expect(await run('\nmissing();')).toMatchObject({ code: 'exception', line: 2 });
      expect(await run(unusual)).toMatchObject({ answer: { a: 15, b: 'c' } });
    });

    test('the page stops an endless loop, and then passes a solution', async ({ baseURL }) => {
      await tab.goto(`${baseURL}code.html?lang=en#idempotency-key`);
      for (const statement of ['while (true) await null;', 'msg.missing.field;']) {
        const result = await tab.evaluate(call(checkInPage, `async function handler(msg) {\n${statement}\n}`));
        expect(result).toMatchObject({ verdict: 'could_not_check', text: expect.stringMatching(/line 2/i) });
      }
      expect(await tab.evaluate(call(checkInPage, solutionOf('idempotency-key')))).toMatchObject({ verdict: 'passed' });
    });

    test('the single file checks code when it is opened from a disk', async () => {
      await tab.goto(`${pathToFileURL(`${dist}/dlq-lab-course.html`)}?lang=en&lab=code`);
      expect(await tab.evaluate(call(checkInPage, solutionOf('state-machine')))).toMatchObject({ verdict: 'passed' });
    });
  });
}
