//! The findings of version 1, merged by kind.

use crate::action::count;
use crate::finding::distinct;
use crate::truth::remainders;
use crate::{Action, ArchiveReason, Basis, Finding, FindingKind, Remainder, Run};
use serde::Serialize;
use std::collections::BTreeSet;

/// The findings of one kind whose actions had the same evidence.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct FindingCase {
    /// The evidence; none where it makes no difference to the finding.
    pub basis: Option<Basis>,
    /// Whether the action was a redrive without gates.
    pub skipped_gates: bool,
    /// The reason that the learner gave, if the action was to archive.
    pub archive_reason: Option<ArchiveReason>,
    /// When the actions were taken.
    pub times: Vec<String>,
    /// The message types.
    pub message_types: Vec<&'static str>,
    /// How many operations they concern.
    pub operations: u32,
}

/// All findings of one kind.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct FindingSummary {
    /// What went wrong.
    pub kind: FindingKind,
    /// Whether it costs nothing.
    pub is_remark: bool,
    /// How many operations it concerns.
    pub operations: u32,
    /// How many of those were duplicated, lost or run when no longer wanted.
    pub harmed: u32,
    /// In the order of their first action.
    pub cases: Vec<FindingCase>,
    /// The link to a practice run that stops before the first action.
    pub replay: Option<String>,
    /// The time at which that run resumes.
    pub replay_time: String,
}

/// What a debrief and an incident note say beyond the counts.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Explanation {
    /// One per kind of finding, most serious first.
    pub summaries: Vec<FindingSummary>,
    /// The operations that were redriven without gates, or redriven or archived on an unsupported claim.
    pub unsupported: u32,
    /// What is left in the DLQ.
    pub remainders: Vec<Remainder>,
}

impl Explanation {
    /// `findings` is sorted by kind, then by time.
    pub(crate) fn new(run: &Run, findings: &[Finding]) -> Self {
        let harmed = operations(findings.iter().filter(|finding| finding.kind <= FindingKind::Lost));
        let summary = |findings: &[Finding]| {
            let (first, affected) = (&findings[0], operations(findings.iter()));
            FindingSummary {
                kind: first.kind,
                is_remark: first.is_remark,
                operations: count(affected.len()),
                harmed: count(affected.intersection(&harmed).count()),
                cases: cases(findings, run.actions()),
                replay: first.replay.clone(),
                replay_time: first.replay_time.clone(),
            }
        };
        Explanation {
            summaries: findings.chunk_by(|one, other| one.kind == other.kind).map(summary).collect(),
            unsupported: run.inner.world.unsupported(),
            remainders: remainders(&run.inner.world),
        }
    }
}

fn operations<'a>(findings: impl Iterator<Item = &'a Finding>) -> BTreeSet<&'a String> {
    findings.flat_map(|finding| &finding.operation_ids).collect()
}

fn cases(findings: &[Finding], actions: &[Action]) -> Vec<FindingCase> {
    let key = |finding: &Finding| {
        let has_basis = !matches!(finding.kind, FindingKind::NoGates | FindingKind::Undecided);
        // These two come about without an action of their own.
        let is_omission = matches!(finding.kind, FindingKind::MissedTtl | FindingKind::Undecided);
        let action = actions.get(finding.step).filter(|_| !is_omission);
        let reason = if let Some(Action::Archive { reason, .. }) = action { Some(*reason) } else { None };
        (has_basis.then_some(finding.basis), action == Some(&Action::RedriveAll), reason)
    };
    let case = |wanted @ (basis, skipped_gates, archive_reason)| {
        let members = || findings.iter().filter(|finding| key(finding) == wanted);
        FindingCase {
            basis,
            skipped_gates,
            archive_reason,
            times: distinct(members().map(|finding| finding.time.clone())),
            message_types: distinct(members().map(|finding| finding.message_type)),
            operations: count(operations(members()).len()),
        }
    };
    distinct(findings.iter().map(key)).into_iter().map(case).collect()
}

#[cfg(test)]
mod tests {
    use crate::{ArchiveReason, Basis, Drill, FindingKind, Query, Run, Strategy, Variant};

    #[test]
    fn summaries_and_remainders_agree_with_the_counts() {
        for seed in 1..=10 {
            let run = Strategy::RedriveEverything.play(Variant::new(Drill::Payments, seed));
            let screen = run.screen(&Query::default());
            let debrief = screen.debrief.unwrap();
            let (explanation, tally) = (debrief.explanation, debrief.tally);
            let summary = |kind| explanation.summaries.iter().find(|summary| summary.kind == kind).unwrap();
            assert_eq!(summary(FindingKind::Duplicated).operations, tally.duplicated);
            let no_gates = summary(FindingKind::NoGates);
            assert_eq!(no_gates.operations, explanation.unsupported);
            assert_eq!(no_gates.harmed, tally.duplicated + tally.unwanted);
            assert!(matches!(&no_gates.cases[..], [case] if case.skipped_gates && case.basis.is_none()));
            let left: u32 = explanation.remainders.iter().map(|remainder| remainder.messages).sum();
            assert_eq!(left, screen.counts.quarantined + screen.counts.held);
        }
    }

    #[test]
    fn a_case_has_the_reason_for_archiving_and_merges_message_types() {
        let debrief = Run::open("1.incident.l~f~a0~z0-3...first-incident-4").unwrap().debrief().unwrap();
        let lost = &debrief.explanation.summaries[0];
        let [case] = &lost.cases[..] else { panic!("{:?}", lost.cases) };
        assert_eq!((lost.kind, case.operations), (FindingKind::Lost, debrief.tally.lost));
        assert_eq!((case.basis, case.archive_reason), (Some(Basis::Countdown), Some(ArchiveReason::Expired)));
        assert_eq!(case.message_types.len(), 2);
    }
}
