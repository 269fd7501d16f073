//! Parses Amazon SQS `receive-message` output, and provides helpers for the formats that are nested in SQS messages.

use super::{Again, Family, read_script_fields};
use crate::decide::resend::{Caveat, NoCommand, Resend, quoted};
use crate::read::body::{Body, Digest, Loss};
use crate::read::inside::read_producer_header;
use crate::read::json::{Node, Object, write_string};
use crate::read::message::Content;
use crate::read::recognize::{DetectionReason, Item};
use crate::read::time::{Time, Trap, Unit};
use crate::{Doubt, Found, FoundIn, Meaning, Message, Part, Place, System, Teller, Variant, WarningCode};
use scanner::Text;

pub(super) const FAMILY: Family = Family {
    system: System::Sqs,
    name: "Amazon SQS",
    recognizes,
    read,
    again: Again::Bytes {
        command: resend,
        takes_along: &["body", "MessageAttributes", "Attributes.MessageDeduplicationId"],
    },
    pieces: None,
};

/// A record with `Body` is an SQS message if it also has one of these members.
const MARKS: [&str; 5] = ["ReceiptHandle", "MD5OfBody", "MessageId", "Attributes", "MessageAttributes"];

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    as_message(item).map(|_| DetectionReason::fields("Body"))
}

/// The record's object, if it is an SQS message.
pub(super) fn as_message<'i, 'a>(item: &'i Item<'a>) -> Option<&'i Object<'a>> {
    item.json().filter(|object| is_message(object))
}

fn is_message(object: &Object<'_>) -> bool {
    object.has("Body") && MARKS.iter().any(|mark| object.has(mark))
}

/// The unescaped `Body`, if `object` is an SQS message.
pub(crate) fn wire_text<'a>(object: &Object<'a>) -> Option<Text<'a>> {
    if is_message(object) { object.get("Body")?.text() } else { None }
}

/// The body as SQS delivers it: one string.
pub(super) fn wire_body(item: &Item<'_>) -> Option<Body> {
    let object = item.json()?;
    let body = match item.carried() {
        Some(carried) => Body::decoded(carried.text.clone()),
        None => Body::string_or(object.get("Body")?, Loss::ParsedByTheTool),
    };
    Some(body.at(object.path_of("Body")))
}

/// The `StringValue` of a message attribute.
pub(super) fn attribute(item: &Item<'_>, name: &str) -> Option<Found> {
    item.message_attributes()?.object(name)?.found("StringValue")
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let mut record = Message::new(place, System::Sqs, variant(item));
    let wire = wire_body(item)?;
    read_common(item, &wire, &mut record, Meaning::ReceivesAcrossQueues);
    record.body = Content::Body(wire);
    warn_if_s3_pointer(&mut record);
    read_origin(item, &mut record);
    // With raw message delivery, these attributes are the only sign of an SNS delivery failure.
    match attribute(item, "RequestID").and(attribute(item, "ErrorCode")).filter(|_| !has_source(item)) {
        Some(code) => {
            record.put_aside = Some(code.path.clone());
            record.failure.class = Some(code);
            record.failure.message = attribute(item, "ErrorMessage");
            record.failure.told_by = Some(Teller::Transport);
        }
        None => record.warn(WarningCode::ReasonMissing, ""),
    }
    Some(record)
}

/// Whether SQS itself moved the message to the DLQ. If so, it failed in a queue, even if it looks like another service's failure.
pub(super) fn has_source(item: &Item<'_>) -> bool {
    item.sqs_attributes().is_some_and(|it| it.has("DeadLetterQueueSourceArn"))
}

/// Reads the send time and the source queue, and adds the message ID as an operation ID candidate.
pub(super) fn read_origin(item: &Item<'_>, record: &mut Message) {
    let sent = sent(item, record);
    let is_fifo = variant(item) == Variant::Fifo;
    *(if is_fifo { &mut record.clocks.dead_lettered } else { &mut record.clocks.created }) = sent;
    source(item, record);
    record.operation(record.broker_id.clone(), FoundIn::Broker, Some(Doubt::ChangesOnRedrive));
}

/// Warns if the body is an extended client's pointer to a large payload in S3. A redrive sends the pointer unchanged.
pub(super) fn warn_if_s3_pointer(record: &mut Message) {
    let Some(body) = record.body() else { return };
    let is_short_list = body.bytes.len() < 4096 && body.bytes.trim_ascii_start().starts_with(b"[");
    let text = is_short_list.then(|| body.text()).flatten();
    let class = text.and_then(Node::of).and_then(Node::items).and_then(|items| items.first()?.text());
    if class.is_some_and(|class| class.value.ends_with("S3Pointer")) {
        let path = body.path.clone();
        record.warn(WarningCode::BodyInS3, path);
    }
}

/// The queue type: FIFO or standard.
pub(super) fn variant(item: &Item<'_>) -> Variant {
    if item.sqs_attributes().is_some_and(keeps_order) { Variant::Fifo } else { Variant::Standard }
}

/// Whether the attributes show a FIFO queue. `MessageGroupId` is not enough, because standard queues support it too.
fn keeps_order(attributes: &Object<'_>) -> bool {
    attributes.has("SequenceNumber")
        || attributes.has("MessageDeduplicationId")
        || attributes.value("DeadLetterQueueSourceArn").is_some_and(|arn| arn.ends_with(".fifo"))
}

/// Reads `SentTimestamp`, from which retention counts. A FIFO queue resets it on the move to the DLQ, and every queue resets it
/// when the message is sent again.
pub(super) fn sent(item: &Item<'_>, record: &mut Message) -> Option<Time> {
    let attributes = item.sqs_attributes()?;
    let trap = if keeps_order(attributes) { Trap::ResetOnTheMove } else { Trap::AcceptedByTheBroker };
    record.kept_since = record.time(attributes, "SentTimestamp", Some(Unit::EpochMilliseconds), Some(trap));
    record.kept_since.clone()
}

