//! Where the work that was not recovered is, so that the debrief's numbers add up.

use crate::grade::finding::FindingKind;
use crate::play::action::count;
use crate::play::world::{Place, World};
use serde::Serialize;

/// The messages that are left in the DLQ, beside the score's `still_waiting`. The first three add up to the DLQ.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub(crate) struct Shortfall {
    /// One message for each operation that is still waiting.
    waiting: u32,
    /// Their redrive timed out, but the provider had executed it. They count as recovered.
    executed: u32,
    others: u32,
    /// The operations that are still waiting, but have no message left.
    archived: u32,
}

impl World {
    pub(crate) fn shortfall(&self) -> Shortfall {
        let is_in_dlq =
            |message: usize| matches!(self.records[message].place, Place::Quarantined | Place::Held);
        let (waiting, archived): (Vec<usize>, Vec<usize>) = self
            .dead_lettered()
            .filter(|operation| self.is_still_waiting(*operation))
            .partition(|operation| self.copies(*operation).any(is_in_dlq));
        let executed = self
            .records
            .iter()
            .filter(|record| record.failure == Some(FindingKind::RateLimit) && record.executed_at.is_some());
        let (waiting, executed) = (count(waiting.len()), count(executed.count()));
        let in_dlq = self.count_in(Place::Quarantined) + self.count_in(Place::Held);
        Shortfall { waiting, executed, others: in_dlq - waiting - executed, archived: count(archived.len()) }
    }
}
