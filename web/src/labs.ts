// The labs: what each folder of `labs/` is on the page, in the order of the course.
import { type LabName, order, type PageName } from './site/structure.ts';
import type { Language } from './text/language.ts';

export type { LabName };

/** A lab: its element, the module that defines it, and its page on the site. */
interface Lab {
  tag: string;
  /** Loaded only when the lab is asked for. */
  module: `./labs/${string}-lab.ts`;
  page: `${string}.html`;
}

export const labs = Object.fromEntries(
  // The first has the site's first page.
  order.map((name): [LabName, Lab] => [name, { tag: `dlq-lab-${name}`, module: `./labs/${name}/${name}-lab.ts`, page: `${name === order[0] ? 'index' : name}.html` }]),
) as Record<LabName, Lab>;

/** What a build of one file has: with the others, it would be larger than a form may be. */
export const inForms: LabName[] = ['lifecycle', 'levels', 'check', 'delivery', 'crash-levels'];

/** The labs of a build of one file; only such a build defines it. */
declare const IN_FORM: readonly LabName[] | undefined;

const own = typeof IN_FORM === 'undefined' ? order : IN_FORM;

/** The labs of this build. */
export const names = order.filter((name) => own.includes(name));

/** Gives the address of a page, with what was chosen. */
export type Addresses = (page: PageName, language: Language, chosen: URLSearchParams) => string;

/** The page of the lesson in a language. */
export const lessonPage = (language: Language): Lab['page'] => `course${language === 'th' ? '' : `.${language}`}.html`;
