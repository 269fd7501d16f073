/** @typedef {{ names: RegExp, get(name: string): object }} Modules Simulated modules, which replace installed ones. */
/** @typedef {{ modules?: Modules, neighbors?: Neighbors }} Imports With `neighbors`, each load also reloads the learner's other files. */

/**
 * Runs a script and returns its lifecycle functions, whether it exports them or only declares them.
 * @param {string} filename An absolute path.
 * @param {(body: unknown) => string} bodyHash The global that the script may use or shadow.
 * @returns {Promise<Record<string, Function | undefined>>}
 */
export async function loadFunctions(filename, bodyHash) {
  const bytes = (await import('node:fs')).readFileSync(filename);
  const text = new TextDecoder({ fffe: 'utf-16le', feff: 'utf-16be' }[bytes.toString('hex', 0, 2)] ?? 'utf-8').decode(bytes);
  if (text.slice(0, 2).includes('\0')) throw new Error(`${filename} is UTF-16 without a byte order mark. Save it as UTF-8.`);
  Object.assign(globalThis, { bodyHash });
  return (await compileModule(filename, text))();
}

/**
 * Removes TypeScript's types. Every line keeps its number.
 * @param {string} filename
 * @param {string} text
 * @param {typeof import('node:module')} nodeModule
 */
function stripTypes(filename, text, { stripTypeScriptTypes }) {
  const { emitWarning } = process;
  try {
    if (!stripTypeScriptTypes) throw new Error('TypeScript needs Node.js 22.13 or later');
    // Node.js would warn that the function is experimental.
    process.emitWarning = () => {};
    return stripTypeScriptTypes(text);
  } catch (error) {
    const [, line = ''] = /^.*:(\d+)\n/.exec(error.stack) ?? [];
    throw Object.assign(new SyntaxError(error.message), { stack: `${filename}:${line}` });
  } finally {
    process.emitWarning = emitWarning;
  }
}

/**
 * Compiles a file that may have types, whatever its extension.
 * @param {string} filename An absolute path.
 * @param {string} text
 * @param {Imports & { seemsTyped?: boolean }} options `seemsTyped` decides whose syntax error is reported.
 */
async function compileModule(filename, text, { seemsTyped = false, ...imports } = {}) {
  const strip = async () => stripTypes(filename, text, await import('node:module'));
  if (/\.[cm]?ts$/i.test(filename)) return compileJavaScript(filename, await strip(), imports);
  try {
    return await compileJavaScript(filename, text, imports);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    const stripped = await strip().catch((cause) => Promise.reject(seemsTyped ? cause : error));
    return compileJavaScript(filename, stripped, imports);
  }
}

/**
 * The variables that an import's clause declares, each with the name that it takes from the module.
 * @param {string} clause
 */
function bindingsOf(clause) {
  const [outside, inside = ''] = clause.split('{');
  const whole = (outside.match(/[\w$]+(?=\s*(?:,|$))/g) ?? []).map((local) => [local, 'default']);
  const members = (inside.match(/[\w$]+(?:\s+as\s+[\w$]+)?/g) ?? []).map((entry) => entry.split(/\s+as\s+/));
  return [...whole, ...members.map(([name, local = name]) => [local, name])];
}

/**
 * Compiles a script, a CommonJS module or an ES module to a function that evaluates it again and returns its functions.
 * Node.js evaluates an ES module only once and hides what it does not export, so the module syntax is rewritten.
 * @param {string} filename An absolute path.
 * @param {string} text
 * @param {Imports} imports
 * @returns {Promise<() => Record<string, Function | undefined>>} With `neighbors`, that function is asynchronous.
 */
