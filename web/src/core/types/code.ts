// What the core sends of `code`. `cargo xtask types` writes this file from the Rust types.

/** A change to one key of the stored body. */
export type CodeBodyEdit = {
  /** The keys that lead to the value, outermost first. */
  path: Array<string>;
  /** The new value, as JSON text, or `None` if the key is deleted. */
  value: string | null;
};

/** The limits of the search. */
export type CodeBounds = {
  /** Receives per cycle. */
  receive_budget: number;
  /** Redrives per message. */
  redrive_budget: number;
  /** The time to live, in ticks. */
  ttl: number;
  /** The greatest age that is tested, in ticks. */
  max_age: number;
};

/** A run whose last step fails. */
export type CodeCounterexample = {
  /** The new record. The clock starts at its `created_at`. */
  start: CodeRecord;
  /** The schemas that the consumer supports at the start. */
  supported: Array<number>;
  /** The steps. `create` appears only when it is the step that fails. */
  steps: Array<CodeStep>;
  /** The URL fragment, without `#`, that replays the steps in the lifecycle lab under the course's rules. */
  link: string;
  /** What explains the last step, where its values alone do not. */
  note: CodeNote | null;
};

/** Why the code could not be checked. */
export type CodeError = {
  /** The kind of failure. */
  code: CodeErrorCode;
  /** The program's own message or output, truncated. It may be empty. */
  detail: string;
  /** The line in the learner's file, from 1. */
  line: number | null;
  /** The run that led to the failure. */
  run: CodeCounterexample | null;
};

/** The kinds of [`CheckError`]. */
export type CodeErrorCode =
  | 'syntax_error'
  | 'missing_function'
  | 'exception'
  | 'timeout'
  | 'missing_reply'
  | 'malformed_reply'
  | 'stray_output'
  | 'unsupported_protocol'
  | 'nondeterministic'
  | 'hidden_state'
  | 'bound_exceeded'
  | 'unsupported_record'
  | 'missing_module'
  | 'unfinished_tests';

/** A value that differs from the course's. */
export type CodeFieldDifference = {
  /**
   * `answer`, a field of [`Record`], `now`, `supported`, `in_quarantine`, `quarantine_added`, `shared_record` or
   * `shared_quarantine`.
   */
  field: string;
  /** The course's value, as JSON text. */
  expected: string;
  /** The checked code's value, as JSON text. */
  actual: string;
};

/** The result for one gate of one function. */
export type CodeGateResult = {
  /** `receive_cycle`, `redrive` or `consume`. */
  function: string;
  /** The reason code with which the gate holds a message. */
  reason: string;
  /** Whether it works. */
  status: CodeGateStatus;
};

/** What the answered calls show about a gate. A later variant takes precedence. */
export type CodeGateStatus = 'not_reached' | 'works' | 'wrong_result' | 'too_strict' | 'lets_through';

/** A required property: the lab's twelve safety invariants, and two that rule out doing nothing. */
export type CodeInvariant =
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
  | 'success_is_supported'
  | 'poison_is_quarantined'
  | 'makes_progress';

/** The result for one invariant. */
export type CodeInvariantResult = {
  /** The invariant. */
  invariant: CodeInvariant;
  /** Whether it holds. */
  status: CodeInvariantStatus;
  /** The shortest run that breaks it. */
  counterexample: CodeCounterexample | null;
};

/** What is known about an invariant. */
export type CodeInvariantStatus = 'holds' | 'broken' | 'undecided';

/** An explanation of a report or a run. */
export type CodeNote = 'own_example' | 'hash_format' | 'quarantine_list' | 'shared_object' | 'edited_in_place' | 'earlier_call';

/** The result of a step. */
export type CodeOutcome = {
  /** The return value, if there is one. A value other than a string is given as JSON text. */
  answer: string | null;
  /** The record afterwards. */
  record: CodeRecord;
};

/** How far a check has come. */
export type CodeProgress = {
  /** The states discovered. */
  states: number;
  /** The calls answered. */
  calls: number;
  /** The length of the longest run explored. */
  depth: number;
  /** An estimate that never decreases, and is 100 only at the end. */
  percent: number;
};

