//! Azure Service Bus: a message as its software kit peeks it, or as Service Bus Explorer exports it.

use super::{Again, Family, look_at_headers};
use crate::body::{Body, Loss};
use crate::inside::look_at_header;
use crate::json::{Node, Object};
use crate::message::Content;
use crate::recognize::{DetectionReason, Item};
use crate::time::{Trap, Unit};
use crate::{Doubt, Found, FoundIn, Meaning, Message, Part, Place, System, Teller, VariantId, WarningCode};

pub(super) const FAMILY: Family = Family {
    system: System::AZURE_SERVICE_BUS,
    name: "Azure Service Bus",
    recognizes,
    read,
    again: Again::NoTool,
    pieces: None,
};

/// Event Grid's dead letters have a reason of the same name.
fn is_event(object: &Object<'_>) -> bool {
    object.has("eventType") && object.has("eventTime") || object.has("lastDeliveryOutcome")
}

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    if is_event(item.json()?) {
        return None;
    }
    for name in ["deadLetterReason", "deadLetterErrorDescription"] {
        if item.has_all(&[name]) {
            return Some(DetectionReason::fields(name));
        }
    }
    let object = item.json()?;
    let is_explorer =
        properties(object).is_some() && (object.has("enqueuedTimeUtc") || object.has("sequenceNumber"));
    let is_peeked = item.has_all(&["enqueuedTimeUtc", "deliveryCount"]);
    (is_explorer || is_peeked)
        .then(|| DetectionReason::fields(if is_explorer { "properties" } else { "enqueuedTimeUtc" }))
}

/// Service Bus Explorer's list of application properties.
fn properties<'a>(object: &Object<'a>) -> Option<Vec<Object<'a>>> {
    let items = object.get("properties")?.items()?;
    let properties: Vec<Object<'a>> = items
        .into_iter()
        .enumerate()
        .filter_map(|(index, node)| node.object(format!("properties[{index}]")))
        .collect();
    properties.iter().all(|it| it.has("key")).then_some(properties)
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let object = item.json().filter(|object| !is_event(object))?;
    if !["body", "enqueuedTimeUtc", "deadLetterReason", "deadLetterErrorDescription"]
        .iter()
        .any(|it| object.has(it))
    {
        return None;
    }
    let properties = properties(object);
    let variant = if properties.is_some() { VariantId::SERVICE_BUS_EXPLORER } else { VariantId::SDK_PEEK };
    let mut record = Message::new(place, System::AZURE_SERVICE_BUS, variant);
    if let Some(node) = object.get("body") {
        let content_type = object.found("contentType").map(|it| it.value);
        record.body = Content::Body(body(node, variant).at("body").typed(content_type));
    }
    record.operation(object.found("messageId"), FoundIn::Header, None);
    record.operation(object.found("correlationId"), FoundIn::Header, Some(Doubt::MayBeShared));
    record.broker_id = object.found("sequenceNumber");
    record.ordering_key = object.found("sessionId").or_else(|| object.found("partitionKey"));
    record.schema(object.found("subject").or_else(|| object.found("label")), FoundIn::Header);
    let unit = Some(Unit::Rfc3339);
    // It is told only of a message that was forwarded out of its dead-letter queue, and so accepted once more.
    if object.value("deadLetterSource").is_some() {
        record.clocks.dead_lettered =
            record.time(object, "enqueuedTimeUtc", unit, Some(Trap::PublishedAgain));
    } else {
        record.clocks.created = record.time(object, "enqueuedTimeUtc", unit, Some(Trap::AcceptedByTheBroker));
    }
    record.expires_at =
        record.time(object, "expiresAtUtc", unit, Some(Trap::NotObservedInTheDeadLetterQueue));
    record.count(object, "deliveryCount", Meaning::Deliveries);
    record.origin(Part::Queue, object.found("deadLetterSource"));
    record.origin(Part::Offset, object.found("sequenceNumber"));
    record.failure.told_by = Some(Teller::Broker);
    record.failure.class = object.found("deadLetterReason");
    record.failure.message = object.found("deadLetterErrorDescription");
    for property in properties.unwrap_or_default() {
        let (Some(name), Some(found)) = (property.value("key"), property.found("value")) else { continue };
        application_property(&name, found, &mut record);
    }
    if let Some(properties) = object.object("applicationProperties") {
        for (name, node) in properties.members() {
            if let Some(value) = node.scalar() {
                let found = Found { value: value.into_owned(), path: properties.path_of(name) };
                application_property(name, found, &mut record);
            }
        }
    }
    if let Some(annotations) = object.object("messageAnnotations") {
        look_at_headers(&mut record, &annotations);
    }
    if variant == VariantId::SERVICE_BUS_EXPLORER {
        record.lose_replaced();
    }
    Some(record)
}

fn application_property(name: &str, found: Found, record: &mut Message) {
    let field = match name {
        "DeadLetterReason" => &mut record.failure.class,
        "DeadLetterErrorDescription" => &mut record.failure.message,
        _ => return look_at_header(record, name, found),
    };
    let path = found.path.clone();
    field.get_or_insert(found);
    record.warn(WarningCode::DEAD_LETTER_PROPERTIES_TRAVEL, path);
}

/// The kit hands out parsed JSON, so that even a string may have been one within the body.
fn body(node: Node<'_>, variant: VariantId) -> Body {
    if let Some(body) = Body::buffer(node) {
        return body;
    }
    let mut body = Body::string_or(node, Loss::ParsedByTheTool);
    if variant == VariantId::SDK_PEEK {
        body.lose(Loss::ParsedByTheTool);
    }
    body
}
