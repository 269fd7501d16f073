// Words that the build writes into the pages' HTML and the loader: no bundle carries them.
import { existsSync, readFileSync } from 'node:fs';
import type { LabName } from '../src/site/registry.ts';
import { order } from '../src/site/structure.ts';
import { byLanguage, type Language, languages } from '../src/ui/text/language.ts';
import { type Page, pageOf } from './labs.ts';
import { root } from './root.ts';

/** Why the development server does not show a page. */
export type Notice = 'compiling' | 'failed' | 'releaseOnly';

interface PageWords {
  build: Record<Notice, { title: string; next: string }> & { mainLab: string; needsFullBuild: string; needsHttp: string };
  site: { noScript: string; readLesson: string; labHere: string; notStarted: string; missingFiles: string; scriptFailed: string; openedFromDisk: string; close: string };
  course: { title: string; description: string; dlq: string; inDlq: string };
  labs: Record<LabName, Omit<Page, 'name'>>;
}

const text = `${root}/web/src/site/text`;

/** From `NAME.LANGUAGE.json`. */
function read<Words extends object>(name: string): Record<Language, Words> {
  const files = languages.map((language) => `${text}/${name}.${language}.json`).filter((file) => existsSync(file));
  return byLanguage<Words>(Object.fromEntries(files.map((file) => [file, JSON.parse(readFileSync(file, 'utf8')) as Words])));
}

const site = read<PageWords['site']>('site');
const build = read<PageWords['build']>('build');
const course = read<PageWords['course']>('lesson');

const ofLab = (lab: LabName, language: Language): [LabName, Omit<Page, 'name'>] => {
  const { title, description } = pageOf(lab, language);
  return [lab, { title, description }];
};

export const pageWords = Object.fromEntries(
  languages.map((language) => [language, { build: build[language], site: site[language], course: course[language], labs: Object.fromEntries(order.map((lab) => ofLab(lab, language))) }]),
) as Record<Language, PageWords>;
