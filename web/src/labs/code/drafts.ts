// The learner's language, and their code for each task and language. If storage is blocked or full, they last until the page closes.
//
// Format version 1 is a query string: `TASK=SOURCE` for JavaScript, `TASK.python=SOURCE`, and the chosen `language`. Until
// the next edit, a second value holds the code that Reset, a file or shared code replaced.

import type { CodeLanguage } from '../../core/code-language.ts';
import { storageKeys } from '../../core/storage.ts';
import { hasFailedWrite, keepTexts, keptTexts } from '../../ui/kept-texts.ts';
import { starterOf, type TaskName } from './tasks.ts';

export interface Draft {
  source: string;
  /** The code that Reset, a file or shared code has just replaced, so that Undo works after a reload too. */
  previous?: string | undefined;
}

/** JavaScript drafts are stored under the task's name alone. */
const fieldOf = (task: TaskName, language: CodeLanguage): string => (language === 'javascript' ? task : `${task}.${language}`);

export class Drafts {
  readonly #key: string;

  constructor(learner: string | undefined) {
    this.#key = storageKeys.codeDrafts(learner);
  }

  get isUnsaved(): boolean {
    return hasFailedWrite(this.#key);
  }

  get language(): CodeLanguage {
    return keptTexts(this.#key).get('language') === 'python' ? 'python' : 'javascript';
  }

  rememberLanguage(language: CodeLanguage): void {
    if (language !== this.language) keepTexts(this.#key, { language: [language] });
  }

  read(task: TaskName, language: CodeLanguage): Draft {
    const [source = starterOf(task, language), previous] = keptTexts(this.#key).getAll(fieldOf(task, language));
    return { source, previous };
  }

  write(task: TaskName, language: CodeLanguage, { source, previous }: Draft): void {
    keepTexts(this.#key, { [fieldOf(task, language)]: previous === undefined ? [source] : [source, previous] });
  }
}
