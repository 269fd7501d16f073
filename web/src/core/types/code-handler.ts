// What the core sends of `code-handler`. `cargo xtask types` writes this file from the Rust types.

/** The limits within which a pass holds. */
export type HandlerBounds = {
  /** The scopes that were searched exhaustively. */
  scopes: Array<HandlerScope>;
  /** Further scopes, with other messages or conditions. */
  variants: Array<HandlerVariantScope>;
  /** What can occur in every scope that has faults, without counting as one of them. */
  situation?: HandlerSituation;
  /** The calls of each delivery that an outage affects. */
  outage_calls: number;
  /** The calls of each delivery in the run whose outage does not end. */
  endless_outage_calls: number;
  /** The kinds of fault that were injected. */
  faults: Array<HandlerFault>;
  /** Concurrent workers. Each is a separate process that handles one message at a time. */
  workers: number;
  /** Deliveries before a message moves to the DLQ. */
  max_deliveries: number;
  /** Calls allowed in one delivery. */
  max_calls: number;
  /** States visited in all scopes. */
  states: number;
  /** Distinct replays of the handler. */
  replays: number;
  /** A transaction that a Python SQL handler can leave behind. It is no failure, because a pool may roll it back. */
  left_transaction?: HandlerLeftTransaction;
};

/** A run that breaks an invariant. */
export type HandlerCounterexample = {
  /** What went wrong. */
  violation: HandlerViolation;
  /** The injected faults in order. Empty if the handler fails without any. */
  faults: Array<HandlerFault>;
  /** What is special about the run's messages or conditions. */
  variant: HandlerVariant | null;
  /** The amount that is wrong, if one is. */
  money: HandlerMoney | null;
  /** The run. */
  steps: Array<HandlerStep>;
  /** The index of the first step that calls `db` while its worker has a transaction open, and so is not part of it. */
  outside_transaction?: number;
  /** Whether a producer's duplicate took effect in a handler that uses its broker ID as a key. */
  keyed_by_broker_id: boolean;
  /** The line of a call whose result the handler did not wait for, which suggests a missing `await`. */
  unawaited_line?: number;
  /**
   * The mistake in an agent's tool, if the run shows it: `no_key`, `key_from_call_id`, `key_from_wording`,
   * `key_changed` or `arguments_changed`. In any exercise, `shared_key` means that two refunds have one idempotency
   * key, and `lost_variable` that the code relies on a variable from an earlier delivery. An SQL handler's mistake is
   * `client_not_released`, `client_in_transaction`, `client_used_after_release` or `rowcount_after_close`.
   */
  cause?: string;
  /** The line of an SQL handler's mistake, or of the call with a shared key. */
  line?: number;
  /** Present if the cause is `shared_key`. */
  shared_key?: HandlerSharedKey;
};

/** What happens in a step. Strings can come from the learner's code: show them as text. */
export type HandlerEvent =
  | {
    kind: 'deliver';
    /** The broker's message ID. */
    id: string;
    /** The refund or transfer ID in the body. */
    subject: string;
    /** The receive count, from 1. */
    attempt: number;
  }
  | {
    kind: 'call';
    /** The function, such as `payments.refund` or `tx.insert`. It is `sql` for a statement. */
    name: string;
    /** The arguments, or the statement and its values, abbreviated. */
    args: string;
    /** The returned value as JSON. Absent after a timeout, and if the function returns nothing. */
    result: string | null;
    /** The line of the call in the learner's code. */
    line: number | null;
  }
  | {
    kind: 'blocked';
    /** The function. */
    name: string;
    /** The arguments, abbreviated. */
    args: string;
    /** The line of the call in the learner's code. */
    line: number | null;
  }
  | { kind: 'crash' }
  | { kind: 'lease_expired' }
  | {
    kind: 'duplicate';
    /** The copy's broker ID. */
    id: string;
    /** The refund or transfer ID in the body. */
    subject: string;
  }
  | {
    kind: 'payment_lands';
    /** The refund ID. */
    subject: string;
  }
  | { kind: 'keys_expired' }
  | {
    kind: 'dead_letter';
    /** The broker's message ID. */
    id: string;
  }
  | { kind: 'outage' };

/** A kind of injected fault. */
export type HandlerFault =
  | 'crash'
  | 'timeout_not_done'
  | 'timeout_done'
  | 'late_payment'
  | 'slow_call'
  | 'lease_expired'
  | 'duplicate_message'
  | 'keys_expired'
  | 'outage';

/** A transaction that has not ended when its handler has. */
export type HandlerLeftTransaction = {
  /** Whether an error has aborted it. Otherwise it is open. */
  aborted: boolean;
  /** The line of its last statement. */
  line: number | null;
};

/** An amount at the end of a run. */
export type HandlerMoney = {
  /** A refund ID, or the key of a balance row. */
  subject: string;
  /** The amount if every message takes effect exactly once. */
  expected: number;
  /** The amount paid or stored, as JSON: a handler can store something other than a number. */
  actual: string;
};

