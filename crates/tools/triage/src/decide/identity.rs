//! Finds a message's operation ID, and decides when copies in other source queues hold the message.

use crate::decide::likeness::{PER_PUBLISH_IDS, is_per_publish_field};
use crate::decide::suggestion::is_named_as_key;
use crate::evidence::path::{Path, Target, in_json};
use crate::evidence::scope::Scope;
use crate::read::envelope::Envelope;
use crate::read::families::ENVELOPES;
use crate::read::inside::{NormalizedKey, scalar_at};
use crate::read::json::Object;
use crate::{Candidate, Doubt, FoundIn, Message, Policy, Reason};
use lifecycle::Gate;
use std::borrow::Cow;

/// The top-level fields of a record that contain the producer's data.
const PAYLOAD_FIELDS: [&str; 11] = [
    "body",
    "md5ofbody",
    "payload",
    "args",
    "kwargs",
    "arguments",
    "data",
    "input",
    "value",
    "key",
    "message",
];

/// Substrings of the names of headers and properties that a broker, a failure or a redrive sets.
const TRANSIENT_NAMES: [&str; 17] = [
    "death",
    "deadletter",
    "dlq",
    "dlt",
    "delivery",
    "count",
    "retr",
    "expiration",
    "exception",
    "error",
    "fault",
    "x-original",
    "enqueued",
    "publishtime",
    "sequence",
    "offset",
    "trace",
];

/// The operation ID at the chosen path; `None` if no path is chosen or it has no value.
pub(crate) fn operation_of<'a>(message: &'a Message, policy: &Policy) -> Option<Cow<'a, Candidate>> {
    let path = policy.operation.as_deref()?;
    let mut there = message.operations.iter().filter(|candidate| candidate.path == path);
    if let Some(candidate) = there.next() {
        let mut operation = Cow::Borrowed(candidate);
        if there.any(|other| other.value != candidate.value) {
            operation.to_mut().warning = Some(Doubt::StandsTwice);
        }
        return Some(operation);
    }
    let inside = path.strip_prefix("body").filter(|it| it.starts_with(['.', '[']))?;
    let body = message.body()?;
    let value = scalar_at(body, inside.strip_prefix('.').unwrap_or(inside))
        .or_else(|| Some(in_json(body.text()?, inside)?.into_owned()))
        .filter(|value| !value.is_empty())?;
    Some(Cow::Owned(Candidate { value, path: path.to_owned(), found_in: FoundIn::Body, warning: None }))
}

/// The ID by which the messages of an export are compared. Until a path is chosen, that is the likeliest that survives a redrive.
pub(crate) fn compared_id<'a>(message: &'a Message, policy: &Policy) -> Option<Cow<'a, Candidate>> {
    if policy.operation.is_some() {
        return operation_of(message, policy);
    }
    message.operations.iter().find(|it| !changes_on_redrive(it.warning)).map(Cow::Borrowed)
}

/// Builds an operation ID candidate for a path outside the body that the parser did not offer. A metadata field that the
/// producer did not set is assumed to change on redrive.
pub(crate) fn candidate_at(message: &Message, path: &Path, value: String) -> Candidate {
    let same = message.operations.iter().find(|it| it.value == value);
    let warning = match path.target {
        Target::MessageId => same.map_or(Some(Doubt::ChangesOnRedrive), |it| it.warning),
        Target::Column { .. } | Target::Type | Target::Schema | Target::BodyHash => None,
        Target::Record if is_set_by_producer(&path.text) => same.and_then(|it| it.warning),
        _ => Some(Doubt::ChangesOnRedrive),
    };
    Candidate { value, path: path.text.clone(), found_in: FoundIn::Header, warning }
}

fn is_set_by_producer(path: &str) -> bool {
    // These are SQS's system attributes. Pub/Sub's lowercase `attributes` are the producer's.
    if path.starts_with("Attributes.") || path.contains("Timestamp") || path.ends_with("SenderId") {
        return false;
    }
    let path = path.to_ascii_lowercase().replace("account", "").replace("discount", "");
    let root = path.split(['.', '[']).next().unwrap_or_default();
    let is_header = ["header", "attributes", "properties"].iter().any(|it| root.contains(it));
    (is_header || PAYLOAD_FIELDS.contains(&root)) && !TRANSIENT_NAMES.iter().any(|it| path.contains(it))
}

pub(crate) fn changes_on_redrive(doubt: Option<Doubt>) -> bool {
    matches!(doubt, Some(Doubt::ChangesOnRedrive | Doubt::ChangesOnEdit | Doubt::ReplacedOnTheMove))
}

