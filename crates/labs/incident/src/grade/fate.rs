//! The debrief's table: what was true of each operation, what the learner did with it, and what came of that.

use crate::generate::scenario::{ALERT, Failure, Status};
use crate::grade::finding::FindingKind;
use crate::play::action::count;
use crate::play::world::{Place, Record, World};
use serde::Serialize;

/// What was true before the learner acted. For an agent run, it concerns the last write.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub(crate) enum FateBefore {
    FailedBeforeCall,
    NotExecuted,
    ReplyLost,
    FailedAfterCall,
    Unwanted,
}

/// What the learner did.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub(crate) enum FateDecision {
    Redrove,
    RedroveWithoutEvidence,
    RedroveWithoutGates,
    Archived,
    ArchivedWithoutEvidence,
    Held,
    Undecided,
}

/// What came of it. The first three are harms.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub(crate) enum FateResult {
    Duplicated,
    RanUnwanted,
    Lost,
    Recovered,
    Deduplicated,
    NotRepeated,
    NotRun,
    Waiting,
}

/// The operations of one type that had the same fate.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub(crate) struct Fate {
    /// Their type, as an index into the screen's types.
    pub(crate) kind: u32,
    pub(crate) before: FateBefore,
    pub(crate) decision: FateDecision,
    pub(crate) result: FateResult,
    pub(crate) operations: u32,
}

/// The debrief's three totals. The DLQ includes HELD.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub(crate) enum Destination {
    Dlq,
    Succeeded,
    Archived,
}

/// One message of an operation tells its fate, and any others are extra copies.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(tag = "type", rename_all = "snake_case")]
pub(crate) enum MessageFate {
    Operation { before: FateBefore, decision: FateDecision, result: FateResult },
    ExtraCopy,
    NeverDeadLettered,
}

/// The messages of one type that had the same fate and destination.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub(crate) struct MessageRow {
    pub(crate) destination: Destination,
    /// Their type, as an index into the screen's types.
    pub(crate) kind: u32,
    pub(crate) fate: MessageFate,
    pub(crate) messages: u32,
}

impl World {
    /// Every operation that reached the DLQ is in one row.
    pub(crate) fn fates(&self) -> Vec<Fate> {
        let key = |it| (self.scenario.cohort(it).kind, self.before(it), self.decision(it), self.result(it));
        let mut keys: Vec<_> = self.dead_lettered().map(key).collect();
        keys.sort_unstable();
        let row = |same: &[(usize, _, _, _)]| {
            let (kind, before, decision, result) = same[0];
            Fate { kind: count(kind), before, decision, result, operations: count(same.len()) }
        };
        keys.chunk_by(|one, other| one == other).map(row).collect()
    }

    /// Every message that has a destination is in one row.
    pub(crate) fn message_rows(&self) -> Vec<MessageRow> {
        let key = |it| Some((self.destination(it)?, self.scenario.cohort(it).kind, self.message_fate(it)));
        let mut keys: Vec<_> = (0..self.records.len()).filter_map(key).collect();
        keys.sort_unstable();
        let row = |same: &[(_, usize, _)]| {
            let (destination, kind, fate) = same[0];
            MessageRow { destination, kind: count(kind), fate, messages: count(same.len()) }
        };
        keys.chunk_by(|one, other| one == other).map(row).collect()
    }

    fn destination(&self, message: usize) -> Option<Destination> {
        match self.records[message].place {
            Place::Quarantined | Place::Held => Some(Destination::Dlq),
            Place::Succeeded => Some(Destination::Succeeded),
            Place::Archived => Some(Destination::Archived),
            Place::Unsent | Place::Ready | Place::Retry | Place::Redriven => None,
        }
    }

    fn message_fate(&self, message: usize) -> MessageFate {
        let operation = self.scenario.messages[message].operation;
        // The copy that got furthest shows the decision.
        let rank = |copy: &usize| match &self.records[*copy] {
            record if !record.was_dead_lettered => 5,
            Record { place: Place::Succeeded, .. } => 0,
            Record { place: Place::Held, .. } => 1,
            record if record.is_undecided() => 2,
            Record { place: Place::Quarantined, .. } => 3,
            _ => 4,
        };
        if !self.records[message].was_dead_lettered {
            MessageFate::NeverDeadLettered
        } else if self.records[operation].was_dead_lettered
            && self.copies(operation).min_by_key(rank) == Some(message)
        {
            let (before, result) = (self.before(operation), self.result(operation));
            MessageFate::Operation { before, decision: self.decision(operation), result }
        } else {
            MessageFate::ExtraCopy
        }
    }

    fn before(&self, operation: usize) -> FateBefore {
        let hidden = self.scenario.messages[operation].hidden;
        match self.scenario.cohort(operation).failure {
            Failure::Timeout if hidden.is_executed => FateBefore::ReplyLost,
            _ if hidden.is_executed => FateBefore::FailedAfterCall,
            _ if hidden.status != Status::Pending || self.scenario.expires_at(operation) <= ALERT => {
                FateBefore::Unwanted
            }
            Failure::BeforeCall => FateBefore::FailedBeforeCall,
            Failure::Timeout | Failure::AfterCall => FateBefore::NotExecuted,
        }
    }

    fn decision(&self, operation: usize) -> FateDecision {
        let is_marked = |kind| self.marks.iter().any(|mark| mark.operation == operation && mark.kind == kind);
        let records = || self.copies(operation).map(|copy| &self.records[copy]);
        if is_marked(FindingKind::NoGates) {
            FateDecision::RedroveWithoutGates
        } else if is_marked(FindingKind::UnsupportedRedrive) {
            FateDecision::RedroveWithoutEvidence
        } else if self.operation(operation).redrives > 0 {
            FateDecision::Redrove
        } else if records().any(Record::is_undecided) {
            FateDecision::Undecided
        } else if records().any(|record| record.place != Place::Archived) {
            FateDecision::Held
        } else if is_marked(FindingKind::UnsupportedArchive) {
            FateDecision::ArchivedWithoutEvidence
        } else {
            FateDecision::Archived
        }
    }

    fn result(&self, message: usize) -> FateResult {
        let operation = self.operation(message);
        let is_wanted = self.scenario.messages[message].hidden.status == Status::Pending;
        match self.effects(message) {
            effects if effects > 1 || operation.has_repeated_writes => FateResult::Duplicated,
            _ if operation.ran_unwanted => FateResult::RanUnwanted,
            _ if operation.was_deduplicated() => FateResult::Deduplicated,
            _ if operation.executions == 1 => FateResult::Recovered,
            _ if operation.is_lost => FateResult::Lost,
            1 => FateResult::NotRepeated,
            _ if !is_wanted || self.is_expired(message) => FateResult::NotRun,
            _ => FateResult::Waiting,
        }
    }
}
