//! Chooses the path to suggest as the operation ID, from what each candidate would do over all messages.

use crate::Doubt;
use crate::decide::fingerprint::Fingerprint;
use crate::decide::grouping::{bodies_differ, by_consumer};
use crate::decide::identity::{
    changes_on_redrive, ends_with_name, is_deduplication_id, without_value_suffix,
};
use crate::decide::results::Results;
use crate::read::families::tool_calls::THREAD;
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// How many messages, from the first, are searched for different bodies that share a candidate's value.
const MAX_COMPARED: usize = 10_000;

/// How the names of keys end, in lowercase and without punctuation.
pub(crate) const KEYS: [&str; 3] = ["operationid", "idempotencykey", "idempotencytoken"];

/// Statistics about a candidate path of the operation ID, over all messages.
#[derive(Debug, Default)]
pub(crate) struct CandidateStats {
    pub(crate) messages: usize,
    /// The worst rank that it has in any message's candidate list, which is sorted by likelihood.
    rank: usize,
    doubt: Option<Doubt>,
    /// Whether the field [is named as a key](is_named_as_key).
    is_key: bool,
    /// Each compared value with its rows, until they are counted.
    values: BTreeMap<String, Vec<usize>>,
    /// Whether it would hold different messages as conflicts too often to be an operation ID.
    is_shared: bool,
}

impl CandidateStats {
    pub(crate) fn new(name: &str) -> Self {
        CandidateStats { is_key: is_named_as_key(name), ..Self::default() }
    }

    pub(crate) fn add(&mut self, row: usize, rank: usize, value: String, doubt: Option<Doubt>) {
        self.messages += 1;
        self.rank = self.rank.max(rank);
        self.doubt = self.doubt.or(doubt);
        if row < MAX_COMPARED {
            self.values.entry(value).or_default().push(row);
        }
    }

    /// One conflict rules out a field that is known to be shared, such as a partition key. Another must have mostly conflicts.
    pub(crate) fn count_conflicts(&mut self, messages: &[&Fingerprint]) {
        let values = std::mem::take(&mut self.values);
        let compared: usize = values.values().map(Vec::len).sum();
        let shared = values.into_values().filter(|rows| rows.len() > 1);
        let copies = shared.flat_map(|rows| by_consumer(rows, messages));
        let conflicts: usize =
            copies.filter(|rows| bodies_differ(rows, messages)).map(|rows| rows.len()).sum();
        self.is_shared = conflicts > if self.doubt == Some(Doubt::MayBeShared) { 0 } else { compared / 2 };
    }
}

/// Whether a field's name declares it an idempotency key or operation ID. Two bodies for one value are then a real conflict.
pub fn is_named_as_key(path: &str) -> bool {
    ends_with_name(without_value_suffix(path), &KEYS)
}

impl Results {
    /// Whether the path is the attribute that SNS adds to a failure. It is never offered as the operation ID.
    pub(crate) fn is_failure_attribute(&self, path: &str) -> bool {
        path.contains(".RequestID.")
            && self.operation_paths.get(path).is_some_and(|it| it.doubt == Some(Doubt::NamesOneJob))
    }

    /// Whether a candidate is offered as the operation ID at all.
    pub(crate) fn is_offered(&self, path: &str) -> bool {
        !self.is_failure_attribute(path) && !self.item_paths.contains(path)
    }

    /// Whether different messages share the path's values, although it is not named as their key.
    pub(crate) fn is_shared(&self, path: &str) -> bool {
        self.operation_paths.get(path).is_some_and(|it| it.is_shared && !it.is_key)
    }

    /// The likeliest path that tells messages apart.
    pub(crate) fn likely_operation_path(&self) -> Option<&str> {
        self.likeliest(&|path| !self.is_shared(path))
    }

    /// The likeliest allowed path that survives a redrive, a key first. Most messages must have it, unless it is named as their key.
    pub(crate) fn likeliest(&self, is_allowed: &dyn Fn(&str) -> bool) -> Option<&str> {
        let is_common = |it: &CandidateStats| it.messages * 2 > self.rows.len();
        let is_rare = |it: &CandidateStats| it.messages == 1 && self.rows.len() > 2;
        let usable = self.operation_paths.iter().filter(|(path, it)| {
            // Every call of a conversation has the same thread.
            !path.ends_with(THREAD)
                && !changes_on_redrive(it.doubt)
                && !is_deduplication_id(path)
                && self.is_offered(path)
                && is_allowed(path)
                && (is_common(it) || !is_rare(it) && it.is_key && self.id_argument.is_none())
        });
        let best = usable.min_by_key(|(_, it)| {
            (!is_common(it), !it.is_key, it.doubt == Some(Doubt::MayBeShared), it.rank, Reverse(it.messages))
        });
        best.map(|(path, _)| path.as_str()).or(self.id_argument.as_deref())
    }
}
