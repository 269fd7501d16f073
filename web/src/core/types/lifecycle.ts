// What the core sends of `lifecycle`. `cargo xtask types` writes this file from the Rust types.
import type { MomentPlace } from './machine.ts';

/** An attempt that the consumer accepted, so that the side effect ran. */
export type AcceptedAttempt = {
  /** `receive` for an ordinary delivery, and `consume` after a redrive. */
  at: Checkpoint;
  /** The final gates whose input failed at that time, but which nothing checked. */
  unchecked: Array<Gate>;
};

/** An action and its arguments, for display. */
export type ActionView =
  | 'receive_once'
  | 'receive_cycle'
  | 'redrive'
  | 'consume'
  | 'hold'
  | 'tick'
  | { clock: number }
  | { supported: SchemaSet }
  | { effect_unknown: boolean }
  | 'effect_happened'
  | { body: BodySchema }
  | 'change_one_byte'
  | 'restore_body'
  | { operation_id: string }
  | 'restore_operation_id'
  | { approved: boolean }
  | { remediation_fixed: boolean }
  | { candidate: BodySchema }
  | 'no_candidate'
  | { state: StateName };

/** The next step that the guide recommends. */
export type Advice =
  | 'receive'
  | 'deploy'
  | 'confirm_fix'
  | 'approve'
  | 'redrive'
  | 'consume'
  | 'rewind'
  | 'hold'
  | 'keep_holding'
  | 'write_note'
  | 'different_case'
  | 'stop'
  | 'done';

/** The outcome of an action. */
export type Answer =
  | { moved: StateName }
  | { unchanged: StateName }
  | {
    held: {
      /** The checkpoint of the gate that refused. */
      at: Checkpoint;
      /** The gate's reason code. */
      reason: HoldReason;
    };
  }
  | 'hold'
  | 'turned'
  | { refused: Refusal };

/** One top-level field of a body, in canonical JSON. */
export type BodyField = {
  /** The key, with its quotes. */
  name: string;
  /** The value. */
  value: string;
  /** Whether the original body lacks this field, or has another value for it. */
  is_changed: boolean;
};

/** SHA-256 of a canonical body. */
export type BodyHash = string;

/** The value of a body's `schema_version` field. */
export type BodySchema = string | null;

/** A message body, for display. */
export type BodyView = {
  /** The canonical JSON text. */
  canonical: string;
  /** The SHA-256 hash of that text, in hexadecimal. */
  hash: BodyHash;
  /** The body's `schema_version`. */
  schema: BodySchema;
  /** Whether the hash matches the original body's. */
  same_as_original: boolean;
};

/** One of two compared branches. */
export type BranchView = {
  /** The numbers of the branch's steps after the last shared one, in order. */
  moments: Array<number>;
  /** The view of the lab at the end of the branch. */
  view: View;
};

/** An outcome that the learner is challenged to reach after the example. */
export type Challenge = 'refused' | 'expires_in_flight' | 'avoids_duplicate' | 'transient';

/** A point in the lifecycle at which gates are evaluated. */
export type Checkpoint = 'receive' | 'redrive' | 'consume';

/** A side-by-side comparison of two branches of the history. */
export type CompareView = {
  /** The number of the last step that both branches share. */
  common: number;
  /** The branch that leads to the current step. */
  here: BranchView;
  /** The branch that leads to the other step. */
  other: BranchView;
};

/** An event, with the message's state and counters immediately after it. */
export type Event = {
  /** The kind of event and its details. */
  what: EventKind;
  /** The state and counters after the event. */
  after: Mark;
};

/** The kinds of event that a step can emit. */
export type EventKind =
  | 'cycle_started'
  | {
    judged: {
      /** The gate's checkpoint. */
      at: Checkpoint;
      /** The gate. */
      gate: Gate;
      /** The gate's input. */
      fact: GateFact;
      /** The gate's result. */
      verdict: Verdict;
    };
  }
  | {
    received: {
      /** Whether the handler accepted or rejected it. */
      handler: Handler;
    };
  }
  | {
    moved: {
      /** The state before. */
      from: StateName;
      /** The state after. */
      to: StateName;
    };
  }
  | 'turned';

