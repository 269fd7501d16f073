//! What the evidence obtained so far shows about a message, and whether it supports the learner's claim.

use crate::generate::design::Complication;
use crate::generate::scenario::{Failure, Status};
use crate::grade::finding::FindingKind;
use crate::play::action::{ArchiveReason, Claim};
use crate::play::basis::Basis;
use crate::play::step::Effect;
use crate::play::world::{Place, World};
use serde::Serialize;

/// The sources that the learner has obtained.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "one per source")]
pub(crate) struct Sources {
    pub(crate) logs: bool,
    pub(crate) deploys: bool,
    pub(crate) database: bool,
    pub(crate) report: bool,
    pub(crate) lookup_failed: bool,
}

/// What the provider's report or a lookup says about an operation.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum ProviderAnswer {
    /// It was not executed.
    NotExecuted,
    /// It was executed.
    Executed,
    /// The report does not list it.
    NoRow,
}

impl World {
    /// A message's row in the report, whether or not the learner has requested it.
    pub(crate) fn report_row(&self, message: usize) -> ProviderAnswer {
        let facts = &self.scenario.messages[message];
        let was_called = self.scenario.cohort(message).failure != Failure::BeforeCall;
        if !was_called || !self.scenario.is_covered(message) {
            ProviderAnswer::NoRow
        } else if facts.hidden.is_executed {
            ProviderAnswer::Executed
        } else if self.scenario.report_lists_failures && !self.operation(message).has_timed_out {
            // A row about the first call says nothing about a redrive that timed out since.
            ProviderAnswer::NotExecuted
        } else {
            ProviderAnswer::NoRow
        }
    }

    /// The provider's latest answer, if the learner has one.
    pub(crate) fn provider_answer(&self, message: usize) -> Option<ProviderAnswer> {
        match self.operation(message).lookup {
            Some(true) => Some(ProviderAnswer::Executed),
            Some(false) => Some(ProviderAnswer::NotExecuted),
            None => self.sources.report.then(|| self.report_row(message)),
        }
    }

    /// The status in our database, if the learner has read it.
    pub(crate) fn status(&self, message: usize) -> Option<Status> {
        let has_succeeded = self.operation(message).has_succeeded;
        let status =
            if has_succeeded { Status::Completed } else { self.scenario.messages[message].hidden.status };
        self.sources.database.then_some(status)
    }

    /// The strongest evidence that the learner has about a message's side effect.
    pub(crate) fn effect_basis(&self, message: usize) -> Basis {
        let operation = self.operation(message);
        let (scenario, cohort, has_logs) = (&self.scenario, self.scenario.cohort(message), self.sources.logs);
        match (self.provider_answer(message), cohort.failure) {
            _ if operation.has_succeeded => Basis::CopySucceeded,
            (Some(ProviderAnswer::Executed), _) => Basis::ProviderShowedExecuted,
            _ if operation.has_timed_out => Basis::Timeout,
            (Some(ProviderAnswer::NotExecuted), _) => Basis::ProviderShowedNotExecuted,
            (_, Failure::BeforeCall) if has_logs && cohort.recorded_writes > 0 => Basis::RunUnfinished,
            (_, Failure::BeforeCall) if has_logs => Basis::LogShowedNoCall,
            (_, Failure::AfterCall) if has_logs => Basis::LogShowedResponse,
            // Only the log says which account was called.
            (Some(ProviderAnswer::NoRow), _)
                if !has_logs && scenario.must_rule_out(Complication::FallbackAccount) =>
            {
                Basis::LogsUnread
            }
            (Some(ProviderAnswer::NoRow), _) if scenario.is_covered(message) => Basis::ReportHadNoRow,
            (answer, _) if has_logs && cohort.is_fallback && (answer.is_some() || cohort.has_key) => {
                Basis::OtherAccount
            }
            _ if has_logs && scenario.is_key_kept(message, self.now) => Basis::KeyKept,
            _ if has_logs && cohort.has_key => Basis::KeyExpired,
            (Some(ProviderAnswer::NoRow), Failure::Timeout) => Basis::AfterCutoff,
            (None, Failure::Timeout) => Basis::Timeout,
            (_, Failure::BeforeCall | Failure::AfterCall) => Basis::LogsUnread,
        }
    }

    /// The evidence that decides whether a message can be redriven in this way.
    pub(crate) fn redrive_basis(&self, message: usize, is_resumed: bool) -> Basis {
        let (scenario, basis) = (&self.scenario, self.effect_basis(message));
        let is_restart = !is_resumed && scenario.must_rule_out(Complication::PartialRuns);
        let relies_on_key =
            self.records[message].claim == Claim::SafeToRepeat && basis.effect() != Effect::None;
        match self.sources.logs {
            false if (is_restart || relies_on_key) && basis.effect() != Effect::Happened => Basis::LogsUnread,
            true if is_restart && scenario.cohort(message).recorded_writes > 0 => Basis::CheckpointHadWrites,
            true if relies_on_key && scenario.is_key_kept(message, self.now) => Basis::KeyKept,
            _ => basis,
        }
    }

    pub(crate) fn database_basis(&self, message: usize) -> Basis {
        match self.status(message) {
            None => Basis::DatabaseUnread,
            Some(Status::Cancelled | Status::DoneBySupport) => Basis::DatabaseShowedSuperseded,
            Some(Status::Pending | Status::Completed) => Basis::DatabaseShowedPending,
        }
    }

    /// Whether the evidence shows this reason to archive a message.
    pub(crate) fn shows(&self, message: usize, reason: ArchiveReason) -> bool {
        match reason {
            ArchiveReason::AlreadyDone => self.effect_basis(message).effect() == Effect::Happened,
            ArchiveReason::Superseded => self.database_basis(message) == Basis::DatabaseShowedSuperseded,
            ArchiveReason::Copy => self
                .copies(message)
                .any(|copy| copy != message && self.records[copy].place != Place::Archived),
            ArchiveReason::Expired => self.is_expired(message),
        }
    }

    /// Marks a message that was just archived if the evidence showed no valid reason at all, or its operation is now lost.
    pub(crate) fn judge_archive(&mut self, message: usize, reason: ArchiveReason) {
        let (effect, database) = (self.effect_basis(message), self.database_basis(message));
        let reasons = [
            (ArchiveReason::AlreadyDone, effect),
            (ArchiveReason::Superseded, database),
            (ArchiveReason::Copy, Basis::EqualOperationIds),
            (ArchiveReason::Expired, Basis::Countdown),
        ];
        if let Some((_, basis)) = reasons.into_iter().find(|(valid, _)| self.shows(message, *valid)) {
            if !self.shows(message, reason) && !self.scenario.is_version_1() {
                self.mark(message, FindingKind::WrongLabel, self.cause(basis));
            }
            return;
        }
        let is_wanted = self.scenario.messages[message].hidden.status == Status::Pending;
        // The basis is the source that would have shown the truth.
        let basis = if is_wanted { effect } else { database };
        self.mark(message, FindingKind::UnsupportedArchive, self.cause(basis));
        if is_wanted && self.effects(message) == 0 {
            let refutation = match reason {
                ArchiveReason::AlreadyDone => effect,
                ArchiveReason::Superseded => database,
                ArchiveReason::Copy => Basis::LastCopy,
                ArchiveReason::Expired => Basis::Countdown,
            };
            self.operation_mut(message).is_lost = true;
            self.mark(message, FindingKind::Lost, self.cause(refutation));
        }
    }
}
