//! Finds groups whose answer "no attempt took effect" is at odds with the evidence files.
//!
//! Evidence values are free text, so this is a warning for the operator and never changes a gate's result.

use intake::{Effect, GroupValue, JoinSummary, MessageGroup, Overview};
use report::Options;
use serde::Serialize;

/// Statuses that report a finished operation.
const COMPLETED: &str = "captured charged complete completed created credited delivered done fulfilled granted \
    issued paid posted processed refunded sent settled shipped succeeded success successful transferred";

/// Statuses of an operation that may have finished, or still may.
const UNRESOLVED: &str = "in_flight in_progress pending processing timed_out timeout unknown";

/// A reason to check a group's answer again.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub(super) struct EvidenceDoubt {
    /// The group's index.
    group: usize,
    kind: DoubtKind,
    /// The evidence file.
    file: String,
    /// The column and its value; empty for a missing row.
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
                let kind = match &value.value {
                    _ if value.no_row_in.is_some() => {
                        lists_similar(join, group, overview).then_some(DoubtKind::MissingRow)
                    }
                    status => status_kind(&value.path, status.as_deref()?),
                };
                Some((kind?, join, value))
            });
            let (kind, join, value) = found.min_by_key(|(kind, ..)| *kind)?;
            let evidence = value.value.as_ref().map(|status| format!("{}: {status}", value.path));
            let evidence = options.display(&evidence.unwrap_or_default());
            Some(EvidenceDoubt { group: index, kind, file: join.file.clone(), evidence })
        })
        .collect()
}

fn is_from(value: &GroupValue, join: &JoinSummary) -> bool {
    join.paths.contains(&value.path)
}

/// Classifies an evidence value. `status: charged` and `charged: true` both match; a partial match like `not_charged` does not.
fn status_kind(path: &str, value: &str) -> Option<DoubtKind> {
    let normalize = |text: &str| text.trim().to_ascii_lowercase().replace([' ', '-'], "_");
    let (column, value) = (normalize(path.rsplit('.').next()?), normalize(value));
    let is_set = ["true", "yes", "1"].contains(&value.as_str());
    let status = if is_set { column.trim_start_matches("is_") } else { &value };
    [(COMPLETED, DoubtKind::Completed), (UNRESOLVED, DoubtKind::Unresolved)]
        .into_iter()
        .find_map(|(statuses, kind)| statuses.split(' ').any(|it| it == status).then_some(kind))
}

/// Whether the evidence file has rows for a group that matches `group` in all other values. If not, a missing row is not
/// suspicious: a payment report, for example, is not expected to list invoices.
fn lists_similar(join: &JoinSummary, group: &MessageGroup, overview: &Overview) -> bool {
    overview.groups.iter().filter(|other| !other.values.is_empty()).any(|other| {
        let mut pairs = group.values.iter().zip(&other.values);
        pairs.all(|(own, other)| if is_from(own, join) { other.no_row_in.is_none() } else { own == other })
    })
}
