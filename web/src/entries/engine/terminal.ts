#!/usr/bin/env node
// The `dlq-lab` executable of the npm package.
import { isMainThread } from 'node:worker_threads';
import { runInterruptibly } from './node/interrupt.ts';

function reportCrash(error: unknown): void {
  // Node.js would exit with 1, which scripts read as "there are findings".
  process.exitCode = 2;
  process.stderr.write(`dlq-lab: crashed: ${error}\n`);
}

if (isMainThread) {
  runInterruptibly(new URL(import.meta.url), reportCrash);
} else {
  // Only the worker loads the WebAssembly, which is large.
  const { runCommand } = await import('./node/run-command.ts');
  await runCommand(process.argv.slice(2));
}
