// Runs the `dlq-lab` command's WebAssembly on the Node.js host.
import source from 'core:command';
import initCommand, { command } from 'bindings/command.js';
import { compile } from '../../../core/core.ts';
import { NodeHost } from './host.ts';

export async function runCommand(args: string[]): Promise<void> {
  const host = new NodeHost();
  try {
    await compile(initCommand, source);
    process.exitCode = command(args, host, import.meta.env['VITE_COMMIT'] ?? '');
  } finally {
    host.progress();
  }
}
