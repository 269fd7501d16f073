// What the navigation templates know about the page that they are rendered on, in the browser or at build time.
import type { Language } from '../ui/text/language.ts';
import type { LabName, PageName } from './structure.ts';

export interface SiteContext {
  current: PageName;
  language: Language;
  /** The labs of this build. The single file has only some. */
  labs: readonly LabName[];
  href(page: PageName): string;
}
