//! The rule for what may be a copy: two messages from one source queue that have equal content, and [`Labels`] that agree.
//!
//! The script's `likeness.py` compares the hash and the labels that the plan has.

use crate::decide::suggestion::{KEYS, is_named_as_key};
use crate::read::body::hexadecimal;
use crate::read::envelope;
use crate::read::inside::NormalizedKey;
use crate::read::json::Object;
use crate::{FoundIn, Message, Part};
use serde::Serialize;
use sha2::{Digest as _, Sha256};

/// The IDs, and then the times, that each publish sets again, in lowercase and without `_` and `-`. The first five also
/// name a header. A scheduled time, such as `send_at`, is not one.
#[rustfmt::skip]
pub(crate) const PER_PUBLISH: [&str; 38] = [
    "eventid", "messageid", "msgid", "requestid", "correlationid", "eventuuid", "messageuuid", "timestamp", "timestampms", "ts",
    "publishedat", "publishedon", "publishtime", "publishedtime", "publishtimestamp", "publishedtimestamp", "producedat",
    "sentat", "senton", "senttime", "senttimestamp", "emittedat", "occurredat", "occurredon", "occurredonutc", "eventtime",
    "eventtimestamp", "eventts", "created", "createdat", "createdatutc", "createdon", "createdtime", "createdtimestamp",
    "createddate", "createtime", "creationtime", "creationdate",
];

/// How many different labels of one content are compared, so that the time stays linear.
pub(crate) const MAX_LABELS: usize = 64;

/// What the producer says about a message, besides its content.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
pub struct Labels {
    /// A line each for its topic, original routing key and types, such as `type=OrderPaid`.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub kind: String,
    /// The values of the fields that are named as a key.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) key: Option<String>,
}

impl Labels {
    /// Whether neither contradicts the other. What one of them lacks is no contradiction.
    pub(crate) fn agree(&self, other: &Labels) -> bool {
        self.key.as_ref().zip(other.key.as_ref()).is_none_or(|(a, b)| a == b) && self.is_kind_of(other)
    }

    /// Whether the two can be of one kind.
    pub fn is_kind_of(&self, other: &Labels) -> bool {
        let lacks = |labels: &Labels, line: &str| labels.kind.lines().all(|it| it != line);
        self.kind.lines().filter(|a| lacks(other, a)).all(|a| {
            other.kind.lines().all(|b| a.split('=').next() != b.split('=').next() || !lacks(self, b))
        })
    }
}

/// What a message is compared by.
pub struct Likeness {
    /// The payload, with JSON in canonical form. If it has a business ID, it lacks the per-publish fields and the keys.
    pub(crate) content: Vec<u8>,
    /// Its kind and key.
    pub labels: Labels,
}

impl Likeness {
    /// `None` unless the export has the whole body.
    pub fn of(message: &Message) -> Option<Self> {
        Likeness::with_body(message, message.body()?.text().and_then(|it| Object::of(it, "")).as_ref())
    }

    /// `object` is the parsed body, if that is a JSON object.
    pub(crate) fn with_body(message: &Message, object: Option<&Object<'_>>) -> Option<Self> {
        let (body, mut keys) = (message.body().filter(|it| it.is_complete)?, Vec::new());
        let unwrapped = object.and_then(|it| envelope::unwrap(it, 0));
        let json = content(unwrapped.as_ref().map_or(&body.bytes, String::as_bytes), &mut keys);
        let headers = message.operations.iter().filter(|it| it.found_in != FoundIn::Body);
        let headers = headers.filter(|it| is_named_as_key(message.name_at(&it.path)));
        keys.extend(headers.map(|it| it.value.clone()));
        let labels = Labels { kind: kind(message), key: (!keys.is_empty()).then(|| joined(&mut keys)) };
        Some(Likeness { content: json.map_or_else(|| body.bytes.clone(), String::into_bytes), labels })
    }

    /// The SHA-256 of the content, in hexadecimal.
    pub fn sha256(&self) -> String {
        hexadecimal(&Sha256::digest(&self.content))
    }

    /// The name by which the term `not-copies` lists the messages with this content, labels and source queue.
    pub fn name(&self, message: &Message) -> String {
        let name = serde_json::json!([self.sha256(), self.labels, message.queue_name()]);
        hexadecimal(&Sha256::digest(name.to_string())[..8])
    }
}

/// `None` unless the payload is JSON. Adds the values of its keys to `keys`.
fn content(payload: &[u8], keys: &mut Vec<String>) -> Option<String> {
    let (mut has_business_id, mut per_publish) = (false, Vec::new());
    let rest = canonical::internal::canonical_json_keeping(payload, &mut |name, value| {
        let plain = NormalizedKey::of(name);
        let has_value = !matches!(value, "\"\"" | "null" | "true" | "false" | "[]");
        // A list or an object under `created` is what was created.
        let is_data = name == "created" && value.starts_with(['{', '[']);
        let omitted = if KEYS.iter().any(|it| plain.ends_with(it)) {
            &mut *keys
        } else if plain.among(&PER_PUBLISH).is_some() && !is_data {
            &mut per_publish
        } else {
            has_business_id |= has_value && is_named_as_id(name);
            return true;
        };
        omitted.extend(has_value.then(|| value.trim_matches('"').to_owned()));
        false
    });
    // Without a business ID, only a key in the payload can show that two publishes are one operation.
    let own = if keys.is_empty() { &mut per_publish } else { keys };
    rest.ok().map(|rest| if has_business_id || own.is_empty() { rest } else { rest + "\n" + &joined(own) })
}

fn is_named_as_id(name: &str) -> bool {
    let name = name.strip_suffix('s').unwrap_or(name).as_bytes();
    matches!(name, [.., b'i' | b'I', b'd' | b'D']) && !matches!(name, [.., b'p' | b'P', b'a', b'i', b'd'])
}

fn joined(values: &mut Vec<String>) -> String {
    values.sort_unstable();
    values.dedup();
    values.join(" ")
}

/// A type in the body is part of the content. A schema's version is no kind, nor is the default exchange's routing key.
fn kind(message: &Message) -> String {
    let part = |part| crate::decide::resend::part(message, part);
    let route = part(Part::RoutingKey).filter(|_| part(Part::Exchange) != Some(""));
    let routes = [("topic=", part(Part::Topic)), ("routing_key=", route)];
    let declared = message.schemas.iter().filter(|it| it.found_in == FoundIn::Header);
    let declared = declared.filter(|it| !message.name_at(&it.path).to_ascii_lowercase().contains("schema"));
    let types = declared.map(|it| &it.name).chain(&message.types).map(|it| ("type=", Some(it.as_str())));
    let lines = routes.into_iter().chain(types).filter_map(|(name, value)| Some([name, value?].concat()));
    lines.collect::<Vec<_>>().join("\n")
}
