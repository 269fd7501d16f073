//! An Amazon SNS notification: the envelope is what a redrive sends, the message inside it is the body.

use super::{Again, Family, sqs};
use crate::read::body::{Body, Layer, Loss};
use crate::read::envelope::Envelope;
use crate::read::inside::read_producer_header;
use crate::read::json::Object;
use crate::read::message::Content;
use crate::read::recognize::{DetectionReason, Item};
use crate::read::time::Unit;
use crate::{Doubt, FoundIn, Meaning, Message, Part, Place, System, Variant};

pub(super) const FAMILY: Family =
    Family { system: System::Sns, name: "Amazon SNS", recognizes, read, again: Again::NoTool, pieces: None };

pub(super) const ENVELOPE: Envelope = Envelope {
    marks: &["MessageId", "Message"],
    payload: "Message",
    added: &["MessageId", "Timestamp", "SequenceNumber", "Signature", "SigningCertURL", "UnsubscribeURL"],
};

fn is_envelope(object: &Object<'_>) -> bool {
    object.value("Type").as_deref() == Some("Notification") && object.has("TopicArn") && object.has("Message")
}

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    if item.json().is_some_and(is_envelope) {
        return Some(DetectionReason::value("Type"));
    }
    is_envelope(item.inner()?).then(|| DetectionReason::value("Body.Type"))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let object = item.json()?;
    if is_envelope(object) {
        let mut record = Message::new(place, System::Sns, Variant::Plain);
        envelope(object, &mut record, &[Layer::SnsEnvelope])?;
        return Some(record);
    }
    let wire = sqs::wire_body(item)?;
    let mut record = Message::new(place, System::Sns, sqs::variant(item));
    sqs::read_common(item, &wire, &mut record, Meaning::ReceivesAcrossQueues);
    let sent = sqs::sent(item, &mut record);
    record.clocks.dead_lettered = sent.filter(|_| record.variant == Variant::Fifo);
    sqs::source(item, &mut record);
    envelope(&Object::of(wire.text()?, "Body")?, &mut record, &[Layer::JsonString, Layer::SnsEnvelope])?;
    record.operation(object.found("MessageId"), FoundIn::Broker, Some(Doubt::ChangesOnRedrive));
    record.envelope = Some(wire);
    Some(record)
}

fn envelope(envelope: &Object<'_>, record: &mut Message, layers: &[Layer]) -> Option<()> {
    let body = Body::string_or(envelope.get("Message")?, Loss::ParsedByTheTool);
    record.body = Content::Body(body.with_layers(layers).at(envelope.path_of("Message")));
    sqs::warn_if_s3_pointer(record);
    record.clocks.created = record.time(envelope, "Timestamp", Some(Unit::Rfc3339), None);
    record.origin(Part::Topic, envelope.found("TopicArn"));
    record.operation(envelope.found("MessageId"), FoundIn::Broker, None);
    if let Some(attributes) = envelope.object("MessageAttributes") {
        for (name, node) in attributes.members() {
            let found = node.object(attributes.path_of(name)).and_then(|it| it.found("Value"));
            if let Some(found) = found {
                read_producer_header(record, name, found);
            }
        }
    }
    Some(())
}
