//! What the reports and the guided redrive say about the copies that an analysis found.

use crate::decide::identity::{is_per_publish, operation_of};
use crate::evidence::leaves;
use crate::{Analysis, EqualPayloads, Reason, Sibling, Verdict};
use lifecycle::{Gate, REDRIVE_GATES};
use std::collections::BTreeSet;

/// How many sets, and how many messages of each, a notice lists.
const MAX_LISTED: usize = 5;

/// The code and subject of the notices about the sets that are held, and about the others.
pub(crate) fn notices(analysis: &Analysis<'_>) -> impl Iterator<Item = (&'static str, String)> {
    let (results, terms) = (&analysis.results, &analysis.settings.rules.blanket);
    let held: BTreeSet<_> = results.held_sets.iter().flat_map(|it| &it.rows).collect();
    let open = results.equal_payloads.iter().filter(|it| !it.rows.iter().all(|row| held.contains(row)));
    // With `hold-copies`, every set was answered.
    let (code, open) = match terms.hold_copies_except {
        Some(_) => ("hold_copies", Vec::new()),
        None => ("one_per_payload", open.collect()),
    };
    let lists = [(code, results.held_sets.iter().collect()), ("equal_payloads", open)];
    lists.map(|(code, sets)| (code, describe(&sets, analysis))).into_iter().filter(|it| !it.1.is_empty())
}

/// The first sets by message number, such as `#1 = #25, #7 = ledger`.
fn describe(sets: &[&EqualPayloads], analysis: &Analysis<'_>) -> String {
    let more = |count: usize| (count > MAX_LISTED).then(|| "…".to_owned());
    let number = |row: &usize| format!("#{}", analysis.rows()[*row].place().number);
    let set = |set: &&EqualPayloads| {
        let numbers = set.rows.iter().take(MAX_LISTED).map(number);
        let ledger = set.redriven.as_ref().map(|_| "ledger".to_owned());
        numbers.chain(more(set.rows.len())).chain(ledger).collect::<Vec<_>>().join(" = ")
    };
    sets.iter().take(MAX_LISTED).map(set).chain(more(sets.len())).collect::<Vec<_>>().join(", ")
}

/// The sets whose copies the terms hold.
pub fn held_sets<'a>(analysis: &'a Analysis<'_>) -> &'a [EqualPayloads] {
    &analysis.results.held_sets
}

/// Whether the message must not be sent once another that it may be a copy of has been.
pub fn checks_copies(verdict: &Verdict) -> bool {
    verdict.checks_copies
}

/// Whether the operation ID of the row at `index` is new in each publish.
pub fn has_per_publish_id(analysis: &Analysis<'_>, index: usize) -> bool {
    analysis.reread(index).is_some_and(|(message, _)| {
        operation_of(&message, analysis.policy()).is_some_and(|id| is_per_publish(&message, &id))
    })
}

/// The path and both values of each body field, and then each header, in which two rows differ. A missing value is empty.
pub fn differences(analysis: &Analysis<'_>, pair: [usize; 2]) -> Vec<(String, [String; 2])> {
    let values = |index| {
        let (message, text) = analysis.reread(index)?;
        let mut values = leaves::of_metadata(text.get(message.place.range()?)?).values;
        values.extend(leaves::of_body(&message).unwrap_or_default().values);
        Some(values)
    };
    let [a, b] = pair.map(|index| values(index).unwrap_or_default());
    let paths = a.keys().chain(b.keys()).filter(|path| a.get(*path) != b.get(*path));
    let paths: BTreeSet<_> = paths.map(|path| (!path.starts_with("body"), path)).collect();
    let both = |path| [&a, &b].map(|it| it.get(path).cloned().unwrap_or_default());
    paths.into_iter().map(|(_, path)| (path.clone(), both(path))).collect()
}

/// The indexes of the originals that only their copies hold, and of those copies whose side effect nobody has stated.
pub fn blocking_copies(analysis: &Analysis<'_>) -> [BTreeSet<usize>; 2] {
    let (rows, mut originals, mut copies) = (analysis.rows(), BTreeSet::new(), BTreeSet::new());
    let is_blocked = |at: &&usize| {
        let mut gates = REDRIVE_GATES.into_iter().zip(rows[**at].profile.gates);
        rows[**at].reason(Gate::KnownEffect) == Some(Reason::CopyEffectUnknown)
            && gates.all(|(gate, it)| gate == Gate::KnownEffect || it.passes == Some(true) || it.is_open())
    };
    let is_unstated = |at: &&usize| {
        rows[**at].context.sibling == Sibling::SecondCopy && rows[**at].profile.effect.is_none()
    };
    for set in &analysis.results.doubtful_sets {
        if let Some(original) = set.iter().find(is_blocked) {
            originals.insert(*original);
            copies.extend(set.iter().filter(is_unstated));
        }
    }
    [originals, copies]
}
