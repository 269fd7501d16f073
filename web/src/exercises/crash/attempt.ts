// One try of a level of the crash points: what was done, which consumer was chosen and why, and the core's judgement of that.
import { type CrashLevelsEngine, lastCrashOf } from './crash-levels-client.ts';
import type { CrashGrade, CrashLevel } from './crash-levels-view.ts';
import type { Named } from '../../core/level-files.ts';
import type { Step } from '../../ui/lab.ts';
import type { SavedAttempt } from '../../ui/exercise/saved-attempt.ts';

const said = (strategy: string, reason: string): string => (reason ? `${strategy}~${reason}` : strategy);

export class Attempt {
  readonly name: string;
  readonly level: CrashLevel;
  /** Undefined before anything was judged. */
  grade: CrashGrade | undefined;
  /** The consumer as a link writes it. */
  strategy: string;
  reason = '';
  /** Where the lab within begins; a new object is opened again. */
  begin: { link: string };

  readonly #engine: CrashLevelsEngine;
  readonly #passed: (name: string, code: string) => void;
  #steps = '';

  constructor({ name, level }: Named<CrashLevel>, engine: CrashLevelsEngine, passed: (name: string, code: string) => void) {
    this.name = name;
    this.level = level;
    this.#engine = engine;
    this.#passed = passed;
    this.strategy = level.strategies[0] ?? '';
    this.begin = { link: `1.delivery....${this.strategy}` };
    if (level.kind === 'run') this.#judge('');
  }

  get saved(): SavedAttempt {
    return { exercise: this.name, steps: this.#steps, design: this.strategy, reason: this.reason, isChecked: this.grade !== undefined };
  }

  /** Continues a saved attempt, unless the core cannot replay it. It records no progress, which may have been cleared since. */
  restore({ steps, design: strategy, reason, isChecked }: Required<SavedAttempt>): void {
    const grade = this.#engine.grade(this.name, { steps, said: said(strategy, reason) });
    if (grade.outside) return;
    this.#steps = steps;
    this.strategy = strategy;
    this.reason = reason;
    this.grade = isChecked ? grade : undefined;
    this.begin = { link: this.#checkedRun() ?? `1.delivery.${steps}...${strategy}` };
  }

  /** A step of the lab: a run is judged anew; another consumer waits to be tried. */
  hear({ link }: Step): void {
    const done = this.#engine.done(this.name, link);
    if (!done || (done.said === this.strategy && done.steps === this.#steps)) return;
    if (this.level.kind === 'mend') this.grade = undefined;
    this.strategy = done.said;
    if (this.level.kind === 'run') this.#judge(done.steps);
  }

  /** Takes another consumer, which the lab then shows. */
  choose(strategy: string): void {
    this.begin = { link: `1.delivery....${strategy}` };
  }

  give(reason: string): void {
    this.reason = reason;
    this.grade = undefined;
  }

  /** Tries every run of the consumer, and shows one. */
  tryAll(): void {
    this.#judge('');
    const link = this.#checkedRun();
    if (link) this.begin = { link };
  }

  /** The first counterexample, or else a crash that the consumer survives. */
  #checkedRun(): string | undefined {
    const { grade, level, strategy } = this;
    if (!grade || grade.outside) return undefined;
    return grade.broken[0]?.link ?? (level.kind === 'mend' ? lastCrashOf(strategy) : undefined);
  }

  #judge(steps: string): void {
    this.#steps = steps;
    this.grade = this.#engine.grade(this.name, { steps, said: said(this.strategy, this.reason) });
    if (this.grade.code) this.#passed(this.name, this.grade.code);
  }
}
