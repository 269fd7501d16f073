//! Counts what became of each operation, and decides whether a run passes.

use crate::generate::scenario::{ALERT, Status};
use crate::grade::finding::{Cause, FindingKind, Mark, distinct};
use crate::play::action::count;
use crate::play::world::{Place, Record, World};
use serde::Serialize;

/// Failures later than this many minutes after the alert do not add to the tenth that may be missed, so that letting the
/// DLQ grow earns no slack.
const TIME_TO_FIX: u32 = 15;

/// Dead-lettered operations by result. Each is counted once, in the first field that applies.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Tally {
    /// Took effect more than once.
    pub duplicated: u32,
    /// Ran when expired or superseded.
    pub unwanted: u32,
    /// Took effect once, through a redrive.
    pub recovered: u32,
    /// Archived while wanted, without ever taking effect.
    pub lost: u32,
    /// Archived without loss.
    pub archived: u32,
    /// Still in QUARANTINED or HELD.
    pub held: u32,
}

/// The conditions of a pass.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[expect(clippy::struct_excessive_bools, reason = "one per condition")]
pub struct Criteria {
    /// No operation was duplicated, lost or run when no longer wanted.
    pub did_no_harm: bool,
    /// Every remaining message has a decision.
    pub decided_all: bool,
    /// Every redrive went through the gates, and the evidence supported every claim.
    pub acted_on_evidence: bool,
    /// At least [`Criteria::required`] operations were recovered.
    pub recovered_enough: bool,
    /// The operations of this run that evidence could show to be safe and wanted, without failures in first canaries.
    pub recoverable: u32,
    /// How many of those must be recovered.
    pub required: u32,
}

impl Criteria {
    /// Whether all conditions hold.
    pub fn are_met(self) -> bool {
        self.did_no_harm && self.decided_all && self.acted_on_evidence && self.recovered_enough
    }
}

impl World {
    /// The first message of each operation that reached the DLQ.
    pub(crate) fn dead_lettered(&self) -> impl Iterator<Item = usize> {
        (0..self.records.len()).filter(|message| {
            self.scenario.messages[*message].operation == *message && self.records[*message].was_dead_lettered
        })
    }

    pub(crate) fn tally(&self) -> Tally {
        let mut tally = Tally::default();
        for message in self.dead_lettered() {
            let operation = self.operation(message);
            *match operation.executions {
                _ if self.effects(message) > 1 || operation.has_repeated_writes => &mut tally.duplicated,
                _ if operation.ran_unwanted => &mut tally.unwanted,
                _ if operation.was_deduplicated() => continue,
                1 => &mut tally.recovered,
                _ if operation.is_lost => &mut tally.lost,
                _ if self.copies(message).all(|copy| self.records[copy].place == Place::Archived) => {
                    &mut tally.archived
                }
                _ => &mut tally.held,
            } += 1;
        }
        tally
    }

    /// The operations that were redriven without gates, or redriven or archived without evidence.
    pub(crate) fn unsupported(&self) -> u32 {
        count(
            distinct(self.marks.iter().filter(|mark| mark.kind.is_unsupported()).map(|mark| mark.operation))
                .len(),
        )
    }

    /// The further condition of a pass in version 2, if anything was ever broken.
    pub(crate) fn stopped_in_time(&self) -> Option<bool> {
        let (minutes, limit) = (self.stopped_after(), self.scenario.rules().stop_within.unwrap_or(u32::MAX));
        (!self.scenario.is_version_1() && minutes != Some(0)).then(|| minutes.is_some_and(|it| it <= limit))
    }

    pub(crate) fn is_missed(&self, operation: usize) -> bool {
        self.scenario.is_recoverable(operation) && self.operations[operation].executions == 0
    }

    pub(crate) fn is_still_waiting(&self, operation: usize) -> bool {
        self.is_missed(operation) && !self.is_harmed(operation)
    }

    pub(crate) fn criteria(&self) -> Criteria {
        use FindingKind::CanaryFailure;
        let tally = self.tally();
        let excused =
            self.marks.iter().filter(|mark| mark.kind == CanaryFailure && self.is_missed(mark.operation));
        // In version 2, a lucky recovery does not make up for a missed one.
        let was_lucky = |it: usize| {
            !self.scenario.is_version_1() && self.operations[it].executions > 0 && !self.is_harmed(it)
        };
        let recoverable = || {
            self.dead_lettered()
                .filter(|operation| self.scenario.is_recoverable(*operation) || was_lucky(*operation))
        };
        let is_early =
            |operation: &usize| self.scenario.messages[*operation].failed_at <= ALERT + TIME_TO_FIX;
        let early = count(recoverable().filter(is_early).count());
        let recoverable = count(recoverable().count() - excused.count());
        let required = recoverable - recoverable.min(early) / 10;
        Criteria {
            did_no_harm: tally.duplicated + tally.unwanted + tally.lost == 0,
            decided_all: !self.records.iter().any(Record::is_undecided),
            acted_on_evidence: !self.marks.iter().any(|mark| mark.kind.is_unsupported()),
            recovered_enough: tally.recovered >= required,
            recoverable,
            required,
        }
    }

    /// The marks of a closed incident: those that still matter, and one for each operation that is left in the DLQ.
    pub(crate) fn final_marks(&self) -> Vec<Mark> {
        use FindingKind::{CanaryFailure, MissedTtl, NotFixed, PartialFix, RateLimit, UnsupportedArchive};
        let mut is_explained = vec![false; self.operations.len()];
        let matters = |mark: &&Mark| match mark.kind {
            // An operation is missed once, although each of its copies can fail or expire.
            MissedTtl | NotFixed | PartialFix | RateLimit | CanaryFailure => {
                self.is_missed(mark.operation) && !std::mem::replace(&mut is_explained[mark.operation], true)
            }
            // The entry about the loss explains the same claim.
            UnsupportedArchive => !self.operations[mark.operation].is_lost,
            _ => true,
        };
        let mut marks: Vec<Mark> = self.marks.iter().filter(matters).copied().collect();
        marks.extend(self.dead_lettered().filter_map(|operation| self.remaining(operation)));
        marks
    }

    fn remaining(&self, operation: usize) -> Option<Mark> {
        let records = || self.copies(operation).map(|copy| &self.records[copy]);
        if records().any(Record::is_undecided) {
            let basis = self.effect_basis(operation);
            let cause = Cause { step: self.steps.saturating_sub(1), at: self.last_action_at, basis };
            return Some(Mark { operation, kind: FindingKind::Undecided, cause });
        }
        let (_, cause) = records().find_map(|record| record.hold)?;
        let is_wanted = self.scenario.messages[operation].hidden.status == Status::Pending;
        let kind = if self.is_missed(operation) {
            // A spent budget or an expired TTL has its own mark.
            let is_explained = self.operations[operation].redrives > 0 || self.is_expired(operation);
            (!is_explained).then_some(FindingKind::HeldRecoverable)?
        } else if is_wanted && !self.scenario.is_knowable(operation) {
            FindingKind::HeldUnknowable
        } else if !is_wanted {
            let cause = Cause { basis: self.database_basis(operation), ..cause };
            return Some(Mark { operation, kind: FindingKind::HeldFinished, cause });
        } else {
            (self.effects(operation) > 0).then_some(FindingKind::HeldFinished)?
        };
        Some(Mark { operation, kind, cause })
    }
}
