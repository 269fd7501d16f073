//! Finds the messages that an evidence file lists by a field that is no longer the operation ID.
//!
//! Triage matches rows by the operation ID, so a charged payment would otherwise look like one that the report does not list.

use super::triage::Triage;
use std::collections::BTreeSet;
use triage::{Analysis, GroupValue};

/// The messages whose rows in one file are no longer read.
pub(super) struct LostRows {
    pub(super) file: String,
    /// The field by which the file lists them.
    pub(super) path: String,
    /// Row indexes.
    pub(super) members: BTreeSet<usize>,
}

/// Each message's outcome in each evidence file.
fn outcomes(analysis: &Analysis<'_>) -> Vec<Vec<GroupValue>> {
    (0..analysis.rows().len()).map(|at| analysis.evidence_outcomes(at)).collect()
}

/// Compares what the files say under the current operation ID with what they say under each `replaced` one.
pub(super) fn find(
    triage: &mut Triage<'_>,
    replaced: &BTreeSet<String>,
) -> Result<Vec<LostRows>, triage::Error> {
    let operation = triage.operation();
    let replaced: Vec<_> = replaced.iter().filter(|it| operation.as_ref() != Some(*it)).collect();
    if replaced.is_empty() {
        return Ok(Vec::new());
    }
    let (current, mut lost) = (outcomes(&triage.analysis), Vec::new());
    for path in replaced {
        triage.state(None, "operation", Some(path))?;
        let before = outcomes(&triage.analysis);
        for (file, join) in triage.analysis.joins().iter().enumerate() {
            let is_lost =
                |at: &usize| !before[*at][file].lacks_row() && before[*at][file] != current[*at][file];
            let members = (0..before.len()).filter(is_lost).collect();
            lost.push(LostRows { file: join.file.clone(), path: path.clone(), members });
        }
    }
    triage.state(None, "operation", operation.as_deref())?;
    Ok(lost)
}
