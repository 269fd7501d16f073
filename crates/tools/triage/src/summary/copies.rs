//! What the reports and the guided redrive say about the copies that an analysis found.

use crate::decide::attributes;
use crate::decide::identity::{is_per_publish, operation_of};
use crate::decide::siblings::Sibling;
use crate::{Analysis, EqualPayloads, Notice, Reason, Row};
use lifecycle::{Gate, REDRIVE_GATES};
use std::collections::{BTreeMap, BTreeSet};

/// How many sets, and how many messages of each, a notice lists.
const MAX_LISTED: usize = 5;

/// A notice about the sets that the terms say are one operation, and one about the other sets.
pub(crate) fn notices(analysis: &Analysis<'_>) -> Vec<Notice> {
    let confirms_copies = analysis.settings.rules.blanket.confirms_copies;
    let mut notices = Vec::new();

    let confirmed: Vec<_> = analysis.results.held_sets.confirmed.iter().collect();
    if !confirmed.is_empty() {
        let code = if confirms_copies { "hold_copies" } else { "one_per_payload" };
        notices.push(Notice { code, subject: describe_sets(&confirmed, analysis) });
    }
    // With `hold-copies`, every set was answered.
    if !confirms_copies {
        let unanswered = sets_with_an_unconfirmed_row(analysis);
        if !unanswered.is_empty() {
            notices.push(Notice { code: "equal_payloads", subject: describe_sets(&unanswered, analysis) });
        }
    }
    notices
}

fn sets_with_an_unconfirmed_row<'a>(analysis: &'a Analysis<'_>) -> Vec<&'a EqualPayloads> {
    let results = &analysis.results;
    let held_rows: BTreeSet<_> = results.held_sets.confirmed.iter().flat_map(|set| &set.rows).collect();
    results.equal_payloads.iter().filter(|set| set.rows.iter().any(|row| !held_rows.contains(row))).collect()
}

/// The first sets by message number, such as `#1 = #25, #7 = ledger`.
fn describe_sets(sets: &[&EqualPayloads], analysis: &Analysis<'_>) -> String {
    first_few(sets, |set| describe_set(set, analysis)).join(", ")
}

fn describe_set(set: &EqualPayloads, analysis: &Analysis<'_>) -> String {
    let mut members = first_few(&set.rows, |row| format!("#{}", analysis.rows()[*row].place().number));
    if set.redriven.is_some() {
        members.push("ledger".to_owned());
    }
    members.join(" = ")
}

/// The text of the first items, and an ellipsis if there are more.
fn first_few<T>(items: &[T], text: impl Fn(&T) -> String) -> Vec<String> {
    let mut listed: Vec<_> = items.iter().take(MAX_LISTED).map(text).collect();
    if items.len() > MAX_LISTED {
        listed.push("…".to_owned());
    }
    listed
}

/// The originals that wait for an answer about their copies, and those copies, by row index.
#[derive(Default)]
pub struct BlockingCopies {
    /// The messages that nothing holds but a copy's unknown side effect.
    pub originals: BTreeSet<usize>,
    /// Their copies whose side effect nobody has stated.
    pub copies: BTreeSet<usize>,
}

impl Analysis<'_> {
    /// The sets that the terms say are one operation each.
    pub fn held_sets(&self) -> &[EqualPayloads] {
        &self.results.held_sets.confirmed
    }

    /// Whether the operation ID of the row at `index` is new in each publish.
    pub fn has_per_publish_id(&self, index: usize) -> bool {
        self.reread(index).is_some_and(|(message, _)| {
            operation_of(&message, self.policy()).is_some_and(|id| is_per_publish(&message, &id))
        })
    }

    /// The producer's headers and attributes in the row at `index`, by path.
    pub fn attributes(&self, index: usize) -> BTreeMap<String, String> {
        let Some((message, export)) = self.reread(index) else { return BTreeMap::new() };
        attributes::of(&message, export).values
    }

    /// Finds the held copies that must be asked about before their originals can be sent.
    pub fn blocking_copies(&self) -> BlockingCopies {
        let rows = self.rows();
        let mut blocking = BlockingCopies::default();
        for set in &self.results.doubtful_sets {
            if let Some(original) = set.iter().find(|at| is_held_only_by_a_copy(&rows[**at])) {
                blocking.originals.insert(*original);
                blocking.copies.extend(set.iter().filter(|at| is_copy_without_stated_effect(&rows[**at])));
            }
        }
        blocking
    }
}

/// Whether a copy's side effect is unknown, and every other gate passes or only waits for an answer.
fn is_held_only_by_a_copy(row: &Row) -> bool {
    if row.reason(Gate::KnownEffect) != Some(Reason::CopyEffectUnknown) {
        return false;
    }
    let gates = REDRIVE_GATES.into_iter().zip(row.profile.gates);
    let mut others = gates.filter(|(gate, _)| *gate != Gate::KnownEffect);
    others.all(|(_, state)| state.passes == Some(true) || state.is_open())
}

fn is_copy_without_stated_effect(row: &Row) -> bool {
    row.context.sibling == Sibling::SecondCopy && row.profile.effect.is_none()
}