/** Why a handler could not be checked. */
export type HandlerProblem =
  | {
    kind: 'exception';
    /** The error's name and message. */
    message: string;
    /** Its line in the learner's code. */
    line: number | null;
  }
  | { kind: 'no_handler' }
  | { kind: 'foreign_promise' }
  | { kind: 'nondeterministic' }
  | { kind: 'shared_state' }
  | {
    kind: 'too_many_calls';
    /** The number of calls allowed. */
    limit: number;
  }
  | { kind: 'too_many_states' }
  | { kind: 'invalid_reply' }
  | {
    kind: 'unsupported';
    /** The built-in, such as `crypto.subtle.sign`. */
    name: string;
    /** Its line in the learner's code. */
    line: number | null;
  }
  | { kind: 'no_sql_handler' }
  | {
    kind: 'unsupported_sql';
    /** The statement, or the driver's function. */
    statement: string;
    /** Its line in the learner's code. */
    line: number | null;
    /** What to change. The checker adds it, and a runtime cannot. */
    advice: SqlAdvice | null;
  }
  | {
    kind: 'sql_parameters';
    /** The statement and its values. */
    statement: string;
    /** Its line in the learner's code. */
    line: number | null;
    /** What to change, if a placeholder is inside a string. */
    advice: SqlAdvice | null;
  };

/** How far a check has got. */
export type HandlerProgress = {
  /** Finished phases. */
  done: number;
  /** The phases that a pass needs. */
  total: number;
  /** States visited so far. */
  states: number;
};

/** Calls that a handler makes again and again. Their arguments and results can differ, as a growing delay does. */
export type HandlerRepeat = {
  /** The steps of one attempt. */
  steps: number;
  /** The number of attempts, with the one that is shown. */
  times: number;
};

/** The result of a finished check. */
export type HandlerReport =
  | {
    verdict: 'passed';
    /** What was searched. */
    bounds: HandlerBounds;
    /** A run without an outage that leaves a message held or in the DLQ, on grounds that the check accepts. */
    held: Array<HandlerStep> | null;
  }
  | {
    verdict: 'failed';
    /** A shortest run for each violation and kind of fault, shortest first. Never empty. */
    counterexamples: Array<HandlerCounterexample>;
  }
  | {
    verdict: 'could_not_check';
    /** Why the search stopped. */
    problem: HandlerProblem;
    /** The run that led to the problem. Empty if no single run did. */
    steps: Array<HandlerStep>;
  };

/** The size of one exhaustive search. */
export type HandlerScope = {
  /** Distinct messages in the queue. */
  messages: number;
  /** The maximum number of faults in a run, besides those of the situation. */
  faults: number;
};

/** A participant other than a worker. */
export type HandlerService = 'broker' | 'db' | 'payments';

/** A call that pays nothing, because another refund was paid with its idempotency key. */
export type HandlerSharedKey = {
  /** The index of the call's step. */
  step: number;
  /** The ID of the call's refund. */
  refund: string;
  /** The ID of the refund that was paid with the key. */
  owner: string;
};

/** The faults that an exercise is about. */
export type HandlerSituation = 'crash_or_duplicate' | 'duplicate_and_expiry' | 'second_worker' | 'payment_timeout';

/** One row of a sequence diagram. */
export type HandlerStep = {
  /** The worker involved: 0 or 1. */
  worker: number | null;
  /** The service involved. A crash or a timer has none. */
  service: HandlerService | null;
  /** What happened. */
  event: HandlerEvent;
  /** The fault injected in this step. */
  fault: HandlerFault | null;
  /** The amounts that this step changed, with their new values. */
  money: Array<HandlerMoney>;
  /** The exception with which the handler ended after this step. */
  thrown: HandlerThrow | null;
  /** The reason that the model wrote, if the step delivers an agent's tool call. */
  reason?: string;
  /** The error with which the provider or the database refused the call. */
  refused?: string;
  /** Whether this is an SQL write whose transaction ended without a commit. */
  rolled_back?: boolean;
  /** Present if this step ends the first of several like attempts. The run leaves out the others. */
  repeated?: HandlerRepeat;
};

/** An exception that ends a handler. */
export type HandlerThrow = {
  /** The error's name and message. */
  message: string;
  /** Its line in the learner's code. */
  line: number | null;
};

/** Messages or conditions that expose mistakes which the main scopes cannot. */
export type HandlerVariant = 'same_fields' | 'similar_ids' | 'quick_redelivery' | 'outage' | 'lookup_outage' | 'endless_outage';

/** One exhaustive search of a variant. */
export type HandlerVariantScope = {
  /** How it differs from the main scopes. */
  variant: HandlerVariant;
  /** Its size. */
  scope: HandlerScope;
};

/** A broken invariant. */
export type HandlerViolation =
  | 'duplicated'
  | 'lost'
  | 'wrong_amount'
  | 'no_progress'
  | 'deadlock'
  | 'unfinished'
  | 'unacknowledged'
  | 'needless_hold'
  | 'wrong_reason'
  | 'misused_client';

/** The edit that a refusal asks for. Its sentence is `advice.CODE` in the report's messages. */
export type SqlAdvice = {
  /** The kind of edit. */
  code: string;
  /** The first word that the checker does not know, from the learner's code. It may be empty. */
  word: string;
  /** What may stand in its place. */
  expected: Array<string>;
};