/** The course's `Record`. */
export type CodeRecord = {
  /** The current operation ID. */
  operation_id: string;
  /** The stored body, as JSON text. */
  body: string;
  /** The trace ID. */
  trace_id: string;
  /** The tick of creation. */
  created_at: number;
  /** The state. Checked code can set any text. */
  state: string;
  /** The receive count of this cycle. */
  receives_this_cycle: number;
  /** The receive count of all cycles. */
  total_receives: number;
  /** The number of redrives. */
  redrives: number;
  /** Whether the outcome of a side effect is unknown. */
  unknown_effect: boolean;
  /** The operation ID at creation. */
  original_operation_id: string;
  /** The body's hash at creation. */
  original_hash: string;
};

/** The result of a check. */
export type CodeReport = {
  /** The most severe finding. */
  verdict: CodeVerdict;
  /** Every invariant, in the order of [`Invariant::ALL`]. */
  invariants: Array<CodeInvariantResult>;
  /** Every gate of each function. It is empty unless the check finished. */
  gates: Array<CodeGateResult>;
  /** The shortest run whose last step differs from the course without breaking an invariant. */
  difference: CodeCounterexample | null;
  /** Why the check stopped early. An invariant that was already broken still decides the verdict. */
  error: CodeError | null;
  /** How much was explored. */
  progress: CodeProgress;
  /** The limits within which the verdict applies. */
  bounds: CodeBounds;
  /** What qualifies the verdict. */
  notes: Array<CodeNote>;
  /** Present for a Python file that has `unittest` cases, or that imports `Demo`. */
  unit_tests?: CodeUnitTests;
};

/** One step of a run. */
export type CodeStep = {
  /** What happens. */
  action: CodeStepAction;
  /** For a [`StepAction::SetBody`] that keeps the stored object, the edit that it makes. */
  edit: CodeBodyEdit | null;
  /** What the course does from the same record. */
  expected: CodeOutcome;
  /** What the checked code did; `None` if the call gave no usable reply. */
  actual: CodeOutcome | null;
  /** The fields in which the two differ. */
  differences: Array<CodeFieldDifference>;
  /** How many of the link's actions have run after this step. */
  link_position: number;
};

/** A call to the checked code, or a change that the checker makes between calls. */
export type CodeStepAction =
  | { kind: 'create' }
  | { kind: 'receive_cycle' }
  | {
    kind: 'redrive';
    /** Whether the redrive is approved. */
    approved: boolean;
    /** Whether the cause is reported as fixed. */
    remediation_fixed: boolean;
    /** The candidate body, as JSON text. */
    body: string | null;
  }
  | { kind: 'consume' }
  | {
    kind: 'set_clock';
    /** The new tick. */
    now: number;
  }
  | {
    kind: 'set_supported';
    /** The schemas that it supports. */
    supported: Array<number>;
  }
  | {
    kind: 'set_unknown_effect';
    /** Whether its outcome is unknown. */
    unknown_effect: boolean;
  }
  | {
    kind: 'set_body';
    /** The new body, as JSON text. */
    body: string;
    /** Whether it equals the original, apart from key order. */
    intact: boolean;
  }
  | {
    kind: 'set_operation_id';
    /** The new ID. */
    operation_id: string;
  }
  | {
    kind: 'set_state';
    /** The new state. */
    state: string;
  };

/** One `unittest` case. */
export type CodeUnitTest = {
  /** Its class and method. */
  name: string;
  /** `passed`, `failed`, `skipped` or `unfinished`. */
  result: string;
  /** The first line of a failure's message. It may be empty. */
  message: string;
  /** The line of a failure in the checked file. */
  line: number | null;
};

/** The `unittest` cases of a file, and where it imports `Demo` from. */
export type CodeUnitTests = {
  /** The module that the file imports `Demo` from. Only then do the cases affect the verdict. */
  demo_module: string | null;
  /** The file that defines `Demo`, unless that is the checked file. */
  demo_file: string | null;
  /** In the order in which they ran. */
  cases: Array<CodeUnitTest>;
};

/** The overall result. */
export type CodeVerdict = 'passes' | 'breaks_invariant' | 'differs' | 'could_not_check';
