//! Keeps the meaning of older terms files in a set of copies whose trace contexts or keys differ.
//!
//! Older releases did not pair such messages, so an answer in their terms is not about them. That answer must neither hold
//! a message that it released, nor release one that was held as a conflict.

use crate::decide::grouping::short_hash;
use crate::decide::labels::are_one_key;
use crate::decide::publishes::EqualPayloads;
use std::collections::{BTreeMap, BTreeSet};

/// What can still differ between two messages of a set. Older releases paired only messages of one variant.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Variant {
    /// A hash that stands for the trace context; `None` without one.
    trace: Option<u64>,
    /// A hash of all the message's keys. A message without a key goes with any.
    key: Option<u64>,
}

impl Variant {
    pub(crate) fn new(trace: Option<u64>, key: Option<&str>) -> Self {
        Variant { trace, key: key.map(short_hash) }
    }
}

/// Whether these have one trace context, and those with a key have the same. Only then can a term end their conflict.
pub(crate) fn are_one_variant(variants: &[Variant]) -> bool {
    let has_one_trace = variants.iter().all(|it| it.trace == variants[0].trace);
    has_one_trace && are_one_key(variants.iter().map(|it| it.key))
}

/// The part of a set that `hold-copies` holds; `None` if that has no copy. `is_named` says whether `not-copies` names a row.
///
/// A named message leaves the set, unless a message of its variant is not named.
pub(crate) fn held_part(set: &EqualPayloads, is_named: &dyn Fn(usize) -> bool) -> Option<EqualPayloads> {
    let members = || set.rows.iter().copied().zip(set.variants.iter().copied());
    let mut unnamed_keys: BTreeMap<Option<u64>, BTreeSet<Option<u64>>> = BTreeMap::new();
    for (_, variant) in members().filter(|(row, _)| !is_named(*row)) {
        unnamed_keys.entry(variant.trace).or_default().insert(variant.key);
    }
    let has_unnamed_of = |variant: &Variant| {
        let Some(keys) = unnamed_keys.get(&variant.trace) else { return false };
        let is_key_missing = variant.key.is_none() || keys.contains(&None);
        is_key_missing || keys.contains(&variant.key)
    };
    let (rows, variants): (Vec<_>, Vec<_>) = members().filter(|(_, variant)| has_unnamed_of(variant)).unzip();
    // The ledger's send belongs to the first row.
    let redriven = if rows.first() == set.rows.first() { set.redriven.clone() } else { None };
    if rows.len() > 1 || redriven.is_some() { Some(EqualPayloads { rows, redriven, variants }) } else { None }
}