/** The predicted result of a move. */
export type Forecast = {
  /** The move. */
  name: Move;
  /** The outcome that the move would have. */
  answer: Answer;
  /** The last transition that the move would take. */
  transition: Transition;
};

/** A safety check that a message must pass before it is received, redriven or consumed. */
export type Gate = 'quarantined' | 'approval' | 'remediation' | 'known_effect' | 'age' | 'identity' | 'body' | 'redrive_budget' | 'schema';

/** A gate's input, for display. The gate itself evaluates [`crate::Evidence`]. */
export type GateFact =
  | { state: StateName }
  | { approved: boolean }
  | {
    remediation: {
      /** Whether the cause of the failure is marked as fixed. */
      fixed: boolean;
      /** The schema version to check: the candidate body's if there is one, otherwise the stored body's. */
      schema: BodySchema;
      /** The schema versions that the consumer supports. */
      supported: SchemaSet;
      /** Whether the consumer supports `schema`. */
      covered: boolean;
      /** Whether `schema` comes from the candidate body. */
      of_candidate: boolean;
    };
  }
  | { effect_known: boolean }
  | {
    age: {
      /** Ticks since creation. */
      age: number;
      /** The age at which the message expires. */
      ttl: number;
      /** Whether the age is below the time to live. */
      alive: boolean;
    };
  }
  | { identity: boolean }
  | {
    body: {
      /** Whether the stored body matches. */
      stored: boolean;
      /** Whether the candidate body matches, if there is one. */
      candidate: boolean | null;
    };
  }
  | {
    redrives: {
      /** The number of redrives so far. */
      redrives: number;
      /** The maximum number of redrives. */
      budget: number;
    };
  }
  | {
    schema: {
      /** The stored body's schema version. */
      schema: BodySchema;
      /** The schema versions that the consumer supports. */
      supported: SchemaSet;
      /** Whether the consumer supports `schema`. */
      covered: boolean;
    };
  };

/** One row of the gate table: a gate, its input and its verdict. */
export type GateRow = {
  /** The gate. */
  gate: Gate;
  /** The reason code that the gate uses when it refuses. */
  reason: HoldReason;
  /** The gate's input when the checkpoint was last evaluated, or the current input if it has not been. */
  fact: GateFact;
  /** The gate's result; `not_reached` if it is on but has not been evaluated. */
  verdict: Verdict;
  /** Whether the gate would pass with the current inputs. */
  passes_now: boolean;
};

/** The guide's recommendation. It is derived from the current state, so it stays correct after an undo or a detour. */
export type Guide = {
  /** The recommended next step. [`Command::FollowGuide`] performs it. */
  advice: Advice;
  /** The gate that blocks the message and that no operator work can satisfy; `None` if the advice is not based on such a gate. */
  blocked_by: Gate | null;
};

/** The handler's result for one delivery. */
export type Handler = 'accepted' | 'rejected';

/** The reason that a gate refused a message. The codes are stable and match the course's. */
export type HoldReason =
  | 'not_quarantined'
  | 'approval_required'
  | 'unfixed'
  | 'unknown_effect'
  | 'expired'
  | 'operation_id_changed'
  | 'body_changed'
  | 'replay_limit';

/** Where and why a gate refused a message. */
export type HoldView = {
  /** The gate's checkpoint. */
  at: Checkpoint;
  /** The gate's reason code. */
  reason: HoldReason;
};

/** What an operator can do about a gate's input. */
export type InputKind = 'state' | 'work' | 'finding' | 'fact';

