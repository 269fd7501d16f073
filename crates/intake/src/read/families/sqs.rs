//! Amazon SQS as `receive-message` answers, and what the systems that lie in its bodies take from it.

use super::{Again, Family, read_script_fields};
use crate::decide::resend::{Caveat, NoCommand, Resend, quoted};
use crate::read::body::{Body, Digest, Loss};
use crate::read::inside::look_at_header;
use crate::read::json::{Node, Object, write_string};
use crate::read::message::Content;
use crate::read::recognize::{DetectionReason, Item};
use crate::read::time::{Time, Trap, Unit};
use crate::{Doubt, Found, FoundIn, Meaning, Message, Part, Place, System, Teller, VariantId, WarningCode};
use scanner::Text;

pub(super) const FAMILY: Family = Family {
    system: System::SQS,
    name: "Amazon SQS",
    recognizes,
    read,
    again: Again::Bytes {
        command: resend,
        takes_along: &["body", "MessageAttributes", "Attributes.MessageDeduplicationId"],
    },
    pieces: None,
};

/// What else is there when `Body` is that of SQS.
const MARKS: [&str; 5] = ["ReceiptHandle", "MD5OfBody", "MessageId", "Attributes", "MessageAttributes"];

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    carries(item).map(|_| DetectionReason::fields("Body"))
}

/// The record's object, when it is one of SQS.
pub(super) fn carries<'i, 'a>(item: &'i Item<'a>) -> Option<&'i Object<'a>> {
    item.json().filter(|object| is_message(object))
}

fn is_message(object: &Object<'_>) -> bool {
    object.has("Body") && MARKS.iter().any(|mark| object.has(mark))
}

/// The text of the body of an object that is one of SQS.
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

/// The text of an attribute that the sender set.
pub(super) fn attribute(item: &Item<'_>, name: &str) -> Option<Found> {
    item.message_attributes()?.object(name)?.found("StringValue")
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let mut record = Message::new(place, System::SQS, variant(item));
    let wire = wire_body(item)?;
    carry(item, &wire, &mut record, Meaning::ReceivesAcrossQueues);
    record.body = Content::Body(wire);
    point(&mut record);
    originate(item, &mut record);
    // With raw delivery, these attributes are all that shows that SNS could not deliver it.
    match attribute(item, "RequestID").and(attribute(item, "ErrorCode")).filter(|_| !has_source(item)) {
        Some(code) => {
            record.put_aside = Some(code.path.clone());
            record.failure.class = Some(code);
            record.failure.message = attribute(item, "ErrorMessage");
            record.failure.told_by = Some(Teller::Transport);
        }
        None => record.warn(WarningCode::REASON_MISSING, ""),
    }
    Some(record)
}

/// Whether SQS itself moved it to the DLQ. Its body and attributes are then a queue's message, whatever they describe.
pub(super) fn has_source(item: &Item<'_>) -> bool {
    item.sqs_attributes().is_some_and(|it| it.has("DeadLetterQueueSourceArn"))
}

/// Where it came from, when, and the name that the service gave it.
pub(super) fn originate(item: &Item<'_>, record: &mut Message) {
    let sent = sent(item, record);
    let is_anew = variant(item) == VariantId::FIFO;
    *(if is_anew { &mut record.clocks.dead_lettered } else { &mut record.clocks.created }) = sent;
    source(item, record);
    record.operation(record.broker_id.clone(), FoundIn::Broker, Some(Doubt::ChangesOnRedrive));
}

/// An extended client stores a large body in S3 and sends a pointer to it. A redrive sends that pointer unchanged.
pub(super) fn point(record: &mut Message) {
    let Some(body) = record.body() else { return };
    let is_short_list = body.bytes.len() < 4096 && body.bytes.trim_ascii_start().starts_with(b"[");
    let text = is_short_list.then(|| body.text()).flatten();
    let class = text.and_then(Node::of).and_then(Node::items).and_then(|items| items.first()?.text());
    if class.is_some_and(|class| class.value.ends_with("S3Pointer")) {
        let path = body.path.clone();
        record.warn(WarningCode::BODY_IN_S3, path);
    }
}

/// Whether the queue keeps order.
pub(super) fn variant(item: &Item<'_>) -> VariantId {
    if item.sqs_attributes().is_some_and(keeps_order) { VariantId::FIFO } else { VariantId::STANDARD }
}

/// A group by itself does not tell, for standard queues have them, too.
fn keeps_order(attributes: &Object<'_>) -> bool {
    attributes.has("SequenceNumber")
        || attributes.has("MessageDeduplicationId")
        || attributes.value("DeadLetterQueueSourceArn").is_some_and(|arn| arn.ends_with(".fifo"))
}

/// When the message was sent; a queue that keeps order sets it anew on the move, every queue when it is sent again. Either way the
/// deletion counts from it.
pub(super) fn sent(item: &Item<'_>, record: &mut Message) -> Option<Time> {
    let attributes = item.sqs_attributes()?;
    let trap = if keeps_order(attributes) { Trap::ResetOnTheMove } else { Trap::AcceptedByTheBroker };
    record.kept_since = record.time(attributes, "SentTimestamp", Some(Unit::EpochMilliseconds), Some(trap));
    record.kept_since.clone()
}

pub(super) fn source(item: &Item<'_>, record: &mut Message) {
    let Some(attributes) = item.sqs_attributes() else { return };
    match attributes.found("DeadLetterQueueSourceArn") {
        None => record.warn(WarningCode::SOURCE_MISSING, attributes.path_of("DeadLetterQueueSourceArn")),
        Some(found) => {
            record.put_aside = Some(found.path.clone());
            record.origin(Part::Queue, Some(found));
        }
    }
}

/// What every message in SQS has, whatever its body is.
pub(super) fn carry(item: &Item<'_>, wire: &Body, record: &mut Message, receives: Meaning) {
    let Some(object) = item.json() else { return };
    record.broker_id = object.found("MessageId");
    read_script_fields(object, record);
    if let Some(declared) = object.found("MD5OfBody") {
        record.declared_digest = Some(Digest::md5(declared.value, declared.path, Some(wire)));
    }
    let (attributes, own) = (item.sqs_attributes(), item.message_attributes());
    record.along = along(attributes, own);
    match attributes {
        None => record.warn(WarningCode::ATTRIBUTES_MISSING, object.path_of("Attributes")),
        Some(attributes) => {
            record.count(attributes, "ApproximateReceiveCount", receives);
            // In a standard queue a group is a tenant that gets its fair part, and is not kept in order.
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
        if let Some(found) = found {
            look_at_header(record, name, found);
        }
    }
}

/// The group and the attributes of the sender as a part of what is sent; `None` where one of these is no text.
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

/// By way of a file in JSON: the tool reads a body from a plain file as text and changes its line ends, and in place of a value that
/// looks like an address it sends what lies there.
fn resend(record: &Message, file: &str) -> Result<Resend, NoCommand> {
    let is_fifo = record.variant == VariantId::FIFO;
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
