//! Parses ActiveMQ Classic and Artemis messages from the management API or `activemq browse`.

use super::{Again, Family};
use crate::read::body::{Body, Layer, Loss};
use crate::read::inside::read_producer_header;
use crate::read::json::{Node, Object, write_string};
use crate::read::message::Content;
use crate::read::paste::Piece;
use crate::read::recognize::{DetectionReason, Item};
use crate::read::time::{Time, Trap, Unit};
use crate::{Absence, Doubt, Found, FoundIn, Message, Part, Place, System, Teller, Variant};
use std::borrow::Cow;

pub(super) const FAMILY: Family = Family {
    system: System::ActiveMq,
    name: "Apache ActiveMQ",
    recognizes,
    read,
    again: Again::NoTool,
    pieces: Some(pieces),
};

/// The prefixes of field lines in `activemq browse` output: header, custom property and body.
const FIELDS: [&str; 3] = ["JMS_HEADER_FIELD:", "JMS_CUSTOM_FIELD:", "JMS_BODY_FIELD:"];

/// One field of `activemq browse`. Its value ends where the next field begins.
struct Field<'t> {
    kind: &'static str,
    name: &'t str,
    from: usize,
    value: usize,
}

/// Converts each message in `activemq browse` output to the management API's JSON. A blank line follows each message.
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
        // A text body can itself end in a blank line, so after a body the message ends only if it has its required headers.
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
        // Skip a binary body: the tool prints a zero for each byte.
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
    let variant = if is_classic { Variant::Plain } else { Variant::Artemis };
    let mut record = Message::new(place, System::ActiveMq, variant);
    record.body = body(object);
    record.broker_id = object.found(if is_classic { "JMSMessageID" } else { "messageID" });
    record.operation(record.broker_id.clone(), FoundIn::Broker, Some(Doubt::ChangesOnRedrive));
    record.operation(object.found("JMSCorrelationID"), FoundIn::Header, Some(Doubt::MayBeShared));
    record.schema(object.found("JMSType"), FoundIn::Header);
    // The client sets this timestamp on every send, including a resend.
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
            _ => read_producer_header(&mut record, &name, found),
        }
    }
    let place = object.found(if is_classic { "JMSDestination" } else { "address" });
    // A message that was moved back keeps its original destination, so it is a dead letter only if the two differ.
    if let (Some(original), Some(place)) = (&original, &place)
        && original.value != place.value
    {
        record.put_aside = Some(original.path.clone());
        record.origin(Part::DeadLetterPlace, Some(place.clone()));
    }
    record.origin(Part::Queue, original);
    Some(record)
}

/// The expiry time; `None` if it is missing, invalid or zero, which means that the message never expires.
fn expiry(object: &Object<'_>, name: &str, record: &mut Message) -> Option<Time> {
    // Some exports write zero as `0.0`.
    let is_set = object.value(name).is_some_and(|it| !it.trim_end_matches(['0', '.']).is_empty());
    is_set.then(|| record.time(object, name, Some(Unit::EpochMilliseconds), None)).flatten()
}

/// The string properties. Each is either a plain value or an object with a `value` member.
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
        // Artemis truncates text at a limit (256 characters by default) and appends ", + N more".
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

/// Parses a signed Java byte (-128 to 127).
fn byte(node: Node<'_>) -> Option<u8> {
    node.span().parse::<i8>().ok().map(i8::cast_unsigned)
}
