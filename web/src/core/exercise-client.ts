// The typed client of an exercise set's class in the core.
import type { Row, Submission } from './types/exercises.ts';
import type { Verifier } from './verifier.ts';

interface ExerciseCore {
  done(name: string, link: string): unknown;
  grade(name: string, submission: Submission): unknown;
  roster(list: string): unknown;
}

export class ExerciseClient<Grade, Core extends ExerciseCore = ExerciseCore> implements Verifier {
  protected readonly core: Core;

  constructor(core: Core) {
    this.core = core;
  }

  /** What the learner did to reach a link; null if the link is invalid, or does not lead through the exercise's start. */
  done(name: string, link: string): Required<Submission> | null {
    return this.core.done(name, link) as Required<Submission> | null;
  }

  grade(name: string, submission: Submission): Grade {
    return this.core.grade(name, submission) as Grade;
  }

  roster(list: string): Row[] {
    return this.core.roster(list) as Row[];
  }
}
