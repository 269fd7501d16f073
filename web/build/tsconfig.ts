// Every Vite build must name this file. Vite's own search reads the checkout's path as a pattern, so it finds none in a folder
// with square brackets, and then leaves the decorators uncompiled without a warning.
import { root } from './root.ts';

export const tsconfig = `${root}/tsconfig.json`;
