//! The entries of a debrief: each harm and missed recovery, with the action that caused it.

use crate::generate::scenario::{Minute, Status, clock};
use crate::grade::advice::Advice;
use crate::play::action::{ArchiveReason, Claim, count};
use crate::play::basis::Basis;
use crate::play::run::Run;
use crate::play::step::{Effect, Step};
use crate::play::world::World;
use serde::Serialize;

/// What went wrong, most serious first. `CanaryFailure` and later kinds are only remarks, with no penalty.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum FindingKind {
    /// The side effect happened again.
    Duplicated,
    /// It ran although it was cancelled or done by hand.
    RanSuperseded,
    /// It ran after its TTL.
    RanExpired,
    /// Its last message was archived, although it was wanted and never took effect.
    Lost,
    /// It was redriven without gates.
    NoGates,
    /// It was redriven on a claim that the evidence did not support, or without checking that it was still wanted.
    UnsupportedRedrive,
    /// It was archived although the evidence showed no valid reason.
    UnsupportedArchive,
    /// The incident was closed without a decision about it.
    Undecided,
    /// It was redriven before the cause was fixed, which spent its budget.
    NotFixed,
    /// It failed again on the bug that the first fix missed.
    PartialFix,
    /// It timed out because the redrive exceeded the provider's rate limit.
    RateLimit,
    /// It could have been recovered, and reached its TTL.
    MissedTtl,
    /// It was held, although evidence could show that it was safe to redrive.
    HeldRecoverable,
    /// It failed in its group's first canary or, in version 2, before Stop could have acted.
    CanaryFailure,
    /// It was held, although evidence could show that it can be archived.
    HeldFinished,
    /// It was held, and no evidence could settle its side effect.
    HeldUnknowable,
    /// The evidence supported archiving it, but for another reason than the one given.
    WrongLabel,
    /// It was redriven as safe to repeat without a valid key, but the evidence showed that it had no side effect.
    WrongClaim,
}

/// The causes for which a redriven message fails, and the next one would too.
pub(crate) const REPEATING_FAILURES: [FindingKind; 3] =
    [FindingKind::NotFixed, FindingKind::PartialFix, FindingKind::RateLimit];

impl FindingKind {
    pub(crate) fn is_harm(self) -> bool {
        self <= Self::Lost
    }

    pub(crate) fn is_unsupported(self) -> bool {
        matches!(self, Self::NoGates | Self::UnsupportedRedrive | Self::UnsupportedArchive)
    }

    pub(crate) fn is_remark(self) -> bool {
        self >= Self::CanaryFailure
    }
}

/// An action, and the evidence that the learner had for it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Cause {
    /// The number of actions before it.
    pub(crate) step: usize,
    pub(crate) at: Minute,
    pub(crate) basis: Basis,
}

/// A finding about one operation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Mark {
    pub(crate) operation: usize,
    pub(crate) kind: FindingKind,
    pub(crate) cause: Cause,
}

/// The operations that one action affected on the same evidence, and that needed the same response.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct FindingCase {
    /// When the action was taken, or the TTL ran out.
    pub time: String,
    /// The message types.
    pub message_types: Vec<&'static str>,
    /// The operations' IDs.
    pub operation_ids: Vec<String>,
    /// What the learner stated, if the action was a redrive through the gates.
    pub claim: Option<Claim>,
    /// Whether the action was a redrive without gates.
    pub skipped_gates: bool,
    /// The reason that the learner gave, if the action was to archive.
    pub archive_reason: Option<ArchiveReason>,
    /// The evidence that the learner had.
    pub basis: Basis,
    /// Whether this was a lucky guess: no operation was harmed, but the learner's evidence did not rule out harm.
    pub is_guess: bool,
    /// What to do instead from the replay's start, in order.
    pub advice: Vec<Advice>,
    /// The link to a practice run that stops before the action.
    pub replay: Option<String>,
    /// The time at which that run resumes.
    pub replay_time: String,
}

/// Everything that went wrong in one way. A guess that did harm is listed only as the harm.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Finding {
    /// What went wrong.
    pub kind: FindingKind,
    /// Whether it costs nothing.
    pub is_remark: bool,
    /// How many operations it concerns.
    pub operations: u32,
    /// In the order of their actions.
    pub cases: Vec<FindingCase>,
}

