// Each lab's description and exercise titles, read at build time so that the overview pages need not load the labs.
import { existsSync, readFileSync } from 'node:fs';
import type { Plugin } from 'vite';
import cases from '../src/labs/lifecycle/views/cases/cases.json' with { type: 'json' };
import type { CaseName } from '../src/labs/lifecycle/views/cases/cases.ts';
import { words as casesEn } from '../src/labs/lifecycle/views/cases/words.en.ts';
import { words as casesTh } from '../src/labs/lifecycle/views/cases/words.th.ts';
import { words as labEn } from '../src/labs/lifecycle/words.en.ts';
import { words as labTh } from '../src/labs/lifecycle/words.th.ts';
import { type EmbeddableLab, type LabName, order } from '../src/site/structure.ts';
import { navigationTexts } from '../src/site/text/navigation.ts';
import { type Language, languages } from '../src/ui/text/language.ts';
import { exerciseNames, pageOf } from './labs.ts';
import { folderOf } from './manifests.ts';

interface Part {
  name: string;
  title: string;
}

interface LabOutline {
  name: string;
  description: string;
  exercises: Part[];
  /** The main lab's modes and cases, which the embed gallery offers one by one. */
  topics?: Part[];
}

type Outline = Record<Language, Partial<Record<EmbeddableLab, LabOutline>>>;

function stories(lab: LabName, language: Language): Record<string, { title: string }> {
  if (lab === 'incident' || lab === 'incident-v2')
    return Object.fromEntries(Object.entries(navigationTexts[language].drills).map(([name, title]) => [name, { title }]));
  const file = new URL(`../src/${folderOf(lab)}/stories.${language}.json`, import.meta.url);
  return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};
}

function lifecycleTopics(language: Language): Part[] {
  const [{ menu, modes }, titles] = language === 'th' ? [labTh, casesTh.cases] : [labEn, casesEn.cases];
  return [
    { name: 'agent', title: menu.agent },
    { name: 'story-free', title: modes.free },
    { name: 'story', title: menu.first },
    ...cases.map(({ name, anchor }) => ({ name: anchor, title: titles[name as CaseName].title })),
  ];
}

function outlineOf(lab: LabName, language: Language): LabOutline {
  const titled = { ...stories(lab, 'en'), ...stories(lab, language) };
  const exercises = (lab === 'code' ? Object.keys(titled) : exerciseNames(lab)).map((name) => {
    const title = titled[name]?.title;
    if (!title) throw new Error(`${name} has no title in web/src/${folderOf(lab)}/stories.en.json`);
    return { name, title };
  });
  const { name, description } = pageOf(lab, language);
  return { name, description, exercises, ...(lab === 'lifecycle' && { topics: lifecycleTopics(language) }) };
}

const read = (labs: LabName[]): Outline =>
  Object.fromEntries(
    languages.map((language) => [language, Object.fromEntries(labs.map((lab) => [lab, outlineOf(lab, language)]))]),
  ) as Outline;

export const outline = read(order);

/** Replaces this module in the browser by its data for these labs. */
export const labOutline = (labs = order): Plugin => ({
  name: 'lab-outline',
  enforce: 'pre',
  load: (id) => (id.endsWith('/web/build/outline.ts') ? `export const outline = ${JSON.stringify(read(labs))};` : undefined),
});
