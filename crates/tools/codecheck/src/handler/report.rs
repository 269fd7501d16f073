//! The result of a handler check: verdict, counterexamples and bounds.

use super::SqlAdvice;
use serde::{Deserialize, Serialize};

/// The result of a finished check.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(tag = "verdict", rename_all = "snake_case")]
pub enum HandlerReport {
    /// No run within the bounds breaks an invariant.
    Passed {
        /// What was searched.
        bounds: HandlerBounds,
        /// A run without an outage that leaves a message held or in the DLQ, on grounds that the check accepts.
        held: Option<Vec<HandlerStep>>,
    },
    /// At least one run breaks an invariant.
    Failed {
        /// A shortest run for each violation and kind of fault, shortest first. Never empty.
        counterexamples: Vec<HandlerCounterexample>,
    },
    /// There is no verdict.
    CouldNotCheck {
        /// Why the search stopped.
        problem: HandlerProblem,
        /// The run that led to the problem. Empty if no single run did.
        steps: Vec<HandlerStep>,
    },
}

/// The limits within which a pass holds.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct HandlerBounds {
    /// The scopes that were searched exhaustively.
    pub scopes: Vec<HandlerScope>,
    /// Further scopes, with other messages or conditions.
    pub variants: Vec<HandlerVariantScope>,
    /// What can occur in every scope that has faults, without counting as one of them.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub situation: Option<HandlerSituation>,
    /// The calls of each delivery that an outage affects.
    pub outage_calls: usize,
    /// The calls of each delivery in the run whose outage does not end.
    pub endless_outage_calls: usize,
    /// The kinds of fault that were injected.
    pub faults: Vec<HandlerFault>,
    /// Concurrent workers. Each is a separate process that handles one message at a time.
    pub workers: usize,
    /// Deliveries before a message moves to the DLQ.
    pub max_deliveries: u8,
    /// Calls allowed in one delivery.
    pub max_calls: usize,
    /// States visited in all scopes.
    pub states: usize,
    /// Distinct replays of the handler.
    pub replays: usize,
    /// A transaction that a Python SQL handler can leave behind. It is no failure, because a pool may roll it back.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub left_transaction: Option<HandlerLeftTransaction>,
}

/// A transaction that has not ended when its handler has.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct HandlerLeftTransaction {
    /// Whether an error has aborted it. Otherwise it is open.
    pub aborted: bool,
    /// The line of its last statement.
    pub line: Option<u32>,
}

/// The faults that an exercise is about.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum HandlerSituation {
    /// One crash, or one duplicate from the producer.
    CrashOrDuplicate,
    /// One duplicate from the producer, and the expiry of idempotency keys.
    DuplicateAndExpiry,
    /// One duplicate from the producer, or one expired visibility timeout.
    SecondWorker,
    /// One refund that times out, with any outcome.
    PaymentTimeout,
}

/// The size of one exhaustive search.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct HandlerScope {
    /// Distinct messages in the queue.
    pub messages: usize,
    /// The maximum number of faults in a run, besides those of the situation.
    pub faults: u8,
}

/// Messages or conditions that expose mistakes which the main scopes cannot.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum HandlerVariant {
    /// The messages differ only in their business ID.
    SameFields,
    /// The business IDs are long and almost equal. The other fields differ from those of the main scopes.
    SimilarIds,
    /// Redeliveries are a second apart instead of days.
    QuickRedelivery,
    /// The only fault is an outage.
    Outage,
    /// The only fault is an outage of the provider's lookups.
    LookupOutage,
    /// An outage does not end. This is one run for each outage that the handler outlasts, and not a search.
    EndlessOutage,
}

/// One exhaustive search of a variant.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct HandlerVariantScope {
    /// How it differs from the main scopes.
    pub variant: HandlerVariant,
    /// Its size.
    pub scope: HandlerScope,
}

/// How far a check has got.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct HandlerProgress {
    /// Finished phases.
    pub done: usize,
    /// The phases that a pass needs.
    pub total: usize,
    /// States visited so far.
    pub states: usize,
}

