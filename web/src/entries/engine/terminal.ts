#!/usr/bin/env node
// The `dlq-lab` executable of the npm package.
import source from 'core:command';
import initCommand, { command } from 'bindings/command.js';
import { compile } from '../../core/core.ts';
import { NodeHost } from './node/host.ts';

const host = new NodeHost();
try {
  await compile(initCommand, source);
  process.exitCode = command(process.argv.slice(2), host, import.meta.env['VITE_COMMIT'] ?? '');
} catch (error) {
  // Node.js would exit with 1, which scripts read as "there are findings".
  process.exitCode = 2;
  host.progress();
  process.stderr.write(`dlq-lab: crashed: ${error}\n`);
}
