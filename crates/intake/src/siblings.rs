//! Records of one paste that are one operation: which of them may be sent at all.
//!
//! At most one record per operation can pass. Of identical copies the first may pass; if their bytes differ, all are held. The same
//! operation at another consumer is another delivery.

use crate::decide::operation_of;
use crate::message::Message;
use crate::operation::Doubt;
use crate::origin::Part;
use crate::policy::Policy;
use crate::sort::{groups, sorted};
use crate::veto::Veto;
use serde::Serialize;

/// How a record stands to the others of its operation in the same paste.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Sibling {
    /// There is no other, or it is the first of equal ones.
    #[default]
    Alone,
    /// An earlier record is the same operation with the same bytes, or an equal job under another id.
    SecondCopy,
    /// Another record is the same operation with other bytes.
    OtherBody,
}

/// How a record stands to the others of its paste.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Beside {
    /// To those of its operation.
    pub sibling: Sibling,
    /// How many have its ordering key and come after it.
    pub waiting: u32,
}

/// How each record stands to the others, in their order. The same operation at two consumers is two deliveries.
pub(crate) fn siblings(records: &[Message], policy: &Policy) -> Vec<Beside> {
    let others = of_one_operation(records, policy).into_iter().zip(waiting(records));
    others.map(|(sibling, waiting)| Beside { sibling, waiting }).collect()
}

/// Of each record, how many with the same ordering key at the same consumer were created after it; where a time is not known,
/// the place in the paste tells.
fn waiting(records: &[Message]) -> Vec<u32> {
    let keys: Vec<_> = records
        .iter()
        .map(|record| Some((consumers(record), record.ordering_key.as_ref()?.value.as_str())))
        .collect();
    let created = |at: usize| records[at].clocks.created.as_ref().map(|time| time.micros_since_epoch);
    let mut found = vec![0; records.len()];
    for group in shared(&keys) {
        // Times are compared only where every record of the key has one.
        let are_timed = group.iter().all(|at| created(*at).is_some());
        let later = sorted(group.len(), &|a, b| {
            if are_timed { created(group[a]).cmp(&created(group[b])) } else { a.cmp(&b) }
        });
        for (behind, at) in (0..).zip(later.iter().rev()) {
            found[group[*at]] = behind;
        }
    }
    found
}

/// The places of those that share a key which is known.
fn shared<K: Ord>(keys: &[Option<K>]) -> impl Iterator<Item = Vec<usize>> {
    let groups = groups(keys.len(), &|a, b| keys[a].cmp(&keys[b]));
    groups.into_iter().filter(|group| group.len() > 1 && keys[group[0]].is_some())
}

fn of_one_operation(records: &[Message], policy: &Policy) -> Vec<Sibling> {
    let keys: Vec<_> = records.iter().map(|record| key(record, policy)).collect();
    let bytes = |at: usize| records[at].body().map(|body| body.bytes.as_slice());
    // If a copy has finished or is still live, the dead one is the duplicate, whatever their order.
    let original = |group: &[usize]| {
        group.iter().copied().find(|at| records[*at].vetoed(Veto::NotDead).is_some()).unwrap_or(group[0])
    };
    let mut found = vec![Sibling::Alone; records.len()];
    for group in shared(&keys) {
        let is_one = group.iter().all(|&at| bytes(at) == bytes(group[0]));
        let original = original(&group);
        for at in group {
            found[at] = match (is_one, at == original) {
                (false, _) => Sibling::OtherBody,
                (true, true) => Sibling::Alone,
                (true, false) => Sibling::SecondCopy,
            };
        }
    }
    // An id that names one job only does not tell equal jobs from one another: at most one of them may go.
    let jobs: Vec<_> = records.iter().map(|record| job(record, policy)).collect();
    for group in shared(&jobs) {
        let original = original(&group);
        for at in group.into_iter().filter(|at| *at != original) {
            if found[at] == Sibling::Alone {
                found[at] = Sibling::SecondCopy;
            }
        }
    }
    found
}

/// What a job is, where its id does not say so: its kind, who consumes it, and its body.
fn job<'a>(record: &'a Message, policy: &Policy) -> Option<(Option<&'a str>, String, &'a [u8])> {
    operation_of(record, policy).filter(|it| it.warning == Some(Doubt::NamesOneJob))?;
    let kind = record.schemas.first().map(|schema| schema.value.as_str());
    Some((kind, consumers(record), record.body()?.bytes.as_slice()))
}

/// The operation, and who consumes it.
fn key(record: &Message, policy: &Policy) -> Option<(String, String)> {
    Some((operation_of(record, policy)?.value, consumers(record)))
}

fn consumers(record: &Message) -> String {
    let consumers = record.source.iter().filter(|origin| {
        matches!(
            origin.part,
            Part::Queue | Part::Group | Part::Subscription | Part::Endpoint | Part::Function | Part::Target
        )
    });
    let consumers: Vec<&str> = consumers.map(|origin| origin.value.as_str()).collect();
    consumers.join("\n")
}
