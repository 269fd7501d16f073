//! Finds the messages that an evidence file lists by a field that is no longer the operation ID.
//!
//! Triage matches rows by the operation ID, so a charged payment would otherwise look like one that the report does not list.

use super::outcome::has_row_path;
use super::triage::Triage;
use intake::{Analysis, GroupValue, JoinSummary, MessageGroup};
use std::collections::BTreeSet;
use std::iter::zip;

/// The messages whose rows in one file are no longer read.
pub(super) struct LostRows {
    pub(super) file: String,
    /// The field by which the file lists them.
    pub(super) path: String,
    /// Row indexes.
    pub(super) members: BTreeSet<usize>,
}

/// What an evidence file says about a message.
#[derive(Clone, PartialEq, Eq)]
enum Listing {
    NoRow,
    Outcome(GroupValue),
    /// The message is in the catch-all group, so it may have a row.
    Unknown,
}

impl Listing {
    fn of(group: &MessageGroup, join: &JoinSummary) -> Self {
        if join.matched_messages == 0 {
            return Listing::NoRow;
        }
        let Some(outcome) = group.values.iter().find(|it| it.path == join.outcome_path) else {
            return Listing::Unknown;
        };
        let is_unlisted = outcome.path == has_row_path(join) && outcome.value.as_deref() == Some("no");
        if is_unlisted || outcome.no_row_in.is_some() {
            Listing::NoRow
        } else {
            Listing::Outcome(outcome.clone())
        }
    }
}

/// For each evidence file, its listing of each message.
fn listings(analysis: &Analysis<'_>) -> Vec<Vec<Listing>> {
    let overview = analysis.overview();
    let of_file = |join: &JoinSummary| {
        analysis.rows().iter().map(|row| Listing::of(&overview.groups[row.group()], join)).collect()
    };
    overview.joins.iter().map(of_file).collect()
}

/// Compares what the files say under the current operation ID with what they say under each `replaced` one.
pub(super) fn find(
    triage: &mut Triage<'_>,
    replaced: &BTreeSet<String>,
) -> Result<Vec<LostRows>, intake::Error> {
    let operation = triage.operation();
    let replaced: Vec<_> = replaced.iter().filter(|it| operation.as_ref() != Some(*it)).collect();
    if replaced.is_empty() {
        return Ok(Vec::new());
    }
    let (current, mut lost) = (listings(&triage.analysis), Vec::new());
    for path in replaced {
        triage.state(None, "operation", Some(path))?;
        for (join, (before, now)) in zip(&triage.options.joins, zip(listings(&triage.analysis), &current)) {
            let is_lost = |at: &usize| before[*at] != Listing::NoRow && before[*at] != now[*at];
            let members = (0..before.len()).filter(is_lost).collect();
            lost.push(LostRows { file: join.file().to_owned(), path: path.clone(), members });
        }
    }
    triage.state(None, "operation", operation.as_deref())?;
    Ok(lost)
}
