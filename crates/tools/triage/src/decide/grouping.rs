//! Groups an export's messages by what they have in common. A group is a list of indexes into `messages`.

use crate::decide::fingerprint::Fingerprint;
use crate::sort::SortByIndex as _;
use std::hash::{BuildHasher as _, BuildHasherDefault, DefaultHasher, Hash};

pub(crate) fn short_hash(value: impl Hash) -> u64 {
    BuildHasherDefault::<DefaultHasher>::default().hash_one(value)
}

/// The ascending indexes of each set of two or more messages that have the same key. A message may have no key.
pub(super) fn groups_by<'a, K: Ord + Hash>(
    messages: &[&'a Fingerprint],
    key: impl Fn(&'a Fingerprint) -> Option<K>,
) -> Vec<Vec<usize>> {
    // Most keys are unique, and sorting by hash discards those without following pointers. Collisions do not affect the result.
    let mut by_hash: Vec<(u64, usize)> =
        messages.iter().enumerate().filter_map(|(at, it)| Some((short_hash(key(it)?), at))).collect();
    by_hash.sort_unstable_by_key(|(hash, _)| *hash);
    let candidates = by_hash.chunk_by(|a, b| a.0 == b.0).filter(|group| group.len() > 1).flatten();
    let mut keyed: Vec<(K, usize)> =
        candidates.filter_map(|&(_, at)| Some((key(messages[at])?, at))).collect();
    keyed.sort_unstable();
    let shared = keyed.chunk_by(|a, b| a.0 == b.0).filter(|group| group.len() > 1);
    shared.map(|group| group.iter().map(|(_, at)| *at).collect()).collect()
}

/// Splits messages by their consumer, unless one names none and so may belong to any of them.
pub(crate) fn by_consumer(mut group: Vec<usize>, messages: &[&Fingerprint]) -> Vec<Vec<usize>> {
    let consumer = |at: &usize| &*messages[*at].consumer;
    if group.iter().any(|at| consumer(at).is_empty()) {
        return vec![group];
    }
    group.sort_by_index(consumer);
    group.chunk_by(|a, b| consumer(a) == consumer(b)).map(<[usize]>::to_vec).collect()
}

pub(super) fn bodies_differ(group: &[usize], messages: &[&Fingerprint]) -> bool {
    group.iter().any(|at| messages[*at].body != messages[group[0]].body)
}
