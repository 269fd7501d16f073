//! The sets of messages that the triage page asks about, because each may be one operation.

use super::id;
use report::Options;
use serde::Serialize;
use triage::{Analysis, EqualPayloads, HOLD_COPIES};

/// How many messages of a set are named.
const MAX_NAMED: usize = 5;

/// Messages that may be copies of each other.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub(super) struct CopySet {
    /// The number and ID of its first messages.
    messages: Vec<(u32, Option<String>)>,
    /// The number of its messages.
    count: usize,
    /// The ID under which the ledger has a possible copy.
    redriven_as: Option<String>,
}

impl CopySet {
    pub(super) fn new(set: &EqualPayloads, analysis: &Analysis<'_>, options: Options) -> Self {
        let named = set.rows.iter().take(MAX_NAMED).map(|index| &analysis.rows()[*index]);
        CopySet {
            messages: named.map(|row| (row.place().number, id(row).map(|id| options.display(id)))).collect(),
            count: set.rows.len(),
            redriven_as: set.redriven.as_ref().map(|(id, _)| options.display(id)),
        }
    }
}

/// The sets that the answer covers. "One operation" does not cover those that a terms file excepts with `not-copies`.
pub(super) fn sets<'a>(analysis: &'a Analysis<'_>) -> &'a [EqualPayloads] {
    if analysis.terms().get(HOLD_COPIES) == Some("yes") {
        analysis.held_sets()
    } else {
        analysis.equal_payloads()
    }
}
