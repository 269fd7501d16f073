// What the core sends of `crash-exercises`. `cargo xtask types` writes this file from the Rust types.
import type { Run, Verdict, Within } from './delivery.ts';
import type { Distractor, Submission } from './exercises.ts';
import type { Outside } from './outside.ts';

/** A condition that a submission must meet. */
export type Goal =
  | { ends: Verdict }
  | { takes: string }
  | { never: string }
  | 'keeps'
  | { avoids: Array<Verdict> }
  | { steps: string }
  | { breaks: Verdict }
  | { chosen: Array<string> }
  | { because: Array<[string, string]> };

/** The result of grading a submission. */
export type Grade = {
  /** Whether the submission solves the exercise. */
  passed: boolean;
  /** For each goal, whether it is met. */
  goals: Array<boolean>;
  /** The number of actions in the run, or of steps in the consumer. When choosing a strategy: 0 for the first, 1 for any other. */
  used: number;
  /** Why the submission was rejected without grading, if it was. */
  outside: Outside | null;
  /** The key of the explanation for a wrong answer. */
  distractor: string | null;
  /** The counterexamples: the shortest run to each unwanted verdict. */
  broken: Array<Run>;
};

/** The learner's task in an exercise. */
export type Kind = 'run' | 'mend';

/** An exercise as its file in `web/levels/crash/` defines it; `web/levels/README.md` documents each field. */
export type Level = {
  /** Incremented when existing completion codes may no longer be correct. */
  version: number;
  /** The learner's task. */
  kind: Kind;
  /** The names of the strategies to choose from. The exercise starts with the first. */
  strategies: Array<string>;
  /** The one-character codes of the actions allowed in a run. */
  moves: string;
  /** The one-character codes of the steps from which the learner can build a consumer. If empty, the steps are fixed. */
  order?: string;
  /** The faults that the model checker explores. */
  world?: Within;
  /** The reasons from which the learner picks one. If empty, no reason is asked for. */
  reasons?: Array<string>;
  /** The goals, all of which must be met. */
  goal: Array<Goal>;
  /** The fewest actions in a run, or steps in a consumer, that solve the exercise; 1 if the task is to choose a strategy. */
  par: number;
  /** The number of hints. */
  hints: number;
  /** Wrong answers, each with its own explanation. */
  distractors: Array<Distractor<Goal>>;
  /** A reference solution. `steps` is the run; `said` is the strategy in link syntax, optionally followed by `~` and the reason. */
  solution: Submission;
};
