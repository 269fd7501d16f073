// The checker's worker. It runs the search and sends batches of requests to the sandbox; the learner's code never runs here.
import wasm from 'core:code';
import init, * as core from 'bindings/code.js';
import { pause } from '../../core/pause.ts';
import type { CodeInvariant, CodeReport } from '../../core/types/code.ts';
import { expose } from '../../core/worker-replies.ts';
import { SandboxConnection } from './sandbox/connection.ts';
import { isSyntaxError, SandboxError, type SandboxFailure } from './sandbox/failure.ts';
import type { RuntimeName } from './sandbox/messages.ts';
import { fetchPython, type PythonFiles, type PythonManifest } from './sandbox/python-files.ts';
import { pythonScript, workerScript } from './sandbox/script.ts';
import { stripTypes } from './sandbox/strip-types.ts';

export type Task = { runtime: 'lifecycle' } | { runtime: 'handler'; exercise: string };

/** A new frame, and the runner to start in it. */
interface Sandbox {
  runner: string;
  frame: MessagePort;
}

export interface CheckRequest {
  /** Identifies the check in its progress messages. */
  run: number;
  task: Task;
  source: string;
}

/** Python uses the sandbox of the latest `startPython`. */
type SandboxedCheck = CheckRequest & { sandbox: Sandbox | 'python' };

export type ProgressMessage = { run: number; progress: unknown } | { loaded: number; total: number };

/** `broken` is in the core's order, which starts with the run to show first. */
export type LifecycleReport = CodeReport & { broken: CodeInvariant[] };

export type Outcome<Report> = { kind: 'report'; report: Report } | { kind: 'failure'; failure: SandboxFailure } | { kind: 'cancelled' };

const PROGRESS_INTERVAL_MS = 100;

let running: AbortController | undefined;
let pythonFiles: PythonFiles | undefined;
let python: { controller: AbortController; connection: SandboxConnection; started: Promise<void> } | undefined;

async function download(baseUrl: string, manifest: PythonManifest): Promise<boolean> {
  let progressDue = 0;
  pythonFiles = await fetchPython(baseUrl, manifest, (loaded, total) => {
    if (loaded < total && performance.now() < progressDue) return;
    postMessage({ loaded, total } satisfies ProgressMessage);
    progressDue = performance.now() + PROGRESS_INTERVAL_MS;
  }).catch(() => undefined);
  return pythonFiles !== undefined;
}

/** Resolves even if the start fails. The next check reports why. */
async function startPython(runner: string, frame: MessagePort): Promise<void> {
  if (!pythonFiles) return;
  python?.controller.abort();
  const controller = new AbortController();
  const connection = new SandboxConnection(frame, controller.signal);
  python = { controller, connection, started: connection.startPython(pythonScript(pythonFiles, runner), pythonFiles) };
  await python.started.catch(() => {});
}

/** Code that is not valid JavaScript may be TypeScript. If it is neither, the error is that of the language that it resembles. */
function scriptOf(source: string, runtime: RuntimeName, runner: string): string {
  try {
    return workerScript(source, runtime, runner);
  } catch (error) {
    if (!isSyntaxError(error)) throw error;
    try {
      return workerScript(stripTypes(source), runtime, runner);
    } catch (cause) {
      throw !isSyntaxError(cause) || core.recognize_code(undefined, source).language === 'typescript' ? cause : error;
    }
  }
}

async function connect({ task, source, sandbox }: SandboxedCheck, signal: AbortSignal): Promise<SandboxConnection> {
  const runtime = 'exercise' in task && task.exercise === 'inbox-sql' ? 'sql' : task.runtime;
  if (sandbox !== 'python') {
    const connection = new SandboxConnection(sandbox.frame, signal);
    await connection.start(scriptOf(source, runtime, sandbox.runner));
    return connection;
  }
  if (!python) throw new SandboxError({ code: 'python_missing' });
  const { controller, connection, started } = python;
  // A cancelled check may be stuck, so its sandbox goes with it.
  signal.addEventListener('abort', () => controller.abort());
  await started;
  await connection.run({ runtime, source });
  return connection;
}

