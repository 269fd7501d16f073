//! What the console shows of the messages that are failing now: new ones, and redriven ones.

use crate::generate::scenario::{ROLLBACK_ERROR, clock};
use crate::grade::finding::FindingKind;
use crate::play::action::count;
use crate::play::group::{GroupKey, Split};
use crate::play::remediation::Consumer;
use crate::play::world::World;
use crate::show::console::Console;
use serde::Serialize;

/// An error with which new messages reach the DLQ.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub(crate) struct NewFailures {
    error: &'static str,
    per_minute: u32,
}

/// The messages of the latest redrive that failed with an error.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub(crate) struct RedriveFailures {
    /// The row to read. An error that the rate does not explain comes first.
    group: GroupKey,
    /// How many timed out because they were above the provider's rate limit.
    over_limit: u32,
    /// How many failed with another error.
    others: u32,
}

impl World {
    /// Empty once the producers have stopped for the night, whatever is still broken.
    pub(crate) fn new_failures(&self) -> Vec<NewFailures> {
        let scenario = &self.scenario;
        let errors = scenario.vocabulary().errors;
        let has_traffic = scenario.messages.last().is_some_and(|last| last.failed_at > self.now);
        let mut failures = Vec::new();
        if has_traffic && self.consumer == Consumer::Broken {
            let error = errors[scenario.cohorts[0].error];
            failures.push(NewFailures { error, per_minute: scenario.new_failures_per_minute });
        }
        if has_traffic && self.has_wrong_rollback() {
            failures.push(NewFailures { error: errors[ROLLBACK_ERROR], per_minute: 1 });
        }
        failures
    }

    pub(crate) fn new_failures_per_minute(&self) -> u32 {
        self.new_failures().iter().map(|failures| failures.per_minute).sum()
    }
}

impl Console<'_> {
    pub(crate) fn redrive_failures(self, split: Split) -> Option<RedriveFailures> {
        let world = self.0;
        let failure = |message: &usize| world.records[*message].failure;
        let mut failed = world.sent_by(world.job.as_ref()?.step);
        failed.retain(|message| failure(message).is_some_and(FindingKind::is_failed_redrive));
        let (over_limit, others): (Vec<usize>, Vec<usize>) =
            failed.into_iter().partition(|message| failure(message) == Some(FindingKind::RateLimit));
        let to_read = others.last().or(over_limit.last())?;
        Some(RedriveFailures {
            group: world.key(*to_read)?.within(split),
            over_limit: count(over_limit.len()),
            others: count(others.len()),
        })
    }

    /// When the message at this position of these groups failed in its redrive, if it did.
    pub(crate) fn redrive_failed_at(self, groups: &[GroupKey], position: u32) -> Option<String> {
        let world = self.0;
        let message = *world.matching(groups).get(position as usize)?;
        let has_error = world.records[message].failure.is_some_and(FindingKind::is_failed_redrive);
        if has_error { Some(clock(world.attempts(message).last()?.at)) } else { None }
    }
}
