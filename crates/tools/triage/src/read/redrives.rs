//! Evidence of earlier redrives in an export. Exports rarely state how many there were.
//!
//! If a message shows signs of a redrive that the ledger does not record, the count is unknown. Some consumers' own retries leave
//! the same signs, and the user can then state which it was.

use serde::Serialize;

/// What is known about a message's earlier redrives. Ordinary retries are not redrives.
#[derive(Clone, PartialEq, Eq, Default, Debug, Serialize)]
pub struct Redrives {
    /// The number of earlier redrives; absent if unknown, which is different from zero.
    pub known: Option<u64>,
    /// Signs that the message was redriven before.
    pub evidence: Vec<RedriveSign>,
}

/// A sign of an earlier redrive.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct RedriveSign {
    /// The kind of sign.
    pub sign: Sign,
    /// The path of the field.
    pub path: String,
    /// The field's text.
    pub value: String,
}

/// The kind of a [`RedriveSign`].
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Sign {
    /// The message has a header that ServiceControl adds when it retries a message.
    RetriedFromServiceControl,
    /// The message is a copy that was edited in ServicePulse.
    EditedCopy,
    /// The message has a count of the consumer's delayed redeliveries.
    RedeliveryCounted,
    /// The header that names the original topic occurs more than once.
    OriginalHeadersRepeated,
    /// More attempts started than finished or stalled.
    MoreStartsThanEnds,
    /// The message was rejected more than once in the same queue.
    RejectedMoreThanOnce,
    /// The job has more attempts than its limit allows, so it was retried manually.
    MoreTriesThanAllowed,
    /// A RabbitMQ shovel moved the message between queues.
    MovedByAShovel,
    /// The message is marked as a replay.
    Replay,
}

impl Sign {
    /// Whether a consumer's own retries can leave this sign. If so, the user can state that there was no redrive.
    pub(crate) fn may_be_a_retry(self) -> bool {
        matches!(self, Sign::RedeliveryCounted | Sign::MoreStartsThanEnds | Sign::RejectedMoreThanOnce)
    }
}
