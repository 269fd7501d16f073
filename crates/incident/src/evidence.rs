//! What the evidence obtained so far shows about a message, and whether it supports the learner's claim.

use crate::action::{ArchiveReason, Effect};
use crate::finding::FindingKind;
use crate::scenario::{Failure, Status};
use crate::world::{Place, World};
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
#[non_exhaustive]
pub enum ProviderAnswer {
    /// It was not executed.
    NotExecuted,
    /// It was executed.
    Executed,
    /// The report does not list it.
    NoRow,
}

/// The evidence that the learner had, or lacked, at an action.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Basis {
    /// The logs were unread, and an error text does not say whether the provider was called.
    LogsUnread,
    /// The log showed the failure before any provider call.
    LogShowedNoCall,
    /// The log showed the provider's success response before the failure.
    LogShowedResponse,
    /// The call timed out, and the provider had not been asked since.
    Timeout,
    /// The call timed out after the report's cutoff, so the missing row proved nothing.
    AfterCutoff,
    /// The report covered the call's time, and had no row for it.
    ReportHadNoRow,
    /// The provider said that it was executed.
    ProviderShowedExecuted,
    /// The provider said that it was not executed.
    ProviderShowedNotExecuted,
    /// Another message with its operation ID had been redriven and had succeeded.
    CopySucceeded,
    /// Several messages had its operation ID.
    EqualOperationIds,
    /// No other message with its operation ID was left.
    LastCopy,
    /// Our database was unread.
    DatabaseUnread,
    /// Our database showed it as cancelled or done by support.
    DatabaseShowedSuperseded,
    /// Our database did not show it as superseded.
    DatabaseShowedPending,
    /// Its age and TTL were on screen.
    Countdown,
    /// New failures had not stopped, so the cause was not fixed.
    NewFailures,
    /// A canary across the group, or the redrive's progress, would show failures with a new error.
    FailuresInRedrive,
    /// The provider's page stated its rate limit.
    StatedLimit,
}

impl Basis {
    /// What it proves about the side effect.
    pub(crate) fn effect(self) -> Effect {
        match self {
            Basis::LogShowedNoCall | Basis::ReportHadNoRow | Basis::ProviderShowedNotExecuted => Effect::None,
            Basis::LogShowedResponse | Basis::ProviderShowedExecuted | Basis::CopySucceeded => {
                Effect::Happened
            }
            _ => Effect::Unknown,
        }
    }
}

impl World {
    /// A message's row in the report, whether or not the learner has requested it.
    pub(crate) fn report_row(&self, message: usize) -> ProviderAnswer {
        let facts = &self.scenario.messages[message];
        let was_called = self.scenario.cohort(message).failure != Failure::BeforeCall;
        if !was_called || facts.failed_at > self.scenario.report_cutoff {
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
        let is_covered = self.scenario.messages[message].failed_at <= self.scenario.report_cutoff;
        match (self.provider_answer(message), self.scenario.cohort(message).failure) {
            _ if operation.has_succeeded => Basis::CopySucceeded,
            (Some(ProviderAnswer::Executed), _) => Basis::ProviderShowedExecuted,
            _ if operation.has_timed_out => Basis::Timeout,
            (Some(ProviderAnswer::NotExecuted), _) => Basis::ProviderShowedNotExecuted,
            (_, Failure::BeforeCall) if self.sources.logs => Basis::LogShowedNoCall,
            (_, Failure::AfterCall) if self.sources.logs => Basis::LogShowedResponse,
            (Some(ProviderAnswer::NoRow), _) if is_covered => Basis::ReportHadNoRow,
            (Some(ProviderAnswer::NoRow), Failure::Timeout) => Basis::AfterCutoff,
            (None, Failure::Timeout) => Basis::Timeout,
            (_, Failure::BeforeCall | Failure::AfterCall) => Basis::LogsUnread,
        }
    }

    pub(crate) fn database_basis(&self, message: usize) -> Basis {
        match self.status(message) {
            None => Basis::DatabaseUnread,
            Some(Status::Cancelled | Status::DoneBySupport) => Basis::DatabaseShowedSuperseded,
            Some(Status::Pending | Status::Completed) => Basis::DatabaseShowedPending,
        }
    }

    /// Marks a message that was just archived if the evidence showed no valid reason at all, or its operation is now lost.
    pub(crate) fn judge_archive(&mut self, message: usize, reason: ArchiveReason) {
        let (effect, database) = (self.effect_basis(message), self.database_basis(message));
        let is_supported = effect.effect() == Effect::Happened
            || database == Basis::DatabaseShowedSuperseded
            || self.copies(message).any(|copy| self.records[copy].place != Place::Archived)
            || self.is_expired(message);
        if is_supported {
            return;
        }
        let is_wanted = self.scenario.messages[message].hidden.status == Status::Pending;
        // The debrief's advice follows from the basis, so it is the source that would have shown the truth.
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
