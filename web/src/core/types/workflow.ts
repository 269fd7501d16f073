// What the core sends of `workflow`. `cargo xtask types` writes this file from the Rust types.
import type { MomentView, Run } from './schedule.ts';

/** One side effect, as the external system recorded it. */
export type AccountView = {
  /** The task that causes the side effect. */
  task: Task;
  /** How often the side effect happened; 2 means two or more. */
  times: number;
  /** Whether the response stored for its idempotency key is a rejection. */
  is_refused: boolean;
};

/** The result of an action. */
export type Answer =
  | { began: Task }
  | { marked: Task }
  | { did: Task }
  | { known: Task }
  | { failed: Task }
  | { wrote: Task }
  | { replayed: Task }
  | { superseded: Task }
  | { non_deterministic: Task }
  | 'crashed'
  | 'lapsed'
  | 'signed'
  | 'rang'
  | 'mended'
  | { refused: Refusal };

/** The branch taken by workflow code that reads the clock. */
export type Branch = 'today' | 'overnight';

/** What happens to the payout call. */
export type CallFault = 'response_lost' | 'request_lost' | 'rejected';

/** One cell of the matrix: a variant's results under one fault model. */
export type Cell = {
  /** The fault model. */
  turn: FaultModel;
  /** The model checker's result. */
  found: Found;
  /** The number of runs that reach each verdict. */
  tally: Tally;
};

/** An entry in the workflow's event history. */
export type Event =
  | { completed: Task }
  | { failed: Task }
  | { took: Branch }
  | 'timer_started'
  | 'signed'
  | 'timer_rang'
  | 'non_deterministic';

/** The faults that the model checker may inject. */
export type FaultModel = 'none' | 'refusal' | 'ring' | 'crash' | 'crash_twice' | 'overlap' | 'crash_and_refusal';

/** The result of model-checking a variant within a fault budget. */
export type Found = {
  /** The shortest run to each reachable verdict, worst first. Final verdicts that are not listed are unreachable. */
  runs: Array<Run<Verdict>>;
  /** The shortest run that pays out the loan twice; null if there is none. */
  paid_twice: Run<Verdict> | null;
  /** The number of states explored. */
  states: number;
};

/** A line of code. */
export type Line = {
  /** The text of the line. */
  code: string;
  /** The step that the line performs; null for lines that read or update the status. */
  task: Task | null;
  /** For each of the two workers, whether it runs this line next. */
  is_next: [boolean, boolean];
};

/** A variant's name, its row of the matrix, and its crash points. */
export type MatrixRow = [VariantName, Array<Cell>, Array<Point>];

/** A worker's next operation. The worker can crash before or after each one. */
export type Move = 'mark' | 'act' | 'write';

/** Something that a variant requires you to build, operate or guarantee. */
export type Need =
  | 'poll'
  | 'status_column'
  | 'tries_column'
  | 'due_column'
  | 'compensation'
  | 'mark'
  | 'reaper'
  | 'lease'
  | 'guarded_write'
  | 'keys'
  | 'engine'
  | 'determinism';

/** The progress of the process. */
export type Place = { next: Task } | 'done' | 'undone';

/** A crash point, and the outcome of a single crash there with no further faults. */
export type Point = {
  /** The step that the worker was on. */
  task: Task;
  /** The operation that the worker was about to perform. */
  before: Move;
  /** The run, up to the point where its verdict is known. */
  run: Run<Verdict>;
};

/** A process: its forward steps, and the compensation steps that run if one of them fails. */
export type Process = {
  /** The forward steps, in order. */
  steps: [Step, Step, Step, Step, Step, Step];
  /** The steps that run after a permanent failure. Compensation is skipped for steps that had not completed. */
  undo: [Step, Step];
};

/** One option that the learner can choose when predicting how a run ends. */
export type ProspectView = {
  /** The predicted verdict. */
  verdict: Verdict;
  /** Whether the run ends with this verdict if there are no more faults. */
  right: boolean;
};

/** How the workflow handles a timeout of the payout. */
export type Recovery = 'compensate' | 'retry' | 'reconcile';

/** Why an action was rejected. */
export type Refusal =
  | 'ended'
  | 'claimed'
  | 'unfit'
  | 'waiting'
  | 'none_free'
  | 'idle'
  | 'cannot_fail'
  | 'nothing_lapses'
  | 'not_awaited'
  | 'nothing_to_mend'
  | 'enough';

/** The result of waiting for the customer's signature. */
export type Reply = 'none' | 'signed' | 'expired';

/** One frame of the lab's animation: a state on the session's current branch. */
export type SceneView = {
  /** The state's number in the timeline. */
  number: number;
  /** The result of the action that led to this state; null for the initial state. */
  answer: Answer | null;
  /** The progress of the process. */
  place: Place;
  /** The durable state, which survives a crash. */
  stored: Stored;
  /** The workers' in-memory state, which a crash erases. */
  workers: [WorkerView | null, WorkerView | null];
  /** The side effects in external systems. */
  outside: Array<AccountView>;
  /** Whether the bank's closing time has passed. This affects only code that reads the clock. */
  is_closed: boolean;
  /** The run's verdict. */
  verdict: Verdict;
};

/** Everything that the screen shows for the current state. */
export type ScreenView = {
  /** The result of the last action; null after a jump in the history. */
  answer: Answer | null;
  /** The current state. */
  view: WorkflowView;
  /** Every state in the session's history, in creation order. */
  moments: Array<MomentView<Answer>>;
  /** The link to the current state; null if it would be too long. */
  link: string | null;
  /** The possible verdicts, marking the one that the run reaches if there are no more faults. */
  prospects: Array<ProspectView>;
  /** The animation frames of the current branch, both before and after the current state. */
  scenes: Array<SceneView>;
};