/// A run that breaks an invariant.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct HandlerCounterexample {
    /// What went wrong.
    pub violation: HandlerViolation,
    /// The injected faults in order. Empty if the handler fails without any.
    pub faults: Vec<HandlerFault>,
    /// What is special about the run's messages or conditions.
    pub variant: Option<HandlerVariant>,
    /// The amount that is wrong, if one is.
    pub money: Option<HandlerMoney>,
    /// The run.
    pub steps: Vec<HandlerStep>,
    /// The index of the first step that calls `db` while its worker has a transaction open, and so is not part of it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub outside_transaction: Option<usize>,
    /// Whether a producer's duplicate took effect in a handler that uses its broker ID as a key.
    pub keyed_by_broker_id: bool,
    /// The line of a call whose result the handler did not wait for, which suggests a missing `await`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub unawaited_line: Option<u32>,
    /// The mistake in an agent's tool, if the run shows it: `no_key`, `key_from_call_id`, `key_from_wording`,
    /// `key_changed` or `arguments_changed`. In any exercise, `shared_key` means that two refunds have one idempotency
    /// key, and `lost_variable` that the code relies on a variable from an earlier delivery. An SQL handler's mistake is
    /// `client_not_released`, `client_in_transaction`, `client_used_after_release` or `rowcount_after_close`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub cause: Option<&'static str>,
    /// The line of an SQL handler's mistake, or of the call with a shared key.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub line: Option<u32>,
    /// Present if the cause is `shared_key`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub shared_key: Option<HandlerSharedKey>,
}

/// A call that pays nothing, because another refund was paid with its idempotency key.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct HandlerSharedKey {
    /// The index of the call's step.
    pub step: usize,
    /// The ID of the call's refund.
    pub refund: String,
    /// The ID of the refund that was paid with the key.
    pub owner: String,
}

/// An amount at the end of a run.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct HandlerMoney {
    /// A refund ID, or the key of a balance row.
    pub subject: String,
    /// The amount if every message takes effect exactly once.
    pub expected: i32,
    /// The amount paid or stored, as JSON: a handler can store something other than a number.
    pub actual: String,
}

/// A broken invariant.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum HandlerViolation {
    /// A message took effect more than once.
    Duplicated,
    /// A message was acknowledged and never took effect.
    Lost,
    /// A payment or balance does not match the messages.
    WrongAmount,
    /// A message was held or moved to the DLQ without any fault.
    NoProgress,
    /// Every running worker waits for a row lock.
    Deadlock,
    /// A message was held or moved to the DLQ without taking effect, although it was safe to retry.
    Unfinished,
    /// A message that had taken effect was held or moved to the DLQ instead of acknowledged.
    Unacknowledged,
    /// With a provider that ignores keys, a message was held or moved to the DLQ although its outcome could be known.
    NeedlessHold,
    /// An agent's refund was paid without a reason, or with one that the model did not write for it.
    WrongReason,
    /// A delivery kept a client of the pool, released one inside a transaction, or used one after its release.
    MisusedClient,
}

/// A kind of injected fault.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum HandlerFault {
    /// The worker crashes. Its open transactions roll back.
    Crash,
    /// A call times out and had no effect.
    TimeoutNotDone,
    /// A call takes effect, but its response times out.
    TimeoutDone,
    /// A payment times out and reaches the provider later.
    LatePayment,
    /// A call is so slow that one of the handler's own timers fires first.
    SlowCall,
    /// The visibility timeout expires while the worker is still running.
    #[serde(rename = "lease_expired")]
    VisibilityTimeoutExpired,
    /// The producer sends the message again, with a new broker ID.
    DuplicateMessage,
    /// The provider forgets its idempotency keys while a message waits in the queue.
    KeysExpired,
    /// A service goes down, and calls to it keep timing out without effect.
    Outage,
}

/// One row of a sequence diagram.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct HandlerStep {
    /// The worker involved: 0 or 1.
    pub worker: Option<usize>,
    /// The service involved. A crash or a timer has none.
    pub service: Option<HandlerService>,
    /// What happened.
    pub event: HandlerEvent,
    /// The fault injected in this step.
    pub fault: Option<HandlerFault>,
    /// The amounts that this step changed, with their new values.
    pub money: Vec<HandlerMoney>,
    /// The exception with which the handler ended after this step.
    pub thrown: Option<HandlerThrow>,
    /// The reason that the model wrote, if the step delivers an agent's tool call.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub reason: Option<&'static str>,
    /// The error with which the provider or the database refused the call.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub refused: Option<&'static str>,
    /// Whether this is an SQL write whose transaction ended without a commit.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "types", ts(as = "Option<bool>", optional))]
    pub rolled_back: bool,
    /// Present if this step ends the first of several like attempts. The run leaves out the others.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub repeated: Option<HandlerRepeat>,
}

