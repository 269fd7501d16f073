// Vite's development server with a target directory of its own, in which the release modules stand in for the unoptimized ones.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { target } from '../../web/build/target.ts';
import { test as base, expect, listen } from './elsewhere.ts';

export const root = fileURLToPath(new URL('../..', import.meta.url));

interface DevelopmentServer {
  origin: string;
  /** The folder of its wasm modules. */
  modules: string;
  /** Does what `cargo xtask serve` does. The other modules are ready. */
  setStatus(statuses: Record<string, 'compiling' | 'failed'>): void;
}

export const test = base.extend<{ server: DevelopmentServer }>({
  server: async ({ request }, use) => {
    const { server: placeholder, origin } = await listen({});
    await once(placeholder.close(), 'close');
    const { port } = new URL(origin);
    const folder = `${target}/tmp/development-${port}`;
    const modules = `${folder}/serve`;
    cpSync(`${target}/bindings`, modules, { recursive: true });
    // Tests run side by side, and by default Vite allows one server in a checkout.
    const options = ['--host', '127.0.0.1', '--port', port, '--strictPort', '--bypass-lock'];
    const vite = spawn('node', ['node_modules/vite/bin/vite.js', ...options], {
      cwd: root,
      // Some shells set NODE_ENV, which must change nothing.
      env: { ...process.env, NODE_ENV: 'production', CARGO_TARGET_DIR: folder },
      stdio: ['pipe', 'ignore', 'inherit'],
    });
    const setStatus: DevelopmentServer['setStatus'] = (statuses) => {
      const rows = Object.entries(statuses).map(([name, status]) => `${name} ${name} ${status}\n`);
      writeFileSync(`${modules}/status.draft`, rows.join(''));
      renameSync(`${modules}/status.draft`, `${modules}/status.txt`);
    };
    try {
      await expect(() => request.get(origin)).toPass({ timeout: 120_000 });
      await use({ origin, modules, setStatus });
    } finally {
      vite.kill();
      rmSync(folder, { recursive: true });
    }
  },
});
