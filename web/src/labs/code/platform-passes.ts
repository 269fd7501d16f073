// Coding passes under a course platform. Only the platform's tokens and this session's passes count.
//
// The browser still remembers which solutions the learner viewed, so that a reload does not undo it.
import type { CodeLanguage } from '../../core/code-language.ts';
import { type Pass, Passes, type PassKind, passToken, readPassToken } from '../../ui/exercise/code-passes.ts';
import type { WorkOwner } from '../../ui/saving/save-work.ts';
import { isTask, scoredTasks } from './tasks.ts';

export class PlatformPasses extends Passes {
  readonly #byToken = new Map<string, Pass>();

  /** Adds the platform's tokens, one per line, and ignores other lines. */
  restore(lines: string): void {
    for (const line of lines.split('\n')) {
      const pass = readPassToken(line.trim());
      if (!pass || !isTask(pass.task)) continue;
      this.merge(pass);
      this.#byToken.set(passToken(pass), pass);
    }
  }

  override best(task: string): PassKind | undefined {
    const kinds = [...this.#byToken.values()].filter((pass) => pass.task === task).map(({ kind }) => kind);
    return kinds.includes('own') ? 'own' : kinds[0];
  }

  override record(owner: WorkOwner, task: string, language: CodeLanguage): PassKind {
    const pass = { task, language, kind: super.record(owner, task, language) };
    this.#byToken.set(passToken(pass), pass);
    return pass.kind;
  }

  /** The detail of a progress event. A pass after viewing the solution is stored, but does not score. */
  get progress(): { solved: number; total: number; codes: string[] } {
    const solved = scoredTasks.filter((task) => this.best(task) === 'own').length;
    return { solved, total: scoredTasks.length, codes: [...this.#byToken.keys()] };
  }
}
