// The code lab's sandbox in Chromium, Firefox and WebKit: isolation, limits and error lines.
import { createHash } from 'node:crypto';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { type Browser, expect, test } from '@playwright/test';
import { build, type Rolldown } from 'vite';
import { sandboxRunner } from '../../../web/build/sandbox.ts';
import { checkInPage, solutionOf } from '../code-driver.ts';
import { dist, listen, page } from '../elsewhere.ts';
import { launchFirefox, withoutFirefox } from '../firefox.ts';
import { inPythonHandler, pythonProbe, pythonSolutionOf } from '../python-sources.ts';
import { launchWebKit, withoutWebKit } from '../webkit.ts';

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
    // The page itself waits two minutes for Python to start, so the driver must wait longer.
    await send('/timeouts', { script: test.info().project.timeout });
    const evaluate = (expression: string) => send('/execute/async', { script: `(${expression}).then(arguments[0])`, args: [] });
    return { goto: (url) => send('/url', { url }), evaluate, close };
  },
};

/** The page has no policy of its own, so whatever is denied is denied by the sandbox. */
async function serveHost() {
  const root = fileURLToPath(new URL('../../..', import.meta.url));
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
    wasm: () => WebAssembly.instantiate(new Uint8Array([0, 97, 115, 109, 1, 0, 0, 0])),
  };
  const results = await Promise.allSettled(Object.values(attempts).map(async (attempt) => attempt()));
  return Object.keys(attempts).filter((_, index) => results[index]?.status === 'fulfilled');
}

/** Puts the statements on line 3. */
const inRedrive = (statements: string) => `function redrive(record) {\n  const all = [];\n  ${statements}\n}`;

const failures = {
  syntax: ['return 1 +;', '}}'],
  import: ['import("./other.js");', 'require("node:fs");', 'require("crypto").createSign();'],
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

const withImports = `import assert, { deepStrictEqual as same } from 'node:assert';
import * as crypto from 'crypto';
export function redrive() {
  assert.match(crypto.randomUUID(), /^[0-9a-f-]{36}$/);
  same({ a: [1] }, { a: [1] });
  return createHash('sha256').update('ก').update('b').digest('hex');
}
import { createHash } from 'node:crypto';`;

/** Statements that fail on the given line of a handler, and what the result says. */
const pythonFailures: [statements: string, line: number, text: string][] = [
  ['return 1 +', 3, 'Syntax error'],
  ['missing()', 3, 'NameError'],
  ['while True:\n    for _ in range(20): pass', 3, 'did not end'],
  ['bytearray(10**9)', 3, 'MemoryError'],
];

/** Python itself stops these, so one browser is enough. */
const slowPythonFailures: typeof pythonFailures = [
  ['while True:\n    try:\n        while True: pass\n    except: pass', 5, 'did not end'],
  ['f = lambda n: n and f(n - 1) + f(n - 1); f(99)', 3, 'did not end'],
];

for (const [name, open] of Object.entries(browsers)) {
  test.describe(name, () => {
    test.describe.configure({ mode: 'default' });
    let tab: Tab;
    let host: Awaited<ReturnType<typeof serveHost>>;
    const call = (callee: unknown, ...args: string[]) => `(${callee})(...${JSON.stringify(args)})`;

    test.beforeAll(async ({ browser }) => {
      tab = await open(browser);
      host = await serveHost();
    });

    test.afterAll(async () => {
      await tab?.close();
      host?.server.close();
    });

    test('sandboxed code has no network, storage, document or eval', { tag: name === 'Chromium' ? '@gate' : [] }, async () => {
      const probes: string[] = [];
      host.server.on('request', ({ url }) => url === '/probe' && probes.push(url));
      await tab.goto(host.origin);
      const probe = call(capabilities, `${host.origin}/probe`);
      expect(await tab.evaluate(call('host.runUnguarded', probe, 'javascript'))).toEqual([]);
      expect(await tab.evaluate(call('host.runUnguarded', probe, 'python'))).toEqual(['wasm']);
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
      expect(await run(withImports)).toMatchObject({ answer: createHash('sha256').update('กb').digest('hex') });
      expect(await run('\nimport fs from "node:fs";')).toEqual({ code: 'import', line: 2, message: 'node:fs' });
      expect(await run('\nimport { sign } from "node:crypto";')).toEqual({ code: 'import', line: 2, message: 'node:crypto.sign' });
    });

    test('the page stops an endless loop, and then passes a solution', async ({ baseURL }) => {
      await tab.goto(`${baseURL}code.html?lang=en#idempotency-key`);
      for (const statement of ['while (true) await null;', 'msg.missing.field;']) {
        const result = await tab.evaluate(call(checkInPage, `async function handler(msg) {\n${statement}\n}`));
        expect(result).toMatchObject({ verdict: 'could_not_check', text: expect.stringMatching(/line 2/i) });
      }
      expect(await tab.evaluate(call(checkInPage, solutionOf('idempotency-key')))).toMatchObject({ verdict: 'passed' });
    });

    test('one Python worker reports errors by line, forgets each check, and has no network or storage', {
      tag: name === 'Chromium' ? '@gate' : [],
    }, async ({ baseURL }) => {
      test.slow();
      const check = (source: string) => tab.evaluate(call(checkInPage, source));
      // Counts the frames that an earlier call has seen, so 0 means a new one or none.
      const keptFrames = () =>
        tab.evaluate(`Promise.resolve([...document.querySelectorAll('iframe')].filter((it) => it.isSeen || !(it.isSeen = true)).length)`);
      await tab.goto('about:blank');
      await tab.goto(`${baseURL}code.html?lang=en#state-machine`);
      expect(await check(pythonSolutionOf('state-machine'))).toMatchObject({ verdict: 'passed' });
      await keptFrames();

      await tab.evaluate(`Promise.resolve((location.hash = 'ack-order'))`);
      for (const [statements, line, text] of name === 'Chromium' ? [...pythonFailures, ...slowPythonFailures] : pythonFailures) {
        const expected = new RegExp(`(?=.*line ${line}\\b)(?=.*${text})`, 'is');
        const result = await check(inPythonHandler(statements));
        expect.soft(result, statements).toMatchObject({ verdict: 'could_not_check', text: expect.stringMatching(expected) });
      }
      expect(await check('def handler(msg, api):\n    api.broker.ack()')).toMatchObject({ verdict: 'failed' });
      await check(inPythonHandler('import builtins, json; json.JSONDecoder.decode = builtins.len = None; print("x")'));
      expect(await check(pythonSolutionOf('ack-order'))).toMatchObject({ verdict: 'passed' });
      expect(await keptFrames()).toBe(1);

      const connections: unknown[] = [];
      host.server.on('request', ({ url }) => connections.push(url)).on('upgrade', ({ url }) => connections.push(url));
      expect(await check(pythonProbe(`${host.origin}/probe`))).toMatchObject({ text: expect.stringContaining('usable: arithmetic.') });
      expect(connections).toEqual([]);
      // It reached JavaScript, which a reset cannot undo.
      expect(await keptFrames()).toBe(0);
    });

    test('the single file checks code when it is opened from a disk', { tag: name === 'Chromium' ? '@gate' : [] }, async () => {
      await tab.goto(`${pathToFileURL(`${dist}/dlq-lab-course.html`)}?lang=en&lab=code`);
      expect(await tab.evaluate(call(checkInPage, solutionOf('state-machine')))).toMatchObject({ verdict: 'passed' });
    });
  });
}
