// Packs the wasm modules of a single HTML file into one Zstandard archive.
//
// The modules share much code, which gzip, applied to each alone, cannot exploit.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { Chunks } from './chunks.ts';
import { bindings, wasmName } from './core.ts';

/** The file of `web/src` that reads the archive. */
export const archiveReader = 'core/archive.ts';

/** Like `chunks.register(names)`, but each wasm chunk reads its module from the archive. */
export async function registerArchived(chunks: Chunks, names: string[]): Promise<string> {
  const modules: { name: string; exported: string; bytes: Buffer }[] = [];
  for (const name of names.toSorted()) {
    const { moduleIds, exports } = chunks.get(name);
    const module = moduleIds.map(wasmName).find(Boolean);
    if (!module) continue;
    const [exported] = exports;
    if (!exported || exports.length > 1) throw new Error(`${name} must export only its wasm module`);
    modules.push({ name, exported, bytes: readFileSync(`${bindings}/${module}_bg.wasm`) });
  }
  // Largest first puts the tools, which share the most code, side by side.
  modules.sort((one, other) => other.bytes.length - one.bytes.length);
  const code: Record<string, string> = {};
  let start = 0;
  for (const { name, exported, bytes } of modules) {
    code[name] = `exports.${exported} = () => require('wasm-archive').read(${start}, ${start + bytes.length});`;
    start += bytes.length;
  }
  // The development server starts before this package is installed, and Vite would try to resolve an `import`.
  const zstd: typeof import('@bokuweb/zstd-wasm') = createRequire(import.meta.url)('@bokuweb/zstd-wasm');
  await zstd.init();
  // Level 20 has the first window that covers all the modules.
  const packed = Buffer.from(zstd.compress(Buffer.concat(modules.map(({ bytes }) => bytes)), 20)).toString('base64');
  code['wasm-archive'] = `exports.read = require('${chunks.of(archiveReader)}').openArchive('${packed}');`;
  return chunks.register([...new Set([...names, ...chunks.neededBy([archiveReader], []), 'wasm-archive'])], code);
}
