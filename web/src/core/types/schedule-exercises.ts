// What the core sends of `schedule-exercises`. `cargo xtask types` writes this file from the Rust types.
import type { Distractor, Submission } from './exercises.ts';
import type { Outside } from './outside.ts';

/** The shortest run to one outcome. */
export type End = {
  /** The outcome's code. */
  end: EndName;
  /** The number of actions in the run. */
  length: number;
  /** The link that replays the run; empty for a [`ClaimDesign`], which has no links. */
  link: string;
};

export type EndName =
  | 'once'
  | 'absorbed'
  | 'dead_letter'
  | 'open'
  | 'silent'
  | 'doubled'
  | 'current'
  | 'superseded'
  | 'refused'
  | 'conflict'
  | 'concurrent_lost'
  | 'newest_lost'
  | 'done_once'
  | 'compensated'
  | 'stuck'
  | 'half_done';

/** A condition that a submission must meet. */
export type Goal = { ends: EndName } | { never: string } | { avoids: Array<EndName> } | { chosen: Array<string> };

/** The result of grading a submission. */
export type Grade = {
  /** Whether the submission solves the exercise. */
  passed: boolean;
  /** For each goal, whether it is met. */
  goals: Array<boolean>;
  /** The number of actions in the run. When choosing a variant: 0 for the first, 1 for any other. */
  used: number;
  /** Why the submission was rejected without grading, if it was. */
  outside: Outside | null;
  /** The key of the explanation for a wrong answer. */
  distractor: string | null;
  /** The counterexamples: the shortest run to each outcome that a [`Goal::Avoids`] forbids. */
  broken: Array<End>;
};

/** The learner's task in an exercise. */
export type Kind = 'run' | 'choose';

/** The lab in which an exercise runs. */
export type Lab = 'timers' | 'clocks' | 'workflow';

/** An exercise as its file in `web/levels/schedule/` defines it; `web/levels/README.md` documents each field. */
export type Level = {
  /** Incremented when existing completion codes may no longer be correct. */
  version: number;
  /** The lab in which the exercise runs. */
  lab: Lab;
  /** The learner's task. */
  kind: Kind;
  /**
   * The names of the variants to choose from. The exercise starts with the first. If that is an assembled design, such as
   * `CLAIM~UPDATE~KEYS~RECOVERY`, any other combination of parts may be chosen.
   */
  variants: Array<string>;
  /** The goals, all of which must be met. */
  goal: Array<Goal>;
  /** The fewest actions that solve the exercise; 1 if the task is to choose a variant. */
  par: number;
  /** The number of hints. */
  hints: number;
  /** Wrong answers, each with its own explanation. */
  distractors: Array<Distractor<Goal>>;
  /** A reference solution: the run in `steps`, and the variant in `said`. */
  solution: Submission;
};