/// Whether each publish of an operation gets a new value of this ID. A header's name can have a prefix, as `x-request-id` does.
pub(crate) fn is_per_publish(message: &Message, id: &Candidate) -> bool {
    let path = without_value_suffix(message.name_at(&id.path));
    let (parent, name) = path.rsplit_once('.').unwrap_or(("", path));
    if id.found_in == FoundIn::Body {
        let envelope = || Envelope::of(&Object::of(message.body()?.text()?, "")?);
        return is_per_publish_field(&NormalizedKey::of(name))
            || parent == "body"
                && ENVELOPES.iter().any(|it| it.adds(name))
                && envelope().is_some_and(|it| it.adds(name));
    }
    id.warning == Some(Doubt::NamesOneJob)
        || NormalizedKey::of(name).among(&["id", "ceid"]).is_some()
        || ends_with_name(path, PER_PUBLISH_IDS)
}

/// Whether a message is compared with others: it has an ID that survives a redrive, or lacks the key that they have.
pub(crate) fn is_compared(id: Option<&Candidate>, policy: &Policy) -> bool {
    id.map_or_else(
        || policy.operation.as_deref().is_some_and(is_named_as_key),
        |it| !changes_on_redrive(it.warning),
    )
}

/// Whether the ID tells apart messages with equal content. A key does so as a label.
pub(crate) fn is_beside_content(message: &Message, id: &Candidate) -> bool {
    id.found_in != FoundIn::Body
        && !is_per_publish(message, id)
        && !is_named_as_key(message.name_at(&id.path))
}

/// Whether a path's letters end with one of these lowercase names.
pub(crate) fn ends_with_name(path: &str, names: &[&str]) -> bool {
    let letters = path.bytes().rev().filter(u8::is_ascii_alphanumeric).map(|it| it.to_ascii_lowercase());
    names.iter().any(|name| letters.clone().take(name.len()).eq(name.bytes().rev()))
}

/// Whether a path is that of the FIFO deduplication ID, which `redrive.py` replaces.
pub(crate) fn is_deduplication_id(path: &str) -> bool {
    path.eq_ignore_ascii_case("Attributes.MessageDeduplicationId")
}

/// Whether a message is its own operation: it has no usable operation ID, and its consumer is stated to be idempotent.
pub(crate) fn is_own_operation(operation: Option<&Candidate>, scope: &Scope) -> bool {
    scope.statement.idempotent_consumer.as_ref().is_some_and(|it| it.value)
        && operation.is_none_or(|it| {
            it.value.trim().is_empty() || changes_on_redrive(it.warning) || is_deduplication_id(&it.path)
        })
}

/// The name that a plan uses in place of an operation ID, for a message that is its own operation.
pub(crate) fn label(message: &Message) -> String {
    match message.broker_id.as_ref().map(|it| &it.value).or(message.fingerprint.as_ref()) {
        Some(id) => format!("message:{id}"),
        None => format!("message:{}", message.place.number),
    }
}

/// The evidence about a message that is available only after the whole batch is read.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub(crate) struct BatchEvidence {
    /// The worst evidence of a side effect among the copies of the operation in its queue.
    pub(crate) copies: Option<Reason>,
    /// Whether the operation also failed in another source queue.
    pub(crate) in_other_queue: bool,
    /// Whether a rule depends on a file or path that matches nothing, or on another spelling.
    pub(crate) has_unmatched_input: bool,
}

impl BatchEvidence {
    /// The result and reason that override a passing `gate`, if any: `Some(false)` fails the gate, and `None` makes it unknown.
    pub(crate) fn holds(self, gate: Gate, independent: Option<bool>) -> Option<(Option<bool>, Reason)> {
        match (gate, independent) {
            (Gate::KnownEffect, _) if self.has_unmatched_input => Some((None, Reason::UnmatchedInput)),
            (Gate::Identity, None) if self.in_other_queue => Some((None, Reason::IndependenceUnknown)),
            (Gate::Identity, Some(false)) if self.in_other_queue => {
                Some((Some(false), Reason::NotIndependent))
            }
            _ => None,
        }
    }
}

/// A path up to its field's name. SQS, Lambda and SNS nest an attribute's value below that name.
pub(crate) fn without_value_suffix(path: &str) -> &str {
    [".StringValue", ".stringValue", ".Value"].iter().find_map(|it| path.strip_suffix(it)).unwrap_or(path)
}
