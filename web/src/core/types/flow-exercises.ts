// What the core sends of `flow-exercises`. `cargo xtask types` writes this file from the Rust types.
import type { Distractor, Submission } from './exercises.ts';
import type { InterventionName, Parameter, Scene } from './flow.ts';
import type { Outside } from './outside.ts';

/** A metric of a simulation run. Times are in milliseconds. */
export type Figure =
  | 'done'
  | 'lost'
  | 'doubled'
  | 'read_again'
  | 'late'
  | 'greatest_lag'
  | 'drained'
  | 'died'
  | 'redriven'
  | 'died_again'
  | 'redrive_took'
  | 'overloaded'
  | 'overtaken'
  | 'idle_workers'
  | 'unseen'
  | 'unseen_max';

/** A condition that a submission must meet. */
export type Goal = { at_most: [Figure, number] } | { at_least: [Figure, number] } | { says: [string, string] };

/** The result of grading a submission. */
export type Grade = {
  /** Whether the submission solves the exercise. */
  passed: boolean;
  /** For each goal, whether it is met. */
  goals: Array<boolean>;
  /** For each goal, its metric's value in each run, or `None` if it has no value. Empty for a goal without a metric. */
  measured: Array<Array<number | null>>;
  /** The number of changed settings plus interventions; in a [`Kind::Choose`] exercise, the number of jobs. */
  used: number;
  /** Why the submission was rejected without grading, if it was. */
  outside: Outside | null;
  /** The key of the explanation for a wrong answer. */
  distractor: string | null;
};

/** The learner's task in an exercise. */
export type Kind = 'run' | 'choose';

/** An exercise as its file in `web/levels/flow/` defines it; `web/levels/README.md` documents each field. */
export type Level = {
  /** Incremented when existing completion codes may no longer be correct. */
  version: number;
  /** The learner's task. */
  kind: Kind;
  /** The name of the starting scenario. Its interventions are not applied. */
  scene?: Scene;
  /** Overrides of the scenario's settings, as parameter codes and values. */
  set?: Array<[Parameter, number]>;
  /** The random seeds of the graded runs. */
  seeds?: Array<number>;
  /** The settings that the learner may change, each with its maximum value. */
  settings?: Array<[Parameter, number]>;
  /** The allowed interventions, each with the maximum value of its first argument. */
  deeds?: Array<[InterventionName, number]>;
  /** The earliest time for an intervention, in milliseconds. */
  from?: number;
  /** The names of the jobs in a [`Kind::Choose`] exercise. */
  jobs?: Array<string>;
  /** The goals, all of which must be met. */
  goal: Array<Goal>;
  /** The fewest changed settings plus interventions that solve the exercise; for [`Kind::Choose`], the number of jobs. */
  par: number;
  /** The number of hints. */
  hints: number;
  /** Wrong answers, each with its own explanation. */
  distractors: Array<Distractor<Goal>>;
  /**
   * A reference solution in link syntax: the interventions in `steps`, and the changed settings in `said`.
   * For [`Kind::Choose`], `said` has one character per job.
   */
  solution: Submission;
};