/** A case that stops the sandbox has no reply, which the report shows. */
async function reportWithUnitTests(check: core.LifecycleCodeCheck, sandbox: SandboxConnection): Promise<CodeReport> {
  const replies: string[] = [];
  try {
    for (let request = check.unit_test_request(replies); request; request = check.unit_test_request(replies))
      replies.push(await sandbox.run(request));
  } catch (error) {
    if (!(error instanceof SandboxError)) throw error;
  }
  return check.report_with_unit_tests(replies);
}

/** A limit of the sandbox is a failure, except in a handler's endless outage. */
async function exchange(check: core.HandlerCodeCheck | core.LifecycleCodeCheck, batch: string, sandbox: SandboxConnection): Promise<void> {
  try {
    check.receive(new TextEncoder().encode(await sandbox.run(batch)));
  } catch (error) {
    const isStoppedHandler = error instanceof SandboxError && check instanceof core.HandlerCodeCheck;
    if (!isStoppedHandler || !check.finish_without_replies()) throw error;
  }
}

async function search(request: SandboxedCheck, signal: AbortSignal): Promise<Outcome<unknown>> {
  const { run, task } = request;
  const sandbox = await connect(request, signal);
  const check = task.runtime === 'handler' ? new core.HandlerCodeCheck(task.exercise) : new core.LifecycleCodeCheck();
  let progressDue = 0;
  try {
    for (let batch = check.next_batch(); batch !== undefined; batch = check.next_batch()) {
      if (batch) await exchange(check, batch, sandbox);
      else await pause();
      signal.throwIfAborted();
      if (performance.now() < progressDue) continue;
      postMessage({ run, progress: check.progress() } satisfies ProgressMessage);
      progressDue = performance.now() + PROGRESS_INTERVAL_MS;
    }
    if (check instanceof core.HandlerCodeCheck) return { kind: 'report', report: check.report() };
    const report: CodeReport = request.sandbox === 'python' ? await reportWithUnitTests(check, sandbox) : check.report();
    return { kind: 'report', report: { ...report, broken: check.broken_invariants() } };
  } finally {
    check.free();
  }
}

/** Names the likely cause of a syntax error, if that is not the code's own syntax. `source` is as the learner entered it. */
function explained(failure: SandboxFailure, source: string): SandboxFailure {
  if (failure.code !== 'syntax') return failure;
  const language = core.other_code_language(core.unwrapped_code(source, false));
  if (language) return { code: 'other_language', message: language };
  return core.has_code_fence(source) ? { ...failure, code: 'text_around_code' } : failure;
}

async function check(request: SandboxedCheck): Promise<Outcome<unknown>> {
  running?.abort();
  const controller = new AbortController();
  running = controller;
  try {
    const source = core.unwrapped_code(request.source, request.sandbox === 'python');
    return await search({ ...request, source }, controller.signal);
  } catch (error) {
    if (error instanceof SandboxError) return { kind: 'failure', failure: explained(error.failure, request.source) };
    if (controller.signal.aborted) return { kind: 'cancelled' };
    throw error;
  } finally {
    if (running === controller) running = undefined;
    if (request.sandbox !== 'python') controller.abort();
  }
}

/** Go and Rust resemble JavaScript. */
function recognize(fileName: string | undefined, source: string) {
  const found = core.recognize_code(fileName, source);
  return fileName === undefined && core.other_code_language(source) ? { ...found, language: undefined } : found;
}

const methods = {
  ping() {},
  recognize,
  checkJavaScript: (request: CheckRequest, runner: string, frame: MessagePort) => check({ ...request, sandbox: { runner, frame } }),
  checkPython: (request: CheckRequest) => check({ ...request, sandbox: 'python' }),
  fetchPython: download,
  startPython,
  isPythonReusable: () => python?.connection.isReusable,
  stop: () => running?.abort(),
};

export type CodeWorker = typeof methods;

expose(init({ module_or_path: wasm() }), methods);
