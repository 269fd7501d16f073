//! Parses Kafka records exported as JSON: detects the export tool, and whether it preserved the original bytes.

use super::header::{headers, is_decimal};
use super::{ExportedRecord, Headers, Key, Stamp};
use crate::read::body::{Body, Loss, standard_base64};
use crate::read::json::{Node, Object};
use crate::read::message::Content;
use crate::read::time::Unit;
use crate::{Absence, Found, Message, Part, WarningCode};

/// Which tool wrote the export.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Tool {
    /// kcat, or kaf with its `json-each-row` output.
    Kcat,
    Kaf,
    RedpandaConsole,
    /// kafka-ui, or kafkactl, which prints binary data as base64.
    KafkaUi,
    ConfluentCloud,
    /// The REST Proxy, which prints either text or base64 without saying which.
    RestProxy,
    Akhq,
    Rpk,
}

/// The members that identify each tool. The first matching row wins, so the more specific rows come first.
const TOOLS: [(Tool, &[&str]); 10] = [
    (Tool::RedpandaConsole, &["partitionID", "offset", "value"]),
    (Tool::KafkaUi, &["Partition", "Offset", "Value"]),
    (Tool::Kcat, &["topic", "partition", "offset", "payload"]),
    (Tool::Kaf, &["partition", "offset", "timestamp", "key", "payload"]),
    (Tool::ConfluentCloud, &["timestampType", "partition", "offset", "value"]),
    (Tool::Akhq, &["partition", "offset", "value", "truncated"]),
    (Tool::Rpk, &["topic", "timestamp", "partition", "offset"]),
    (Tool::Akhq, &["partition", "offset", "value", "headers"]),
    (Tool::RestProxy, &["topic", "partition", "offset", "value"]),
    (Tool::Akhq, &["partition", "offset", "value"]),
];

impl Tool {
    /// Detects the tool, and returns it with the first of its identifying members.
    pub(super) fn of(object: &Object<'_>) -> Option<(Self, &'static str)> {
        let (tool, names) = TOOLS.iter().find(|(_, names)| names.iter().all(|name| object.has(name)))?;
        Some((*tool, names[0]))
    }

    /// Whether the tool may print a header's raw bytes as a number.
    pub(super) fn guesses_headers(self) -> bool {
        matches!(self, Tool::Akhq | Tool::KafkaUi)
    }

    /// Whether the tool parses keys and values as JSON and re-serializes them.
    fn parses(self) -> bool {
        matches!(self, Tool::Kaf | Tool::ConfluentCloud)
    }
}

/// Whether `object` is a single Kafka record. If so, an array in it is not a list of records.
pub(crate) fn is_record(object: &Object<'_>) -> bool {
    Tool::of(object).is_some()
}

pub(super) fn read<'a>(object: &Object<'a>, record: &mut Message) -> Option<ExportedRecord<'a>> {
    let (tool, _) = Tool::of(object)?;
    let (time, partition, offset) = match tool {
        Tool::RedpandaConsole => ("timestamp", "partitionID", "offset"),
        Tool::KafkaUi => ("Timestamp", "Partition", "Offset"),
        Tool::Kcat if object.has("ts") => ("ts", "partition", "offset"),
        _ => ("timestamp", "partition", "offset"),
    };
    let is_number = object.get(time).is_some_and(|node| !node.is_string());
    let time = record.time(object, time, is_number.then_some(Unit::EpochMilliseconds), None);
    // Most tools do not report whether the producer or the broker set the timestamp.
    let kind = object.value("tstype").or_else(|| object.value("timestampType"));
    let is_producer_time = matches!(kind.as_deref(), Some("create" | "CREATE_TIME" | "CreateTime"));
    // In AKHQ's web UI, `topic` is an object.
    let place = object.object("topic").map_or_else(|| object.found("topic"), |topic| topic.found("name"));
    record.origin(Part::DeadLetterPlace, place);
    record.origin(Part::DeadLetterPartition, object.found(partition));
    record.origin(Part::DeadLetterOffset, object.found(offset));
    record.body = value(tool, object, record);
    record.is_key_in_question = tool == Tool::RestProxy && object.get("key").is_some_and(Node::is_string);
    if tool == Tool::KafkaUi {
        record.warn(WarningCode::HeadersWereMerged, "Headers");
    }
    Some(ExportedRecord {
        headers: headers(tool, object).map_or(Headers::NotShown, Headers::All),
        key: key(tool, object),
        stamp: time.map(|time| Stamp { time, is_producer_time }),
    })
}

