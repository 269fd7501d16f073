// Puts the chunks of one build together into scripts.
//
// Every form and lab file registers its chunks, as CommonJS functions, in one table per build. A page therefore has one copy of Lit,
// of each element and of each wasm module, in whatever combination and order the files load.
import { createHash } from 'node:crypto';
import type { Rolldown } from 'vite';
import type { Form, LabFile } from '../src/core/form.ts';
import type { EmbeddableLab } from '../src/site/structure.ts';
import { elementsOf, embeddableManifests } from './manifests.ts';

type Chunk = Rolldown.OutputChunk;

export const digest = (text: string | Buffer, algorithm: 'sha256' | 'sha384'): string =>
  `${algorithm}-${createHash(algorithm).update(text).digest('base64')}`;

const contains = ({ moduleIds, facadeModuleId }: Chunk, file: string): boolean =>
  [facadeModuleId, ...moduleIds].some((id) => id?.endsWith(`/web/src/${file}`));

/** The files that can import any lab. Their dynamic imports are followed only for the labs of a form. */
const REGISTRIES = [
  'site/teach.ts',
  'entries/element/dlq-lab.ts',
  'site/verifiers.ts',
  'labs/patterns/index.ts',
  'teach/code-grading/grading-element.ts',
];

/** The lab with which each folder ships, including the folders that have no manifest. */
const SHIPS_WITH = Object.entries({
  'teach/code-grading': 'code',
  'site/teach': 'class',
  'teach/gradebook': 'class',
  'teach/authoring': 'class',
  'labs/patterns': 'pattern-exercises',
  ...Object.fromEntries(embeddableManifests().map(({ folder, id }) => [folder, id])),
});

export class Chunks {
  readonly #all: Map<string, Chunk>;
  /** An expression for the page's table of this build. */
  readonly #table: string;

  constructor(chunks: Chunk[]) {
    this.#all = new Map(chunks.map((chunk) => [chunk.fileName, chunk]));
    const build = digest(chunks.map(({ code }) => code).join(), 'sha256').slice(7, 19);
    this.#table = `(globalThis[Symbol.for('dlq-lab ${build}')] ??= { chunks: {}, loaded: {} })`;
  }

  get(name: string): Chunk {
    return this.#all.get(name) as Chunk;
  }

  /** The chunk that an import of a file of `web/src` loads. */
  of(file: string): string {
    const chunks = [...this.#all.values()];
    const found =
      chunks.find(({ facadeModuleId }) => facadeModuleId?.endsWith(`/web/src/${file}`)) ?? chunks.find((chunk) => contains(chunk, file));
    if (!found) throw new Error(`web/src/${file} is in no chunk`);
    return found.fileName;
  }

  /** Every chunk that these files and labs can come to need. */
  neededBy(files: string[], included: EmbeddableLab[]): string[] {
    const roots = [...files, ...included.flatMap(elementsOf)];
    if (included.includes('pattern-exercises'))
      roots.push('labs/patterns/patterns-element.ts', 'labs/patterns/handler-listing/handler-listing.ts');
    const needed = new Set(roots.map((file) => this.of(file)));
    for (const name of needed) {
      const chunk = this.get(name);
      const isRegistry = REGISTRIES.some((file) => contains(chunk, file));
      const isWanted = (other: string) => {
        const { facadeModuleId, moduleIds } = this.get(other);
        const [, lab] = SHIPS_WITH.find(([folder]) => (facadeModuleId ?? moduleIds.at(-1))?.includes(`/web/src/${folder}/`)) ?? [];
        return !isRegistry || !lab || included.some((name) => name === lab);
      };
      for (const other of [...chunk.imports, ...chunk.dynamicImports.filter(isWanted)]) needed.add(other);
    }
    return [...needed];
  }

  /** A script, valid as a classic one and as a module, that registers these chunks. `code` replaces theirs. */
  register(names: string[], code: Record<string, string> = {}): string {
    const functions = names.map((name) => `'${name}'(require, exports, FORM) {\n${code[name] ?? this.get(name).code}\n}`);
    return `'use strict';\nObject.assign(${this.#table}.chunks, {\n${functions.join(',\n')}\n});\n`;
  }

  /** A script that runs these files in order, and leaves the exports of the last in `main`. */
  start(entries: string[], { files, ...form }: Omit<Form, 'url' | 'hasChunk'>, importsFiles = false): string {
    const file = (it: LabFile) => (importsFiles ? `{ ...${JSON.stringify(it)}, load: () => import('./${it.path}') }` : JSON.stringify(it));
    const byLab = Object.entries(files).map(([lab, needed]) => `'${lab}': [${needed.map(file)}]`);
    return `const table = ${this.#table};
const form = { ...${JSON.stringify(form)}, files: { ${byLab} }, url: import.meta.url, hasChunk: (name) => name in table.chunks };
function run(path) {
  const name = path.replace('./', '');
  if (!table.loaded[name]) table.chunks[name](run, (table.loaded[name] = {}), form);
  return table.loaded[name];
}
const main = ${JSON.stringify(entries.map((entry) => this.of(entry)))}.map(run).at(-1);
`;
  }
}
