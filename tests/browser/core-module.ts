// Loads a WebAssembly module of the core in Node.js, for tests without a browser.
import { readFileSync } from 'node:fs';
import { target } from '../../web/build/target.ts';

export async function coreModule(name: string) {
  const module = await import(`${target}/bindings/${name}.js`);
  module.initSync({ module: readFileSync(`${target}/bindings/${name}_bg.wasm`) });
  return module;
}
