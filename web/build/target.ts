// Cargo's target directory, where the wasm modules and other intermediate files are built.
import { resolve } from 'node:path';
import { root } from './root.ts';

/** With forward slashes, as Vite's module IDs have them. */
export const target = resolve(root, process.env['CARGO_TARGET_DIR'] || 'target').replaceAll('\\', '/');