/** A step of the process. */
export type Step = {
  /** The task that the step performs. */
  task: Task;
  /** The number of attempts before compensation starts, at most [`MAX_TRIES`]. A step with 0 is never rejected. */
  tries: number;
  /** Whether the step's wait can time out. */
  has_timer: boolean;
  /** The task in [`Process::undo`] that compensates for this step if a later step fails. */
  compensation: Task | null;
  /**
   * Whether the call has an idempotency key. If so, the external system returns its first response to a retry and does no
   * more.
   */
  is_keyed: boolean;
};

/** The durable state, which survives a crash. */
export type Stored =
  | {
    row: {
      /** The status column. */
      status: Place;
      /** The worker that wrote the in-progress marker or holds the lease. */
      claimed_by: Which | null;
      /** The number of rejected attempts at the current step. */
      tries: number;
      /** Whether the customer has signed or the deadline has passed. */
      reply: Reply;
    };
  }
  | {
    history: {
      /** The events, oldest first. */
      events: Array<Event>;
      /** The worker that holds the engine's lease. */
      claimed_by: Which | null;
    };
  };

/** The number of runs that reach each verdict. A run is followed until its verdict is known. */
export type Tally = {
  /** Runs that completed with each side effect happening once. */
  done_once: number;
  /** Runs that were fully compensated. */
  compensated: number;
  /** Runs that cannot finish without a manual fix. */
  stuck: number;
  /** Runs that ended neither complete nor fully compensated. */
  half_done: number;
  /** Runs with a duplicate side effect. */
  doubled: number;
};

/** The task that a step performs, which also serves as the step's name. */
export type Task =
  | 'check_identity'
  | 'ask_bureau'
  | 'reserve_money'
  | 'await_signature'
  | 'pay_out'
  | 'notify'
  | 'release_money'
  | 'decline';

/** The worst outcome of one recovery. */
export type TimeoutCell = {
  /** How the timeout is handled. */
  recovery: Recovery;
  /** The run with the worst verdict. */
  run: Run<Verdict>;
};

/** Something that happens between the payout call and the end of the loan. */
export type TimeoutEvent =
  | 'requested'
  | 'request_lost'
  | 'paid'
  | 'response_lost'
  | 'rejected'
  | 'timed_out'
  | 'assumed_unpaid'
  | 'retried'
  | 'deduplicated'
  | 'queried'
  | 'confirmed_paid'
  | 'confirmed_unpaid'
  | 'released'
  | 'notified'
  | 'declined';

/** One design under every recovery. */
export type TimeoutRow = {
  /** The design's name. */
  name: VariantName;
  /** A cell for each recovery. */
  cells: Array<TimeoutCell>;
};

/** Everything that the screen shows for the current step. */
export type TimeoutScreen = {
  /** The verdict after the last action; null after a jump in the history. */
  answer: Verdict | null;
  /** The scenario. */
  view: TimeoutView;
  /** Every step of the history. */
  moments: Array<MomentView<Verdict>>;
  /** The link to this step; null if it would be too long. */
  link: string | null;
};

/** The scenario at one step. */
export type TimeoutView = {
  /** The design, in link notation. */
  design: string;
  /** Whether the payout has an idempotency key. */
  is_keyed: boolean;
  /** What happened to the call; null before it is made. */
  fault: CallFault | null;
  /** How the timeout was handled; null until it is. */
  recovery: Recovery | null;
  /** Whether the call has timed out and is not handled yet. */
  is_unknown: boolean;
  /** The events since the call, oldest first. */
  events: Array<TimeoutEvent>;
  /** The loan's progress, according to the workflow's records. */
  place: Place;
  /** How often the bank has paid. */
  payouts: number;
  /** The loan's verdict so far. */
  verdict: Verdict;
};

export const variants = [
  'status-after',
  'status-before',
  'status-before-with-reaper',
  'status-and-key',
  'durable-workflow',
  'durable-workflow-without-keys',
  'workflow-that-reads-the-clock',
] as const;

export type VariantName = (typeof variants)[number];

/** The outcome of a run, ordered from best to worst. */
export type Verdict = 'running' | 'done_once' | 'compensated' | 'stuck' | 'half_done' | 'doubled';

/** One of the two workers. */
export type Which = 'first' | 'second';

/** A worker's in-memory state, which a crash erases. */
export type WorkerView = {
  /** The step that the worker is on. */
  task: Task;
  /** The worker's next operation. */
  next: Move;
  /** Whether the step was rejected and the rejection is not recorded yet. */
  is_refused: boolean;
  /** Whether the next operation is replayed from the history. */
  is_replaying: boolean;
};

/** One state of the lab, for display. */
export type WorkflowView = {
  /** The variant's name. */
  name: VariantName;
  /** What the variant requires. */
  needs: Array<Need>;
  /** The process. */
  process: Process;
  /** The progress of the process. */
  place: Place;
  /** The durable state, which survives a crash. */
  stored: Stored;
  /** The in-memory state of the two workers; null for a worker that is not active. */
  workers: [WorkerView | null, WorkerView | null];
  /** The side effects in external systems. */
  outside: Array<AccountView>;
  /** Whether the bank's closing time has passed. This affects only code that reads the clock. */
  is_closed: boolean;
  /** The code listing. */
  lines: Array<Line>;
  /** The run's verdict. */
  verdict: Verdict;
  /** The next action of a fault-free run, in link notation; null when the run is over. */
  fair: string | null;
  /** The available actions, in link notation. */
  actions: Array<string>;
};
