//! Finds the sets of messages that may be one operation, although their IDs or bodies differ.

use crate::decide::fingerprint::Fingerprint;
use crate::decide::grouping::{by_consumer, short_hash};
use crate::decide::identity::{compared_id, is_beside_content, is_compared, is_per_publish};
use crate::decide::labels::{Labels, MAX_LABELS, are_one_key};
use crate::decide::likeness::Likeness;
use crate::decide::older::variants::{Variant, are_one_variant};
use crate::evidence::path::Fields;
use crate::sort::SortByIndex as _;
use crate::{Doubt, Verdict};
use std::cmp::Reverse;

/// Messages from one source queue that may be copies of each other.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct EqualPayloads {
    /// The row indexes, the original first. There is only one if the other messages are in the ledger.
    pub rows: Vec<usize>,
    /// The operation ID under which a copy was already redriven, and when.
    pub redriven: Option<(String, i64)>,
    /// The variant of each row.
    pub(crate) variants: Vec<Variant>,
}

/// The sets of which only one message is sent.
#[derive(Debug, Default)]
pub(crate) struct HeldSets {
    /// Those that a term says are one operation.
    pub(crate) confirmed: Vec<EqualPayloads>,
    /// Those that nobody has answered for. A conflict within one stays a conflict.
    pub(crate) unconfirmed: Vec<EqualPayloads>,
}

impl HeldSets {
    pub(crate) fn all(&self) -> impl Iterator<Item = &EqualPayloads> {
        self.confirmed.iter().chain(&self.unconfirmed)
    }
}

/// A message that is compared. The hashes are short to save time: a collision in `content` would only cost a question.
struct Publish {
    row: usize,
    content: u64,
    trace: Option<u64>,
    labels: Option<Box<Labels>>,
    /// `None` if it has no operation ID. All jobs have the same, since identical jobs are held in any case.
    id: Option<u64>,
    redriven: Option<Box<(String, i64)>>,
}

impl Publish {
    fn key(&self) -> Option<&str> {
        self.labels.as_ref()?.key.as_deref()
    }
}

#[derive(Default)]
pub(crate) struct Publishes {
    all: Vec<Publish>,
    /// The same messages, as the term `one-per-payload` compares them.
    exact: Vec<Publish>,
    /// The ID and row of each message whose copies would have its ID. Most have none, so their content is not needed.
    postponed: Vec<(u64, usize)>,
}

impl Publishes {
    /// `verdict` is `None` for a message that was postponed.
    pub(crate) fn push(
        &mut self,
        row: usize,
        fields: &Fields<'_>,
        verdict: Option<&Verdict>,
        is_exact: bool,
    ) {
        let Fields { message, policy, .. } = *fields;
        let compared = compared_id(message, policy);
        let own = compared.as_deref();
        let id = own.map(|it| if it.warning == Some(Doubt::NamesOneJob) { 0 } else { short_hash(&it.value) });
        let redriven = verdict.and_then(|it| it.copy_of.clone());
        let can_wait = verdict.is_some() && redriven.is_none() && !is_exact;
        if !is_compared(own, policy) {
            return;
        }
        if can_wait && own.is_some_and(|it| !is_per_publish(message, it)) {
            self.postponed.extend(id.map(|id| (id, row)));
        } else if let Some(likeness) = Likeness::with_body(message, fields.body()) {
            let id_beside_content = id.filter(|_| own.is_some_and(|it| is_beside_content(message, it)));
            let content = short_hash((likeness.compared_content(), id_beside_content));
            let (trace, labels) = (likeness.trace_hash(), likeness.labels);
            let labels = (labels != Labels::default()).then(|| Box::new(labels));
            if let Some(verdict) = verdict
                && let Some(payload) = verdict.exact_payload.for_term
            {
                let redriven = redriven.clone().filter(|_| verdict.exact_payload.is_held_by_ledger);
                self.exact.push(Publish {
                    row,
                    content: short_hash(payload),
                    trace: None,
                    labels: labels.clone(),
                    id,
                    redriven,
                });
            }
            self.all.push(Publish { row, content, trace, labels, id, redriven });
        }
    }

