// Gives the development server the wasm modules that `cargo xtask serve` compiles in place of the release modules.
import { existsSync, readFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import type { Plugin } from 'vite';
import { address } from './core.ts';
import { target } from './target.ts';

export const moduleFolder = `${target}/serve`;

export type Status = 'compiling' | 'failed' | 'ready';

type Row = [release: string, substitute: string, status: Status];

/** `crates/xtask/src/build/development.rs` writes this table. A module that it does not list is ready, under its own name. */
function rowOf(name: string): Row {
  const file = `${moduleFolder}/status.txt`;
  const rows = (existsSync(file) ? readFileSync(file, 'utf8') : '').split('\n').map((line) => line.split(' ') as Row);
  return rows.find((row) => row.includes(name)) ?? [name, name, 'ready'];
}

/** The status of a release module, or of its substitute. */
export const statusOf = (name: string): Status => rowOf(name)[2];

const pathOf = (release: string): string => `${moduleFolder}/${rowOf(release)[1]}`;

/** Vite watches a module's script only once it has loaded it. So a first compilation reloads no page, and a later one does. */
export const developmentModules = (): Plugin => ({
  name: 'development-modules',
  enforce: 'pre',
  resolveId(id) {
    if (id.startsWith('core:')) return `\0${id}`;
    const release = /^bindings\/(\w+)\.js$/.exec(id)?.[1];
    return release && `${pathOf(release)}.js`;
  },
  async load(id) {
    if (id.startsWith(`${moduleFolder}/`)) {
      // If a page that is ready imports a later module, only that import waits.
      while (statusOf(id.slice(moduleFolder.length + 1, -'.js'.length)) !== 'ready') await setTimeout(200);
    }
    if (!id.startsWith('\0core:')) return undefined;
    const name = id.slice('\0core:'.length);
    if (name.endsWith('-worker')) return address(`/src/${name}.ts?worker&url`);
    // An import of the file would fail while it does not exist.
    return `export default () => ${JSON.stringify(encodeURI(`/@fs/${pathOf(name).replace(/^\//, '')}_bg.wasm`))};`;
  },
});
