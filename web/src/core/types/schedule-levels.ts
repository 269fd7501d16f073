// What the core sends of `schedule-levels`. `cargo xtask types` writes this file from the Rust types.
import type { Distractor, Submission } from './levels.ts';
import type { Outside } from './outside.ts';

/** The shortest run to an end. */
export type End = {
  /** How it ends, as a code. */
  end: EndName;
  /** How many actions it has. */
  length: number;
  /** The link that plays it; empty for a [`ClaimDesign`], which has no links. */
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

/** Something that must be true of a submission. */
export type Goal = { ends: EndName } | { never: string } | { avoids: Array<EndName> } | { chosen: Array<string> };

/** How a submission stands to a level. */
export type Grade = {
  /** Whether it solves the level. */
  passed: boolean;
  /** Of each goal whether it is met. */
  goals: Array<boolean>;
  /** Actions of the run; 1 where another variant was chosen. */
  used: number;
  /** Why it counts for nothing, if it does. */
  outside: Outside | null;
  /** The explanation that a wrong way deserves. */
  distractor: string | null;
  /** The shortest run to each end of which there should be none. */
  broken: Array<End>;
};

/** What a learner does in a level. */
export type Kind = 'run' | 'choose';

/** The lab that it is played in. */
export type Lab = 'timers' | 'clocks' | 'workflow';

/** A level as its file in `web/levels/schedule/` says it; `web/levels/README.md` documents each member. */
export type Level = {
  /** Counts up whenever a code of before may no longer be right. */
  version: number;
  /** Where it is played. */
  lab: Lab;
  /** What is done. */
  kind: Kind;
  /**
   * The variants that may be chosen, by name; it begins with the first. If that is an assembled workflow design
   * (`CLAIM~UPDATE~KEYS~RECOVERY`), any other combination of parts may be chosen.
   */
  variants: Array<string>;
  /** What must be true; all of it. */
  goal: Array<Goal>;
  /** The fewest actions that reach it; 1 where a variant is chosen. */
  par: number;
  /** How many hints there are. */
  hints: number;
  /** Wrong ways, each with an explanation of its own. */
  distractors: Array<Distractor<Goal>>;
  /** One right way: the steps of a run, and in `said` the variant. */
  solution: Submission;
};
