//! Finds the sets of messages that may be one operation, although their IDs or bodies differ.

use crate::decide::identity::is_beside_content;
use crate::decide::likeness::{Labels, Likeness, MAX_LABELS};
use crate::decide::payload;
use crate::decide::siblings::{Fingerprint, by_consumer, short_hash};
use crate::evidence::path::Fields;
use crate::sort::SortByIndex as _;
use crate::{Candidate, Doubt, Message, Verdict};

/// Messages from one source queue that may be copies of each other.
#[doc(hidden)]
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct EqualPayloads {
    /// The row indexes, the original first. There is only one if the other messages are in the ledger.
    pub rows: Vec<usize>,
    /// The operation ID under which a copy was already redriven, and when.
    pub redriven: Option<(String, i64)>,
}

/// A message that is compared. The hashes are short to save time: a collision in `content` would only cost a question.
pub(crate) struct Publish {
    row: usize,
    content: u64,
    labels: Labels,
    /// `None` if it has no operation ID. All jobs have the same, since identical jobs are held in any case.
    id: Option<u64>,
    redriven: Option<Box<(String, i64)>>,
}

impl Publish {
    pub(crate) fn new(row: usize, fields: &Fields<'_>, id: Option<&Candidate>, it: &Verdict) -> Option<Self> {
        let Likeness { content, labels } = Likeness::with_body(fields.message, fields.body())?;
        let own = id.filter(|it| is_beside_content(fields.message, it)).map(|it| &it.value);
        let id = id.map(|it| if it.warning == Some(Doubt::NamesOneJob) { 0 } else { short_hash(&it.value) });
        Some(Publish { row, content: short_hash((content, own)), labels, id, redriven: it.copy_of.clone() })
    }

    /// The same message as the term `one-per-payload` compares it.
    pub(crate) fn exact(&self, message: &Message, id: &Candidate, verdict: &Verdict) -> Option<Self> {
        let content = short_hash(verdict.payload.or_else(|| payload::to_compare(message, id))?);
        let redriven = self.redriven.clone().filter(|_| verdict.has_same_payload);
        Some(Publish { content, redriven, labels: self.labels.clone(), ..*self })
    }
}

/// The sets in the order of their first messages. `all` is in row order, and `messages` has every row. Messages with one ID
/// form a set only if their bodies differ, and `by_body` is true.
pub(crate) fn sets(all: &[Publish], messages: &[&Fingerprint], by_body: bool) -> Vec<EqualPayloads> {
    let identity = |it: &Publish| (it.id, messages[it.row].body.filter(|_| by_body));
    let publish = |row: &usize| &all[all.partition_point(|it| it.row < *row)];
    let mut hashes: Vec<_> = all.iter().map(|it| (it.content, it.row, it.redriven.is_some())).collect();
    hashes.sort_unstable();
    let equal = hashes.chunk_by(|a, b| a.0 == b.0).filter(|it| it.len() > 1 || it[0].2);
    let queues = equal.flat_map(|it| by_consumer(it.iter().map(|it| it.1).collect(), messages));
    let mut sets = Vec::new();
    for mut set in queues.flat_map(|rows| by_labels(rows.iter().map(publish).collect())) {
        // An older ledger recognizes only some copies. One of those is then the original, so that none is sent.
        set.sort_by_index(|it| (it.redriven.is_none(), it.id.is_none()));
        let redriven = set[0].redriven.as_deref().cloned();
        if redriven.is_some() || set[1..].iter().any(|it| it.id.is_none() || identity(it) != identity(set[0]))
        {
            sets.push(EqualPayloads { rows: set.iter().map(|it| it.row).collect(), redriven });
        }
    }
    sets.sort_by_index(|it| it.rows[0]);
    sets
}

/// Splits messages with equal content. One that lacks a label joins a single set, as a copy if there are several.
fn by_labels<'a>(mut equal: Vec<&'a Publish>) -> Vec<Vec<&'a Publish>> {
    let fullest_first = |it: &'a Labels| (it.key.is_none(), usize::MAX - it.kind.lines().count(), it);
    equal.sort_by_index(|it| fullest_first(&it.labels));
    let mut sets: Vec<Vec<&[&Publish]>> = Vec::new();
    for same in equal.chunk_by(|a, b| a.labels == b.labels) {
        let agrees = |set: &&mut Vec<&[&Publish]>| set.iter().all(|it| it[0].labels.agree(&same[0].labels));
        match sets.iter_mut().take(MAX_LABELS).find(agrees) {
            Some(set) => set.push(same),
            None => sets.push(vec![same]),
        }
    }
    let mut sets: Vec<_> = sets.iter().map(|it| it.concat()).collect();
    if let [only] = &mut sets[..] {
        only.sort_by_index(|it| it.row);
    }
    sets
}
