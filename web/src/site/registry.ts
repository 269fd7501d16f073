// The labs, tools and exercise sets of this build, from their manifests and the course's order.
import { manifests } from '../../build/manifests.ts';
import { form } from '../core/form.ts';
import { isOverview, type LabName, order, type PageName, type Section, ungraded } from './structure.ts';
import type { Language } from '../ui/text/language.ts';

export { type LabName, manifests };

/** The labs that this build offers; the first is the default. */
export const names = (form?.labs ?? order) as LabName[];

/** The labs whose exercises have completion codes. */
export const exerciseSets = order.filter((id) => manifests[id].kind === 'exercises');

export const isExerciseSet = (name: string): boolean => exerciseSets.some((it) => it === name);

export const isPractice = (name: string): boolean => isExerciseSet(name) || ungraded.some((it) => it === name);

export const storageKeyOf = (set: LabName): string => manifests[set].storageKey ?? '';

/** The section that the header marks as current. */
export function sectionOf(page: PageName): Section {
  if (isOverview(page)) return page;
  if (isPractice(page)) return 'practice';
  if (order.some((id) => id === page && manifests[id].kind === 'tool')) return 'tools';
  if (page === 'class') return 'teach';
  return ['lifecycle', 'check', 'walls'].includes(page) ? 'lifecycle' : 'learn';
}

/** Gives the address of a page, with what was chosen. */
export type Addresses = (page: PageName, language: Language, chosen: URLSearchParams) => string;

/** The page of the lesson in a language. */
export const lessonPage = (language: Language): string => `course${language === 'th' ? '' : `.${language}`}.html`;
