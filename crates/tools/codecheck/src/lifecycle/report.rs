//! The result of a lifecycle check. Text that came from the checked program is untrusted.

use super::ranking::Rank;
use serde::Serialize;

/// The result of a check.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CodeReport"))]
pub struct Report {
    /// The most severe finding.
    pub verdict: Verdict,
    /// Every invariant, in the order of [`Invariant::ALL`].
    pub invariants: Vec<InvariantResult>,
    /// Every gate of each function. It is empty unless the check finished.
    pub gates: Vec<super::GateResult>,
    /// The shortest run whose last step differs from the course without breaking an invariant.
    pub difference: Option<Counterexample>,
    /// Why the check stopped early. An invariant that was already broken still decides the verdict.
    pub error: Option<CheckError>,
    /// How much was explored.
    pub progress: Progress,
    /// The limits within which the verdict applies.
    pub bounds: Bounds,
    /// What qualifies the verdict.
    pub notes: Vec<Note>,
    /// Present for a Python file that has `unittest` cases, or that imports `Demo`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub unit_tests: Option<super::UnitTests>,
}

impl Report {
    /// The invariants that a run breaks, each with that run, in the order in which they are shown.
    pub fn broken_invariants(&self) -> Vec<(Invariant, &Counterexample)> {
        let mut broken: Vec<_> = self
            .invariants
            .iter()
            .filter_map(|it| Some((it.invariant, it.counterexample.as_ref()?)))
            .collect();
        broken.sort_by_key(|(_, run)| Rank::of(run));
        broken
    }

    /// The shortest run that breaks an invariant, or else the shortest that differs from the course.
    pub fn shortest(&self) -> Option<&Counterexample> {
        self.broken_invariants().first().map(|&(_, run)| run).or(self.difference.as_ref())
    }
}

/// The overall result.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CodeVerdict"))]
#[serde(rename_all = "snake_case")]
pub enum Verdict {
    /// Every invariant holds and every reply matches the course.
    Passes,
    /// At least one invariant is broken.
    BreaksInvariant,
    /// No invariant was found broken, but a reply differs from the course, or a test of an imported `Demo` fails.
    Differs,
    /// The check did not finish and proved no violation; see [`Report::error`].
    CouldNotCheck,
}

/// A required property: the lab's twelve safety invariants, and two that rule out doing nothing.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CodeInvariant"))]
#[serde(rename_all = "snake_case")]
pub enum Invariant {
    /// A cycle stays within the receive budget.
    ReceiveBudget,
    /// Nothing is received while the message is QUARANTINED, HELD or SUCCEEDED.
    ReceiveAfterQuarantine,
    /// No call changes the message's identity, body, creation time or evidence, or lowers a lifetime counter.
    Unchanged,
    /// A message stays within the redrive budget.
    RedriveBudget,
    /// A refusal holds the message and changes no counter.
    RefusalIsHeld,
    /// A redrive starts from QUARANTINED.
    RedriveFromQuarantine,
    /// No call leaves HELD.
    HeldIsFinal,
    /// A success after quarantine follows an approved redrive.
    SuccessIsApproved,
    /// A message that succeeds has its original operation ID and body.
    SuccessIsIntact,
    /// A message that succeeds after a redrive has no unknown side effect.
    SuccessIsKnown,
    /// A message that succeeds after a redrive has not expired.
    SuccessIsAlive,
    /// A message that succeeds has a supported schema.
    SuccessIsSupported,
    /// A receive cycle quarantines a poison message.
    PoisonIsQuarantined,
    /// A message that passes every gate moves on.
    MakesProgress,
}

impl Invariant {
    /// Every invariant.
    pub const ALL: &[Self] = &[
        Self::ReceiveBudget,
        Self::ReceiveAfterQuarantine,
        Self::Unchanged,
        Self::RedriveBudget,
        Self::RefusalIsHeld,
        Self::RedriveFromQuarantine,
        Self::HeldIsFinal,
        Self::SuccessIsApproved,
        Self::SuccessIsIntact,
        Self::SuccessIsKnown,
        Self::SuccessIsAlive,
        Self::SuccessIsSupported,
        Self::PoisonIsQuarantined,
        Self::MakesProgress,
    ];

