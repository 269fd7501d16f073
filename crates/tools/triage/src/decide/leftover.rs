//! Tells from a message's timestamps whether it failed after its operation's last redrive, or is left over from before.

use crate::evidence::ledger::Entry;
use crate::evidence::ledger_events::Attempt;
use crate::{Message, Policy};

/// Whether `x-death` shows a dead-lettering at or after `send`, and that send's original was deleted from the DLQ.
/// A producer's timestamp would prove nothing.
pub(super) fn was_dead_lettered_after(message: &Message, send: &Attempt) -> bool {
    let Some(time) = &message.clocks.dead_lettered else { return false };
    let is_from_broker = time.source.contains("x-death");
    is_from_broker && send.is_deleted && time.micros_since_epoch >= send.at
}

/// Whether the message is from before its operation's last redrive, judging by its redrive count and timestamps.
/// If the ledger has no time for that redrive, this is assumed once the budget is used up.
pub(super) fn predates_last_redrive(message: &Message, policy: &Policy, entry: Entry) -> bool {
    let shows_every_redrive = message.redrives.known.unwrap_or(0) >= u64::from(entry.redrives);
    if shows_every_redrive {
        return false;
    }
    let times = [&message.clocks.created, &message.clocks.dead_lettered, &message.clocks.last_attempt];
    match entry.last {
        Some(redriven) => times.into_iter().flatten().all(|time| time.micros_since_epoch < redriven),
        None => policy.redrive_budget.is_some_and(|budget| entry.redrives >= budget),
    }
}
