// What the core sends of `walls-exercises`. `cargo xtask types` writes this file from the Rust types.
import type { Distractor, Submission } from './exercises.ts';
import type { Checkpoint } from './lifecycle.ts';
import type { Outside } from './outside.ts';

/** A condition that a submission must meet. */
export type Goal =
  | { passes: Checkpoint }
  | { held: Checkpoint }
  | 'breaks'
  | { off: number }
  | { off_at: Checkpoint }
  | 'exact'
  | 'misses'
  | 'beyond';

/** The result of grading a submission. */
export type Grade = {
  /** Whether the submission solves the exercise. */
  passed: boolean;
  /** For each goal, whether it is met. */
  goals: Array<boolean>;
  /** The number of actions, disabled gates or marked rows, depending on the exercise's kind. */
  used: number;
  /** Why the submission was rejected without grading, if it was. */
  outside: Outside | null;
  /** The key of the explanation for a wrong answer. */
  distractor: string | null;
};

/** The learner's task in an exercise. */
export type Kind = 'lead' | 'switch' | 'paint';

/** An exercise as its file in `web/levels/walls/` defines it; `web/levels/README.md` documents each field. */
export type Level = {
  /** Incremented when existing completion codes may no longer be correct. */
  version: number;
  /** The learner's task. */
  kind: Kind;
  /** The actions that have run before the learner starts, in link syntax. */
  start: string;
  /** The goals, all of which must be met. */
  goal: Array<Goal>;
  /** The fewest actions, disabled gates or marked rows that solve the exercise. */
  par: number;
  /** The number of hints. */
  hints: number;
  /** Wrong answers, each with its own explanation. */
  distractors: Array<Distractor<Goal>>;
  /** A reference solution: the actions after the start in `steps`, or the rules or marked cells in `said`. */
  solution: Submission;
};
