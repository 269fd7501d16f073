//! Finds equal payloads under per-publish IDs, which cannot show that an operation was published twice.

use crate::decide::identity::{changes_on_redrive, without_value_suffix};
use crate::decide::siblings::{Fingerprint, by_consumer};
use crate::decide::verdict::Verdict;
use crate::read::body::hexadecimal;
use crate::read::call_outcome::comparable;
use crate::read::inside::scalar_at;
use crate::read::json::Object;
use crate::sort::SortByIndex as _;
use crate::{Candidate, Doubt, FoundIn, Message};
use sha2::{Digest as _, Sha256};

/// How the names of per-publish IDs end, in lowercase and without punctuation. A field named only `id` is one too.
const PER_PUBLISH: [&str; 5] = ["messageid", "msgid", "eventid", "requestid", "correlationid"];

/// How many sets, and how many messages of each, a notice lists.
const MAX_LISTED: usize = 5;

/// Messages from one source queue that have the same payload and different per-publish IDs.
#[doc(hidden)]
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct EqualPayloads {
    /// The row indexes, ascending. There is only one if the other messages are in the ledger.
    pub rows: Vec<usize>,
    /// The operation ID under which this payload was already redriven, and when.
    pub redriven: Option<(String, i64)>,
}

/// A message whose payload is compared.
pub(crate) struct Publish {
    pub(crate) row: usize,
    pub(crate) payload: [u8; 32],
    pub(crate) id: Box<str>,
    pub(crate) redriven: Option<Box<(String, i64)>>,
}

impl Message {
    /// The SHA-256 of the payload in hexadecimal, if it is compared or in an envelope, and is not that of the bytes to send.
    #[doc(hidden)]
    pub fn payload_sha256(&self, verdict: &Verdict) -> Option<String> {
        let own = hexadecimal(&verdict.payload.or_else(|| in_envelope(self))?);
        (self.to_send()?.digest().as_ref() != Some(&own)).then_some(own)
    }
}

/// The SHA-256 of the payload, in an envelope or not.
pub(crate) fn digest(message: &Message) -> Option<[u8; 32]> {
    event_digest(message).or_else(|| body_digest(message))
}

/// The SHA-256 of an EventBridge event's content, or else of the body that an envelope has, such as SNS's `Message`.
fn in_envelope(message: &Message) -> Option<[u8; 32]> {
    event_digest(message).or_else(|| message.envelope.as_ref().and_then(|_| body_digest(message)))
}

fn body_digest(message: &Message) -> Option<[u8; 32]> {
    Some(hash(&message.body().filter(|it| it.is_complete)?.bytes))
}

/// JSON is hashed in canonical form, because a producer's key order can vary. In any other payload, every byte counts.
fn hash(payload: &[u8]) -> [u8; 32] {
    Sha256::digest(canonical::canonical_json(payload).as_ref().map_or(payload, String::as_bytes)).into()
}

/// EventBridge gives each event its own `id` and `time`, whichever service then delivers it.
fn event_digest(message: &Message) -> Option<[u8; 32]> {
    let event = Object::of(message.body()?.text().filter(|it| it.contains("\"detail-type\""))?, "")?;
    let [source, kind, detail] = ["source", "detail-type", "detail"].map(|name| event.raw(name));
    let content = format!("[{},{},{}]", source?.span(), kind?.span(), detail?.span());
    Some(Sha256::digest(comparable(content.as_bytes())).into())
}

/// The payload's digest, if another publish of it may have another ID. Jobs with equal bodies are duplicates in any case.
pub(crate) fn to_compare(message: &Message, id: &Candidate) -> Option<[u8; 32]> {
    if id.warning == Some(Doubt::NamesOneJob) || changes_on_redrive(id.warning) {
        return None;
    }
    // A function's DLQ has the event with which SNS invoked it, and that has one record.
    if id.path == "body.Records[0].Sns.MessageId" {
        return Some(hash(scalar_at(message.body()?, "Records[0].Sns.Message")?.as_bytes()));
    }
    // An event's `id` is in the body. So is a business ID, but the ledger may have a copy under its envelope's ID.
    if id.found_in == FoundIn::Body || id.path == "body_sha256" {
        return in_envelope(message);
    }
    let path = without_value_suffix(message.name_at(&id.path)).to_ascii_lowercase();
    let name = path.replace(|it: char| !it.is_ascii_alphanumeric(), "");
    let is_per_publish =
        path.rsplit('.').next() == Some("id") || PER_PUBLISH.iter().any(|it| name.ends_with(it));
    is_per_publish.then(|| digest(message))?
}

/// The sets in the order of their first messages. `messages` has every row.
pub(crate) fn sets(mut publishes: Vec<Publish>, messages: &[&Fingerprint]) -> Vec<EqualPayloads> {
    publishes.sort_by_index(|it| it.payload);
    let mut sets = Vec::new();
    let payloads = publishes.chunk_by(|a, b| a.payload == b.payload);
    for equal in payloads.filter(|it| it.len() > 1 || it[0].redriven.is_some()) {
        for rows in by_consumer(equal.iter().map(|it| it.row).collect(), messages) {
            let members = || rows.iter().map(|row| &equal[equal.partition_point(|it| it.row < *row)]);
            let redriven = members().find_map(|it| it.redriven.as_deref().cloned());
            if redriven.is_some() || members().zip(members().skip(1)).any(|(a, b)| a.id != b.id) {
                sets.push(EqualPayloads { rows, redriven });
            }
        }
    }
    sets.sort_by_index(|it| it.rows[0]);
    sets
}

/// The first sets by message number, such as `#1 = #25, #7 = ledger`.
pub(crate) fn describe(sets: &[EqualPayloads], number: impl Fn(usize) -> u32) -> String {
    let more = |count: usize| (count > MAX_LISTED).then(|| "…".to_owned());
    let set = |set: &EqualPayloads| {
        let numbers = set.rows.iter().take(MAX_LISTED).map(|row| format!("#{}", number(*row)));
        let ledger = set.redriven.as_ref().map(|_| "ledger".to_owned());
        numbers.chain(more(set.rows.len())).chain(ledger).collect::<Vec<_>>().join(" = ")
    };
    sets.iter().take(MAX_LISTED).map(set).chain(more(sets.len())).collect::<Vec<_>>().join(", ")
}
