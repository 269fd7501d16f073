// The checkout's folder, with forward slashes on every platform, as Vite's module IDs and TypeScript's file names have them.
import { fileURLToPath } from 'node:url';

export const root = fileURLToPath(new URL('../..', import.meta.url))
  .replaceAll('\\', '/')
  .replace(/\/$/, '');
