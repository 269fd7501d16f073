/**
 * Runs a script and returns its lifecycle functions, whether it exports them or only declares them.
 * @param {string} filename An absolute path.
 * @param {(body: unknown) => string} bodyHash The global that the script may use or shadow.
 * @returns {Promise<Record<string, Function | undefined>>}
 */
export async function loadFunctions(filename, bodyHash) {
  const [fs, vm, { createRequire }] = await Promise.all([import('node:fs'), import('node:vm'), import('node:module')]);
  const exportSyntax = /^export\s*(?:default\s*)?\{[\w\s,]*\};?|^export\s+(?=async|class|const|function|let|var)/gm;
  const text = new TextDecoder().decode(fs.readFileSync(filename)).replace(/^#!.*/, '');
  const source = `'use strict';${text.replace(exportSyntax, (match) => match.replace(/./g, ' '))}`;
  // Compiled alone first, so that an unclosed block is reported at a line of the file.
  vm.compileFunction(source, [], { filename });
  const names = ['receiveCycle', 'redrive', 'consume', 'bodyHash'];
  const members = names.map((name) => `${name}: typeof ${name} === 'function' ? ${name} : undefined`);
  const run = vm.compileFunction(`${source}\n;return { ${members} };`, ['module', 'exports', 'require'], { filename });
  const module = { exports: {} };
  Object.assign(globalThis, { bodyHash });
  return { ...run(module, module.exports, createRequire(filename)), ...module.exports };
}
