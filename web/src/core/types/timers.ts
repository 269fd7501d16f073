// What the core sends of `timers`. `cargo xtask types` writes this file from the Rust types.
import type { MomentView, Run } from './schedule.ts';

/** The result of an action. Timers are numbered from 0. */
export type Answer =
  | 'passed'
  | 'locked'
  | 'waits'
  | {
    claimed: {
      /** How many of the rows had reached the attempt limit and were dead-lettered instead. */
      dead_letters: number;
      /** For each timer, the last tick of the lease that this claim set; null if it set none. */
      leases: [number | null, number | null];
    };
  }
  | { rang: number }
  | { absorbed: number }
  | { failed: number }
  | { marked: number }
  | 'died'
  | 'returned'
  | { refused: Refusal };

/** One cell of the matrix: a variant's results under one fault model. */
export type Cell = {
  /** The fault model. */
  turn: FaultModel;
  /** The model checker's result. */
  found: Found;
};

/** The faults that the model checker may inject. */
export type FaultModel = 'none' | 'crash' | 'crash_twice' | 'slow_work';

/** The result of model-checking a variant within a fault budget. */
export type Found = {
  /** The shortest run to each reachable verdict, worst first. Final verdicts that are not listed are unreachable. */
  runs: Array<Run<Verdict>>;
  /** The shortest run in which a worker blocks on another's transaction; null if there is none. Its verdict is `Open`. */
  waits: Run<Verdict> | null;
  /** The number of states explored. */
  states: number;
};

/** An indexing strategy: which rows the claim query scans in `due_at` order, and what the claim writes. */
export type Index = 'due' | 'open' | 'pending' | 'moved';

/** An indexing strategy, its index and `SELECT`, its claim `UPDATE`, its reclaim statements, and the cost of successive claims. */
export type IndexVisits = [Index, [string, string], string, Array<string>, Array<Visit>];

/** A SQL statement, and which workers run it next. */
export type Line = {
  /** The SQL text. `:ids` is the list of locked timers, and `:id` is one of them. */
  code: string;
  /** The worker operation that the statement belongs to. */
  of: Next;
  /** For each worker, whether it runs this statement next. */
  is_next: [boolean, boolean];
};

/** A worker's next operation. The worker can crash before each one. */
export type Next = 'poll' | 'wait' | 'claim' | 'work' | 'mark' | 'return';

/** A crash point, and the outcome of a single crash there with no further faults. */
export type Point = {
  /** The operation that the worker was about to perform. */
  before: Next;
  /** The index of the timer that the worker was processing. */
  timer: number;
  /** The run, up to the point where no timer can fire any more. */
  run: Run<Verdict>;
};

/** Why an action was rejected. */
export type Refusal =
  | 'no_such_worker'
  | 'nothing_due'
  | 'busy'
  | 'idle'
  | 'dead'
  | 'alive'
  | 'working'
  | 'waiting'
  | 'in_transaction'
  | 'enough';

/** A timer's row, plus its entries in the `effects` and `dead_letters` tables. */
export type RowView = {
  /** When the timer is due, in ticks since the start. */
  due_at: number;
  /** The status column. */
  status: Status;
  /** The last tick of the lease; null if the timer never had one. */
  lease_expires_at: number | null;
  /** How often the timer was claimed. */
  attempts: number;
  /** The worker whose open transaction has locked the row; null if the row is not locked. */
  locked_by: number | null;
  /** How often the timer fired. */
  rings: number;
  /** How many duplicate firings the unique constraint rejected. */
  absorbed: number;
  /** Whether the timer was dead-lettered. */
  is_dead_letter: boolean;
  /** The timer's verdict. */
  verdict: Verdict;
};

/** One frame of the diagram: a state, and the action that led to it. */
export type Scene = {
  /** Ticks since the start. */
  now: number;
  /** The worker whose action led to this state; null at the start and after a tick. */
  worker: number | null;
  /** The result of that action; null at the start. */
  answer: Answer | null;
  /** Each timer's status column. */
  status: [Status, Status];
  /** The last tick of each timer's lease; null if it never had one. */
  leases: [number | null, number | null];
  /** For each timer, a worker that holds it; null if none does. */
  holders: [number | null, number | null];
  /** What each worker does next. */
  next: [Next, Next];
  /** For each worker, whether it is idle and a poll would find nothing to claim. */
  finds_nothing: [boolean, boolean];
};

/** Everything that the screen shows for the current state. */
export type ScreenView = {
  /** The result of the last action; null after a jump in the history. */
  answer: Answer | null;
  /** The current state. */
  view: TimersView;
  /** Every state in the history, in creation order. */
  moments: Array<MomentView<Answer>>;
  /** The diagram's frames, from the start of the run to the current state. */
  scenes: Array<Scene>;
  /** The link to the current state; null if it would be too long. */
  link: string | null;
};

/** The status column. */
export type Status = 'PENDING' | 'CLAIMED' | 'DONE' | 'DEAD';

/** One state of the lab, for display. */
export type TimersView = {
  /** The variant's name. */
  name: VariantName;
  /** The name of the variant that fixes this one's flaw; null if it has no flaw. */
  mended_by: VariantName | null;
  /** Ticks since the start. */
  now: number;
  /** Each timer. */
  rows: [RowView, RowView];
  /** Each worker. */
  workers: [WorkerView, WorkerView];
  /** The statements that create the tables and the index. */
  schema: Array<string>;
  /** The statements that a worker runs, in order. */
  lines: Array<Line>;
  /** The query for the dashboard. */
  dashboard: string;
  /** The result of the dashboard query: the number of claimed rows whose lease has expired. */
  overdue: number;
  /** The run's verdict. */
  verdict: Verdict;
  /** The next action without crashes or stalls, in link notation; null when the run is over. */
  fair: string | null;
  /** The available actions, in link notation. */
  actions: Array<string>;
};

export type VariantName =
  | 'claimed-without-lease'
  | 'as-the-course-writes-it'
  | 'lease'
  | 'lease-shorter-than-work'
  | 'lease-shorter-than-work-with-constraint'
  | 'attempts-without-cap'
  | 'attempts-with-cap'
  | 'without-skip-locked'
  | 'skip-locked'
  | 'done-before-work';

/** A variant's name, its row of the matrix, and its crash points. */
export type VariantRow = [VariantName, Array<Cell>, Array<Point>];

/**
 * The outcome of a timer or a run, ordered from best to worst. A run has the verdict of its worst timer, so it is
 * [`Verdict::Open`] while a timer can still fire and none is lost or duplicated.
 */
export type Verdict = 'once' | 'absorbed' | 'dead_letter' | 'open' | 'silent' | 'doubled';

/** The row counts of one claim query. */
export type Visit = {
  /** Rows that were claimed and are not done. */
  leased: number;
  /** Rows that are done. */
  done: number;
  /** Rows that this query claimed. */
  taken: number;
  /**
   * Rows that this query scanned, including those it claimed. Dead row versions, which a database also scans until they are
   * vacuumed, are not counted.
   */
  visited: number;
};

/** A worker, for display. */
export type WorkerView = {
  /** The worker's next operation. */
  next: Next;
  /** The indexes of the timers that the worker holds, starting with the current one. */
  hand: Array<number>;
  /** Ticks until the work on the current timer finishes. */
  left: number;
};
