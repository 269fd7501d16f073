// What the core sends of `schedule`. `cargo xtask types` writes this file from the Rust types.
import type { MomentPlace } from './machine.ts';

/** One state in a session's history. */
export type MomentView<Answer> = {
  /** The state's number; 0 is the initial state. */
  number: number;
  /** The number of the previous state; null for the initial state. */
  from: number | null;
  /** The action that led to this state, in link notation; null for the initial state. */
  action: string | null;
  /** The result of that action; null for the initial state. */
  answer: Answer | null;
  /** The position of this state relative to the current one. */
  place: MomentPlace;
};

/** A run that reaches a verdict. Runs found by the model checker are the shortest possible. */
export type Run<Verdict> = {
  /** The verdict at the end of the run. */
  verdict: Verdict;
  /** The number of actions in the run. */
  length: number;
  /** The link that replays the run. */
  link: string;
};
