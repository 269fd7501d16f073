// Records Ctrl+C while it is deferred. Only a main thread that is idle gets signals, so the command runs in a worker.
import { Worker, workerData } from 'node:worker_threads';

const IS_DEFERRED = 0;
const HAS_ARRIVED = 1;

/** The flags that the two threads share. */
const flags: Int32Array = workerData?.flags ?? new Int32Array(new SharedArrayBuffer(8));

/** Runs a script in a worker, with this process's arguments, and exits with its status. */
export function runInterruptibly(script: URL, onCrash: (error: unknown) => void): void {
  process.on('SIGINT', () => {
    if (Atomics.load(flags, IS_DEFERRED)) {
      Atomics.store(flags, HAS_ARRIVED, 1);
    } else {
      process.removeAllListeners('SIGINT');
      process.kill(process.pid, 'SIGINT');
    }
  });
  const worker = new Worker(script, { argv: process.argv.slice(2), workerData: { flags } });
  worker.on('error', onCrash);
  worker.on('exit', (status) => {
    process.exitCode ??= status;
  });
}

export function deferInterrupts(isDeferred: boolean): void {
  Atomics.store(flags, IS_DEFERRED, Number(isDeferred));
}

export function isInterrupted(): boolean {
  return Atomics.load(flags, HAS_ARRIVED) === 1;
}
