// Cargo's target directory, where the wasm modules and other intermediate files are built.
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../..', import.meta.url));

/** With forward slashes, as Vite's module IDs have them. */
export const target = resolve(root, process.env['CARGO_TARGET_DIR'] || 'target').replaceAll('\\', '/');
