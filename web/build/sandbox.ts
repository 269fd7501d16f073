// Bundles the code lab's runners as strings, because the sandbox cannot fetch a script.
import { build, type Plugin, type Rolldown } from 'vite';
import { pythonManifest } from './python.ts';
import { translations } from './translations.ts';
import { tsconfig } from './tsconfig.ts';

const JAVASCRIPT = 'virtual:sandbox-runner';
const PYTHON = 'virtual:sandbox-interpreter';

export const sandboxRunner = (root: string): Plugin => ({
  name: 'sandbox-runner',
  resolveId: (id) => ([JAVASCRIPT, PYTHON].includes(id) ? `\0${id}` : undefined),
  async load(id) {
    const isPython = id === `\0${PYTHON}`;
    if (!isPython && id !== `\0${JAVASCRIPT}`) return undefined;
    const entry = `${root}/web/src/labs/code/sandbox/${isPython ? 'python-runner' : 'runner'}.ts`;
    const [{ output }] = (await build({
      configFile: false,
      root,
      tsconfig,
      logLevel: 'warn',
      plugins: [translations],
      json: { stringify: false },
      build: { write: false, lib: { entry, name: 'runner', formats: ['iife'] } },
    })) as [Rolldown.RolldownOutput];
    const [{ code, moduleIds }] = output;
    for (const file of moduleIds) if (!file.startsWith('\0')) this.addWatchFile(file.replace('?raw', ''));
    if (!isPython) return `export default ${JSON.stringify(code)};`;
    return `export const runner = ${JSON.stringify(code)}; export const manifest = ${JSON.stringify(pythonManifest(root))};`;
  },
});
