// The learner's first choice in each case, which this browser keeps.
import type { LabShell } from '../../../../ui/shell/lab-shell.ts';
import { cases } from './cases.ts';
import { type Choice, clearAnswers, saveAnswers, savedAnswers } from './progress.ts';

export class Answers {
  /** By the case's name. */
  readonly all = savedAnswers();
  readonly #lab: LabShell;

  constructor(lab: LabShell) {
    this.#lab = lab;
  }

  /** Only the first choice in a case is scored. */
  record(name: string, choice: Choice): void {
    const { all } = this;
    // Another tab may have answered since this one opened.
    for (const [answered, saved] of savedAnswers()) all.set(answered, saved);
    if (!all.has(name)) all.set(name, choice);
    saveAnswers(this.#lab, all, all.size > cases.length);
  }

  clear(): void {
    this.all.clear();
    clearAnswers();
  }
}
