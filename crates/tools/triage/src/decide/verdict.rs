//! The result of evaluating the redrive gates for one message.

use crate::decide::older::ExactPayload;
use crate::{Basis, Deletion, Reason, Word};
use lifecycle::Gate;
use serde::Serialize;

/// Whether a message can be redriven, and the evidence at each gate.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
#[expect(clippy::struct_excessive_bools, reason = "they are independent findings")]
pub struct Verdict {
    /// The gates, in evaluation order.
    pub gates: Vec<GateResult>,
    /// The first gate that does not pass; `None` if the message can be redriven.
    pub stopped: Option<Gate>,
    /// That gate's hold code, such as `approval_required`.
    #[serde(rename = "reason")]
    pub hold_code: Option<&'static str>,
    /// The operation ID, if its path is set and has a value.
    pub operation: Option<String>,
    /// The age in seconds, if the creation time is known; negative if that is in the future.
    pub age_seconds: Option<i64>,
    /// When the message becomes too old to redrive, in microseconds since the Unix epoch.
    #[serde(skip)]
    pub deadline: Option<i64>,
    /// The creation time that the age is counted from.
    #[serde(skip)]
    pub(crate) created: Option<i64>,
    /// Whether the message failed again after its operation's latest redrive.
    #[serde(skip)]
    pub(crate) failed_again: bool,
    /// The number of earlier redrives, if known.
    pub redrives: Option<u32>,
    /// The redrive count including this redrive, if every gate passes.
    pub redrives_after: Option<u32>,
    /// The number of redrives allowed, if set.
    pub redrive_budget: Option<u32>,
    /// When the broker deletes the message, if known.
    pub deletion: Option<Deletion>,
    /// How many later messages have the same ordering key and consumer.
    pub waiting: u32,
    /// A substitute name for a message that has no operation ID, if its consumer is stated to be idempotent.
    #[serde(skip)]
    pub label: Option<String>,
    /// Whether the message's side effects are stated to be independent of those of its copies in other queues.
    #[serde(skip)]
    pub independent_queues: bool,
    /// The other operation ID under which a copy may have been redriven to the same queue, and when.
    #[serde(skip)]
    pub(crate) copy_of: Option<Box<(String, i64)>>,
    /// Whether it only may be a copy of a message that was sent.
    #[serde(skip)]
    pub(crate) is_assumed_copy: bool,
    /// Whether the message is held if it may be a copy.
    #[serde(skip)]
    pub(crate) holds_copies: bool,
    /// Whether the script must also look for a copy before it sends.
    #[serde(skip)]
    pub checks_copies: bool,
    /// What older ledger entries and the term `one-per-payload` compare.
    #[serde(skip)]
    pub(crate) exact_payload: ExactPayload,
}

/// One gate's result and its evidence.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct GateResult {
    /// The gate that was evaluated.
    pub gate: Gate,
    /// Whether it passed, stopped the message or was not reached.
    #[serde(rename = "verdict")]
    pub status: lifecycle::Verdict,
    /// Whether its condition is met, even if it was not reached; `None` if unknown.
    #[serde(rename = "holds")]
    pub passes: Option<bool>,
    /// Where the evidence comes from.
    pub basis: Basis,
    /// Why the condition is met, not met or unknown.
    #[serde(rename = "why")]
    pub reason: Reason,
    /// The field that has the evidence, if any.
    pub path: Option<String>,
    /// The author and source of the statement, if the evidence is a user's statement.
    #[serde(rename = "said")]
    pub author: Option<Word>,
}
