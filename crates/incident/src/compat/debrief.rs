//! The debrief of version 1.

use super::run::entries;
use crate::action::count;
use crate::scenario::clock;
use crate::{
    Basis, Complication, Criteria, Entry, Explanation, FindingKind, Run, Strategy, Tally, Truth, v2,
};
use serde::Serialize;

/// Another strategy's result on the same variant.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Comparison {
    /// The strategy.
    pub strategy: Strategy,
    /// Its result.
    pub tally: Tally,
    /// How long it took, in minutes.
    pub elapsed: u32,
    /// The link to its run, as practice.
    pub link: Option<String>,
    /// What it did.
    pub timeline: Vec<Entry>,
}

/// The operations of one type that one action affected in the same way.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Finding {
    /// What went wrong.
    pub kind: FindingKind,
    /// Whether it costs nothing.
    pub is_remark: bool,
    /// The message type.
    pub message_type: &'static str,
    /// How many operations it concerns.
    pub operations: u32,
    /// Their IDs.
    pub operation_ids: Vec<String>,
    /// When the action was taken.
    pub time: String,
    /// The evidence that the learner had then.
    pub basis: Basis,
    /// The link to a practice run that stops before that action.
    pub replay: Option<String>,
    /// The time at which that run resumes.
    pub replay_time: String,
    /// The number of actions before that action.
    #[serde(skip)]
    pub(crate) step: usize,
}

/// The result of a closed incident.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Debrief {
    /// Whether every criterion is met.
    pub is_passed: bool,
    /// The conditions of a pass.
    pub criteria: Criteria,
    /// What became of the operations.
    pub tally: Tally,
    /// Redrive everything, hold everything, and the reference.
    pub comparisons: Vec<Comparison>,
    /// Most serious first, then by time.
    pub findings: Vec<Finding>,
    /// The findings merged by kind, and what is left in the DLQ.
    pub explanation: Explanation,
    /// This variant's complications.
    pub complications: Vec<Complication>,
    /// What was hidden.
    pub truth: Vec<Truth>,
}

impl Run {
    /// The result, once the incident is closed.
    pub fn debrief(&self) -> Option<Debrief> {
        let (criteria, tally) = self.result()?;
        let world = self.console().0;
        let compare = |v2::Comparison { strategy, score, link, timeline }| Comparison {
            strategy,
            tally: score.tally,
            elapsed: score.elapsed,
            link,
            timeline: entries(timeline),
        };
        let findings = self.findings();
        Some(Debrief {
            is_passed: criteria.are_met(),
            criteria,
            tally,
            comparisons: self.inner.comparisons().map(compare).into(),
            explanation: Explanation::new(self, &findings),
            findings,
            complications: world
                .scenario
                .complications
                .iter()
                .copied()
                .filter_map(Complication::from_v2)
                .collect(),
            truth: crate::truth::truths(world),
        })
    }

    fn findings(&self) -> Vec<Finding> {
        let world = self.console().0;
        let scenario = &world.scenario;
        let mut marks = world.final_marks();
        let key = |mark: &crate::finding::Mark| {
            (mark.kind, mark.cause.step, scenario.cohort(mark.operation).kind, mark.cause.basis as u8)
        };
        marks.sort_by_key(|mark| (key(mark), mark.operation));
        marks.dedup_by_key(|mark| (key(mark), mark.operation));
        let finding = |marks: &[crate::finding::Mark]| {
            let first = marks[0];
            // When the TTL passes it is too late, so its replay starts at the alert.
            let is_from_alert = first.kind == v2::FindingKind::MissedTtl;
            Some(Finding {
                kind: FindingKind::from_v2(first.kind)?,
                is_remark: first.kind.is_remark(),
                message_type: scenario.kind(first.operation).name,
                operations: count(marks.len()),
                operation_ids: marks.iter().map(|mark| scenario.operation_id(mark.operation)).collect(),
                time: clock(first.cause.at),
                basis: Basis::from_v2(first.cause.basis)?,
                step: first.cause.step,
                replay: self.inner.practice_link(if is_from_alert { 0 } else { first.cause.step }),
                replay_time: clock(if is_from_alert { crate::scenario::ALERT } else { first.cause.at }),
            })
        };
        marks.chunk_by(|one, other| key(one) == key(other)).filter_map(finding).collect()
    }
}
