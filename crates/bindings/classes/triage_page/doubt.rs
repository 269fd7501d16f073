//! Finds groups whose answer "no attempt took effect" is at odds with the evidence files.
//!
//! Evidence values are free text, so this is a warning for the operator and never changes a gate's result.

use report::Options;
use serde::Serialize;
use triage::{CommonStatus, Effect, GroupValue, JoinSummary, MessageGroup, Overview};

/// A reason to check a group's answer again.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub(super) struct EvidenceDoubt {
    /// The group's index.
    group: usize,
    kind: DoubtKind,
    /// The evidence file.
    file: String,
    /// The column and its value.
    evidence: String,
}

/// What the evidence says, the strongest objection first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
enum DoubtKind {
    /// The operation finished.
    Completed,
    /// The operation has no final status.
    Unresolved,
    /// The file has rows for similar messages, but none for this group.
    MissingRow,
}

/// Returns the strongest doubt, if any, for each group that is stated to have had no side effect.
pub(super) fn doubts(overview: &Overview, options: Options) -> Vec<EvidenceDoubt> {
    let stated = overview.groups.iter().enumerate().filter(|(_, group)| group.effect == Some(Effect::None));
    stated
        .filter_map(|(index, group)| {
            let found = group.values.iter().filter_map(|value| {
                let join = overview.joins.iter().find(|join| is_from(value, join))?;
                let kind = if value.lacks_row() {
                    lists_similar(join, group, overview).then_some(DoubtKind::MissingRow)?
                } else {
                    match CommonStatus::of(&value.path, value.value.as_deref()?)? {
                        CommonStatus::Completed => DoubtKind::Completed,
                        CommonStatus::Unresolved => DoubtKind::Unresolved,
                    }
                };
                Some((kind, join, value))
            });
            let (kind, join, value) = found.min_by_key(|(kind, ..)| *kind)?;
            let evidence = value.value.as_ref().map(|status| format!("{}: {status}", value.path));
            let evidence = options.display(&evidence.unwrap_or_default());
            Some(EvidenceDoubt { group: index, kind, file: join.file.clone(), evidence })
        })
        .collect()
}

fn is_from(value: &GroupValue, join: &JoinSummary) -> bool {
    join.paths.contains(&value.path) || join.outcome_path == value.path
}

/// Whether the evidence file has rows for a group that matches `group` in all other values. If not, a missing row is not
/// suspicious: a payment report, for example, is not expected to list invoices.
fn lists_similar(join: &JoinSummary, group: &MessageGroup, overview: &Overview) -> bool {
    overview.groups.iter().filter(|other| !other.values.is_empty()).any(|other| {
        let mut pairs = group.values.iter().zip(&other.values);
        pairs.all(|(own, other)| if is_from(own, join) { !other.lacks_row() } else { own == other })
    })
}
