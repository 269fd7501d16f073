// What the core sends of `walls`. `cargo xtask types` writes this file from the Rust types.
import type { Answer, Checkpoint, Gate, HoldReason, HoldView, MomentView, StateName } from './lifecycle.ts';

/** Whether messages pass through a cell. */
export type CellKind = 'closed' | 'part' | 'open' | 'wrong';

/** A cell of a wall: one column of faults at one range of ages. */
export type CellView = {
  /** Whether messages pass through the cell. */
  kind: CellKind;
  /** The number of the cell's fault combinations with which a message passes. */
  open: number;
  /** The total number of fault combinations in the cell. */
  of: number;
  /** The reason that messages are held here; `None` if they are not, or if the reason differs between fault combinations. */
  reason: HoldReason | null;
};

/** A command in the 3D view: send the message on, or change its environment. */
export type Deed = 'send' | 'tick' | 'schema' | 'effect' | 'body' | 'id';

/** How a run has ended, if it has. */
export type Ending = 'open' | 'held' | 'caught' | 'slipped' | 'done';

/** A gate that the user can toggle at a wall. */
export type GateSwitch = {
  /** The gate. */
  gate: Gate;
  /** The column that the gate blocks; `None` for the Age gate, which blocks the expired rows. */
  lane: Lane | null;
  /** Whether the gate is switched off. */
  is_off: boolean;
};

export const lanes = [
  'body_changed',
  'id_changed',
  'wrong_schema',
  'well',
  'effect_unknown',
  'several',
] as const;

/** A column of the 3D view, selected by the message's faults. Ordered from the far side to the near side. */
export type Lane = (typeof lanes)[number];

/** The cells from which the message can still succeed. */
export type LivesView = {
  /** For each wall, in the order of [`WallView::cells`]: whether the message can reach that cell and still succeed. */
  walls: Array<Array<boolean>>;
  /** The number of reachable model states that have the message's current lifecycle state and can still lead to success. */
  count: number;
};

/** A row of a wall: a range of message ages. */
export type RowView = {
  /** The lowest age in the row, in ticks. */
  from: number;
  /** The highest age in the row; `None` if there is no upper limit. */
  to: number | null;
  /** Whether a message of this age has expired. */
  is_old: boolean;
};

/** A position of the message in the 3D view. */
export type SpotView = {
  /** The number of walls that the message has passed, from 0 to 3. */
  passed: number;
  /** Whether the message is HELD, because the next wall refused it or the state was forced. */
  is_held: boolean;
  /** The column for the message's faults. */
  lane: Lane;
  /** The row for the message's age. */
  row: number;
  /** Whether the trail has a gap before this position, for example because the state was forced. */
  is_apart: boolean;
};

/** One checkpoint, drawn as a wall: a grid of faults by age. */
export type WallView = {
  /** The wall's checkpoint. */
  at: Checkpoint;
  /** The gates that the user can toggle. */
  gates: Array<GateSwitch>;
  /** The number of (fault combination, age) pairs with which a message passes. */
  open: number;
  /** How many of those pass only because a gate is off. */
  wrong: number;
  /** The total number of (fault combination, age) pairs. */
  of: number;
  /** The cells in row-major order, six per row. */
  cells: Array<CellView>;
};

/** Everything that the 3D view shows at the current step. */
export type WallsScreen = {
  /** The outcome of the last action; `None` if the user navigated to this step. */
  answer: Answer | null;
  /** The message's state. */
  state: StateName;
  /** The checkpoint and reason, if a gate refused the message. */
  hold: HoldView | null;
  /** How the run has ended, if it has. */
  ending: Ending;
  /** The message's age, in ticks. */
  age: number;
  /** The number of ticks until the message expires. */
  left: number;
  /** The current faults, as the gates that would detect them. */
  wrong: Array<Gate>;
  /** The next wall that the message will reach; `None` if it is HELD or SUCCEEDED. */
  next: Checkpoint | null;
  /** The message's trail, ending at its current position. */
  way: Array<SpotView>;
  /** The rows of every wall. */
  rows: Array<RowView>;
  /** The walls, in lifecycle order. */
  walls: Array<WallView>;
  /** Whether any gate is off or any rule variant is on. */
  altered: boolean;
  /** Every step of the history, for the timeline. */
  moments: Array<MomentView>;
  /** The link to this step; `None` if it would be too long. */
  link: string | null;
};
