//! The reasons for rejecting a submission, shared by all exercise types except the lifecycle's.

use serde::Serialize;

/// Why a submission is rejected without grading.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Outside {
    /// The submission cannot be replayed.
    NotReplayed,
    /// The submission uses something that the exercise does not allow.
    NotAllowed,
}
