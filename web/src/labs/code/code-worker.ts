// The checker's worker. It runs the search and sends batches of requests to the sandbox; the learner's code never runs here.
import wasm from 'core:code';
import init, { HandlerCodeCheck, LifecycleCodeCheck } from 'bindings/code.js';
import { pause } from '../../engine/pause.ts';
import { answering } from '../../engine/worker-replies.ts';
import { SandboxConnection } from './sandbox/connection.ts';
import { SandboxError, type SandboxFailure } from './sandbox/failure.ts';
import { workerScript } from './sandbox/script.ts';

export type Task = { runtime: 'lifecycle' } | { runtime: 'handler'; exercise: string };

interface CheckRequest {
  kind: 'check';
  /** Identifies the check in its progress messages. */
  run: number;
  task: Task;
  source: string;
  runner: string;
  frame: MessagePort;
}

export type Request = CheckRequest | { kind: 'stop' } | { kind: 'ping' };

export interface ProgressMessage {
  run: number;
  progress: unknown;
}

export type Outcome<Report> = { kind: 'report'; report: Report } | { kind: 'failure'; failure: SandboxFailure } | { kind: 'cancelled' };

const PROGRESS_INTERVAL_MS = 100;

async function search({ run, task, source, runner, frame }: CheckRequest, signal: AbortSignal): Promise<unknown> {
  const sandbox = new SandboxConnection(frame, signal);
  await sandbox.start(workerScript(source, task.runtime, runner));
  const check = task.runtime === 'handler' ? new HandlerCodeCheck(task.exercise) : new LifecycleCodeCheck();
  const encoder = new TextEncoder();
  let progressDue = 0;
  try {
    for (let batch = check.next_batch(); batch !== undefined; batch = check.next_batch()) {
      if (batch) check.receive(encoder.encode(await sandbox.run(batch)));
      else await pause();
      signal.throwIfAborted();
      if (performance.now() < progressDue) continue;
      postMessage({ run, progress: check.progress() } satisfies ProgressMessage);
      progressDue = performance.now() + PROGRESS_INTERVAL_MS;
    }
    return check.report();
  } finally {
    check.free();
  }
}

let running: AbortController | undefined;

async function handle(request: Request): Promise<Outcome<unknown> | undefined> {
  if (request.kind === 'ping') return undefined;
  running?.abort();
  if (request.kind === 'stop') return undefined;
  const controller = new AbortController();
  running = controller;
  try {
    return { kind: 'report', report: await search(request, controller.signal) };
  } catch (error) {
    if (error instanceof SandboxError) return { kind: 'failure', failure: error.failure };
    if (controller.signal.aborted) return { kind: 'cancelled' };
    throw error;
  } finally {
    controller.abort();
  }
}

answering<Request & { id: number }>(init({ module_or_path: wasm() }), handle);
