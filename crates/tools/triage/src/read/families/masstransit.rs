//! Parses MassTransit messages in RabbitMQ or SQS. The body is the whole envelope, and the headers describe the failure.

use super::{Again, Family, rabbitmq, read_producer_headers, sqs};
use crate::read::envelope;
use crate::read::json::{Node, Object, Scalar};
use crate::read::message::Content;
use crate::read::recognize::{DetectionReason, Item};
use crate::read::time::{Time, Trap, Unit};
use crate::{
    Doubt, Found, FoundIn, Meaning, Message, Part, Place, Sign, System, Teller, Variant, WarningCode,
};

pub(super) const FAMILY: Family = Family {
    system: System::MassTransit,
    name: "MassTransit",
    recognizes,
    read,
    again: Again::NoTool,
    pieces: None,
};

#[rustfmt::skip]
pub(super) const ENVELOPE: envelope::Envelope = envelope::Envelope {
    marks: &["messageType", "messageId", "message"],
    payload: "message",
    added: &[
        "messageId", "requestId", "correlationId", "conversationId", "initiatorId", "sourceAddress", "responseAddress",
        "faultAddress", "sentTime", "expirationTime", "headers", "host",
    ],
};

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    if let Some(object) = rabbitmq::as_message(item) {
        let properties = object.object("properties")?;
        let headers = properties.object("headers");
        let header = headers.as_ref().and_then(|headers| Some((headers, fault(headers)?)));
        // If the broker dead-lettered the message, only its content type identifies MassTransit.
        let is_typed = |name: &&str| properties.value(name).is_some_and(|it| it.contains("masstransit"));
        return header.map(|(headers, name)| DetectionReason::header(headers.path_of(name))).or_else(|| {
            let name = ["content_type", "contentType"].into_iter().find(is_typed)?;
            Some(DetectionReason::value(properties.path_of(name)))
        });
    }
    let object = sqs::as_message(item)?;
    let attributes = item.message_attributes();
    if let Some(name) = attributes.and_then(fault) {
        return Some(DetectionReason::header(object.path_of("MessageAttributes") + "." + name));
    }
    let kinds = item.inner()?.get("messageType")?.items()?;
    let kind = kinds.first()?.text()?;
    kind.value.starts_with("urn:message:").then(|| DetectionReason::fields("Body.messageType"))
}

/// The name of the first MassTransit (`MT-`) header, such as those added on failure.
fn fault<'o>(headers: &'o Object<'_>) -> Option<&'o str> {
    headers.members().map(|(name, _)| name).find(|name| name.starts_with("MT-"))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    if let Some(object) = rabbitmq::as_message(item) {
        let mut record = Message::new(place, System::MassTransit, Variant::InRabbitmq);
        rabbitmq::read_common(object, &mut record)?;
        let headers = rabbitmq::headers(object);
        if let Some(headers) = &headers {
            read_producer_headers(&mut record, headers);
        }
        faults(&|name| headers.as_ref()?.found(name), &mut record);
        skipped(object, &mut record);
        enveloped(&mut record);
        return Some(record);
    }
    let wire = sqs::wire_body(item)?;
    let mut record = Message::new(place, System::MassTransit, Variant::InSqs);
    sqs::read_common(item, &wire, &mut record, Meaning::ReceivesAcrossQueues);
    sqs::read_origin(item, &mut record);
    record.body = Content::Body(wire);
    faults(&|name| sqs::attribute(item, name), &mut record);
    enveloped(&mut record);
    Some(record)
}

/// Reads the `MT-` failure headers. `found` looks up a header by name.
fn faults(found: &dyn Fn(&str) -> Option<Found>, record: &mut Message) {
    record.failure.condition = found("MT-Reason").or(record.failure.condition.take());
    record.failure.class = found("MT-Fault-ExceptionType");
    record.failure.message = found("MT-Fault-Message");
    record.failure.stack = found("MT-Fault-StackTrace");
    let scalar =
        |name: &str| found(name).map(|it| Scalar { value: it.value.into(), path: it.path, is_string: true });
    let reason = found("MT-Reason").or_else(|| found("MT-Fault-ExceptionType"));
    if let Some(reason) = reason {
        record.failure.told_by = Some(Teller::Consumer);
        record.put_aside = Some(reason.path);
    }
    record.clocks.last_attempt = scalar("MT-Fault-Timestamp")
        .and_then(|it| record.time_of(&it, Some(Unit::Rfc3339), Some(Trap::FailureTime)));
    for (name, meaning) in
        [("MT-Fault-RetryCount", Meaning::Retries), ("MT-Fault-RedeliveryCount", Meaning::DelayedRetries)]
    {
        if let Some(count) = scalar(name) {
            record.count_of(&count, meaning, None);
        }
    }
    if let Some(count) = found("MT-Redelivery-Count") {
        record.sign(Sign::RedeliveryCounted, count.path, count.value);
    }
    record.origin(Part::Queue, found("MT-Fault-InputAddress"));
    record.origin(Part::Worker, found("MT-Fault-ConsumerType"));
}

fn skipped(object: &Object<'_>, record: &mut Message) {
    let is_skipped = object.value("exchange").is_some_and(|it| it.ends_with("_skipped"));
    if is_skipped || record.failure.condition.as_ref().is_some_and(|it| it.value == "dead-letter") {
        record.warn(WarningCode::NoConsumerForTheKind, "exchange");
    }
}

fn enveloped(record: &mut Message) {
    if let Some(envelope) = Envelope::of(record) {
        record.clocks.created = envelope.sent.or(record.clocks.created.take());
        record.expires_at = envelope.expires;
        record.schema(envelope.kind, FoundIn::Header);
        record.operation(envelope.message, FoundIn::Header, None);
        record.operation(envelope.conversation, FoundIn::Header, Some(Doubt::MayBeShared));
    }
}

/// The fields read from the MassTransit envelope in the body.
struct Envelope {
    sent: Option<Time>,
    expires: Option<Time>,
    kind: Option<Found>,
    message: Option<Found>,
    conversation: Option<Found>,
}

impl Envelope {
    fn of(record: &mut Message) -> Option<Self> {
        let text = record.body()?.text()?.to_owned();
        let envelope = Object::of(&text, "body")?;
        let unit = Some(Unit::Rfc3339);
        let kinds = envelope.get("messageType").and_then(Node::items);
        let kind = kinds.and_then(|kinds| kinds.first()?.text());
        Some(Envelope {
            sent: record.time(&envelope, "sentTime", unit, Some(Trap::SetByTheProducer)),
            expires: record.time(&envelope, "expirationTime", unit, None),
            kind: kind.map(|kind| Found {
                value: kind.value.into_owned(),
                path: format!("{}[0]", envelope.path_of("messageType")),
            }),
            message: envelope.found("messageId"),
            conversation: envelope.found("conversationId"),
        })
    }
}