impl Mark {
    /// For unwanted work that stays in the DLQ, the evidence is what our database had shown at the time.
    fn as_of(mut self, past: &World) -> Self {
        let is_unwanted = past.scenario.messages[self.operation].hidden.status != Status::Pending;
        if is_unwanted && matches!(self.kind, FindingKind::HeldFinished | FindingKind::Undecided) {
            self.cause.basis = past.database_basis(self.operation);
        }
        self
    }

    /// When the TTL passes it is too late, so that replay starts at the alert.
    fn replay_step(&self) -> usize {
        if self.kind == FindingKind::MissedTtl { 0 } else { self.cause.step }
    }
}

impl Run {
    /// The findings of a closed incident, most serious first.
    pub(crate) fn findings(&self) -> Vec<Finding> {
        let mut marks = self.world.final_marks();
        marks.retain(|mark| !(mark.kind.is_unsupported() && self.world.is_harmed(mark.operation)));
        let mut findings: Vec<Finding> = Vec::new();
        let mut past = Run::new(self.variant()).world;
        for (index, step) in self.steps.iter().enumerate() {
            let due = marks.iter().filter(|mark| mark.replay_step() == index).map(|mark| mark.as_of(&past));
            let keyed: Vec<_> =
                due.map(|mark| ((mark.kind, mark.cause.basis, past.advice(mark.operation)), mark)).collect();
            for key in distinct(keyed.iter().map(|(key, _)| key)) {
                let members: Vec<&Mark> = keyed.iter().filter(|it| it.0 == *key).map(|it| &it.1).collect();
                let kind = key.0;
                let position =
                    findings.binary_search_by_key(&kind, |it| it.kind).unwrap_or_else(|position| {
                        let operations =
                            distinct(marks.iter().filter(|it| it.kind == kind).map(|it| it.operation));
                        let operations = count(operations.len());
                        findings.insert(
                            position,
                            Finding { kind, is_remark: kind.is_remark(), operations, cases: Vec::new() },
                        );
                        position
                    });
                findings[position].cases.push(self.case(&members, key.2.clone(), &past));
            }
            // The run has accepted these steps before.
            let _ = past.act(step);
        }
        findings
    }

    pub(crate) fn case(&self, marks: &[&Mark], advice: Vec<Advice>, past: &World) -> FindingCase {
        let (Mark { kind, cause, operation }, scenario) = (*marks[0], &self.world.scenario);
        let operations = distinct(marks.iter().map(|mark| mark.operation));
        // These two come about without an action of their own.
        let is_omission = matches!(kind, FindingKind::MissedTtl | FindingKind::Undecided);
        let step = if is_omission { None } else { self.steps.get(cause.step) };
        let was_unknown = match (kind, cause.basis) {
            (FindingKind::UnsupportedRedrive, Basis::KeyKept | Basis::DatabaseShowedSuperseded) => false,
            (FindingKind::UnsupportedRedrive | FindingKind::UnsupportedArchive, basis) => {
                basis.effect() == Effect::Unknown
            }
            _ => false,
        };
        FindingCase {
            time: clock(cause.at),
            message_types: scenario.types(&operations),
            operation_ids: operations.iter().map(|operation| scenario.operation_id(*operation)).collect(),
            claim: matches!(step, Some(Step::Redrive { .. })).then(|| past.records[operation].claim),
            skipped_gates: step == Some(&Step::RedriveAll),
            archive_reason: if let Some(Step::Archive { reason, .. }) = step { Some(*reason) } else { None },
            basis: cause.basis,
            is_guess: was_unknown,
            advice,
            replay: self.practice_link(past.steps),
            replay_time: clock(past.now),
        }
    }
}

/// Without repeats, in the order of first appearance.
pub(crate) fn distinct<T: PartialEq>(items: impl Iterator<Item = T>) -> Vec<T> {
    items.fold(Vec::new(), |mut seen, item| {
        if !seen.contains(&item) {
            seen.push(item);
        }
        seen
    })
}
