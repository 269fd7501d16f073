//! Google Cloud Pub/Sub: a message pulled from, or pushed by, a subscription of the dead-letter topic.

use super::{Again, Family, content, read_producer_headers};
use crate::read::body::{Body, Layer};
use crate::read::json::Object;
use crate::read::message::Content;
use crate::read::recognize::{DetectionReason, Item};
use crate::read::time::{Trap, Unit};
use crate::{Doubt, FoundIn, Meaning, Message, Part, Place, System, Teller, Variant, WarningCode};

pub(super) const FAMILY: Family = Family {
    system: System::PubSub,
    name: "Google Cloud Pub/Sub",
    recognizes,
    read,
    again: Again::NoTool,
    pieces: None,
};

/// The prefix of the attributes that Pub/Sub adds when it forwards a message to the dead-letter topic.
const DEAD: &str = "CloudPubSubDeadLetterSource";

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    let object = item.json()?;
    if let Some(name) = client_marker(object) {
        return Some(DetectionReason::fields(name));
    }
    let message = object.object("message")?;
    let has_id = message.has("messageId") || message.has("message_id");
    let is_known = object.has("ackId")
        || object.has("subscription")
        || message.has("publishTime")
        || message.has("publish_time")
        || message.has("attributes");
    (has_id && is_known).then(|| DetectionReason::fields("message.messageId"))
}

/// The publish time's key, if this is a client library's message without the response around it.
fn client_marker(object: &Object<'_>) -> Option<&'static str> {
    let name = ["PublishTime", "publishTime", "publish_time"].into_iter().find(|name| object.has(name))?;
    object.has_in_any_case("attributes").then_some(name)
}

/// The key to use for a member: `camel` if the message has it, otherwise `snake`.
fn name<'n>(message: &Object<'_>, camel: &'n str, snake: &'n str) -> &'n str {
    if message.has(camel) { camel } else { snake }
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let object = &item.json()?.clone().ignoring_case();
    let message = object.object("message").or_else(|| client_marker(object).map(|_| object.clone()))?;
    let variant = if object.has("ackId") || object.has("ack_id") || !object.has("message") {
        Variant::Pull
    } else {
        Variant::Push
    };
    let mut record = Message::new(place, System::PubSub, variant);
    // Protobuf's JSON mapping omits an empty `data` field.
    record.body = match message.get("data") {
        Some(node) => content(
            Body::any_base64(node)
                .or_else(|| Body::buffer(node))
                .map(|body| body.at(message.path_of("data"))),
        ),
        None => Content::Body(Body::exact(Vec::new(), vec![Layer::Base64]).at(message.path_of("data"))),
    };
    record.broker_id =
        message.found(name(&message, "messageId", "message_id")).or_else(|| message.found("id"));
    record.ordering_key = message.found(name(&message, "orderingKey", "ordering_key"));
    let attempt = name(object, "deliveryAttempt", "delivery_attempt");
    // Zero means that the subscription does not count delivery attempts.
    if object.value(attempt).is_some_and(|it| it != "0") {
        record.count(object, attempt, Meaning::DeliveriesByTheDeadLetterQueue);
    }
    record.origin(Part::DeadLetterPlace, object.found("subscription"));
    let published = name(&message, "publishTime", "publish_time");
    let attributes = message.object("attributes");
    let source = attributes.as_ref().filter(|it| it.members().any(|(name, _)| name.starts_with(DEAD)));
    if let Some(attributes) = &attributes {
        read_producer_headers(&mut record, attributes);
    }
    if let Some(source) = source {
        let named = |part: &str| format!("{DEAD}{part}");
        record.clocks.dead_lettered =
            record.time(&message, published, Some(Unit::Rfc3339), Some(Trap::PublishedAgain));
        record.clocks.created = record.time(source, &named("TopicPublishTime"), Some(Unit::Rfc3339), None);
        record.count(source, &named("DeliveryCount"), Meaning::Deliveries);
        record.origin(Part::Subscription, source.found(&named("Subscription")));
        record.origin(Part::Project, source.found(&named("SubscriptionProject")));
        record.put_aside =
            source.members().find(|(name, _)| name.starts_with(DEAD)).map(|(name, _)| source.path_of(name));
        record.failure.message = source.found(&named("DeliveryErrorMessage"));
        record.failure.told_by = record.failure.message.is_some().then_some(Teller::Transport);
        if record.failure.message.is_none() {
            record.warn(WarningCode::ReasonMissing, source.path_of(&named("DeliveryErrorMessage")));
        }
    } else {
        record.clocks.created =
            record.time(&message, published, Some(Unit::Rfc3339), Some(Trap::AcceptedByTheBroker));
    }
    record.operation(record.broker_id.clone(), FoundIn::Broker, Some(Doubt::ChangesOnRedrive));
    Some(record)
}