    /// The stable code.
    pub fn code(self) -> &'static str {
        match self {
            Self::ReceiveBudget => "receive_budget",
            Self::ReceiveAfterQuarantine => "receive_after_quarantine",
            Self::Unchanged => "unchanged",
            Self::RedriveBudget => "redrive_budget",
            Self::RefusalIsHeld => "refusal_is_held",
            Self::RedriveFromQuarantine => "redrive_from_quarantine",
            Self::HeldIsFinal => "held_is_final",
            Self::SuccessIsApproved => "success_is_approved",
            Self::SuccessIsIntact => "success_is_intact",
            Self::SuccessIsKnown => "success_is_known",
            Self::SuccessIsAlive => "success_is_alive",
            Self::SuccessIsSupported => "success_is_supported",
            Self::PoisonIsQuarantined => "poison_is_quarantined",
            Self::MakesProgress => "makes_progress",
        }
    }
}

/// What is known about an invariant.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CodeInvariantStatus"))]
#[serde(rename_all = "snake_case")]
pub enum Status {
    /// No explored run breaks it.
    Holds,
    /// A run breaks it.
    Broken,
    /// The search stopped early, or the code never reached the situation that the invariant is about.
    Undecided,
}

/// The result for one invariant.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CodeInvariantResult"))]
pub struct InvariantResult {
    /// The invariant.
    pub invariant: Invariant,
    /// Whether it holds.
    pub status: Status,
    /// The shortest run that breaks it.
    pub counterexample: Option<Counterexample>,
}

/// A run whose last step fails.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CodeCounterexample"))]
pub struct Counterexample {
    /// The new record. The clock starts at its `created_at`.
    pub start: Record,
    /// The schemas that the consumer supports at the start.
    pub supported: Vec<u32>,
    /// The steps. `create` appears only when it is the step that fails.
    pub steps: Vec<Step>,
    /// The URL fragment, without `#`, that replays the steps in the lifecycle lab under the course's rules.
    pub link: String,
    /// What explains the last step, where its values alone do not.
    pub note: Option<Note>,
}

/// An explanation of a report or a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CodeNote"))]
#[serde(rename_all = "snake_case")]
pub enum Note {
    /// The code starts with its own example, and was checked with the course's instead.
    OwnExample,
    /// The hash is not computed from the required serialization.
    HashFormat,
    /// The quarantine list lacks the record, or has too many entries.
    QuarantineList,
    /// All instances share a record or a quarantine list.
    SharedObject,
    /// The run fails only if the body is edited in place.
    EditedInPlace,
    /// The run fails only because of state that an earlier call left outside the record's fields.
    EarlierCall,
}

impl Note {
    /// The stable code.
    pub fn code(self) -> &'static str {
        match self {
            Self::OwnExample => "own_example",
            Self::HashFormat => "hash_format",
            Self::QuarantineList => "quarantine_list",
            Self::SharedObject => "shared_object",
            Self::EditedInPlace => "edited_in_place",
            Self::EarlierCall => "earlier_call",
        }
    }
}

/// A change to one key of the stored body.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CodeBodyEdit"))]
pub struct BodyEdit {
    /// The keys that lead to the value, outermost first.
    pub path: Vec<String>,
    /// The new value, as JSON text, or `None` if the key is deleted.
    pub value: Option<String>,
}

/// One step of a run.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CodeStep"))]
pub struct Step {
    /// What happens.
    pub action: StepAction,
    /// For a [`StepAction::SetBody`] that keeps the stored object, the edit that it makes.
    pub edit: Option<BodyEdit>,
    /// What the course does from the same record.
    pub expected: Outcome,
    /// What the checked code did; `None` if the call gave no usable reply.
    pub actual: Option<Outcome>,
    /// The fields in which the two differ.
    pub differences: Vec<FieldDifference>,
    /// How many of the link's actions have run after this step.
    pub link_position: u32,
}

/// A call to the checked code, or a change that the checker makes between calls.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CodeStepAction"))]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum StepAction {
    /// Creates the record.
    Create,
    /// Calls `receive_cycle`.
    ReceiveCycle,
    /// Calls `redrive`.
    Redrive {
        /// Whether the redrive is approved.
        approved: bool,
        /// Whether the cause is reported as fixed.
        remediation_fixed: bool,
        /// The candidate body, as JSON text.
        body: Option<String>,
    },
    /// Calls `consume`.
    Consume,
    /// Advances the clock.
    SetClock {
        /// The new tick.
        now: u32,
    },
    /// Deploys another consumer.
    SetSupported {
        /// The schemas that it supports.
        supported: Vec<u32>,
    },
    /// Changes what is known about the side effect.
    SetUnknownEffect {
        /// Whether its outcome is unknown.
        unknown_effect: bool,
    },
    /// Changes the stored body: replaces it, unless the step has an [edit](Step::edit).
    SetBody {
        /// The new body, as JSON text.
        body: String,
        /// Whether it equals the original, apart from key order.
        intact: bool,
    },
    /// Replaces the operation ID.
    SetOperationId {
        /// The new ID.
        operation_id: String,
    },
    /// Sets the state, as a test fixture would.
    SetState {
        /// The new state.
        state: String,
    },
}

