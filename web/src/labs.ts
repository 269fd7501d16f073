// The labs: what each folder of `labs/` is on the page, in the order of the course.
import { form } from './form.ts';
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

/** The labs inside `dlq-lab.js`, `embed.html` and `dlq-lab.html`. */
export const inForms: LabName[] = ['lifecycle', 'levels', 'check', 'delivery', 'crash-levels'];

/** The labs that this build offers; the first is the default. */
export const names = form?.labs ?? order;

/** Gives the address of a page, with what was chosen. */
export type Addresses = (page: PageName, language: Language, chosen: URLSearchParams) => string;

/** The page of the lesson in a language. */
export const lessonPage = (language: Language): Lab['page'] => `course${language === 'th' ? '' : `.${language}`}.html`;
