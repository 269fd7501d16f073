// What the core sends of `pattern-exercises`. `cargo xtask types` writes this file from the Rust types.
import type { Distractor, Submission } from './exercises.ts';
import type { Outside } from './outside.ts';
import type { Guarantee } from './patterns.ts';

/** A condition that a submission must meet. All variants but the first are about the chosen design. */
export type Goal =
  | { reproduces: Guarantee }
  | { keeps: Array<Guarantee> }
  | { max_offset_commits: number }
  | { max_stored_ids: number }
  | { uses: string };

/** The result of grading a submission. */
export type Grade = {
  /** Whether it solves the exercise. */
  passed: boolean;
  /** For each goal, whether it is met. */
  goals: Array<boolean>;
  /** Whether its steps reproduce the failure, so that the fix is next. */
  is_reproduced: boolean;
  /** The number of actions until the failure appeared, or of all actions if it did not. */
  used: number;
  /** Why the submission was rejected without grading, if it was. */
  outside: Outside | null;
  /** The key of the explanation for a wrong answer. */
  distractor: string | null;
};

/** An exercise as its file in `web/levels/patterns/` defines it; `web/levels/README.md` documents each field. */
export type PatternExercise = {
  /** Incremented when existing completion codes may no longer be correct. */
  version: number;
  /** The faulty design that the learner starts with. */
  design: string;
  /** The goals, all of which must be met. */
  goal: Array<Goal>;
  /** The fewest actions that reproduce the failure. */
  par: number;
  /** How many hints there are. */
  hints: number;
  /** Wrong answers, each with its own explanation. */
  distractors: Array<Distractor<Goal>>;
  /** One right answer: `steps` reproduces the failure, and `said` is the fixed design. */
  solution: Submission;
};
