//! Parses Kafka headers in each tool's format, and distinguishes dead-letter headers from the producer's own.

use super::export::{Tool, is_maybe_base64};
use crate::decide::resend::quoted;
use crate::read::body::{any_base64, standard_base64};
use crate::read::json::{Node, Object, Scalar};
use crate::{Found, Message, Variant, WarningCode};
use std::borrow::Cow;

/// The header name prefixes that each framework uses when it dead-letters a record.
const DEAD_LETTER: [(&str, Variant); 13] = [
    ("__connect.errors.", Variant::Connect),
    ("__streams.errors.", Variant::Streams),
    ("__dlq.errors.", Variant::ShareGroup),
    ("dead-letter-", Variant::Quarkus),
    ("delayed-retry-", Variant::Quarkus),
    ("kafka_dlt-", Variant::SpringKafka),
    ("kafka_original-", Variant::SpringKafka),
    ("kafka_exception-", Variant::SpringKafka),
    ("kafka_key-exception-", Variant::SpringKafka),
    ("retry_topic-", Variant::SpringKafka),
    // Spring's RabbitMQ binder uses these names too, but its messages have no partition or offset.
    ("x-original-", Variant::SpringCloudStream),
    ("x-exception-", Variant::SpringCloudStream),
    ("x-key-exception-", Variant::SpringCloudStream),
];

/// The framework that writes the header `name`; `PLAIN` if it is not a dead-letter header.
pub(super) fn variant(name: &str) -> Variant {
    DEAD_LETTER.iter().find(|(start, _)| name.starts_with(start)).map_or(Variant::Plain, |(_, it)| *it)
}

/// Whether `text` contains the prefix of a dead-letter header.
pub(super) fn has_dead_letter_header(text: &str) -> bool {
    DEAD_LETTER.iter().any(|(start, _)| text.contains(start))
}

/// Whether the header describes a failure. A redrive omits such headers.
pub(super) fn is_dead_letter(name: &str) -> bool {
    variant(name) != Variant::Plain
        || name == "kafka_deliveryAttempt"
        || name.starts_with("springDeserializerException")
}

/// A record header. Several headers may have the same name.
pub(super) struct Header<'a> {
    pub(super) name: Cow<'a, str>,
    pub(super) path: String,
    pub(super) value: Value<'a>,
}

pub(super) enum Value<'a> {
    /// The original bytes.
    Bytes(Vec<u8>),
    /// The original text.
    Text(Cow<'a, str>),
    /// Text that may be the tool's rendering of different bytes, such as a number or base64.
    Guess(Cow<'a, str>),
    Null,
    /// The export does not have the value in a usable form.
    Lost,
}

impl Header<'_> {
    /// The value as text, if it is valid UTF-8.
    pub(super) fn text(&self) -> Option<&str> {
        match &self.value {
            Value::Text(text) | Value::Guess(text) => Some(text),
            Value::Bytes(bytes) => std::str::from_utf8(bytes).ok(),
            Value::Null | Value::Lost => None,
        }
    }

    /// The kcat `-H` option for this header; `None` if the value is binary or inexact, the name is empty or contains `=`, or
    /// either has a control character.
    pub(super) fn option(&self) -> Option<String> {
        let mut header = self.name.to_string();
        match &self.value {
            Value::Guess(_) | Value::Lost => return None,
            _ if self.name.is_empty() || self.name.contains('=') => return None,
            // Without `=`, kcat sends a null value.
            Value::Null => {}
            _ => {
                header.push('=');
                header += self.text()?;
            }
        }
        Some(" -H ".to_owned() + &quoted(&header).filter(|header| !header.contains('\u{fffd}'))?)
    }
}

/// The headers of a JSON record; `None` if the tool does not export headers.
pub(super) fn headers<'a>(tool: Tool, object: &Object<'a>) -> Option<Vec<Header<'a>>> {
    let name = if tool == Tool::KafkaUi { "Headers" } else { "headers" };
    let Some(node) = object.get(name) else {
        // Most tools omit the member when a record has no headers.
        return (tool != Tool::RestProxy).then(Vec::new);
    };
    let mut headers = Vec::new();
    if let Some(map) = node.object(name) {
        for (name, node) in map.members() {
            let path = map.path_of(name);
            // kcat groups the values of a repeated name in an array.
            let values = node.items().unwrap_or_else(|| vec![node]);
            headers.extend(values.into_iter().map(|node| Header {
                name: name.to_owned().into(),
                path: path.clone(),
                value: value(tool, node),
            }));
        }
        return Some(headers);
    }
    let items = node.items().unwrap_or_default();
    if items.first().is_some_and(|node| node.is_string()) {
        // kcat can also print a flat array of alternating names and values.
        for (index, [key, node]) in items.as_chunks::<2>().0.iter().enumerate() {
            let path = format!("{name}[{}]", index * 2 + 1);
            headers.extend(key.text().map(|key| Header { name: key.value, path, value: value(tool, *node) }));
        }
        return Some(headers);
    }
    let pairs = items.into_iter().enumerate();
    headers.extend(pairs.filter_map(|(index, node)| pair(tool, node, &format!("{name}[{index}]"))));
    Some(headers)
}

