//! The entries of a debrief: each harm and missed recovery, with the action that caused it.

use crate::evidence::Basis;
use crate::scenario::Minute;
use serde::Serialize;

/// What went wrong, most serious first. The last three are remarks, and cost nothing.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum FindingKind {
    /// The side effect happened again.
    Duplicated,
    /// It ran although it was cancelled or done by hand.
    RanSuperseded,
    /// It ran after its TTL.
    RanExpired,
    /// Its last message was archived, although it was wanted and never took effect.
    Lost,
    /// It was redriven without gates.
    NoGates,
    /// It was redriven on a claim of no side effect that the evidence did not support.
    UnsupportedRedrive,
    /// It was archived although the evidence showed no valid reason.
    UnsupportedArchive,
    /// The incident was closed without a decision about it.
    Undecided,
    /// It was redriven before the cause was fixed, which spent its budget.
    NotFixed,
    /// It failed again on the bug that the first fix missed.
    PartialFix,
    /// It timed out because the redrive exceeded the provider's rate limit.
    RateLimit,
    /// It could have been recovered, and reached its TTL.
    MissedTtl,
    /// It was held, although evidence could show that it was safe to redrive.
    HeldRecoverable,
    /// It failed in its group's first canary.
    CanaryFailure,
    /// It was held, although evidence could show that it can be archived.
    HeldFinished,
    /// It was held, and no evidence could settle its side effect.
    HeldUnknowable,
}

/// An action, and the evidence that the learner had for it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Cause {
    /// The number of actions before it.
    pub(crate) step: usize,
    pub(crate) at: Minute,
    pub(crate) basis: Basis,
}

/// A finding about one operation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Mark {
    pub(crate) operation: usize,
    pub(crate) kind: FindingKind,
    pub(crate) cause: Cause,
}

/// The operations of one type that one action affected in the same way.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Finding {
    /// What went wrong.
    pub kind: FindingKind,
    /// Whether it costs nothing.
    pub is_remark: bool,
    /// The message type.
    pub message_type: &'static str,
    /// How many operations it concerns.
    pub operations: u32,
    /// Their IDs.
    pub operation_ids: Vec<String>,
    /// When the action was taken.
    pub time: String,
    /// The evidence that the learner had then.
    pub basis: Basis,
    /// The link to a practice run that stops before that action.
    pub replay: Option<String>,
    /// The time at which that run resumes.
    pub replay_time: String,
    /// The number of actions before that action.
    #[serde(skip)]
    pub(crate) step: usize,
}