/** The main lab after a command. */
export type LabScreen = {
  /** The message, with the gates as they were last evaluated. */
  view: View;
  /** The action's outcome, if the command ran an action. */
  answer: Answer | null;
  /** The transitions of that action, in order. */
  moved: Array<Transition>;
  /** The distinct transitions taken since the start. */
  path: Array<Transition>;
  /** The checkpoint that `gates` belongs to. */
  checkpoint: Checkpoint;
  /** That checkpoint's gates with the current inputs. After a refusal, they are evaluated as if the run had been rewound. */
  gates: Array<LiveGate>;
  /** What each available move would do; the usual next move comes first. */
  forecasts: Array<Forecast>;
  /** What is known about the side effect of earlier attempts. */
  effect: SideEffect;
  /** How many times the side effect has happened; null if unknown. */
  charged: number | null;
  /** The author's name for the side effect, such as "Email sent"; null if there is none. */
  side_effect: string | null;
  /** Whether the operator can hold the message, which requires it to be QUARANTINED. */
  can_hold: boolean;
  /** Whether the operator is holding the message at this step. */
  is_holding: boolean;
  /** Whether there is a refusal to rewind. */
  can_rewind: boolean;
  /** Whether there is anything to undo. */
  can_undo: boolean;
  /** Every step of every branch. */
  moments: Array<MomentView>;
  /** The note for the last decision, if any. For an operator's hold, its `decision` is QUARANTINED. */
  note: NoteView | null;
  /** What to do next. */
  guide: Guide;
  /** The phase of the course's example. */
  task: Task;
  /** The challenge that this state solves, if any. */
  solved: Challenge | null;
  /** The link to this step; null when it would be too long. */
  link: string | null;
  /** The stored body's top-level fields. */
  fields: Array<BodyField>;
  /** Those of the candidate body; null if none is offered. */
  candidate_fields: Array<BodyField> | null;
  /** The latest refusal, unless a later move has passed its gates. Unlike `path`, it can lead from HELD to HELD. */
  refusal: Transition | null;
  /** Each attempt that ran the side effect, in order. */
  accepted: Array<AcceptedAttempt>;
};

/** The remaining budgets and time to live. */
export type LeftView = {
  /** The receives left in this cycle; 0 once the cycle has ended. */
  receives: number;
  /** The redrives left. */
  redrives: number;
  /** The ticks left until the message expires. */
  ticks: number;
};

/** A gate with its current input. */
export type LiveGate = {
  /** The gate. */
  gate: Gate;
  /** The gate's current input. */
  fact: GateFact;
  /** Whether that input passes. */
  passes: boolean;
  /** Whether the rules skip this gate. */
  is_off: boolean;
  /** What an operator can do about the input. */
  kind: InputKind;
};

/** A snapshot of a message's state and counters. */
export type Mark = {
  /** The message's state. */
  state: StateName;
  /** The receive count in the current cycle. */
  receives_this_cycle: number;
  /** The receive count across all cycles. */
  total_receives: number;
  /** The number of redrives so far. */
  redrives: number;
  /** The number of messages in the dead-letter queue: 0 or 1. */
  quarantine_depth: number;
};

/** One step of a session's history, for the timeline. */
export type MomentView = {
  /** The step's number; 0 is the start. */
  number: number;
  /** The number of the previous step; null for the start. */
  from: number | null;
  /** The action that led to this step; null for the start. */
  action: ActionView | null;
  /** The message's state at this step. */
  state: StateName;
  /** The checkpoint and reason, if a gate refused the message. */
  hold: HoldView | null;
  /** This step's position relative to the current one, serialized as its string code. */
  place: MomentPlace;
};

/** One of the four actions that run a lifecycle rule. */
export type Move = 'receive_once' | 'receive_cycle' | 'redrive' | 'consume';

/** A move, and whether it is available in the current state. */
export type MoveView = {
  /** The move. */
  name: Move;
  /** Whether the move applies in the current state. If not, it changes nothing. */
  starts_here: boolean;
  /** Whether the UI offers the move. A redrive is offered only in RETRY and QUARANTINED. */
  is_offered: boolean;
};

