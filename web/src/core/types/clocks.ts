// What the core sends of `clocks`. `cargo xtask types` writes this file from the Rust types.
import type { MomentView } from './schedule.ts';

/** The result of an action, as the writer sees it. */
export type Answer = 'done' | 'sent' | 'ok' | 'stale' | 'conflict' | { refused: Refusal };

/** The result of the same actions under one policy, for a side-by-side comparison. */
export type BesideView = {
  /** The policy's name. */
  policy: Policy;
  /** The outcome of each write. */
  fates: Array<Fate>;
  /** The writes that the record holds. */
  record: Array<number>;
};

/** One cell of the matrix: the result of model-checking a policy. */
export type Cell = {
  /** The bounds of the check. */
  within: Within;
  /** For each outcome that is the worst of some run, the shortest such run. Sorted worst first. */
  runs: Array<Run>;
  /** The number of states explored. */
  states: number;
};

/** A change in a write's outcome during a step. */
export type Change = {
  /** The write's index, from 0. */
  write: number;
  /** The write's new outcome. */
  fate: Fate;
};

/** An event that disturbs a wall clock. A tick is half a second, so that a leap second can be smeared. */
export type ClockEvent = 'drift' | 'step_back' | 'leap_stepped' | 'leap_smeared' | 'suspend';

/** One state of the lab, for display. Writers and writes are numbered from 0. */
export type ClocksView = {
  /** The policy's name. */
  policy: Policy;
  /** The SQL or pseudocode that the store runs for a write. */
  code: string;
  /** The policy and the writer count, in link notation. */
  rules: string;
  /** Ticks of true time since the start. */
  now: number;
  /** Each writer. */
  writers: Array<WriterView>;
  /** The writes that the record holds: none at the start, several in a conflict. */
  record: Array<number>;
  /** Each write, in the order in which they were made. */
  writes: Array<WriteView>;
  /** The worst outcome of any write; null if there are no writes or one is still in flight. */
  worst: Fate | null;
  /** The available actions, in link notation, except those that set a clock to an offset. */
  actions: Array<string>;
};

/** The mode in which a wall clock is currently running. */
export type Course = 'steady' | { smeared: number } | { asleep: number } | 'behind';

/** One measurement of a duration. */
export type Duration = {
  /** The clock event during the measurement; null if there was none. */
  clock: ClockEvent | null;
  /** The readings of the clocks. */
  stopwatch: Stopwatch;
  /** The link that replays the measurement. */
  link: string;
};

/** The outcome of a write, ordered from best to worst. */
export type Fate = 'sent' | 'current' | 'superseded' | 'refused' | 'conflict' | 'concurrent_lost' | 'newest_lost';

/** A step on the path to the current state. The first step is the initial state and has no action. */
export type PathStepView = {
  /** The action in link notation; empty for the initial state. */
  action: string;
  /** The result as the writer saw it. */
  answer: Answer;
  /** The writes whose outcome changed. */
  changes: Array<Change>;
  /** The lab after the action. */
  view: ClocksView;
};

export type Policy = 'newest-timestamp-wins' | 'version-compare-and-set' | 'database-sequence' | 'logical-clock' | 'vector-clock';

/** Why an action was rejected. */
export type Refusal =
  | 'no_such_writer'
  | 'waiting'
  | 'asleep'
  | 'nothing_new'
  | 'nothing_sent'
  | 'clock_busy'
  | 'set_already'
  | 'stopwatch'
  | 'enough';

/** A policy's name, and its row of the matrix. */
export type Row = [Policy, Array<Cell>];

/** The shortest run that reaches an outcome. */
export type Run = {
  /** The worst outcome of any write in the run. */
  fate: Fate;
  /** The number of actions in the run. */
  length: number;
  /** The link that replays the run. */
  link: string;
};

/** Everything that the screen shows for the current state. */
export type ScreenView = {
  /** The result of the last action; null after a jump in the history. */
  answer: Answer | null;
  /** The current state. */
  view: ClocksView;
  /** Every state in the history, in creation order. */
  moments: Array<MomentView<Answer>>;
  /** The link to the current state; null if it would be too long. */
  link: string | null;
  /** The steps from the initial state to the current one. */
  path: Array<PathStepView>;
  /** The result of the same steps under each policy. */
  beside: Array<BesideView>;
  /**
   * For each writer, the outcome of its next write at each clock offset; empty for a writer that cannot write now. A clock
   * that is not steady gets only its current offset.
   */
  trials: Array<Array<TrialView>>;
};

/** The value by which the store orders a write. */
export type Stamp =
  | { wall_clock: number }
  | { version: number }
  | { arrival: number | null }
  | { counter: number }
  | { vector: Array<number> };

/** A writer's measurement of an interval, in ticks. */
export type Stopwatch = {
  /** Whether the stopwatch is running. */
  is_running: boolean;
  /** The true elapsed time. */
  took: number;
  /** The wall clock's current reading minus its reading at the start. */
  wall: number;
  /** The time elapsed on `CLOCK_MONOTONIC`, which excludes time spent suspended. */
  monotonic: number;
  /** The time elapsed on `CLOCK_BOOTTIME`, which includes time spent suspended. */
  boottime: number;
};

/** A what-if result: the outcome of a writer's next write if its clock had this offset and the write arrived immediately. */
export type TrialView = {
  /** The clock's offset from true time, in ticks. */
  offset: number;
  /** The write's outcome. */
  fate: Fate;
  /** For each policy, the worst loss that the write causes to any write or, if none is lost, the write's own outcome. */
  beside: Array<Fate>;
};

/** The bounds of a model check, which always has two writers and at most 3 ticks. */
export type Within = {
  /** The event that may occur once, at any point, on the first writer's clock; null if the clocks agree. */
  clock: ClockEvent | null;
  /**
   * Whether writes are sequential: each writer has seen the current value before it writes, and no write starts while another
   * is in flight.
   */
  in_turns: boolean;
  /** The maximum number of writes: 1 to 4. */
  writes: number;
};

/** A write, for display. */
export type WriteView = {
  /** The writer's index. */
  writer: number;
  /** When the write was made, in ticks of true time. */
  at: number;
  /** The value by which the store orders the write. */
  stamp: Stamp;
  /** The writes that this value is based on. */
  saw: Array<number>;
  /** The write's outcome. */
  fate: Fate;
};

/** A writer, for display. */
export type WriterView = {
  /** The wall clock's reading, in ticks. */
  wall: number;
  /** The wall clock's reading minus true time. */
  offset: number;
  /** The mode in which the clock is running. */
  course: Course;
  /** The writes that the writer's next value will be based on. */
  saw: Array<number>;
  /** The writer's in-flight write; null if there is none. */
  waits_for: number | null;
  /** The writer's stopwatch. */
  stopwatch: Stopwatch;
};
