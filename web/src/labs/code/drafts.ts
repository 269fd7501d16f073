// The learner's code for each task. If storage is blocked or full, it lasts until the page closes.
import { hasFailedWrite, keepTexts, keptTexts } from '../../parts/kept-texts.ts';
import { type TaskName, tasks } from './tasks.ts';

export interface Draft {
  source: string;
  /** The code that Reset or shared code has just replaced, so that Undo works after a reload too. */
  previous?: string | undefined;
}

export class Drafts {
  readonly #key: string;

  /** Learners of a course platform can share a browser, so each has their own drafts. */
  constructor(learner: string | undefined) {
    this.#key = learner ? `dlq-lab-code-v1:${encodeURIComponent(learner)}` : 'dlq-lab-code-v1';
  }

  get isUnsaved(): boolean {
    return hasFailedWrite(this.#key);
  }

  read(task: TaskName): Draft {
    const [source = tasks[task].starter, previous] = keptTexts(this.#key).getAll(task);
    return { source, previous };
  }

  write(task: TaskName, { source, previous }: Draft): void {
    keepTexts(this.#key, { [task]: previous === undefined ? [source] : [source, previous] });
  }
}
