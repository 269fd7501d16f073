//! Tells from a field's name who sets it, and so whether a difference in it can tell two operations apart.
//!
//! This decides only what is shown and how a hold is worded. [`likeness`](super::likeness) decides what may be a copy.

use crate::decide::identity::{ends_with_name, without_value_suffix};
use crate::decide::likeness::{PER_PUBLISH_IDS, is_per_publish_field};
use crate::evidence::leaves::{is_delivery_header, is_metadata};
use crate::evidence::path::words_of;
use crate::read::families::ENVELOPES;
use crate::read::inside::NormalizedKey;

/// How the paths start that only the broker or the redrive script writes into an export.
#[rustfmt::skip]
const BROKER_FIELDS: [&str; 8] = [
    "MessageId", "MD5Of", "ReceiptHandle", "Attributes.Approximate", "Attributes.SequenceNumber",
    "redelivered", "payload_bytes", "dlq_lab.",
];

/// The words in the names of the headers that a failure or a tracing tool writes.
#[rustfmt::skip]
const INCIDENTAL_WORDS: [&str; 13] = [
    "dlq", "dlt", "error", "exception", "fault", "failure", "retry", "retries",
    "b3", "span", "trace", "traceparent", "tracestate",
];

/// What an envelope adds that can still describe the operation, such as the `resources` of an EventBridge event.
const DESCRIPTIVE_ADDITIONS: [&str; 4] = ["account", "region", "resources", "options"];

/// Who sets a field. The most telling comes first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum FieldRole {
    /// The producer, or nobody known. It may be all that tells two operations apart.
    Producer,
    /// Each publish or failure sets it again.
    PerPublish,
    /// The broker's record of the delivery.
    Broker,
}

impl FieldRole {
    pub(crate) fn of(path: &str) -> Self {
        let path = without_value_suffix(path);
        let names: Vec<_> = path.split(['.', '[', '\'']).collect();
        let is_in_body = names[0].eq_ignore_ascii_case("body");
        if BROKER_FIELDS.iter().any(|it| path.starts_with(it)) {
            return FieldRole::Broker;
        }
        if !is_in_body && names.iter().any(|name| is_delivery_header(name)) {
            return FieldRole::Broker;
        }
        let has_per_publish_name = names.iter().any(|name| is_per_publish_field(&NormalizedKey::of(name)));
        let has_prefixed_id = ends_with_name(path, PER_PUBLISH_IDS);
        let is_envelopes_own = is_in_body && is_added_by_envelope(&names);
        if has_per_publish_name || has_prefixed_id || is_envelopes_own || has_incidental_word(path) {
            return FieldRole::PerPublish;
        }
        FieldRole::Producer
    }
}

/// Whether a path in a body leads to what a known envelope sets again at each publish.
fn is_added_by_envelope(names: &[&str]) -> bool {
    if names.iter().any(|name| is_metadata(name) || DESCRIPTIVE_ADDITIONS.contains(name)) {
        return false;
    }
    names.iter().any(|name| ENVELOPES.iter().any(|envelope| envelope.adds(name)))
}

/// Only whole words count, so `MT-Fault-Message` and `ErrorCode` have one, and `default_card` has none.
fn has_incidental_word(path: &str) -> bool {
    words_of(path).iter().any(|word| INCIDENTAL_WORDS.contains(&word.as_str()))
}
