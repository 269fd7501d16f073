//! What an export knows of earlier redrives, which is hardly ever their number.
//!
//! If the record shows signs of an earlier redrive and the ledger knows none, the count is unknown. Some consumers' own retries leave
//! the same sign; a person can then say whose it is.

use serde::Serialize;

/// What is known of earlier redrives; an attempt is none.
#[derive(Clone, PartialEq, Eq, Default, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Redrives {
    /// How many there were; absent when unknown, and unknown is not zero.
    pub known: Option<u64>,
    /// What speaks for one.
    pub evidence: Vec<RedriveSign>,
}

/// A sign of an earlier redrive.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct RedriveSign {
    /// Which sign.
    pub sign: Sign,
    /// The path of the field.
    pub path: String,
    /// The field's text.
    pub value: String,
}

/// Which sign of an earlier redrive it is.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Sign {
    /// ServiceControl marks what it sends again.
    RetriedFromServiceControl,
    /// A copy edited in ServicePulse.
    EditedCopy,
    /// A consumer counts how often it put the message back with a delay.
    RedeliveryCounted,
    /// The headers of the original place stand more than once.
    OriginalHeadersRepeated,
    /// More tries began than ended or stalled.
    MoreStartsThanEnds,
    /// A consumer's queue rejected it more than once.
    RejectedMoreThanOnce,
    /// More tries ended than its limit allows: somebody had it tried again.
    MoreTriesThanAllowed,
    /// A shovel moved it from one queue to another.
    MovedByAShovel,
    /// It is marked as a replay.
    Replay,
}

impl Sign {
    /// Whether the consumer's own retries leave the same: then a person can say that nobody redrove it.
    pub(crate) fn may_be_a_retry(self) -> bool {
        matches!(self, Sign::RedeliveryCounted | Sign::MoreStartsThanEnds | Sign::RejectedMoreThanOnce)
    }
}