/** The contents of a decision note. The body is omitted because it may be sensitive. */
export type NoteView = {
  /** The state that the decision led to: HELD, REDRIVEN, or QUARANTINED if the operator holds the message. */
  decision: StateName;
  /** The number of the history step at which the decision was made. */
  moment: number;
  /** The message's current state. */
  state: StateName;
  /** The checkpoint and reason, if a gate refused the message. */
  hold: HoldView | null;
  /** The tick of the decision. */
  decided_at: number;
  /** The operation ID at the time of the decision. */
  operation_id: string;
  /** The operation ID at creation. */
  original_operation_id: string;
  /** The ID that correlates log lines. */
  trace_id: string;
  /** The SHA-256 hash of the canonical body at the time of the decision. */
  body_hash: BodyHash;
  /** The body's hash at creation. */
  original_body_hash: BodyHash;
  /** The body's `schema_version`. */
  schema: BodySchema;
  /** The tick at which the message was created. */
  created_at: number;
  /** The message's age at the time of the decision, in ticks. */
  age: number;
  /** Every receive up to the current step, in order. */
  receives: Array<ReceiveView>;
  /** Whether this is a poison message: a move on the current path quarantined it, normally because its receive budget ran out. */
  poison: boolean;
  /** Whether the side effects of earlier attempts were known. */
  effect_known: boolean;
  /** Whether the redrive was marked as approved. */
  approved: boolean;
  /** Whether the cause of the failure was marked as fixed. */
  remediation_fixed: boolean;
  /** The schema versions that the consumer supported at the time of the decision. */
  supported: SchemaSet;
  /** Whether those include the body's schema version. */
  covered: boolean;
  /** The redrive count after the decision. */
  redrives: number;
  /** The budgets and the time to live. */
  policy: PolicyView;
  /** The budgets and time that remained after the decision. */
  remaining: LeftView;
  /** The reason codes of the gates that still fail, starting with the gate that refused the message, if one did. */
  evidence_needed: Array<HoldReason>;
  /** What was known about the side effect at the time of the decision. */
  effect: SideEffect;
  /** Whether the link to the current step contains a custom body, which sharing the link would reveal. */
  link_tells_body: boolean;
};

/** One segment of a diff. */
export type Piece = { same: string } | { removed: string } | { added: string } | { cut: number };

/** The budgets and the time to live. */
export type PolicyView = {
  /** The maximum number of receives in one cycle. */
  receive_budget: number;
  /** The maximum number of redrives per message. */
  redrive_budget: number;
  /** The time to live, in ticks. */
  ttl: number;
};

/** One answer choice when the learner predicts a move's outcome. */
export type ProspectView = {
  /** The predicted outcome. */
  answer: Answer;
  /** Whether this is the actual outcome with the current inputs. */
  right: boolean;
  /** The input changes that would produce this outcome; null if none can. */
  turns: Array<ActionView> | null;
};

/** One delivery of the message to the handler. */
export type ReceiveView = {
  /** The tick of the receive. */
  at: number;
  /** The schema versions that the consumer supported at that time. */
  supported: SchemaSet;
  /** The body's `schema_version` at that time. */
  schema: BodySchema;
  /** Whether the handler accepted or rejected the message. */
  handler: Handler;
};

/** The message, for display. */
export type RecordView = {
  /** The current operation ID. */
  operation_id: string;
  /** The operation ID at creation. */
  original_operation_id: string;
  /** Whether the operation ID is unchanged. */
  operation_id_same: boolean;
  /** The ID that correlates log lines. */
  trace_id: string;
  /** The tick at which the message was created. */
  created_at: number;
  /** The message's age, in ticks. */
  age: number;
  /** Whether the message is unexpired, so that the Age gate would pass now. */
  alive: boolean;
  /** The message's state. */
  state: StateName;
  /** The checkpoint and reason, if a gate refused the message. */
  hold: HoldView | null;
  /** The receive count in the current cycle. */
  receives_this_cycle: number;
  /** The receive count across all cycles. */
  total_receives: number;
  /** The number of redrives so far. */
  redrives: number;
  /** What is known about the side effect of earlier attempts. */
  effect: SideEffect;
  /** The DLQ chapter's flag for gate 4 (Known effect): true unless `effect` is `none`. */
  effect_unknown: boolean;
  /** The stored body. */
  body: BodyView;
  /** The body's hash at creation. */
  original_hash: BodyHash;
  /** A diff of the stored body against the original, in runs of characters; null if they are equal. */
  difference: Array<Piece> | null;
  /** The remaining budgets and time to live. */
  left: LeftView;
};

