//! Proposes the field that identifies an operation.

use super::Incident;
use super::triage::Triage;
use crate::command::Error;
use lifecycle::Gate;
use std::collections::BTreeMap;
use triage::{Analysis, HOLD_COPIES, Likeness, Reason, Row, is_named_as_key};

/// How many fields are tried. Each takes a pass over the export.
const MAX_CANDIDATES: usize = 8;

impl Incident<'_> {
    /// The incident's field if it has one. Otherwise, the likeliest that makes no different messages conflict.
    pub(super) fn propose_operation(&self, triage: &mut Triage<'_>) -> Result<Option<String>, Error> {
        if let Some(path) = &self.folder.progress.operation {
            return Ok(Some(path.clone()));
        }
        let mut likely = triage.analysis.overview().likely_operation_path;
        for path in triage.analysis.operation_candidates().into_iter().take(MAX_CANDIDATES) {
            triage.state(None, "operation", Some(&path)).map_err(|it| self.invalid(&it))?;
            let rows = triage.analysis.rows();
            let usable =
                rows.iter().filter(|row| row.reason(Gate::Identity) != Some(Reason::IdChangesOnRedrive));
            let is_likely = likely.as_ref() == Some(&path);
            let count = usable.filter(|row| row.operation().is_some()).count();
            if !is_likely && (count * 2 <= rows.len() || separates_equal_bodies(rows)) {
                continue;
            }
            if is_named_as_key(&path) || !joins_operations(triage).map_err(|it| self.invalid(&it))? {
                return Ok(Some(path));
            }
            // Whatever replaces a field of the message must show duplicates.
            likely = None;
            self.say("facts.not_proposed", &[("path", &self.context.options.display(&path))])?;
        }
        Ok(None)
    }
}

/// Whether different messages have one ID. Those that may be copies get a question instead.
fn joins_operations(triage: &mut Triage<'_>) -> Result<bool, triage::Error> {
    let has_conflicts = |triage: &Triage<'_>| triage.analysis.rows().iter().any(has_conflict);
    let mut is_joined = has_conflicts(triage);
    if is_joined && !triage.analysis.equal_payloads().is_empty() {
        triage.state(None, HOLD_COPIES, Some("yes"))?;
        is_joined = has_conflicts(triage);
        triage.state(None, HOLD_COPIES, Some("no"))?;
    }
    Ok(is_joined || joins_kinds(&triage.analysis))
}

/// Such a field, like an order ID, would turn a refund into a copy of its payment.
fn joins_kinds(analysis: &Analysis<'_>) -> bool {
    let mut sharing: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for (at, row) in analysis.rows().iter().enumerate().filter(|(_, it)| it.operation().is_some()) {
        sharing.entry(row.operation()).or_default().push(at);
    }
    sharing.values().filter(|rows| rows.len() > 1).any(|rows| {
        let labels = rows.iter().filter_map(|at| Some(Likeness::of(&analysis.message(*at)?.message)?.labels));
        let known: Vec<_> = labels.filter(|it| !it.kind.is_empty()).collect();
        known.iter().any(|it| !it.is_kind_of(&known[0]))
    })
}

pub(super) fn has_conflict(row: &Row) -> bool {
    matches!(row.reason(Gate::Body), Some(Reason::TwoBodies | Reason::LedgerOtherBody))
}

/// Such a field, like a trace ID, would turn the copies of one operation into several.
fn separates_equal_bodies(rows: &[Row]) -> bool {
    let mut ids = BTreeMap::new();
    rows.iter().any(|row| {
        row.sha256().is_some_and(|body| *ids.entry(body).or_insert(row.operation()) != row.operation())
    })
}
