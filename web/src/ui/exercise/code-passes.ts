// Stored coding passes. No code can replay them, so they are self-reported and stay apart from the solved totals.
// Format version 1 is a query string: `TASK.LANGUAGE=own|after-solution&TASK.solution=viewed`.
// Outside the browser a pass is the token `dlqs1.TASK.py|js.own|seen`. It proves nothing, so it has no checksum.
//
// A pass is `after-solution`, or `seen` in a token, if the solution was viewed first. A pass of read-only shared code is not
// stored.

import { type CodeLanguage, codeLanguageIds, codeLanguages } from '../../core/code-language.ts';
import { storageKeys } from '../../core/storage.ts';
import { hasFailedWrite, keepTexts, keptTexts } from '../kept-texts.ts';
import { saveFields, type WorkOwner } from '../saving/save-work.ts';

/** The better one first. */
const KINDS = ['own', 'after-solution'] as const;

export type PassKind = (typeof KINDS)[number];

export interface Pass {
  task: string;
  language: CodeLanguage;
  kind: PassKind;
}

export class Passes {
  readonly #key: string;

  constructor(learner?: string) {
    this.#key = storageKeys.codePasses(learner);
  }

  get isUnsaved(): boolean {
    return hasFailedWrite(this.#key);
  }

  all(): Pass[] {
    return [...keptTexts(this.#key)].flatMap(([field, value]) => {
      const [task = '', suffix] = field.split('.');
      const language = codeLanguageIds.find((it) => it === suffix);
      const kind = KINDS.find((it) => it === value);
      return language && kind ? [{ task, language, kind }] : [];
    });
  }

  /** Adds a pass from elsewhere, and returns false if one as good is already saved. A viewed solution stays viewed. */
  merge({ task, language, kind }: Pass): boolean {
    const field = `${task}.${language}`;
    const stored = keptTexts(this.#key).get(field);
    if (stored === 'own' || stored === kind) {
      if (!this.isUnsaved) return false;
      keepTexts(this.#key, {});
    } else {
      keepTexts(this.#key, { [field]: [kind], ...(kind === 'after-solution' && { [`${task}.solution`]: ['viewed'] }) });
    }
    return true;
  }

  /** The task's best pass in any language. */
  best(task: string): PassKind | undefined {
    const stored = keptTexts(this.#key);
    return KINDS.find((kind) => codeLanguageIds.some((language) => stored.get(`${task}.${language}`) === kind));
  }

  /** Viewing the solution in one language gives the answer away in both. */
  recordSolutionViewed(task: string): void {
    keepTexts(this.#key, { [`${task}.solution`]: ['viewed'] });
  }

  /** A learner who passed first and compared with the solution afterwards keeps their own pass. */
  record(owner: WorkOwner, task: string, language: CodeLanguage): PassKind {
    const stored = keptTexts(this.#key);
    const field = `${task}.${language}`;
    const kind = stored.has(`${task}.solution`) && stored.get(field) !== 'own' ? 'after-solution' : 'own';
    const codes = [...new Set([...passTokens(this), passToken({ task, language, kind })])];
    saveFields(owner, this.#key, { [field]: [kind] }, { codes });
    return kind;
  }
}

export const passToken = ({ task, language, kind }: Pass): string =>
  `dlqs1.${task}.${codeLanguages[language].extension}.${kind === 'own' ? 'own' : 'seen'}`;

export const passTokens = (passes: Passes): string[] => passes.all().map(passToken);

/** Undefined unless the whole text is a token. The caller checks that the task exists. */
export function readPassToken(token: string): Pass | undefined {
  const [, task, extension, kind] = /^dlqs1\.([a-z\d-]+)\.(\w+)\.(own|seen)$/.exec(token) ?? [];
  const language = codeLanguageIds.find((it) => codeLanguages[it].extension === extension);
  return task && language ? { task, language, kind: kind === 'own' ? 'own' : 'after-solution' } : undefined;
}
