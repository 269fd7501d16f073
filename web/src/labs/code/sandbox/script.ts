// Assembles the script of the sandbox's worker. The learner's code is part of its source, so nothing needs `eval`.
import { EXPORTED, GUARD, instrument } from './instrument.ts';
import type { RuntimeName } from './messages.ts';
import type { PythonFiles } from './python-files.ts';

/** The top-level functions that a runtime can ask for. */
const EXPORTS = ['receiveCycle', 'redrive', 'consume', 'bodyHash', 'handler', 'handleMessage'];

/** WebKit gives even a sandboxed worker the Cache API. This removes it, and nested workers, which would have it again. */
export const PRELUDE = 'for (let scope = this; scope; scope = scope.__proto__) { delete scope.caches; delete scope.Worker; }';

/** `runner` is the bundle of `runner.ts`. It goes last, so that stack traces have the editor's line numbers. */
export function workerScript(source: string, runtime: RuntimeName, runner: string): string {
  const declared = EXPORTS.map((name) => `${name}: typeof ${name} === 'function' ? ${name} : undefined`);
  // The inner function lets the source declare its own `module` or `exports`.
  const program = `(${GUARD}, ${EXPORTED}, module, exports) => (() => { 'use strict'; ${instrument(source)} return { ${declared} }; })()`;
  const lineCount = source.split(/\r\n|[\n\r\u2028\u2029]/).length;
  return `${PRELUDE} const __dlqProgram = ${program};\n(() => { ${runner}\nrunner.serve('${runtime}', __dlqProgram, ${lineCount}); })();`;
}

/** Turns one of Pyodide's modules into an expression for its main export. The frame starts only classic workers. */
function asExpression(module: Uint8Array): string {
  const body = new TextDecoder()
    .decode(module)
    .replaceAll('import.meta.url', "'memory://python/'")
    .replace(/export(?: default |\{)(\w+)[^;]*;/, 'return $1;');
  return `(() => { 'use strict'; ${body}\n})()`;
}

/** `runner` is the bundle of `python-runner.ts`. The learner's source arrives later, as data. */
export function pythonScript({ loader, glue }: PythonFiles, runner: string): string {
  const pyodide = `{ loadPyodide: ${asExpression(loader)}, createPyodideModule: ${asExpression(glue)} }`;
  return `${PRELUDE} (() => { ${runner}\nrunner.serve(${pyodide}); })();`;
}
