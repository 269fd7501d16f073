// Makes the npm package: the module, the engine without a page, their types, and what tools read about the element.
//
// A checkout is this package too, for who installs it from a git address: `web/package/prepare.js` then puts these files into it. So
// its package.json is that of both.
//
// The element's types are written by hand, because those of its class name a library that is inside the module. A test
// compares attributes, events and properties of class, manifest, types and docs/reference/element.md.
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { posix } from 'node:path';
import ts from 'typescript';
import { languages } from '../src/ui/text/language.ts';
import { embeddableManifests } from './manifests.ts';
import { writeDocs } from './package-docs.ts';

/** Completes `folder`, into which the scripts were built. */
export function writePackage(root: string, folder: string): void {
  writeFileSync(`${folder}/package.json`, manifest(root));
  for (const file of ['LICENSE-MIT', 'LICENSE-APACHE', 'LICENSE-WHATWG']) cpSync(`${root}/${file}`, `${folder}/${file}`);
  writeDocs(root, folder);
  writeDeclarations(root, folder);
}

/** A file of `web/package`, with every language filled in. */
export function readTemplate(root: string, file: string): string {
  const each = languages.map((language) => `'${language}'`).join(' | ');
  return readFileSync(`${root}/web/package/${file}`, 'utf8').replaceAll("'th' | 'en'", each);
}

/** Writes the package's type declarations and the element's manifest into `folder`. */
export function writeDeclarations(root: string, folder: string): void {
  const labs = embeddableManifests().map(({ id }) => `'${id}'`);
  for (const file of ['dlq-lab.d.ts', 'react.d.ts', 'vue.d.ts', 'custom-elements.json']) {
    const template = readTemplate(root, file);
    writeFileSync(`${folder}/${file}`, template.replaceAll("'{{labs}}'", labs.join(' | ')));
  }
  writeFileSync(`${folder}/react-client.d.ts`, ts.transpileDeclaration(readTemplate(root, 'react-client.ts'), {}).outputText);
  writeTypes(root, folder);
}

/** The checkout's own package.json, without what only the checkout needs. */
function manifest(root: string): string {
  const own = JSON.parse(readFileSync(`${root}/package.json`, 'utf8')) as Record<string, unknown>;
  for (const name of ['private', 'scripts', 'workspaces', 'devDependencies']) delete own[name];
  return `${JSON.stringify({ ...own, sideEffects: ['./dlq-lab.js', './labs/*.js'] }, undefined, 2)}\n`;
}

/** The types of the engine, as they stand in its own files: those that a program can come to, and no others. */
function writeTypes(root: string, folder: string): void {
  // These paths start at the package's `folder`. They have forward slashes on Windows too, as TypeScript reports them.
  const { dirname, join, relative } = posix;
  const written = new Map<string, string>();
  const { options } = ts.parseJsonConfigFileContent(ts.readConfigFile(`${root}/tsconfig.json`, ts.sys.readFile).config, ts.sys, root);
  const program = ts.createProgram([`${root}/web/src/entries/engine/headless.ts`, `${root}/web/src/entries/virtual.d.ts`], {
    ...options,
    noEmit: false,
    declaration: true,
    emitDeclarationOnly: true,
    stripInternal: true,
    outDir: '/engine',
    rootDir: `${root}/web/src`,
  });
  // In the package, the entry points and `core/` are directly in the engine's folder.
  const placed = (path: string) => path.replace(/^\/engine\/(entries\/engine|core)\//, '/engine/');
  program.emit(undefined, (path, text) => {
    const moved = (other: string) => relative(dirname(placed(path)), placed(join(dirname(path), other)));
    written.set(placed(path), text.replaceAll(/from '(\.\.?\/[\w./-]+)\.ts'/g, (_, other) => `from './${moved(other)}.js'`.replace('./../', '../')));
  });
  const wanted = ['/engine/headless.d.ts'];
  for (const path of wanted) {
    const text = written.get(path);
    if (text === undefined) throw new Error(`${path} has no types`);
    mkdirSync(`${folder}${dirname(path)}`, { recursive: true });
    writeFileSync(`${folder}${path}`, text);
    for (const [, other] of text.matchAll(/from '(\.[^']+)\.js'/g)) {
      const next = join(dirname(path), `${other}.d.ts`);
      if (!wanted.includes(next)) wanted.push(next);
    }
  }
}