    /// The postponed rows that share their ID with another body, or all if a message without that kind of ID may be a copy.
    pub(crate) fn postponed(&mut self, messages: &[&Fingerprint]) -> Vec<usize> {
        let differ =
            |same: &[(u64, usize)]| same.iter().any(|it| messages[it.1].body != messages[same[0].1].body);
        let is_mixed = self.all.iter().any(|it| it.redriven.is_none() || it.id.is_none());
        self.postponed.extend(self.all.iter().filter(|_| !is_mixed).filter_map(|it| Some((it.id?, it.row))));
        self.postponed.sort_unstable();
        let needed =
            self.postponed.chunk_by(|a, b| a.0 == b.0).filter(|it| is_mixed || it.len() > 1 && differ(it));
        let is_new = |row: &usize| self.all.binary_search_by_key(row, |it| it.row).is_err();
        needed.flatten().map(|it| it.1).filter(is_new).collect()
    }

    /// The sets that may be copies, and those that `one-per-payload` holds. `messages` has every row.
    pub(crate) fn sets(mut self, messages: &[&Fingerprint]) -> [Vec<EqualPayloads>; 2] {
        if !self.postponed.is_empty() {
            self.all.sort_by_index(|it| it.row);
        }
        [sets(&self.all, messages, true), sets(&self.exact, messages, false)]
    }
}

/// The sets in the order of their first messages. `all` is in row order. Messages with one ID form a set only if their
/// bodies differ, and `by_body` is true.
fn sets(all: &[Publish], messages: &[&Fingerprint], by_body: bool) -> Vec<EqualPayloads> {
    let identity = |it: &Publish| (it.id, messages[it.row].body.filter(|_| by_body));
    let publish = |row: &usize| &all[all.partition_point(|it| it.row < *row)];
    let mut hashes: Vec<_> = all.iter().map(|it| (it.content, it.row)).collect();
    hashes.sort_unstable();
    let has_ledger = all.iter().any(|it| it.redriven.is_some());
    let equal = hashes.chunk_by(|a, b| a.0 == b.0);
    let equal = equal.filter(|it| it.len() > 1 || has_ledger && publish(&it[0].1).redriven.is_some());
    let queues = equal.flat_map(|it| by_consumer(it.iter().map(|it| it.1).collect(), messages));
    let mut sets = Vec::new();
    for mut set in queues.flat_map(|rows| by_labels(rows.iter().map(publish).collect())) {
        // An older ledger recognizes only some copies. One of those is then the original, so that none is sent.
        set.sort_by_index(|it| (it.redriven.is_none(), it.id.is_none()));
        let redriven = set[0].redriven.as_deref().cloned();
        let variants: Vec<_> = set.iter().map(|it| Variant::new(it.trace, it.key())).collect();
        let has_other_publish = set[1..].iter().any(|it| it.id.is_none() || identity(it) != identity(set[0]));
        let operation = |it: &Publish| messages[it.row].operation.as_deref();
        let has_one_id =
            operation(set[0]).is_some() && set.iter().all(|it| operation(it) == operation(set[0]));
        // No answer would send one of these.
        let stays_conflict = has_one_id && !are_one_variant(&variants);
        if redriven.is_some() || (has_other_publish && !stays_conflict) {
            sets.push(EqualPayloads { rows: set.iter().map(|it| it.row).collect(), redriven, variants });
        }
    }
    sets.sort_by_index(|it| it.rows[0]);
    sets
}

/// Splits messages with equal content. One that lacks a label joins a single set, as a copy if there are several.
fn by_labels<'a>(mut equal: Vec<&'a Publish>) -> Vec<Vec<&'a Publish>> {
    let fullest_first = |it: &'a Labels| {
        (it.key.is_none(), Reverse(it.kind.lines().count()), Reverse(it.key_words().count()), it)
    };
    equal.sort_by_index(|it| (it.labels.is_none(), it.labels.as_deref().map(fullest_first)));
    let mut sets: Vec<Vec<&[&Publish]>> = Vec::new();
    for same in equal.chunk_by(|a, b| a.labels == b.labels) {
        let can_join = |set: &[&[&Publish]]| {
            let members = set.iter().filter_map(|it| it[0].labels.as_deref());
            same[0].labels.as_ref().is_none_or(|own| own.can_join(members))
        };
        match sets.iter_mut().take(MAX_LABELS).find(|set| can_join(set)) {
            Some(set) => set.push(same),
            None => sets.push(vec![same]),
        }
    }
    let mut sets: Vec<_> = sets.iter().map(|it| it.concat()).collect();
    // If some have more keys than others, the fullest stays the original, because it stands for all those keys.
    if let [only] = &mut sets[..]
        && are_one_key(only.iter().map(|it| it.key()))
    {
        only.sort_by_index(|it| it.row);
    }
    sets
}