/// Reads the record's key. Like a body, a key that the tool decoded no longer has its original bytes.
fn key(tool: Tool, object: &Object<'_>) -> Key {
    let name = if tool == Tool::KafkaUi { "Key" } else { "key" };
    if object.get("key_error").is_some() {
        return Key::Lost(None);
    }
    let Some(node) = object.get(name) else { return Key::None };
    if let Some(key) = object.object(name).filter(|_| tool == Tool::RedpandaConsole) {
        return redpanda_key(&key);
    }
    let Some(text) = node.text() else {
        return Key::Lost(Some(Found { value: node.span().to_owned(), path: name.to_owned() }));
    };
    let found = Found { value: text.value.into_owned(), path: name.to_owned() };
    let is_schema = |name: &&str| object.get(name).is_some();
    let is_lost = text.is_lossy
        || found.value.contains('\u{fffd}')
        || ["keySchemaId", "key_schema_id"].iter().any(is_schema)
        || tool.parses()
        || tool == Tool::RestProxy
        // kafka-ui's key deserializer is selected in its UI, and the export does not say which one was used.
        || tool == Tool::KafkaUi
            && (is_decimal(&found.value)
                || found.value.starts_with(['{', '[', '"'])
                || found.value.ends_with('=') && is_maybe_base64(&found.value));
    match found.value.as_str() {
        // kaf prints a missing key as an empty string.
        "" if tool == Tool::Kcat && !object.has("ts") => Key::None,
        _ if is_lost => Key::Lost(Some(found)),
        _ => Key::of(found),
    }
}

impl Key {
    /// Classifies a key as text, or as binary if it contains control characters.
    pub(super) fn of(found: Found) -> Self {
        if found.value.chars().any(char::is_control) { Key::Bytes(Some(found)) } else { Key::Text(found) }
    }
}

fn redpanda_key(key: &Object<'_>) -> Key {
    if key.value("isPayloadNull").as_deref() == Some("true") {
        return Key::None;
    }
    let shown = key.found_even_empty("payload");
    if let Some(raw) = key.get("rawPayload") {
        let Some(body) = Body::any_base64(raw) else { return Key::Lost(shown) };
        return match body.text() {
            Some(text) => Key::of(Found { value: text.to_owned(), path: key.path_of("rawPayload") }),
            None => Key::Bytes(shown),
        };
    }
    let is_text = key.value("encoding").is_some_and(|encoding| encoding == "text");
    match shown {
        Some(shown) if is_text && !shown.value.contains('\u{fffd}') => Key::of(shown),
        shown => Key::Lost(shown),
    }
}

/// Whether `text` is base64 of invalid UTF-8. kafkactl uses base64 only for such bytes, and prints others as text.
pub(super) fn is_maybe_base64(text: &str) -> bool {
    standard_base64(text).is_some_and(|bytes| std::str::from_utf8(&bytes).is_err())
}

/// Reads the record's value. Null is a tombstone, not an empty body.
fn value(tool: Tool, object: &Object<'_>, record: &mut Message) -> Content {
    let name = match tool {
        Tool::Kcat | Tool::Kaf => "payload",
        Tool::KafkaUi => "Value",
        _ => "value",
    };
    let Some(node) = object.get(name) else {
        // rpk omits both null and empty values, so they cannot be distinguished.
        let is_unread = object.get("payload_error").is_some() || tool == Tool::Rpk;
        return Content::Absent(if is_unread { Absence::NotInTheExport } else { Absence::Tombstone });
    };
    if tool == Tool::RedpandaConsole
        && let Some(value) = object.object(name)
    {
        return redpanda_value(&value, record);
    }
    let mut body = Body::string_or(node, Loss::ParsedByTheTool).at(name);
    if body.text().is_some_and(|text| text.contains('\u{fffd}')) {
        body.lose(Loss::ShownAsText);
    }
    // A schema ID means that the tool deserialized the bytes with the schema registry.
    let is_decoded = ["valueSchemaId", "value_schema_id"].iter().any(|it| object.get(it).is_some());
    if is_decoded || tool.parses() {
        body.lose(Loss::ParsedByTheTool);
    }
    if tool == Tool::RestProxy || tool == Tool::KafkaUi && body.text().is_some_and(is_maybe_base64) {
        body.lose(Loss::TextOrBase64);
    }
    if object.value("truncated").as_deref() == Some("true") {
        body.lose(Loss::Truncated);
    }
    if tool == Tool::Kaf {
        record.warn(WarningCode::OneRowForEach, name);
    }
    Content::Body(body)
}

fn redpanda_value(value: &Object<'_>, record: &mut Message) -> Content {
    if value.value("isPayloadNull").as_deref() == Some("true") {
        return Content::Absent(Absence::Tombstone);
    }
    let size: Option<u64> = value.value("size").and_then(|it| it.parse().ok());
    let raw = value.get("rawPayload");
    let mut body = match (raw, value.get("payload")) {
        (Some(raw), _) => match Body::any_base64(raw) {
            Some(body) => body.at(value.path_of("rawPayload")),
            None => return Content::Absent(Absence::NotBase64),
        },
        (None, Some(shown)) => {
            let mut body = Body::string_or(shown, Loss::ParsedByTheTool).at(value.path_of("payload"));
            if value.value("encoding").as_deref() != Some("text") {
                body.lose(Loss::ParsedByTheTool);
            }
            return Content::Body(body);
        }
        (None, None) => return Content::Absent(Absence::NotInTheExport),
    };
    if size.is_some_and(|size| size != body.length) {
        body.lose(Loss::LengthDiffers);
        record.warn(WarningCode::LengthIsNotTheDeclaredOne, value.path_of("size"));
    }
    Content::Body(body)
}
