// Bundles the code lab's runner as a string, because the sandbox cannot fetch a script.
import { build, type Plugin, type Rolldown } from 'vite';

const ID = 'virtual:sandbox-runner';

export const sandboxRunner = (root: string): Plugin => ({
  name: 'sandbox-runner',
  resolveId: (id) => (id === ID ? `\0${ID}` : undefined),
  async load(id) {
    if (id !== `\0${ID}`) return undefined;
    const entry = `${root}/web/src/labs/code/sandbox/runner.ts`;
    const [{ output }] = (await build({
      configFile: false,
      root,
      logLevel: 'warn',
      build: { write: false, lib: { entry, name: 'runner', formats: ['iife'] } },
    })) as [Rolldown.RolldownOutput];
    const [{ code, moduleIds }] = output;
    for (const file of moduleIds) if (!file.startsWith('\0')) this.addWatchFile(file);
    return `export default ${JSON.stringify(code)};`;
  },
});