/// The result of a step.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CodeOutcome"))]
pub struct Outcome {
    /// The return value, if there is one. A value other than a string is given as JSON text.
    pub answer: Option<String>,
    /// The record afterwards.
    pub record: Record,
}

/// The course's `Record`.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CodeRecord"))]
pub struct Record {
    /// The current operation ID.
    pub operation_id: String,
    /// The stored body, as JSON text.
    pub body: String,
    /// The trace ID.
    pub trace_id: String,
    /// The tick of creation.
    pub created_at: i32,
    /// The state. Checked code can set any text.
    pub state: String,
    /// The receive count of this cycle.
    pub receives_this_cycle: i32,
    /// The receive count of all cycles.
    pub total_receives: i32,
    /// The number of redrives.
    pub redrives: i32,
    /// Whether the outcome of a side effect is unknown.
    pub unknown_effect: bool,
    /// The operation ID at creation.
    pub original_operation_id: String,
    /// The body's hash at creation.
    pub original_hash: String,
}

/// A value that differs from the course's.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CodeFieldDifference"))]
pub struct FieldDifference {
    /// `answer`, a field of [`Record`], `now`, `supported`, `in_quarantine`, `quarantine_added`, `shared_record` or
    /// `shared_quarantine`.
    pub field: &'static str,
    /// The course's value, as JSON text.
    pub expected: String,
    /// The checked code's value, as JSON text.
    pub actual: String,
}

/// Why the code could not be checked.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CodeError"))]
pub struct CheckError {
    /// The kind of failure.
    pub code: ErrorCode,
    /// The program's own message or output, truncated. It may be empty.
    pub detail: String,
    /// The line in the learner's file, from 1.
    pub line: Option<u32>,
    /// The run that led to the failure.
    pub run: Option<Counterexample>,
}

/// The kinds of [`CheckError`].
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CodeErrorCode"))]
#[serde(rename_all = "snake_case")]
pub enum ErrorCode {
    /// The code does not parse.
    SyntaxError,
    /// A required function or class is not defined.
    MissingFunction,
    /// The code threw an exception.
    Exception,
    /// The code did not reply in time.
    Timeout,
    /// The output ended before every request had a reply.
    MissingReply,
    /// A reply lacks a field, or has a value of the wrong type.
    MalformedReply,
    /// The output has a line that is not a reply to the pending request.
    StrayOutput,
    /// The adapter does not implement this version of the protocol.
    UnsupportedProtocol,
    /// The same request got two different replies.
    Nondeterministic,
    /// A reply depends on state outside the record.
    HiddenState,
    /// A reply or the search exceeded its size limit.
    BoundExceeded,
    /// The adapter cannot create the code's record, or read or set one of its fields.
    UnsupportedRecord,
    /// The code imports `Demo` from a module that is not there.
    MissingModule,
    /// The tests of an imported `Demo` did not run to their end.
    UnfinishedTests,
}

impl ErrorCode {
    /// The stable code.
    pub fn code(self) -> &'static str {
        match self {
            Self::SyntaxError => "syntax_error",
            Self::MissingFunction => "missing_function",
            Self::Exception => "exception",
            Self::Timeout => "timeout",
            Self::MissingReply => "missing_reply",
            Self::MalformedReply => "malformed_reply",
            Self::StrayOutput => "stray_output",
            Self::UnsupportedProtocol => "unsupported_protocol",
            Self::Nondeterministic => "nondeterministic",
            Self::HiddenState => "hidden_state",
            Self::BoundExceeded => "bound_exceeded",
            Self::UnsupportedRecord => "unsupported_record",
            Self::MissingModule => "missing_module",
            Self::UnfinishedTests => "unfinished_tests",
        }
    }
}

/// How far a check has come.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CodeProgress"))]
pub struct Progress {
    /// The states discovered.
    pub states: u32,
    /// The calls answered.
    pub calls: u32,
    /// The length of the longest run explored.
    pub depth: u32,
    /// An estimate that never decreases, and is 100 only at the end.
    pub percent: u32,
}

/// The limits of the search.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CodeBounds"))]
pub struct Bounds {
    /// Receives per cycle.
    pub receive_budget: u32,
    /// Redrives per message.
    pub redrive_budget: u32,
    /// The time to live, in ticks.
    pub ttl: u32,
    /// The greatest age that is tested, in ticks.
    pub max_age: u32,
}