fn value(tool: Tool, node: Node<'_>) -> Value<'_> {
    if node.is_null() {
        return Value::Null;
    }
    match node.scalar() {
        Some(text) if tool.guesses_headers() && is_maybe_a_number(&text) => Value::Guess(text),
        Some(text) if tool == Tool::KafkaUi && text.ends_with('=') && is_maybe_base64(&text) => {
            Value::Guess(text)
        }
        Some(text) => Value::Text(text),
        None => Value::Lost,
    }
}

/// Whether `text` may be a tool's decimal or hex rendering of raw bytes.
fn is_maybe_a_number(text: &str) -> bool {
    is_decimal(text) || text.len().is_multiple_of(2) && text.bytes().all(|byte| byte.is_ascii_hexdigit())
}

/// Whether `text` is a decimal integer.
pub(super) fn is_decimal(text: &str) -> bool {
    let digits = text.strip_prefix('-').unwrap_or(text);
    !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit())
}

/// Parses a `{key, value}` header. The value is either text or an object that may include the raw bytes.
fn pair<'a>(tool: Tool, node: Node<'a>, path: &str) -> Option<Header<'a>> {
    let header = node.object(path)?;
    if tool == Tool::Kaf {
        return coded(&header);
    }
    let name = header.get("key")?.text()?.value;
    let at = |member: &str| header.path_of(member);
    let Some(shown) = header.object("value") else {
        let member = if header.has("stringValue") { "stringValue" } else { "value" };
        let value = header.raw(member).map_or(Value::Lost, |node| value(tool, node));
        return Some(Header { name, path: at(member), value });
    };
    // Prefer the raw bytes: `payload` is only the tool's interpretation of them.
    if let Some(bytes) = shown.value("rawPayload").and_then(|raw| standard_base64(&raw)) {
        return Some(Header { name, path: shown.path_of("rawPayload"), value: Value::Bytes(bytes) });
    }
    let is_text = shown.value("encoding").is_none_or(|encoding| encoding == "text");
    let value = match shown.raw("payload").map(|node| value(tool, node)) {
        Some(Value::Text(text)) if !is_text => Value::Guess(text),
        Some(Value::Null) if shown.value("isPayloadNull").as_deref() != Some("true") => Value::Lost,
        Some(value) => value,
        None => Value::Lost,
    };
    Some(Header { name, path: shown.path_of("payload"), value })
}

/// Parses a kaf header. The value is base64, and in older versions so is the name.
fn coded<'a>(header: &Object<'a>) -> Option<Header<'a>> {
    let name = header.get("Key")?.text()?.value;
    let known = any_base64(&name).and_then(|name| String::from_utf8(name).ok());
    let name = known.filter(|name| variant(name) != Variant::Plain).map_or(name, Cow::Owned);
    let value = header.value("Value").and_then(|value| standard_base64(&value));
    Some(Header { name, path: header.path_of("Value"), value: value.map_or(Value::Null, Value::Bytes) })
}

/// The first header named `start` + `end` that has a value. Recoverers append headers, so the first is the oldest.
pub(super) fn first<'h, 'a>(headers: &'h [Header<'a>], start: &str, end: &str) -> Option<&'h Header<'a>> {
    headers.iter().find(|header| {
        header.name.strip_prefix(start) == Some(end) && !matches!(header.value, Value::Null | Value::Lost)
    })
}

pub(super) fn found(headers: &[Header<'_>], start: &str, end: &str) -> Option<Found> {
    let header = first(headers, start, end)?;
    let value = header.text()?.to_owned();
    (!value.is_empty()).then(|| Found { value, path: header.path.clone() })
}

/// Parses a big-endian integer header of `width` bytes. A `width` of 0 means a variable length.
///
/// Text that is exactly `width` bytes long may be either digits or raw bytes, so it adds a warning.
pub(super) fn number<'a>(header: &Header<'a>, width: usize, record: &mut Message) -> Option<Scalar<'a>> {
    let value = match &header.value {
        Value::Bytes(bytes) => big_endian(bytes),
        Value::Text(text) | Value::Guess(text) => {
            let is_decimal = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
            let is_as_wide = width != 0 && text.len() == width && !text.contains('\u{fffd}');
            if is_as_wide {
                record.warn(WarningCode::BinaryHeaderIsAGuess, header.path.as_str());
            }
            match (is_decimal, is_as_wide) {
                (true, _) => text.parse().ok(),
                (false, true) => big_endian(text.as_bytes()),
                // kafkactl prints binary data as base64.
                (false, false) => {
                    standard_base64(text).filter(|it| it.len() == width).and_then(|it| big_endian(&it))
                }
            }
        }
        Value::Null | Value::Lost => None,
    };
    let Some(value) = value else {
        record.warn(WarningCode::HeaderNotReadable, header.path.as_str());
        return None;
    };
    Some(Scalar { value: value.to_string().into(), path: header.path.clone(), is_string: false })
}

/// Decodes one to eight big-endian bytes. `None` for another length, or a negative number, which no header here should have.
fn big_endian(bytes: &[u8]) -> Option<u64> {
    let is_negative = bytes.first()? >= &0x80;
    (bytes.len() <= 8 && !is_negative)
        .then(|| bytes.iter().fold(0, |value, byte| value << 8 | u64::from(*byte)))
}
