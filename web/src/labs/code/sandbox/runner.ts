// Runs in the sandbox's worker, beside the learner's code: answers each batch of request lines with reply lines.
import { sha256 } from '@noble/hashes/sha2.js';
import { createRuntime as handler } from '../../../../../crates/tools/codecheck/runtime/handler.js';
import { createRuntime as lifecycle } from '../../../../../crates/tools/codecheck/runtime/lifecycle.js';
import { modules } from '../../../../../crates/tools/codecheck/runtime/sql.js';
import type { SandboxFailure } from './failure.ts';
import { Guard } from './guard.ts';
import type { RuntimeName } from './messages.ts';

const runtimes = { lifecycle, handler, sql: handler };

type Functions = Record<string, unknown>;

/** Evaluates the learner's source, which fills in its ES or CommonJS exports, and returns its top-level functions. */
type Program = (guard: Guard, exported: Functions, module: { exports: Functions }, exports: Functions) => Functions;

function restrictGlobals(guard: Guard): void {
  guard.limitAllocation();
  Object.assign(globalThis, { require: guard.require, postMessage: () => guard.abort('stray_output') });
  // A check makes thousands of calls, and logging each would flood the browser.
  for (const method of Object.keys(console)) Reflect.set(console, method, () => {});
}

function listen(port: MessagePort, name: RuntimeName, program: Program, lineCount: number): void {
  const send: (message: string | SandboxFailure) => void = port.postMessage.bind(port);
  const guard = new Guard(lineCount, send);
  const fail = (error: unknown) => send({ code: 'exception', message: String(error), line: guard.lineOf(error) });
  if (name === 'sql') guard.modules = modules;
  restrictGlobals(guard);
  addEventListener('error', (event) => {
    event.preventDefault();
    fail(event.error ?? event.message);
  });
  // A handler may leave a call unawaited. The checker judges what comes of that.
  addEventListener('unhandledrejection', (event) => event.preventDefault());

  /** Picks the same functions as `crates/tools/report/check/loader.js` does for the CLI. */
  function load(globals = {}): Functions {
    Object.assign(globalThis, globals);
    const exported: Functions = {};
    const module: { exports: Functions } = { exports: {} };
    const declared = program(guard, exported, module, module.exports);
    const main: unknown = exported['default'] ?? module.exports?.['default'] ?? module.exports;
    const functions: Functions = { ...declared, ...module.exports, ...Object(main), ...exported };
    return { ...functions, handler: functions['handler'] ?? (typeof main === 'function' ? main : undefined) };
  }

  let runtime: ((request: string) => string | Promise<string>) | undefined;
  async function answer(requests: string): Promise<string> {
    runtime ??= runtimes[name](load, guard.lineOf, sha256);
    let replies = '';
    for (const request of requests.trimEnd().split('\n')) {
      guard.startRequest();
      replies += `${await runtime(request)}\n`;
    }
    // An endless async loop outlives its request. This lets it reach the guard's limit before the replies count.
    await new Promise((resolve) => setTimeout(resolve));
    return replies;
  }
  port.onmessage = ({ data }) => answer(data).then(send, fail);
}

/** Waits for the checker's port. None of the learner's code runs before the first request. */
export function serve(name: RuntimeName, program: Program, lineCount: number): void {
  addEventListener('message', ({ ports: [port] }) => port && listen(port, name, program, lineCount), { once: true });
}
