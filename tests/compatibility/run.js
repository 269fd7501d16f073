// Starts the compatibility guard or its tests through Vite, because Node.js 20 cannot load TypeScript.
import { fileURLToPath } from 'node:url';
import { runnerImport } from 'vite';

const entry = process.argv[2] === 'test' ? 'guard.test.ts' : 'guard.ts';
await runnerImport(fileURLToPath(new URL(entry, import.meta.url)));
