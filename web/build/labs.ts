// What the folder of each lab says of it: its name, title and description in each language, and how many levels it has.
//
// The page imports `folders` too. A browser has no folders: it gets them as they were when the page was built.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import type { Plugin } from 'vite';
import { drills, version1Drills } from '../src/core/types/incident.ts';
import { type EmbeddableLab, embeddable } from '../src/site/structure.ts';
import { folderOf, locatedManifests, manifests, source } from './manifests.ts';

/** The words of a lab's page. */
export interface Page {
  /** Where another page leads to it. */
  name: string;
  title: string;
  description: string;
}

interface Folder {
  /** By language. */
  names: Record<string, string>;
  /** How many levels there are, in a lab of levels. */
  levels?: number;
}

const json = (file: string): unknown => JSON.parse(readFileSync(`${source}/${file}`, 'utf8'));

/** From `page.LANGUAGE.json`. */
export function pageOf(lab: EmbeddableLab, language: string): Page {
  const [own, english] = [language, 'en'].map((it) => `${folderOf(lab)}/page.${it}.json`) as [string, string];
  if (!existsSync(`${source}/${english}`)) throw new Error(`web/src/${english} is missing: it has the lab's name, title and description`);
  return { ...(json(english) as Page), ...(existsSync(`${source}/${own}`) ? (json(own) as Page) : {}) };
}

const files = (): string[] => readdirSync(source, { recursive: true, encoding: 'utf8' }).filter((file) => /[\\/]page\.\w+\.json$/.test(file));

export function exerciseNames(set: EmbeddableLab): string[] {
  if (set === 'incident') return [...version1Drills];
  if (set === 'incident-v2') return [...drills];
  const folder = locatedManifests().find(({ id }) => id === set)?.exerciseFolder;
  const names = folder ? readdirSync(`${source}/${folderOf(set)}/${folder}`).sort() : [];
  return names.flatMap((file) => /^\d+-(.+)\.json$/.exec(file)?.[1] ?? []);
}

const levelsOf = (lab: EmbeddableLab): Pick<Folder, 'levels'> => (manifests[lab].kind === 'exercises' ? { levels: exerciseNames(lab).length } : {});

function read(): Record<EmbeddableLab, Folder> {
  const found = files();
  const languages = new Set(['en', ...found.flatMap((file) => /page\.(\w+)\.json$/.exec(file)?.[1] ?? [])]);
  const namesOf = (lab: EmbeddableLab) => Object.fromEntries([...languages].map((language) => [language, pageOf(lab, language).name]));
  return Object.fromEntries(embeddable.map((lab): [EmbeddableLab, Folder] => [lab, { names: namesOf(lab), ...levelsOf(lab) }])) as Record<EmbeddableLab, Folder>;
}

export const folders = read();

export const labFolders: Plugin = {
  name: 'lab-folders',
  enforce: 'pre',
  load(id) {
    if (!id.endsWith('/web/build/labs.ts')) return undefined;
    for (const file of files()) this.addWatchFile(`${source}/${file}`);
    return `export const folders = ${JSON.stringify(read())};`;
  },
};
