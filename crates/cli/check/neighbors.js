// Gives each load of a handler its own copy of the learner's other files. Installed packages are never reloaded.
// Node.js's own loader evaluates a module only once, so these files run through `node:vm`. The CLI prepends the loader (stripTypes).
import fs from 'node:fs';
import nodeModule from 'node:module';
import nodePath from 'node:path';
import nodeUrl from 'node:url';
import vm from 'node:vm';

/** @typedef {{ text: string, isModule: boolean, runCommonJs?: Function }} Source */

const COMMON_JS_NAMES = ['exports', 'require', 'module', '__filename', '__dirname'];
/** A `require` or `import()` of a literal name. A match only says what to prepare, so a wrong one is harmless. */
const LAZY_IMPORT = /\b(require|import)\s*\(\s*['"`]([^'"`\n]+)['"`]/g;
/** Kept, because the handler runtime takes an error from the global class for one that the code threw on purpose. */
const LoadError = TypeError;

/** @param {Record<string, unknown>} members */
function moduleOf(members) {
  const module = new vm.SyntheticModule(Object.keys(members), () => {
    for (const [name, value] of Object.entries(members)) module.setExport(name, value);
  });
  return module;
}

/** The ES module for the exports of a CommonJS one. @param {object} exports */
const moduleOfExports = (exports) => moduleOf({ ...exports, default: exports });

/** @template T @param {Map<string, T>} map @param {string} key @param {() => T} create @returns {T} */
function cached(map, key, create) {
  if (!map.has(key)) map.set(key, create());
  return map.get(key);
}

/** The learner's other files, which are read once. It takes over every `require` of them. */
export class Neighbors {
  /** @type {Map<string, Source>} */
  sources = new Map();
  /** @type {Map<string, string | undefined>} */
  locations = new Map();
  /** The installed ES modules, by importer and specifier. @type {Map<string, Promise<vm.Module>>} */
  installed = new Map();
  /** The ES modules that something loads with `require`, which cannot wait for them to be linked. @type {Set<string>} */
  required = new Set();
  prepared = new Set();
  /** The copy whose code is running. @type {Copy | undefined} */
  current;

  /** @param {string} main The handler's file. @param {Modules} simulated */
  constructor(main, simulated) {
    this.main = main;
    this.directory = fs.realpathSync(nodePath.dirname(main));
    this.simulated = simulated;
    const { _load: load } = nodeModule;
    nodeModule._load = (name, parent, ...rest) => {
      const file = this.current && parent?.filename && this.locate(name, parent.filename);
      return file ? this.current.require(file) : load(name, parent, ...rest);
    };
  }

  /** The learner's file that a specifier names, if it names one. @param {string} specifier @param {string} importer */
  locate(specifier, importer) {
    return cached(this.locations, `${importer}\0${specifier}`, () => {
      if (nodeModule.isBuiltin(specifier) || this.simulated.names.test(specifier)) return undefined;
      const isUrl = /^(file:|\..*[?#%])/.test(specifier);
      const name = isUrl ? nodeUrl.fileURLToPath(new URL(specifier, nodeUrl.pathToFileURL(importer))) : specifier;
      try {
        const file = nodeModule.createRequire(importer).resolve(name);
        const isInstalled = nodePath.relative(this.directory, file).split(nodePath.sep).includes('node_modules');
        return isInstalled || file.endsWith('.node') ? undefined : file;
      } catch {
        // Node.js's own loader then reports it, or finds a package that only `import` can load.
        return undefined;
      }
    });
  }

  /** @param {string} file */
  source(file) {
    return cached(this.sources, file, () => {
      const saved = new TextDecoder().decode(fs.readFileSync(file));
      if (file.endsWith('.json')) return { text: '', isModule: false, runCommonJs: (_, __, it) => (it.exports = JSON.parse(saved)) };
      const text = /\.[cm]?ts$/i.test(file) ? stripTypes(file, saved, nodeModule) : saved;
      if (/\.m[jt]s$/i.test(file)) return { text, isModule: true };
      try {
        return { text, isModule: false, runCommonJs: vm.compileFunction(text, COMMON_JS_NAMES, this.options(file)) };
      } catch (error) {
        if (/\.c[jt]s$/i.test(file)) throw error;
        return { text, isModule: true };
      }
    });
  }

  /** For compiling a file's code in either format. @param {string} filename */
  options(filename) {
    const url = nodeUrl.pathToFileURL(filename).href;
    const resolve = (name) => nodeUrl.pathToFileURL(nodeModule.createRequire(filename).resolve(name)).href;
    return {
      filename,
      identifier: filename,
      initializeImportMeta: (meta) => Object.assign(meta, { url, filename, dirname: nodePath.dirname(filename), resolve }),
      importModuleDynamically: (specifier) => this.current.import(this.current.resolve(specifier, filename)),
    };
  }

  /** @param {string} specifier @param {string} importer @param {object} [attributes] */
  importInstalled(specifier, importer, attributes = {}) {
    return cached(this.installed, `${importer}\0${specifier}`, async () => {
      if (nodeModule.isBuiltin(specifier)) return moduleOfExports(nodeModule.createRequire(importer)(specifier));
      const options = { filename: importer, importModuleDynamically: vm.constants.USE_MAIN_CONTEXT_DEFAULT_LOADER };
      const importThere = vm.compileFunction('return import(name, options)', ['name', 'options'], options);
      return moduleOf({ ...(await importThere(specifier, { with: attributes })) });
    });
  }

  /**
   * Loads the packages that a file imports, because a replay cannot wait for them. It runs none of the learner's code.
   * @param {string} importer @param {string} text @param {string[]} specifiers Those of its `import` statements.
   */
  async prepare(importer, text, specifiers = []) {
    for (const specifier of specifiers) await this.prepareImport(specifier, importer);
    for (const [, keyword, specifier] of text.matchAll(LAZY_IMPORT)) {
      try {
        const file = this.locate(specifier, importer);
        if (file || keyword === 'import') await this.prepareImport(specifier, importer);
        if (file && keyword === 'require' && this.source(file).isModule) this.required.add(file);
      } catch {
        // The error comes again if the code does load that file.
      }
    }
  }

  /** @param {string} specifier @param {string} importer */
  async prepareImport(specifier, importer) {
    const file = this.locate(specifier, importer);
    if (!file) {
      const attributes = specifier.endsWith('.json') ? { type: 'json' } : {};
      if (!this.simulated.names.test(specifier)) await this.importInstalled(specifier, importer, attributes);
    } else if (!this.prepared.has(file)) {
      this.prepared.add(file);
      const { text, isModule } = this.source(file);
      await this.prepare(file, text, isModule ? new vm.SourceTextModule(text).dependencySpecifiers : []);
    }
  }

  /** Starts a new copy, and returns the function that makes it the current one again. */
  async restart() {
    const copy = new Copy(this);
    this.current = copy;
    for (const file of this.required) await copy.link(copy.module(file));
    return () => {
      this.current = copy;
    };
  }

  /** Runs one of the handler's `import` statements in the current copy. @param {string} statement */
  async run(statement) {
    const module = new vm.SourceTextModule(statement, { identifier: this.main });
    this.current.namespaces.set(statement, (await this.current.import(module)).namespace);
  }

  /** What that statement exports in the current copy. @param {string} statement */
  namespace(statement) {
    return this.current.namespaces.get(statement);
  }
}

/** The learner's modules in one simulated process. */
class Copy {
  /** @type {Map<string, vm.Module>} */
  modules = new Map();
  /** @type {Map<string, { exports: unknown }>} */
  commonJs = new Map();
  /** @type {Map<string, object>} */
  namespaces = new Map();
  linking = Promise.resolve();

  /** @param {Neighbors} neighbors */
  constructor(neighbors) {
    this.neighbors = neighbors;
  }

  /** @param {string} specifier @param {string} importer */
  resolve(specifier, importer) {
    const { neighbors } = this;
    if (neighbors.simulated.names.test(specifier)) return moduleOfExports(neighbors.simulated.get(specifier));
    const file = neighbors.locate(specifier, importer);
    return file ? this.module(file) : neighbors.importInstalled(specifier, importer);
  }

  /** @param {string} file */
  module(file) {
    return cached(this.modules, file, () => {
      const { text, isModule } = this.neighbors.source(file);
      return isModule ? new vm.SourceTextModule(text, this.neighbors.options(file)) : moduleOfExports(this.require(file));
    });
  }

  /** Links one graph at a time, because two can share a module. @param {vm.Module} module */
  link(module) {
    const linker = (specifier, { identifier }) => this.resolve(specifier, identifier);
    const linked = this.linking.then(() => module.status === 'unlinked' && module.link(linker));
    this.linking = linked.catch(() => {});
    return linked;
  }

  /** @param {vm.Module | Promise<vm.Module>} found */
  async import(found) {
    const module = await found;
    await this.link(module);
    await module.evaluate();
    return module;
  }

  /** @param {string} file */
  require(file) {
    const { isModule, runCommonJs } = this.neighbors.source(file);
    if (isModule) return this.requireModule(file);
    if (!this.commonJs.has(file)) {
      const module = { exports: {}, id: file, filename: file, require: nodeModule.createRequire(file) };
      this.commonJs.set(file, module);
      runCommonJs.call(module.exports, module.exports, module.require, module, file, nodePath.dirname(file));
    }
    return this.commonJs.get(file).exports;
  }

  /** @param {string} file */
  requireModule(file) {
    const module = this.module(file);
    if (module.status === 'linked') module.evaluate().catch(() => {});
    if (module.status === 'errored') throw module.error;
    if (module.status !== 'evaluated') throw new LoadError(`${nodePath.basename(file)} is an ES module: load it with import`);
    return module.namespace;
  }
}
