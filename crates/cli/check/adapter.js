// Loads a learner's JavaScript and serves a runtime of `codecheck`.
// The CLI prepends the loader (compileModule), built-ins.js (becomeWorker) and neighbors.js (Neighbors).
// The first line of standard input is the JSON array [runtime, source, seemsTyped, isHandler], because a Windows command line is too short.
import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import Module from 'node:module';
import { resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { Writable } from 'node:stream';
import { compileFunction } from 'node:vm';

const path = resolve(process.argv[1]);
// The checked code must not take itself for the main program.
process.argv.length = 1;

// Writes are synchronous, so nothing is still queued when a call hangs or exits.
const log = new Writable({ write: (chunk, _encoding, done) => done(writeFileSync(2, chunk)) });
Object.defineProperties(process, { stdout: { value: log }, stderr: { value: log } });

/** @param {string} line */
const send = (line) => writeFileSync(1, `${line}\n`);

/** @param {unknown} error */
const lineOf = (error) => Number.parseInt(String(error?.stack).split(`${path}:`)[1] ?? '', 10) || null;

process.on('uncaughtException', (error) => {
  const code = error instanceof SyntaxError && error.stack?.startsWith(path) ? 'syntax_error' : 'exception';
  send(JSON.stringify({ error: { code, message: String(error), line: lineOf(error) } }));
  process.exit(1);
});

/** The handler runtime listens for one worker event, which Node.js spells differently. */
const addEventListener = (_type, listener) => process.on('unhandledRejection', (reason) => listener({ reason }));

/**
 * Adds two built-ins to the modules whose imports are bound in each load, so that `import { pid }` and `{ threadId }` follow the worker.
 * @param {{ names: RegExp, get(name: string): object } | undefined} modules
 */
function withIdentities(modules) {
  const ownName = /^(node:)?(process|worker_threads)$/;
  return {
    names: modules ? new RegExp(`${ownName.source}|${modules.names.source}`) : ownName,
    get: (/** @type {string} */ name) => (ownName.test(name) ? Module.createRequire(path)(name) : modules.get(name)),
  };
}

/**
 * Makes every `require` and `import` take the simulated modules, also in a neighboring file or an installed package.
 * @param {{ names: RegExp, get(name: string): object }} modules
 */
function replaceInstalled(modules) {
  const { _load: load } = Module;
  Module._load = (name, ...rest) => (modules.names.test(name) ? modules.get(name) : load(name, ...rest));
  const members = Object.keys(modules.get('pg'));
  const shim = `import Module from 'node:module'; const all = Module._load(NAME); export default all; export const { ${members} } = all;`;
  // A hook runs in another thread, so it can only name a module that asks this one.
  const hook = `export function resolve(name, context, next) {
    if (!${modules.names}.test(name)) return next(name, context);
    const source = ${JSON.stringify(shim)}.replace('NAME', () => JSON.stringify(name));
    return { url: 'data:text/javascript,' + encodeURIComponent(source), shortCircuit: true };
  }`;
  Module.register(`data:text/javascript,${encodeURIComponent(hook)}`);
}

/**
 * Makes each load start a copy of the learner's other files, and each of its functions use that copy.
 * @param {() => Promise<Record<string, unknown>>} evaluate
 * @param {Neighbors} neighbors
 */
function withOwnCopy(evaluate, neighbors) {
  return async () => {
    const resume = await neighbors.restart();
    const inCopy =
      (handler) =>
      (...args) => {
        resume();
        return handler(...args);
      };
    return Object.fromEntries(Object.entries(await evaluate()).map(([name, it]) => [name, typeof it === 'function' ? inCopy(it) : it]));
  };
}

/** @param {[runtime: string, source: string, seemsTyped: boolean, isHandler: boolean]} job */
async function start([runtime, source, seemsTyped, isHandler]) {
  const body = `'use strict';${runtime.replace(/^export /gm, '')}\nreturn { createRuntime, modules: typeof modules === 'object' ? modules : undefined };`;
  const { createRuntime, modules } = compileFunction(body, ['addEventListener'], { filename: 'dlq-lab-runtime' })(addEventListener);
  if (modules) replaceInstalled(modules);
  const simulated = withIdentities(modules);
  const neighbors = isHandler ? new Neighbors(path, simulated) : undefined;
  const compiled = await compileModule(path, source, { modules: simulated, neighbors, seemsTyped });
  const evaluate = neighbors ? withOwnCopy(compiled, neighbors) : compiled;
  const load = (globals = {}) => {
    Object.assign(globalThis, globals);
    return evaluate();
  };
  const sha256 = (/** @type {Uint8Array} */ bytes) => createHash('sha256').update(bytes).digest();
  return createRuntime(load, lineOf, sha256, becomeWorker);
}

let reply;
for await (const line of createInterface({ input: process.stdin })) {
  if (reply) send(await reply(line));
  else reply = await start(JSON.parse(line));
}
// A normal exit would wait for any timer that the checked code started.
process.exit(0);
