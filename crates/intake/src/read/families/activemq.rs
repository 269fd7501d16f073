//! ActiveMQ, Classic and Artemis: a message as their management interface or `activemq browse` shows it.

use super::{Again, Family};
use crate::read::body::{Body, Layer, Loss};
use crate::read::inside::look_at_header;
use crate::read::json::{Node, Object, write_string};
use crate::read::message::Content;
use crate::read::paste::Piece;
use crate::read::recognize::{DetectionReason, Item};
use crate::read::time::{Time, Trap, Unit};
use crate::{Absence, Doubt, Found, FoundIn, Message, Part, Place, System, Teller, VariantId};
use std::borrow::Cow;

pub(super) const FAMILY: Family = Family {
    system: System::ACTIVEMQ,
    name: "Apache ActiveMQ",
    recognizes,
    read,
    again: Again::NoTool,
    pieces: Some(pieces),
};

/// How `activemq browse` begins the line of a field: its place in the message, before its name.
const FIELDS: [&str; 3] = ["JMS_HEADER_FIELD:", "JMS_CUSTOM_FIELD:", "JMS_BODY_FIELD:"];

/// One field of `activemq browse`. Its value ends where the next field begins.
struct Field<'t> {
    kind: &'static str,
    name: &'t str,
    from: usize,
    value: usize,
}

/// The messages of `activemq browse`, each put as the management interface has it. An empty line stands behind each message.
fn pieces(text: &str) -> Option<Vec<Piece<'_>>> {
    if text.trim_start().starts_with(['{', '[']) {
        return None;
    }
    let mut fields: Vec<Field<'_>> = Vec::new();
    let mut from = 0;
    for line in text.split_inclusive('\n') {
        let field = FIELDS.iter().find_map(|kind| {
            let (name, _) = line.strip_prefix(kind)?.split_once(" = ")?;
            Some(Field { kind, name, from, value: from + kind.len() + name.len() + 3 })
        });
        fields.extend(field);
        from += line.len();
    }
    let mut messages: Vec<Vec<(&Field<'_>, &str)>> = Vec::new();
    let mut is_over = true;
    for (at, field) in fields.iter().enumerate() {
        let end = fields.get(at + 1).map_or(text.len(), |next| next.from);
        let is_named =
            |message: &Vec<(&Field<'_>, &str)>, name: &str| message.iter().any(|(it, _)| it.name == name);
        is_over |= messages.last().is_none_or(|message| is_named(message, field.name));
        if is_over {
            messages.push(Vec::new());
        }
        let Some(message) = messages.last_mut() else { continue };
        let line = &text[field.value..end];
        let line = line.strip_suffix('\n').unwrap_or(line);
        let line = line.strip_suffix('\r').unwrap_or(line);
        message.push((field, line));
        // A text can end in an empty line of its own: the message goes on as long as a field is missing that each message has.
        let is_whole = || ["JMSMessageID", "JMSTimestamp"].iter().all(|name| is_named(message, name));
        is_over = line.ends_with('\n') && (field.kind != FIELDS[2] || is_whole());
    }
    let pieces = messages.iter().map(|message| piece(message, text)).collect();
    (!messages.is_empty()).then_some(pieces)
}

fn piece<'t>(message: &[(&Field<'_>, &str)], text: &'t str) -> Piece<'t> {
    let (mut json, mut properties) = (String::new(), String::new());
    for (at, (field, value)) in message.iter().enumerate() {
        let is_text = (field.kind, field.name) == (FIELDS[2], "JMSText");
        // The tool prints as many zeros for the bytes of a body.
        if field.kind == FIELDS[2] && !is_text {
            continue;
        }
        let is_last = at + 1 == message.len();
        let value = if is_last { value.trim_end_matches(['\r', '\n']) } else { value };
        let to = if field.kind == FIELDS[1] { &mut properties } else { &mut json };
        to.push(',');
        write_string(if is_text { "Text" } else { field.name }, to);
        to.push(':');
        write_string(value, to);
    }
    let properties = properties.trim_start_matches(',');
    let json = format!("{{\"StringProperties\":{{{properties}}}{json}}}");
    let offset = message.first().map_or(0, |(field, _)| field.from);
    let end = message.last().map_or(offset, |(field, value)| field.value + value.trim_end().len());
    debug_assert!(end <= text.len(), "a message lies in its text");
    Piece { text: Cow::Owned(json), offset, length: end - offset, flaw: None, is_damaged: false }
}

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    if item.has_all(&["JMSMessageID", "JMSDestination"]) {
        return Some(DetectionReason::fields("JMSMessageID"));
    }
    item.has_all(&["messageID", "address", "durable"]).then(|| DetectionReason::fields("messageID"))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let object = item.json().filter(|it| it.has("JMSMessageID") || it.has("messageID"))?;
    let is_classic = object.has("JMSMessageID");
    let variant = if is_classic { VariantId::PLAIN } else { VariantId::ARTEMIS };
    let mut record = Message::new(place, System::ACTIVEMQ, variant);
    record.body = body(object);
    record.broker_id = object.found(if is_classic { "JMSMessageID" } else { "messageID" });
    record.operation(record.broker_id.clone(), FoundIn::Broker, Some(Doubt::ChangesOnRedrive));
    record.operation(object.found("JMSCorrelationID"), FoundIn::Header, Some(Doubt::MayBeShared));
    record.schema(object.found("JMSType"), FoundIn::Header);
    // A client sets it anew whenever it sends, and so for a message that it sends again.
    let sent = if is_classic { "JMSTimestamp" } else { "timestamp" };
    record.clocks.created = record.time(object, sent, None, Some(Trap::AcceptedByTheBroker));
    record.expires_at = expiry(object, if is_classic { "JMSExpiration" } else { "expiration" }, &mut record);
    record.ordering_key = object.found("JMSXGroupID");
    let mut original = object.found("OriginalDestination");
    for (name, found) in properties(object) {
        match name.as_str() {
            "_AMQ_ORIG_QUEUE" => original = Some(found),
            "_AMQ_ORIG_ADDRESS" => {
                original.get_or_insert(found);
            }
            "_AMQ_GROUP_ID" | "JMSXGroupID" => record.ordering_key = Some(found),
            "dlqDeliveryFailureCause" => {
                record.failure.message = Some(found);
                record.failure.told_by = Some(Teller::Broker);
            }
            _ => look_at_header(&mut record, &name, found),
        }
    }
    let place = object.found(if is_classic { "JMSDestination" } else { "address" });
    // The original place stays with a message that was moved back to it.
    if let (Some(original), Some(place)) = (&original, &place)
        && original.value != place.value
    {
        record.put_aside = Some(original.path.clone());
        record.origin(Part::DeadLetterPlace, Some(place.clone()));
    }
    record.origin(Part::Queue, original);
    Some(record)
}

