// The words of every lab of levels in every language. What each level says stands with its lab.
import type { Shape } from './en.ts';
import { byLanguage, type Language } from './language.ts';
import type { words } from './levels.en.ts';

export type LevelsText = Shape<typeof words>;

/** What a level says. */
export interface Story {
  title: string;
  story: string;
  hints: string[];
  /** An explanation for each wrong way, by its key. */
  wrong: Record<string, string>;
  done: string;
  /** The language of an author's text, which need not be the page's. */
  lang?: Language;
}

export const levelsTexts = byLanguage(import.meta.glob<LevelsText>('./levels.*.ts', { eager: true, import: 'words' }));