/// Calls that a handler makes again and again. Their arguments and results can differ, as a growing delay does.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct HandlerRepeat {
    /// The steps of one attempt.
    pub steps: usize,
    /// The number of attempts, with the one that is shown.
    pub times: usize,
}

/// An exception that ends a handler.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct HandlerThrow {
    /// The error's name and message.
    pub message: String,
    /// Its line in the learner's code.
    pub line: Option<u32>,
}

/// A participant other than a worker.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum HandlerService {
    /// The message broker.
    Broker,
    /// The database.
    Db,
    /// The payment provider.
    Payments,
}

/// What happens in a step. Strings can come from the learner's code: show them as text.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum HandlerEvent {
    /// The broker delivers a message to a worker.
    Deliver {
        /// The broker's message ID.
        id: String,
        /// The refund or transfer ID in the body.
        subject: String,
        /// The receive count, from 1.
        attempt: u8,
    },
    /// A worker calls a service, or its timer fires.
    Call {
        /// The function, such as `payments.refund` or `tx.insert`. It is `sql` for a statement.
        name: String,
        /// The arguments, or the statement and its values, abbreviated.
        args: String,
        /// The returned value as JSON. Absent after a timeout, and if the function returns nothing.
        result: Option<String>,
        /// The line of the call in the learner's code.
        line: Option<u32>,
    },
    /// A call waits for a row lock forever.
    Blocked {
        /// The function.
        name: String,
        /// The arguments, abbreviated.
        args: String,
        /// The line of the call in the learner's code.
        line: Option<u32>,
    },
    /// The worker crashes.
    Crash,
    /// The worker's message becomes visible again.
    #[serde(rename = "lease_expired")]
    VisibilityTimeoutExpired,
    /// A copy of a message enters the queue.
    Duplicate {
        /// The copy's broker ID.
        id: String,
        /// The refund or transfer ID in the body.
        subject: String,
    },
    /// A payment that timed out reaches the provider.
    PaymentLands {
        /// The refund ID.
        subject: String,
    },
    /// The provider forgets its idempotency keys.
    KeysExpired,
    /// The broker moves a message to the DLQ after its last delivery.
    DeadLetter {
        /// The broker's message ID.
        id: String,
    },
    /// The step's service goes down.
    Outage,
}

/// Why a handler could not be checked.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum HandlerProblem {
    /// The code has a bug, such as an undefined name or an invalid argument.
    Exception {
        /// The error's name and message.
        message: String,
        /// Its line in the learner's code.
        line: Option<u32>,
    },
    /// The code does not define a function named `handler`.
    NoHandler,
    /// The code waits for a promise that comes from neither the API nor a timer.
    ForeignPromise,
    /// The same inputs led to different calls.
    Nondeterministic,
    /// The calls depend on variables that outlive a delivery.
    SharedState,
    /// One delivery made too many calls, as a polling loop does.
    TooManyCalls {
        /// The number of calls allowed.
        limit: usize,
    },
    /// There are too many interleavings to search.
    TooManyStates,
    /// The runtime's output does not follow the protocol.
    InvalidReply,
    /// The code uses a built-in that the runtime cannot simulate.
    Unsupported {
        /// The built-in, such as `crypto.subtle.sign`.
        name: String,
        /// Its line in the learner's code.
        line: Option<u32>,
    },
    /// The code defines neither `handle_message` nor `handleMessage`.
    NoSqlHandler,
    /// The code sends a statement, or uses a part of its driver, that the checker does not simulate.
    UnsupportedSql {
        /// The statement, or the driver's function.
        statement: String,
        /// Its line in the learner's code.
        line: Option<u32>,
        /// What to change. The checker adds it, and a runtime cannot.
        #[serde(skip_deserializing)]
        advice: Option<SqlAdvice>,
    },
    /// A statement's values do not fit its placeholders or its columns.
    SqlParameters {
        /// The statement and its values.
        statement: String,
        /// Its line in the learner's code.
        line: Option<u32>,
        /// What to change, if a placeholder is inside a string.
        #[serde(skip_deserializing)]
        advice: Option<SqlAdvice>,
    },
}
