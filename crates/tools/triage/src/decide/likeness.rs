//! The rule for what may be a copy: two messages from one source queue that have equal content, and [`Labels`] that agree.
//!
//! The script's `likeness.py` compares the hash and the labels that the plan has.

use crate::Message;
use crate::decide::grouping::short_hash;
use crate::decide::labels::{Labels, sorted_words};
use crate::decide::suggestion::KEYS;
use crate::read::envelope::{self, Trace};
use crate::read::inside::NormalizedKey;
use crate::read::json::Object;
use sha2::{Digest as _, Sha256};

// The names of what each publish sets again, in lowercase and without `_` and `-`.

/// The per-publish IDs that a header or a field of the payload can have.
pub(super) const PER_PUBLISH_IDS: &[&str] = &["eventid", "messageid", "msgid", "requestid", "correlationid"];

/// The per-publish IDs that count only in the payload.
const PER_PUBLISH_UUIDS: &[&str] = &["eventuuid", "messageuuid"];

/// The per-publish times. A scheduled time, such as `send_at`, is not one.
#[rustfmt::skip]
const PER_PUBLISH_TIMES: &[&str] = &[
    "timestamp", "timestampms", "ts",
    "publishedat", "publishedon", "publishtime", "publishedtime", "publishtimestamp", "publishedtimestamp", "producedat",
    "sentat", "senton", "senttime", "senttimestamp", "emittedat",
    "occurredat", "occurredon", "occurredonutc", "eventtime", "eventtimestamp", "eventts",
    "created", "createdat", "createdatutc", "createdon", "createdtime", "createdtimestamp", "createddate", "createtime",
    "creationtime", "creationdate",
];

/// Whether each publish sets the payload's field with this name again.
pub(super) fn is_per_publish_field(name: &NormalizedKey) -> bool {
    [PER_PUBLISH_IDS, PER_PUBLISH_UUIDS, PER_PUBLISH_TIMES].iter().any(|names| name.among(names).is_some())
}

/// What a message is compared by.
pub struct Likeness {
    /// The payload without its envelope. JSON is reduced to its [`JsonPayload::content`], and other bytes stay as they are.
    content: Vec<u8>,
    /// The content without the envelope's `traceparent` and `tracestate`, if it has either. Each publish sets those again.
    untraced: Option<Vec<u8>>,
    /// Its kind and key.
    pub labels: Labels,
}

impl Likeness {
    /// `None` unless the export has the whole body.
    pub fn of(message: &Message) -> Option<Self> {
        let object = message.body()?.text().and_then(|text| Object::of(text, ""));
        Likeness::with_body(message, object.as_ref())
    }

    /// `object` is the parsed body, if that is a JSON object.
    pub(crate) fn with_body(message: &Message, object: Option<&Object<'_>>) -> Option<Self> {
        let body = message.body()?;
        if !body.is_complete {
            return None;
        }
        let unwrapped = object.and_then(|it| envelope::unwrap(it, Trace::Keep));
        let payload = JsonPayload::read(unwrapped.as_ref().map_or(&body.bytes, String::as_bytes));
        let labels = Labels::new(message, payload.keys.clone());
        let content = payload.content().map_or_else(|| body.bytes.clone(), String::into_bytes);
        let untraced =
            object.zip(unwrapped).and_then(|(object, unwrapped)| untraced_content(object, &unwrapped));
        Some(Likeness { content, untraced, labels })
    }

    /// What two messages that may be copies have in common.
    pub(crate) fn compared_content(&self) -> &[u8] {
        self.untraced.as_ref().unwrap_or(&self.content)
    }

    /// Of messages with one compared content, those with one trace context have the same value here. `None` without a context.
    pub(crate) fn trace_hash(&self) -> Option<u64> {
        self.untraced.as_ref().map(|_| short_hash(&self.content))
    }

    /// The SHA-256 of the content with its trace context, in hexadecimal. Ledger entries and names of every age have this one.
    pub fn sha256(&self) -> String {
        base16ct::lower::encode_string(&Sha256::digest(&self.content))
    }

