//! Which messages of a set the term `hold-copies` holds, if `not-copies` names some of them.
//!
//! A name stands for one exact content, with its trace context, and one key. A set can span several, and an answer about one
//! must not change when others join its set.

use crate::decide::likeness::Likeness;
use std::collections::{BTreeMap, BTreeSet};

/// The rows of a set that stay in it: those without a name, and each named one that has the exact content of such a row, and
/// no other key than it.
pub(super) fn held_rows(
    set: &[usize],
    is_named: &dyn Fn(usize) -> bool,
    likeness: &dyn Fn(usize) -> Option<Likeness>,
) -> Vec<usize> {
    let unnamed: Vec<_> = set.iter().copied().filter(|row| !is_named(*row)).collect();
    if unnamed.is_empty() || unnamed.len() == set.len() {
        return unnamed;
    }
    let mut keys_by_content: BTreeMap<String, BTreeSet<Option<String>>> = BTreeMap::new();
    for it in unnamed.into_iter().filter_map(likeness) {
        keys_by_content.entry(it.sha256()).or_default().insert(it.labels.key);
    }
    let has_unnamed_twin = |own: Likeness| {
        let Some(keys) = keys_by_content.get(&own.sha256()) else { return false };
        let is_key_missing = own.labels.key.is_none() || keys.contains(&None);
        is_key_missing || keys.contains(&own.labels.key)
    };
    set.iter().copied().filter(|row| !is_named(*row) || likeness(*row).is_none_or(has_unnamed_twin)).collect()
}
