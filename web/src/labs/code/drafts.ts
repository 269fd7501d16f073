// The learner's language, and their code for each task and language. If storage is blocked or full, they last until the page closes.
//
// Format version 1 is a query string: `TASK=SOURCE` for JavaScript, `TASK.python=SOURCE`, and the chosen `language`. Until
// the next edit, a second value holds the code that Reset, a file or shared code replaced.

import { type CodeLanguage, codeLanguageIds } from '../../core/code-language.ts';
import { storageKeys } from '../../core/storage.ts';
import { keepTexts, keptTexts } from '../../ui/kept-texts.ts';
import { saveFields, type WorkOwner } from '../../ui/saving/save-work.ts';
import { starterOf, type TaskName } from './tasks.ts';

export interface Draft {
  source: string;
  /** The code that Reset, a file or shared code has just replaced, so that Undo works after a reload too. */
  previous?: string | undefined;
}

/** JavaScript drafts are stored under the task's name alone. */
const fieldOf = (task: TaskName, language: CodeLanguage): string => (language === 'javascript' ? task : `${task}.${language}`);

/** The browser's `storage` event reaches only other pages. */
const writes = new EventTarget();

/** Calls `listener` whenever a draft may have changed, in this page or in another tab. */
export function watchDrafts(listener: () => void, signal: AbortSignal): void {
  writes.addEventListener('write', listener, { signal });
  // A page in the back/forward cache gets no `storage` event.
  for (const type of ['storage', 'pageshow']) addEventListener(type, listener, { signal });
}

export class Drafts {
  readonly #key: string;

  constructor(learner: string | undefined) {
    this.#key = storageKeys.codeDrafts(learner);
  }

  /** Undefined until the learner has chosen one. */
  get language(): CodeLanguage | undefined {
    const stored = keptTexts(this.#key).get('language');
    return codeLanguageIds.find((id) => id === stored);
  }

  rememberLanguage(language: CodeLanguage): void {
    keepTexts(this.#key, { language: [language] });
  }

  has(task: TaskName, language: CodeLanguage): boolean {
    return keptTexts(this.#key).has(fieldOf(task, language));
  }

  read(task: TaskName, language: CodeLanguage): Draft {
    const [source = starterOf(task, language), previous] = keptTexts(this.#key).getAll(fieldOf(task, language));
    return { source, previous };
  }

  write(owner: WorkOwner, task: TaskName, language: CodeLanguage, { source, previous }: Draft): void {
    const values = previous === undefined ? [source] : [source, previous];
    saveFields(owner, this.#key, { [fieldOf(task, language)]: values }, { isDraft: true });
    writes.dispatchEvent(new Event('write'));
  }
}
