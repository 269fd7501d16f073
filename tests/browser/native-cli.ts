// Runs the native `dlq-lab` that the native tests built.
import { spawnSync } from 'node:child_process';
import { target } from '../../web/build/target.ts';

const program = `${target}/debug/dlq-lab`;

export function nativeCli(args: string[], options: { input?: string | Uint8Array; cwd?: string; env?: NodeJS.ProcessEnv } = {}) {
  const result = spawnSync(program, args, { ...options, encoding: 'utf8', maxBuffer: 1 << 28 });
  if (result.error) throw new Error(`${result.error.message}. Run \`cargo build --package dlq-lab\`.`);
  return result;
}
