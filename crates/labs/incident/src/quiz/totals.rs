//! What became of the messages that reached the DLQ, and what is handed over. New messages that never failed are not counted.

use crate::grade::finding::FindingKind;
use crate::play::action::count;
use crate::play::world::{Place, World};
use crate::quiz::solution::Need;
use serde::Serialize;

/// `succeeded`, `archived` and `in_dlq` add up to `dead_lettered`.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct QuizTotals {
    /// Every message that reached the DLQ.
    pub dead_lettered: u32,
    /// Redriven and consumed.
    pub succeeded: u32,
    /// Removed for good.
    pub archived: u32,
    /// In QUARANTINED or HELD.
    pub in_dlq: u32,
    /// Those in the DLQ that no question is left for.
    pub handover: Vec<Handover>,
}

/// Messages that stay in the DLQ for one reason.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Handover {
    /// Why.
    pub reason: HandoverReason,
    /// How many.
    pub messages: u32,
}

/// Why a message stays in the DLQ.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum HandoverReason {
    /// It failed again, and has used up its one redrive.
    FailedAgain,
    /// It is past its TTL.
    Expired,
    /// The lookup was down, and nothing else shows whether it ran.
    Unknown,
    /// The learner held it, although it could be redriven.
    Unsent,
    /// The learner held it, although it is done or no longer wanted.
    Finished,
}

impl World {
    pub(crate) fn quiz_totals(&self) -> QuizTotals {
        let dead_letters = || self.records.iter().filter(|record| record.was_dead_lettered);
        let count_in = |place| count(dead_letters().filter(|record| record.place == place).count());
        let mut handover: Vec<Handover> = Vec::new();
        for reason in (0..self.records.len()).filter_map(|message| self.handover_reason(message)) {
            match handover.iter_mut().find(|it| it.reason == reason) {
                Some(same) => same.messages += 1,
                None => handover.push(Handover { reason, messages: 1 }),
            }
        }
        QuizTotals {
            dead_lettered: count(dead_letters().count()),
            succeeded: count_in(Place::Succeeded),
            archived: count_in(Place::Archived),
            in_dlq: count_in(Place::Quarantined) + count_in(Place::Held),
            handover,
        }
    }

    fn handover_reason(&self, message: usize) -> Option<HandoverReason> {
        let record = &self.records[message];
        if let Some(failure) = record.failure {
            let is_refused = failure == FindingKind::MissedTtl;
            return Some(if is_refused { HandoverReason::Expired } else { HandoverReason::FailedAgain });
        }
        record.hold?;
        Some(match self.need(message) {
            Need::Nothing => HandoverReason::Finished,
            _ if self.is_expired(message) => HandoverReason::Expired,
            Need::Redrive => HandoverReason::Unsent,
            Need::Evidence => HandoverReason::Unknown,
        })
    }
}
