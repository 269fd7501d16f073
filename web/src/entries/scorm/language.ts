// Chooses the language of a SCORM package, and remembers the learner's choice.
//
// Format version 1 is `lang=th` or `lang=en`.
import { storageKeys } from '../../core/storage.ts';
import { keepTexts, keptTexts } from '../../ui/kept-texts.ts';
import type { Language } from '../../ui/text/language.ts';
import type { Runtime } from './runtime.ts';

/** SCORM 1.2 leaves the format open, so a platform may say `th_TH`, `tha` or `Thai`. */
const SPELLINGS: [Language, RegExp][] = [
  ['th', /^(th|tha|thai|\u0e44\u0e17\u0e22)(?![a-z])/i],
  ['en', /^(en|eng|english)(?![a-z])/i],
];

/** Undefined leaves the choice to the element, which follows the browser. `requested` is the launch URL's `lang`. */
export function preferredLanguage(runtime: Runtime | undefined, learner: string, requested: string | null): Language | undefined {
  const wishes = [keptTexts(storageKeys.learnerPreferences(learner)).get('lang'), requested, runtime?.get(runtime.version.language)];
  return wishes.map((wish) => SPELLINGS.find(([, spelling]) => spelling.test(wish?.trim() ?? ''))?.[0]).find(Boolean);
}

/** The platform carries the choice to other devices after the next save. It need not support that, so the browser keeps it too. */
export function rememberLanguage(runtime: Runtime | undefined, learner: string, language: Language): void {
  keepTexts(storageKeys.learnerPreferences(learner), { lang: [language] });
  runtime?.set(runtime.version.language, language);
}