/** The reason that an input could not be set. */
export type Refusal = 'no_byte_to_change' | 'last_tick';

/** The operator's inputs for the next redrive. */
export type RequestView = {
  /** Whether the redrive is approved. */
  approved: boolean;
  /** Whether the cause of the failure is marked as fixed. */
  remediation_fixed: boolean;
  /** The candidate body, if there is one. */
  candidate: BodyView | null;
};

/** The schema versions a consumer supports, in ascending order. */
export type SchemaSet = Array<number>;

/** The side effect of earlier attempts, such as a charge in a downstream system. Only `none` passes gate 4 (Known effect). */
export type SideEffect = 'none' | 'unknown' | 'happened';

/** A message's state without the hold reason, named as in the course. */
export type StateName = 'READY' | 'RETRY' | 'QUARANTINED' | 'HELD' | 'REDRIVEN' | 'SUCCEEDED';

/** An action's outcome and events, with the view of the lab afterward. */
export type StepView = {
  /**
   * The outcome as the DLQ chapter prints it, such as `REDRIVEN` or `HELD:expired`. After a hold or a changed input, it is
   * the message's state.
   */
  outcome: StateName | `HELD:${HoldReason}`;
  /** The outcome as data. */
  answer: Answer;
  /** The events emitted, in order. */
  events: Array<Event>;
  /** The view of the lab after the action. */
  view: View;
};

/** The phase of the course's example: a summary of the guide's [`Advice`]. */
export type Task = 'receive' | 'approve' | 'fix' | 'redrive' | 'consume' | 'unblock' | 'recover' | 'done';

/** An arrow of the state diagram. */
export type Transition = {
  /** The state before. */
  from: StateName;
  /** The state after. */
  to: StateName;
  /** The checkpoint that the message went through. */
  at: Checkpoint;
  /** The gate that refused the message, if one did. */
  refused_by: Gate | null;
};

/** A rule change that the course forbids. The lab offers it to show what goes wrong. */
export type Variant = 'resets_age' | 'resets_total' | 'edits_body' | 'consume_returns';

/** The result of one gate when its checkpoint is evaluated. */
export type Verdict = 'passed' | 'stopped' | 'not_reached' | 'off';

/** The view of the lab's state at one step. */
export type View = {
  /** The budgets and the time to live. */
  policy: PolicyView;
  /** Whether the rules differ from the course's because a gate is off or a variant is on. */
  altered: boolean;
  /** The clock, in ticks. */
  now: number;
  /** The schema versions that the consumer supports. */
  supported: SchemaSet;
  /** The operator's inputs for the next redrive. */
  request: RequestView;
  /** The message. */
  record: RecordView;
  /** The redrive gates, in evaluation order. */
  redrive_gates: Array<GateRow>;
  /** True if `redrive_gates` shows the results of the last redrive; false if it shows the current inputs. */
  redrive_judged: boolean;
  /** The final gates, in evaluation order. */
  final_gates: Array<GateRow>;
  /** True if `final_gates` shows the results of the last consume; false if it shows the current inputs. */
  final_judged: boolean;
  /** All moves, in lifecycle order. */
  moves: Array<MoveView>;
  /** The number of messages in the dead-letter queue: 0 or 1. */
  quarantine_depth: number;
};
