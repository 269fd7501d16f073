// Reads the npm package's declarations, and compares two versions of them by exported entry point.
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import ts from 'typescript';
import { writeDeclarations } from '../../web/build/package.ts';
import { type Direction, TypeComparison } from './type-comparison.ts';

/** The text of `package.json` and of each declaration file, by path in the package. */
export type PackageFiles = Record<string, string>;

interface Manifest {
  exports: Record<string, string | { types?: string }>;
  bin?: Record<string, string>;
}

/** Exports that programs use in one direction only, so that the element can gain events and attribute values. */
const ONE_WAY: Record<string, Direction[]> = {
  LabEvents: ['read'],
  $global: ['read'],
  LabAttributes: ['write'],
  $react: ['write'],
  $vue: ['write'],
};

export function readPackage(root: string): PackageFiles {
  const { exports, bin }: Manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const files: PackageFiles = { 'package.json': JSON.stringify({ exports, bin }) };
  const folder = mkdtempSync(join(tmpdir(), 'dlq-lab-types-'));
  try {
    writeDeclarations(root, folder);
    const printer = ts.createPrinter({ removeComments: true });
    for (const file of readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.d.ts'))) {
      const source = ts.createSourceFile(file, readFileSync(join(folder, file), 'utf8'), ts.ScriptTarget.Latest);
      files[file] = printer.printFile(source).replaceAll(/\n */g, ' ');
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
  return files;
}

/** Inside the checkout, so that `react` resolves. Nothing is written there. */
const VIRTUAL = join(process.cwd(), 'compared-packages');
const libraries = new Map<string, ts.SourceFile | undefined>();

function compile(versions: Record<string, PackageFiles>): ts.Program {
  // Vue is not installed, and only the props that the package passes to it matter.
  const texts = new Map([[join(VIRTUAL, 'vue.d.ts'), "declare module 'vue' { interface DefineComponent<Props> { props: Props } }"]]);
  for (const [version, files] of Object.entries(versions)) {
    for (const [file, text] of Object.entries(files).filter(([name]) => name.endsWith('.d.ts'))) {
      // The two versions' augmentations would merge. As namespaces they are compared like other exports.
      texts.set(
        join(VIRTUAL, version, file),
        text.replaceAll(/declare (?:(global)|module ['"](\w+)['"])/g, 'export declare namespace $$$1$2'),
      );
    }
  }
  const options = { strict: true, types: [], target: ts.ScriptTarget.ES2023, module: ts.ModuleKind.Preserve };
  const host = ts.createCompilerHost(options);
  return ts.createProgram([...texts.keys()], options, {
    ...host,
    directoryExists: (path) => path.startsWith(VIRTUAL) || ts.sys.directoryExists(path),
    fileExists: (path) => texts.has(path) || host.fileExists(path),
    getSourceFile(path, target) {
      const text = texts.get(path);
      if (text !== undefined) return ts.createSourceFile(path, text, target);
      if (!libraries.has(path)) libraries.set(path, host.getSourceFile(path, target));
      return libraries.get(path);
    },
  });
}

/** A changed property is reachable along many paths; keeps the shortest for each entry point. */
function shortestPaths(breaks: string[]): string[] {
  const longestFirst = breaks.toSorted((a, b) => b.length - a.length);
  return [...new Map(longestFirst.map((line) => [line.replace(/ [^:]*\./, ' .'), line])).values()].sort();
}

export function packageBreaks(released: PackageFiles, current: PackageFiles): string[] {
  const program = compile({ released, current });
  const checker = program.getTypeChecker();
  const isOwn = (node: ts.Node) => node.getSourceFile().fileName.startsWith(VIRTUAL);
  const comparison = new TypeComparison(checker, isOwn);
  // An unresolved type is `any` and would hide breaks.
  const breaks = program
    .getSourceFiles()
    .filter(isOwn)
    .flatMap((file) => program.getSemanticDiagnostics(file))
    .map(({ file, messageText }) => `${file?.fileName.slice(VIRTUAL.length + 1)}: ${ts.flattenDiagnosticMessageText(messageText, ' ')}`);
  const resolve = (symbol: ts.Symbol) => (symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol);
  const valueType = (module: ts.Symbol, name: string) => {
    const value = checker.getPropertyOfType(checker.getTypeOfSymbol(module), name);
    return value && !value.declarations?.some(ts.isTypeOnlyImportOrExportDeclaration) ? checker.getTypeOfSymbol(value) : undefined;
  };

  function compareExports(path: string, before: ts.Symbol, after: ts.Symbol, inherited: Direction[]): void {
    const exports = checker.getExportsOfModule(after);
    for (const symbol of checker.getExportsOfModule(before)) {
      const { name } = symbol;
      const match = exports.find((other) => other.name === name);
      const [oldValue, newValue] = [valueType(before, name), valueType(after, name)];
      const report = (found: string[]) => breaks.push(...found.map((what) => `${path} ${name}${what}`));
      if (!match || (oldValue && !newValue)) {
        report([': removed']);
        continue;
      }
      const [old, now] = [resolve(symbol), resolve(match)];
      const directions = ONE_WAY[name] ?? inherited;
      if (oldValue && newValue) report(comparison.breaks(oldValue, newValue, 'read'));
      if (old.flags & ts.SymbolFlags.Module) compareExports(`${path} ${name}`, old, now, directions);
      if (old.flags & ts.SymbolFlags.Type) {
        report(
          directions.flatMap((direction) =>
            comparison.breaks(checker.getDeclaredTypeOfSymbol(old), checker.getDeclaredTypeOfSymbol(now), direction),
          ),
        );
      }
    }
  }

  const manifest = (files: PackageFiles): Manifest => JSON.parse(files['package.json'] ?? '');
  const [before, after] = [manifest(released), manifest(current)];
  const moduleOf = (version: string, entry: Manifest['exports'][string] | undefined) => {
    const source = typeof entry === 'object' && entry.types ? program.getSourceFile(join(VIRTUAL, version, entry.types)) : undefined;
    return source && checker.getSymbolAtLocation(source);
  };
  for (const [entry, target] of Object.entries(before.exports)) {
    const [old, now] = [moduleOf('released', target), moduleOf('current', after.exports[entry])];
    const path = `dlq-lab${entry.slice(1)}`;
    if (old && now) compareExports(path, old, now, ['read', 'write']);
    else if (old || !after.exports[entry]) breaks.push(`${path}: entry point removed`);
  }
  for (const name of Object.keys(before.bin ?? {})) if (!after.bin?.[name]) breaks.push(`bin ${name}: removed`);
  return shortestPaths(breaks);
}
