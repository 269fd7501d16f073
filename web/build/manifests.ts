// Reads the manifests of the labs, tools and exercise sets, and generates the registries from them.
//
// The page imports `manifests` too. A browser has no folders: it gets them as they were when the page was built.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import type { Plugin } from 'vite';
import type { Manifest } from '../src/core/manifest.ts';
import { type EmbeddableLab, embeddable, order } from '../src/site/structure.ts';
import { root } from './root.ts';

export const source = `${root}/web/src`;

/** A manifest and its folder in `web/src`. */
export type Located = Manifest & { folder: string };

function check({ kind, folder, element, wasm, verifier, headlessVerifier, exerciseFolder, storageKey }: Located): void {
  const fail = (problem: string) => {
    throw new Error(`web/src/${folder}/manifest.json: ${problem}. web/src/core/manifest.ts lists the fields.`);
  };
  if (!['lab', 'exercises', 'tool'].includes(kind) || !element) fail('it needs a kind and an element');
  if (kind === 'exercises' && !(verifier && storageKey)) fail('an exercise set needs a verifier and a storageKey');
  for (const path of [element, verifier, headlessVerifier, exerciseFolder, `../../../../crates/bindings/modules/${wasm}.rs`]) {
    if (path && !existsSync(`${source}/${folder}/${path}`)) fail(`${path} does not exist`);
  }
}

function read(): Record<EmbeddableLab, Located> {
  const files = readdirSync(source, { recursive: true, encoding: 'utf8' }).map((file) => file.replaceAll('\\', '/'));
  const found = files
    .filter((file) => file.endsWith('/manifest.json'))
    .map((file): Located => ({ ...JSON.parse(readFileSync(`${source}/${file}`, 'utf8')), folder: file.replace('/manifest.json', '') }));
  for (const manifest of found) {
    check(manifest);
    if (!embeddable.some((id) => id === manifest.id)) throw new Error(`Add '${manifest.id}' to web/src/site/structure.ts`);
  }
  const only = (id: EmbeddableLab) => {
    const [manifest, other] = found.filter((it) => it.id === id);
    if (!manifest || other) throw new Error(`Exactly one manifest.json in web/src must have the ID '${id}'`);
    return [id, manifest];
  };
  return Object.fromEntries(embeddable.map(only));
}

const located = read();

/** Of the labs that have a page on the site, in the course's order. */
export const locatedManifests = (): Located[] => order.map((id) => located[id]);

/** Of everything that the element's `lab` can name. */
export const embeddableManifests = (): Located[] => Object.values(located);

export const folderOf = (id: EmbeddableLab): string => located[id].folder;

/** The paths in `web/src` of a lab's element and of those that it embeds. */
export function elementsOf(id: string): string[] {
  const { folder, element, embeds = [] } = located[id as EmbeddableLab];
  return [...embeds.flatMap(elementsOf), `${folder}/${element}`];
}

/** The labs inside `dlq-lab.js`, `embed.html` and `dlq-lab.html`. */
export const inForms = order.filter((id) => located[id].isInSingleFile);

/** What the page needs of each manifest. */
export const manifests = Object.fromEntries(
  embeddableManifests().map(({ id, kind, storageKey, scorm }) => [id, { kind, storageKey, scorm }]),
) as Record<EmbeddableLab, Pick<Manifest, 'kind' | 'storageKey' | 'scorm'>>;

const inFolder = (folder: string, file: string | undefined): string[] => (file ? [`${folder}/${file}`] : []);

/** Each is a table by ID of functions that import these files. */
const REGISTRIES: Record<string, (manifest: Located) => string[]> = {
  'virtual:elements': ({ id }) => elementsOf(id),
  'virtual:verifiers': ({ folder, verifier }) => inFolder(folder, verifier),
  'virtual:headless-verifiers': ({ folder, verifier, headlessVerifier }) => inFolder(folder, headlessVerifier ?? verifier),
};

function registry(filesOf: (manifest: Located) => string[]): string {
  const entries = embeddableManifests().flatMap((manifest) => {
    const imports = filesOf(manifest).map((file) => `import('/src/${file}')`);
    return imports.length === 0 ? [] : `'${manifest.id}': () => ${imports.length > 1 ? `Promise.all([${imports}])` : imports}`;
  });
  return `export default { ${entries} };`;
}

export const registries: Plugin = {
  name: 'registries',
  enforce: 'pre',
  resolveId: (id) => (id in REGISTRIES ? `\0${id}` : undefined),
  load(id) {
    if (id.endsWith('/web/build/manifests.ts')) return `export const manifests = ${JSON.stringify(manifests)};`;
    const filesOf = id.startsWith('\0') && REGISTRIES[id.slice(1)];
    return filesOf ? registry(filesOf) : undefined;
  },
  // Using one export of a lab's index must not load the modules of all the others.
  transform: (_, id) => (/\/web\/src\/.*\/index\.ts$/.test(id) ? { moduleSideEffects: false } : undefined),
};
