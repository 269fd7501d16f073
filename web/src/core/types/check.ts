// What the core sends of `check`. `cargo xtask types` writes this file from the Rust types.
import type { ActionView, Answer, Checkpoint, Gate, Move, StateName } from './lifecycle.ts';

/** A backstop: a gate that refuses a message that a switched-off gate would have refused. */
export type CaughtView = {
  /** The checkpoint of the catching gate. */
  at: Checkpoint;
  /** The gate that catches the message. */
  gate: Gate;
  /** The shortest run in which that happens. */
  run: RunView;
};

/** A reachable kind of transition: a source state, a move and its outcome. */
export type EdgeView = {
  /** The message's state before the move. */
  from: StateName;
  /** The move. */
  by: Move;
  /** The move's outcome. */
  answer: Answer;
  /** The number of explored transitions of this kind. */
  count: number;
  /** The shortest run that ends with such a transition. */
  run: RunView;
};

/** The reason that the model checker stopped. */
export type EndedView = 'paused' | 'done' | 'full' | 'deep';

/** A gate, and whether it refuses a message in any run. */
export type GateView = {
  /** The gate's checkpoint. */
  at: Checkpoint;
  /** The gate. */
  gate: Gate;
  /** Whether the gate is switched off. */
  off: boolean;
  /** The shortest run in which the gate refuses the message; `None` if none was found. */
  run: RunView | null;
};

/** A safety property that must hold at every step, whatever the learner and the environment do. */
export type Invariant =
  | 'receive_budget'
  | 'receive_after_quarantine'
  | 'unchanged'
  | 'redrive_budget'
  | 'refusal_is_held'
  | 'redrive_from_quarantine'
  | 'held_is_final'
  | 'success_is_approved'
  | 'success_is_intact'
  | 'success_is_known'
  | 'success_is_alive'
  | 'success_is_supported';

/** An invariant and its shortest counterexample. */
export type InvariantView = {
  /** The invariant. */
  name: Invariant;
  /** The shortest run that violates it; `None` if it holds in all states explored. */
  run: RunView | null;
};

/** The model checker's progress. */
export type ProgressView = {
  /** The number of distinct states found. */
  states: number;
  /** The number of states found but not yet expanded. */
  frontier: number;
  /** The number of transitions explored. */
  steps: number;
  /** The search depth reached, in steps from the initial state. */
  depth: number;
};

/** The model checker's results so far. */
export type ReportView = {
  /** The reason that the checker stopped. */
  ended: EndedView;
  /** The number of distinct states found. */
  states: number;
  /** The number of states found but not yet expanded. */
  frontier: number;
  /** The number of transitions explored. */
  steps: number;
  /** The search depth reached, in steps from the initial state. */
  depth: number;
  /** The checker's memory use, in bytes. */
  bytes: number;
  /** Each invariant, with its shortest counterexample if one was found. */
  invariants: Array<InvariantView>;
  /** The kinds of transition that are reachable. */
  edges: Array<EdgeView>;
  /** Each gate, and whether it ever refuses a message. */
  gates: Array<GateView>;
  /** Whether the handler ever rejects a message that passed the final gates. */
  rejected_at_consume: boolean;
  /** Whether a gate that is off would ever have refused a message. */
  missed: boolean;
  /** A gate that refuses a message that a switched-off gate would have refused; `None` if none was found. */
  caught: CaughtView | null;
};

/** A run that the model checker found. */
export type RunView = {
  /** The number of steps in the model. */
  length: number;
  /** The equivalent lab actions. There may be more of them, because the lab sets each redrive input in a separate step. */
  actions: Array<ActionView>;
  /** The link that replays the run under the same rules. */
  link: string;
};