async function compileJavaScript(filename, text, { modules, neighbors }) {
  const [vm, { createRequire, isBuiltin }, { pathToFileURL }, { dirname }] = await Promise.all([
    import('node:vm'),
    import('node:module'),
    import('node:url'),
    import('node:path'),
  ]);
  const require = createRequire(filename);
  const url = pathToFileURL(filename).href;
  const { source, links } = rewriteModule(text);
  // Compiled alone first, so that an unclosed block is reported at a line of the file.
  vm.compileFunction(`'use strict';${source}`, [], { filename });

  const module = { exports: {} };
  const meta = { url, filename, dirname: dirname(filename) };
  const scope = { require, __filename: filename, __dirname: meta.dirname, __dlqMeta: meta };
  const reexports = {};
  const simulatedImports = [];
  const reloaded = [];
  const liveScope = {};
  for (const { keyword, clause, specifier, attributes, line } of links) {
    if (modules?.names.test(specifier)) {
      const bindings = bindingsOf(clause);
      for (const [local] of bindings) scope[local] = undefined;
      const bindAll = () => {
        const simulated = modules.get(specifier);
        for (const [local, name] of bindings) scope[local] = name === 'default' ? simulated : simulated[name];
      };
      // The runtime can refuse an import only while the code runs, and finds its line in the stack.
      simulatedImports.push(vm.compileFunction('bindAll();', [], { filename, lineOffset: line - 1, contextExtensions: [{ bindAll }] }));
      continue;
    }
    const fail = (error) => {
      const failure = new Error(`Cannot import ${specifier}: ${String(error).split('\n')[0]}`);
      throw Object.assign(failure, { stack: `${filename}:${line}` });
    };
    try {
      const resolved = isBuiltin(specifier) ? specifier : pathToFileURL(require.resolve(specifier)).href;
      const locals = keyword === 'import' ? (clause.match(/[\w$]+(?=\s*(?:[,}]|$))/g) ?? []) : [];
      const link = `${keyword} ${clause && `${clause} from`} ${JSON.stringify(resolved)} ${attributes}; export { ${locals} };`;
      if (neighbors?.locate(specifier, filename)) {
        await neighbors.prepareImport(specifier, filename);
        reloaded.push({ keyword, link, fail });
        for (const local of locals) Object.defineProperty(liveScope, local, { get: () => neighbors.namespace(link)[local] });
      } else {
        Object.assign(keyword === 'import' ? scope : reexports, await import(`data:text/javascript,${encodeURIComponent(link)}`));
      }
    } catch (error) {
      fail(error);
    }
  }

  const names = ['receiveCycle', 'redrive', 'consume', 'bodyHash', 'handler', 'handleMessage'];
  const members = names.map((name) => `${name}: typeof ${name} === 'function' ? ${name} : undefined`);
  // The inner function lets the source declare its own `require` or `module`.
  const body = `return function () { 'use strict';${source}\n;return { ${members} }; };`;
  const contextExtensions = reloaded.length > 0 ? [liveScope] : [];
  const bind = vm.compileFunction(body, ['module', 'exports', '__dlqExports', ...Object.keys(scope)], { filename, contextExtensions });
  const evaluate = () => {
    for (const runImport of simulatedImports) runImport();
    const getters = {};
    module.exports = {};
    const declared = bind(module, module.exports, getters, ...Object.values(scope))();
    const exported = Object.fromEntries(Object.entries(getters).map(([name, get]) => [name, get()]));
    const main = exported.default ?? module.exports?.default ?? module.exports;
    const functions = { ...declared, ...reexports, ...module.exports, ...main, ...exported };
    return { ...functions, handler: functions.handler ?? (typeof main === 'function' ? main : undefined) };
  };
  if (!neighbors) return evaluate;
  await neighbors.prepare(filename, text);
  return async () => {
    for (const { keyword, link, fail } of reloaded) {
      await neighbors.run(link).catch(fail);
      if (keyword === 'export') Object.assign(reexports, neighbors.namespace(link));
    }
    return evaluate();
  };
}

/**
 * Replaces `import` and `export` with plain statements. Every line keeps its number.
 * @param {string} text
 */
function rewriteModule(text) {
  const syntax = [
    // Comments and strings are matched only to be skipped.
    /\/\*[\s\S]*?\*\/|\/\/.*|`(?:\\[\s\S]|[^`\\])*`|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'/,
    /(?<keyword>import|export)\b\s*(?:(?<clause>(?:[\w$]+\s*,\s*)?(?:\{[^{}]*\}|\*(?:\s*as\s+[\w$]+)?|[\w$]+))\s*from\s*)?['"](?<specifier>[^'"\n]+)['"](?<attributes>\s*with\s*\{[^}]*\})?/,
    /export\s*\{(?<list>[^{}]*)\}/,
    /export\s+default\s+(?=(?:async\s+)?function\s+(?<named>[\w$]+))/,
    /(?<anonymous>export\s+default)\b/,
    /(?<declaration>export)\s+(?=(?:async|class|const|function|let|var)\b)/,
    /(?<meta>import\.meta)\b/,
  ];
  const pattern = new RegExp(syntax.map(({ source }, index) => (index > 0 ? `(?<![\\w$.])${source}` : source)).join('|'), 'g');
  const withoutComments = (code = '') => code.replace(/\/\*[\s\S]*?\*\/|\/\/.*/g, '').trim();
  const expose = (local, name = local) => `;__dlqExports.${name} = () => ${local};`;
  const links = [];
  const source = text.replace(/^#!/, '//').replace(pattern, (match, ...rest) => {
    const [offset, , { keyword, clause, specifier, attributes = '', list, named, anonymous, declaration, meta }] = rest.slice(-3);
    const lineEnds = match.replace(/[^\r\n]/g, '');
    if (keyword) {
      links.push({ keyword, clause: withoutComments(clause), specifier, attributes, line: text.slice(0, offset).split('\n').length });
    }
    if (keyword || declaration) return `;${lineEnds}`;
    if (list !== undefined) {
      const entries = withoutComments(list).match(/[\w$]+(?:\s+as\s+[\w$]+)?/g) ?? [];
      return entries.map((entry) => expose(...entry.split(/\s+as\s+/))).join('') + lineEnds;
    }
    if (named) return expose(named, 'default') + lineEnds;
    if (anonymous) return `${expose('__dlqDefault', 'default')}const __dlqDefault =${lineEnds}`;
    return meta ? '__dlqMeta' : match;
  });
  return { source, links };
}