pub(super) fn source(item: &Item<'_>, record: &mut Message) {
    let Some(attributes) = item.sqs_attributes() else { return };
    match attributes.found("DeadLetterQueueSourceArn") {
        None => record.warn(WarningCode::SourceMissing, attributes.path_of("DeadLetterQueueSourceArn")),
        Some(found) => {
            record.put_aside = Some(found.path.clone());
            record.origin(Part::Queue, Some(found));
        }
    }
}

/// Reads the fields common to all SQS messages, whatever format the body has.
pub(super) fn read_common(item: &Item<'_>, wire: &Body, record: &mut Message, receives: Meaning) {
    let Some(object) = item.json() else { return };
    record.broker_id = object.found("MessageId");
    read_script_fields(object, record);
    if let Some(declared) = object.found("MD5OfBody") {
        record.declared_digest = Some(Digest::md5(declared.value, declared.path, Some(wire)));
    }
    let (attributes, own) = (item.sqs_attributes(), item.message_attributes());
    record.along = along(attributes, own);
    match attributes {
        None => record.warn(WarningCode::AttributesMissing, object.path_of("Attributes")),
        Some(attributes) => {
            record.count(attributes, "ApproximateReceiveCount", receives);
            // In a standard queue, the group identifies a fair-queue tenant and does not imply ordering.
            record.ordering_key = attributes.found("MessageGroupId").filter(|_| keeps_order(attributes));
            record.trace_id = attributes.found("AWSTraceHeader");
            let deduplication = attributes.found("MessageDeduplicationId");
            let is_replaced = deduplication
                .as_ref()
                .is_some_and(|it| Some(it.value.as_str()) == object.value("MessageId").as_deref());
            let doubt = is_replaced.then_some(Doubt::ReplacedOnTheMove);
            record.operation(deduplication, FoundIn::Header, doubt);
        }
    }
    let Some(attributes) = own else { return };
    for (name, node) in attributes.members() {
        let value = node.object(attributes.path_of(name)).map(Object::ignoring_case);
        let found = value.and_then(|it| it.found("StringValue"));
        // SNS gives each failed delivery an ID, so two copies of an operation have different ones.
        let is_sns =
            || record.system == System::Sns || (record.system == System::Sqs && attributes.has("ErrorCode"));
        if name == "RequestID" && is_sns() {
            record.operation(found, FoundIn::Header, Some(Doubt::NamesOneJob));
        } else if let Some(found) = found {
            read_producer_header(record, name, found);
        }
    }
}

/// The message group and attributes to resend, as a JSON fragment; `None` if an attribute lacks a data type or string value.
fn along(attributes: Option<&Object<'_>>, own: Option<&Object<'_>>) -> Option<String> {
    let mut text = String::new();
    if let Some(group) = attributes.and_then(|it| it.scalar("MessageGroupId")) {
        text.push_str(",\"MessageGroupId\":");
        write_string(&group.value, &mut text);
    }
    let mut separator = ",\"MessageAttributes\":{";
    for (name, attribute) in own.into_iter().flat_map(Object::members) {
        let attribute = attribute.object("")?.ignoring_case();
        text.push_str(separator);
        write_string(name, &mut text);
        text.push_str(":{\"DataType\":");
        write_string(&attribute.value("DataType")?, &mut text);
        text.push_str(",\"StringValue\":");
        write_string(&attribute.value("StringValue")?, &mut text);
        text.push('}');
        separator = ",";
    }
    if separator == "," {
        text.push('}');
    }
    Some(text)
}

/// The redrive command. It uses `--cli-input-json`, because the AWS CLI changes the line endings of a plain body file, and
/// replaces an argument that looks like a URL with the content at that URL.
fn resend(record: &Message, file: &str) -> Result<Resend, NoCommand> {
    let is_fifo = record.variant == Variant::Fifo;
    if is_fifo && record.ordering_key.is_none() {
        return Err(NoCommand::NameMissing);
    }
    let along = record.along.as_deref().ok_or(NoCommand::HeadersNotCarried)?;
    let shows_attributes = along.contains("\"MessageAttributes\":");
    let deduplication = if is_fifo { " --arg deduplication \"$DEDUPLICATION_ID\"" } else { "" };
    let mut message = "{MessageBody: .".to_owned();
    if is_fifo {
        message.push_str(", MessageDeduplicationId: $deduplication");
    }
    message.push('}');
    if let Some(along) = along.strip_prefix(',') {
        message.push_str(" + {");
        message.push_str(along);
        message.push('}');
    }
    let (message, file) = quoted(&message).zip(quoted(file)).ok_or(NoCommand::UnsafeName)?;
    let command = format!(
        "jq -Rs{deduplication} {message} {file} > message.json &&\n  aws sqs send-message --queue-url \"$SOURCE_QUEUE_URL\" --cli-input-json file://message.json"
    );
    let headers = if shows_attributes { Caveat::HeadersAsShown } else { Caveat::HeadersNotKept };
    let mut caveats = vec![Caveat::NewBrokerId, headers, Caveat::CopyNotMove, Caveat::MoveTaskMovesAll];
    if is_fifo {
        caveats.extend([Caveat::FifoWindow, Caveat::OrderIsLost]);
    }
    let deletion =
        "aws sqs delete-message --queue-url \"$DEAD_LETTER_QUEUE_URL\" --receipt-handle \"$RECEIPT_HANDLE\"";
    Ok(Resend { deletion: Some(deletion.to_owned()), ..Resend::shell(command, &caveats) })
}