/// Zero says that it never expires.
fn expiry(object: &Object<'_>, name: &str, record: &mut Message) -> Option<Time> {
    // A table of numbers writes it as 0.0.
    let is_set = object.value(name).is_some_and(|it| !it.trim_end_matches(['0', '.']).is_empty());
    is_set.then(|| record.time(object, name, Some(Unit::EpochMilliseconds), None)).flatten()
}

/// The text properties, of which each is a value or a row of its name and its value.
fn properties(object: &Object<'_>) -> Vec<(String, Found)> {
    let Some(properties) = object.object("StringProperties") else { return Vec::new() };
    let found = |name: &str, node: Node<'_>| match node.object(properties.path_of(name)) {
        Some(row) => row.found("value"),
        None => properties.found(name),
    };
    properties.members().filter_map(|(name, node)| Some((name.to_owned(), found(name, node)?))).collect()
}

fn body(object: &Object<'_>) -> Content {
    for name in ["Text", "text"] {
        let Some(node) = object.get(name) else { continue };
        let mut body = Body::string_or(node, Loss::ParsedByTheTool).at(name);
        let text = body.text().unwrap_or_default();
        if ["[compressed]", "[large message]", "... Large message ..."].contains(&text) {
            return Content::Absent(Absence::NotInTheExport);
        }
        // Artemis cuts a text at its limit, 256 characters by default, and says how many are missing.
        let is_cut = text
            .strip_suffix(" more")
            .and_then(|it| it.rsplit_once(", + "))
            .is_some_and(|(_, count)| !count.is_empty() && count.bytes().all(|byte| byte.is_ascii_digit()));
        if is_cut {
            body.lose(Loss::Truncated);
        }
        return Content::Body(body);
    }
    let bytes = object.get("BodyPreview").and_then(Node::items);
    let bytes: Option<Vec<u8>> = bytes.and_then(|items| items.into_iter().map(byte).collect());
    let Some(bytes) = bytes else { return Content::Absent(Absence::NotInTheExport) };
    let declared = object.value("BodyLength").and_then(|it| it.parse::<usize>().ok());
    let is_whole = declared == Some(bytes.len());
    let mut body = Body::exact(bytes, vec![Layer::ByteList]).at("BodyPreview");
    if !is_whole {
        body.lose(Loss::Truncated);
    }
    Content::Body(body)
}

/// Java's bytes go from -128 to 127.
fn byte(node: Node<'_>) -> Option<u8> {
    node.span().parse::<i8>().ok().map(i8::cast_unsigned)
}
