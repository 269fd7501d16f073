// Where a build finds the core: as files beside the page, or inside the one script.
import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { build, type Plugin } from 'vite';
import { target } from './target.ts';
import { translations } from './translations.ts';
import { tsconfig } from './tsconfig.ts';

/** The folder of the core's modules, each a `NAME.js` with its `NAME_bg.wasm`. */
export const bindings = `${target}/bindings`;

/** The sources `core:NAME` of the core's modules, and `core:FOLDER/NAME-worker` of its workers; `root` is the checkout. */
export function core(root: string, isCarried: boolean): Plugin {
  const source = (name: string): string | Promise<string> => {
    if (name.endsWith('.base64')) return packed(`${bindings}/${name.replace('.base64', '_bg.wasm')}`);
    if (name.endsWith('-worker')) return isCarried ? carriedWorker(root, name) : address(`/src/${name}.ts?worker&url`);
    return isCarried ? carried(name) : address(`bindings/${name}_bg.wasm?url`);
  };
  return {
    name: 'core',
    enforce: 'pre',
    // Node.js prints the source line of an uncaught error. In a minified engine, that line would include a wasm module's base64.
    config: (_, { mode }) => (mode === 'engine' ? { build: { minify: false } } : undefined),
    resolveId: (id) => (id.startsWith('core:') ? `\0${id}` : undefined),
    load: (id) => (id.startsWith('\0core:') ? source(id.slice('\0core:'.length)) : undefined),
  };
}

/** A module that gives the address of a file of the build. */
export const address = (file: string): string => `import url from '${file}'; export default () => url;`;

/** The wasm module whose bytes this module ID holds, if any. */
export const wasmName = (id: string): string | undefined => /core:(\w+)\.base64$/.exec(id)?.[1];

const packed = (file: string): string => `export default () => '${gzipSync(readFileSync(file), { level: 9 }).toString('base64')}';`;

const carried = (name: string): string =>
  `import { unpack } from '/src/core/unpack.ts'; import packed from 'core:${name}.base64'; export default () => unpack(packed());`;

/** The worker as one script in a string, to which the page prepends its wasm modules, so that a file has each only once. */
async function carriedWorker(root: string, name: string): Promise<string> {
  const modules: string[] = [];
  const prepended: Plugin = {
    name: 'prepended',
    enforce: 'pre',
    load(id) {
      const module = wasmName(id);
      if (module) modules.push(module);
      return module && `export default () => WASM_${module};`;
    },
  };
  const built = await build({
    configFile: false,
    root: `${root}/web`,
    tsconfig,
    logLevel: 'warn',
    plugins: [prepended, core(root, true), translations],
    resolve: { alias: { bindings: bindings } },
    // A classic script: a page opened from a disk may start no other.
    build: { write: false, rollupOptions: { input: `${root}/web/src/${name}.ts`, output: { format: 'iife' } } },
  });
  const code = [built].flat().flatMap((made) => ('output' in made ? made.output : [])).flatMap((file) => (file.type === 'chunk' ? [file.code] : []));
  if (code.length !== 1) throw new Error(`the worker is ${code.length} scripts, not one`);
  const imports = modules.sort().map((module) => `import ${module}_wasm from 'core:${module}.base64';`);
  const parts = modules.map((module) => `'const WASM_${module} = "', ${module}_wasm(), '";', `);
  return `${imports.join('')} const script = ${JSON.stringify(code[0])};
    let url;
    export default () => (url ??= URL.createObjectURL(new Blob([${parts.join('')}script], { type: 'text/javascript' })));`;
}