    /// The SHA-256 of the content without its trace context; `None` if it has none.
    pub fn untraced_sha256(&self) -> Option<String> {
        Some(base16ct::lower::encode_string(&Sha256::digest(self.untraced.as_ref()?)))
    }

    /// The name by which the term `not-copies` lists the messages with this content, labels and source queue.
    pub fn name(&self, message: &Message) -> String {
        let name = serde_json::json!([self.sha256(), self.labels, message.queue_name()]);
        base16ct::lower::encode_string(&Sha256::digest(name.to_string())[..8])
    }
}

/// The content of an envelope without its trace context; `None` if it has none. `unwrapped` is its text with that context.
fn untraced_content(object: &Object<'_>, unwrapped: &str) -> Option<Vec<u8>> {
    // This saves unwrapping most envelopes twice.
    let mentions_trace =
        unwrapped.as_bytes().windows("trace".len()).any(|it| it.eq_ignore_ascii_case(b"trace"));
    if !mentions_trace {
        return None;
    }
    let untraced = envelope::unwrap(object, Trace::Drop)?;
    if untraced == unwrapped {
        return None;
    }
    JsonPayload::read(untraced.as_bytes()).content().map(String::into_bytes)
}

/// A JSON payload, with its fields at any depth sorted by what their names say.
#[derive(Default)]
struct JsonPayload {
    /// The canonical text without the keys and the per-publish fields; `None` if the payload is not JSON.
    rest: Option<String>,
    /// The values of the fields that are named as a key, such as `idempotency_key`.
    keys: Vec<String>,
    /// The values of the fields that each publish sets again, such as `event_id`.
    per_publish: Vec<String>,
    /// Whether another field is named as an ID and has a value, such as `order_id`.
    has_business_id: bool,
}

impl JsonPayload {
    fn read(text: &[u8]) -> Self {
        let mut payload = JsonPayload::default();
        let rest = canonical::canonical_json_keeping(text, &mut |name, value| payload.sort(name, value));
        JsonPayload { rest: rest.ok(), ..payload }
    }

    /// Records one field, whose value is canonical JSON. Returns whether the field stays in [`JsonPayload::rest`].
    fn sort(&mut self, name: &str, value: &str) -> bool {
        let normalized = NormalizedKey::of(name);
        let is_key = KEYS.iter().any(|it| normalized.ends_with(it));
        // A list or an object under `created` is what was created, and not a time.
        let is_created_thing = name == "created" && value.starts_with(['{', '[']);
        let is_per_publish = is_per_publish_field(&normalized) && !is_created_thing;
        let can_identify = !matches!(value, "\"\"" | "null" | "true" | "false" | "[]");

        if !is_key && !is_per_publish {
            self.has_business_id |= can_identify && is_named_as_id(name);
            return true;
        }
        if can_identify {
            let values = if is_key { &mut self.keys } else { &mut self.per_publish };
            values.push(value.trim_matches('"').to_owned());
        }
        false
    }

    /// The text that two publishes of one operation have in common.
    ///
    /// With a business ID, that is the rest. Without one, the keys must be equal too. With neither, nothing shows that two
    /// publishes are one operation, so even their per-publish values must be equal.
    fn content(self) -> Option<String> {
        let rest = self.rest?;
        if self.has_business_id {
            return Some(rest);
        }
        let identifying = if self.keys.is_empty() { self.per_publish } else { self.keys };
        if identifying.is_empty() {
            return Some(rest);
        }
        Some(rest + "\n" + &sorted_words(identifying))
    }
}

/// Whether a name ends in `id` or `ids`, as `orderId` and `item_ids` do, but not in `paid`.
fn is_named_as_id(name: &str) -> bool {
    let singular = name.strip_suffix('s').unwrap_or(name);
    let ends_in_id = matches!(singular.as_bytes(), [.., b'i' | b'I', b'd' | b'D']);
    let ends_in_paid = singular.ends_with("paid") || singular.ends_with("Paid");
    ends_in_id && !ends_in_paid
}
