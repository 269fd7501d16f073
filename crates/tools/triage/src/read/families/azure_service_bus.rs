//! Azure Service Bus: a message as the JavaScript or .NET SDKs serialize it, or as Service Bus Explorer exports it.
//!
//! | .NET type | Broker fields | Application properties | Body |
//! |---|---|---|---|
//! | `ServiceBusReceivedMessage` | top level | `ApplicationProperties` | base64, or an object without the bytes |
//! | `Message` | `SystemProperties` | `UserProperties` | base64 |
//! | `BrokeredMessage` | top level | `Properties` | absent |

use super::{Again, Family, read_producer_headers};
use crate::read::body::{Body, Layer, Loss};
use crate::read::inside::read_producer_header;
use crate::read::json::{Node, Object};
use crate::read::message::Content;
use crate::read::recognize::{DetectionReason, Item};
use crate::read::time::{Time, Trap, Unit};
use crate::{
    Absence, Doubt, Found, FoundIn, Meaning, Message, Part, Place, System, Teller, Variant, WarningCode,
};

pub(super) const FAMILY: Family = Family {
    system: System::AzureServiceBus,
    name: "Azure Service Bus",
    recognizes,
    read,
    again: Again::NoTool,
    pieces: None,
};

/// Whether this is an Event Grid dead letter, which also has a `deadLetterReason`.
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
    if let Some(name) = dotnet_marker(object) {
        return Some(DetectionReason::fields(name));
    }
    let is_explorer =
        (object.has("enqueuedTimeUtc") || object.has("sequenceNumber")) && properties(object).is_some();
    let is_peeked = item.has_all(&["enqueuedTimeUtc", "deliveryCount"]);
    (is_explorer || is_peeked)
        .then(|| DetectionReason::fields(if is_explorer { "properties" } else { "enqueuedTimeUtc" }))
}

/// The first key that identifies a message serialized by a .NET SDK, in Pascal or camel case; `None` for other objects.
fn dotnet_marker(object: &Object<'_>) -> Option<&'static str> {
    const MARKERS: [&str; 6] = [
        "SystemProperties",
        "systemProperties",
        "EnqueuedTime",
        "enqueuedTime",
        "EnqueuedTimeUtc",
        "DeadLetterReason",
    ];
    // Event Hubs events have the markers too, but none of these.
    const REQUIRED: [&str; 4] =
        ["DeliveryCount", "UserProperties", "ApplicationProperties", "DeadLetterReason"];
    let marker = MARKERS.into_iter().find(|name| object.has(name))?;
    let is_message = |object: &Object<'_>| REQUIRED.iter().any(|name| object.has_in_any_case(name));
    (is_message(object) || object.object(marker).as_ref().is_some_and(is_message)).then_some(marker)
}

/// Service Bus Explorer's list of application properties.
fn properties<'a>(object: &Object<'a>) -> Option<Vec<Object<'a>>> {
    let items = object.get("properties")?.items()?;
    let properties: Vec<Object<'a>> = items
        .into_iter()
        .enumerate()
        .filter_map(|(index, node)| node.object(format!("{}[{index}]", object.path_of("properties"))))
        .map(Object::ignoring_case)
        .collect();
    properties.iter().all(|it| it.has("key")).then_some(properties)
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let object = item.json().filter(|object| !is_event(object))?;
    let is_dotnet = dotnet_marker(object).is_some();
    let names = [
        "body",
        "enqueuedTimeUtc",
        "deadLetterReason",
        "deadLetterErrorDescription",
        "UserProperties",
        "ApplicationProperties",
    ];
    if !is_dotnet && !names.iter().any(|it| object.has(it)) {
        return None;
    }
    let is_dotnet = is_dotnet || object.has("Body");
    let object = &object.clone().ignoring_case();
    let system = object.object("systemProperties");
    let system = system.as_ref().unwrap_or(object);
    let properties = properties(object);
    let variant = match properties {
        Some(_) => Variant::ServiceBusExplorer,
        None if is_dotnet => Variant::DotnetSdk,
        None => Variant::SdkPeek,
    };
    let mut record = Message::new(place, System::AzureServiceBus, variant);
    if variant == Variant::DotnetSdk {
        record.body = dotnet_body(object, &mut record);
    } else if let Some(node) = object.get("body") {
        let body = body(node, variant);
        if variant == Variant::SdkPeek && !body.is_exact {
            record.warn(WarningCode::BodyParsed, object.path_of("body"));
        }
        record.body = Content::Body(body);
    }
    if let Content::Body(body) = &mut record.body {
        body.path = object.path_of("body");
        body.content_type = object.found("contentType").map(|it| it.value);
    }
    record.operation(object.found("messageId"), FoundIn::Header, None);
    record.operation(object.found("correlationId"), FoundIn::Header, Some(Doubt::MayBeShared));
    record.broker_id = system.found("sequenceNumber");
    record.ordering_key = object.found("sessionId").or_else(|| object.found("partitionKey"));
    record.schema(object.found("subject").or_else(|| object.found("label")), FoundIn::Header);
    let enqueued = ["enqueuedTimeUtc", "enqueuedTime"];
    // `deadLetterSource` is set only on a message that was forwarded from its DLQ, and so enqueued again.
    if system.value("deadLetterSource").is_some() {
        record.clocks.dead_lettered = time(system, enqueued, Trap::PublishedAgain, &mut record);
    } else {
        record.clocks.created = time(system, enqueued, Trap::AcceptedByTheBroker, &mut record);
    }
    record.expires_at =
        time(object, ["expiresAtUtc", "expiresAt"], Trap::NotObservedInTheDeadLetterQueue, &mut record);
    record.count(system, "deliveryCount", Meaning::Deliveries);
    record.origin(Part::Queue, system.found("deadLetterSource"));
    record.origin(Part::Offset, system.found("sequenceNumber"));
    record.failure.told_by = Some(Teller::Broker);
    record.failure.class = object.found("deadLetterReason");
    record.failure.message = object.found("deadLetterErrorDescription");
    for property in properties.unwrap_or_default() {
        let (Some(name), Some(found)) = (property.value("key"), property.found("value")) else { continue };
        application_property(&name, found, &mut record);
    }
    if let Some(properties) =
        ["applicationProperties", "userProperties", "properties"].iter().find_map(|name| object.object(name))
    {
        for (name, node) in properties.members() {
            if let Some(value) = node.scalar() {
                let found = Found { value: value.into_owned(), path: properties.path_of(name) };
                application_property(name, found, &mut record);
            }
        }
    }
    if let Some(annotations) = object.object("messageAnnotations") {
        read_producer_headers(&mut record, &annotations);
    }
    if variant == Variant::ServiceBusExplorer {
        record.mark_replacement_loss();
    }
    Some(record)
}

/// Parses the first present field of `names`. `None` for .NET's minimum date ("not set") and maximum date ("never").
fn time(object: &Object<'_>, names: [&str; 2], trap: Trap, record: &mut Message) -> Option<Time> {
    let name = names.into_iter().find(|name| object.has(name))?;
    let text = object.value(name).unwrap_or_default();
    if ["0001-", "9999-", "/Date(-", "/Date(253402"].iter().any(|it| text.starts_with(it)) {
        return None;
    }
    let unit = if text.starts_with("/Date(") { Unit::EpochMilliseconds } else { Unit::Rfc3339 };
    record.time(object, name, Some(unit), Some(trap))
}

fn application_property(name: &str, found: Found, record: &mut Message) {
    let field = match name {
        // Newtonsoft's camel case resolver also changes dictionary keys.
        "DeadLetterReason" | "deadLetterReason" => &mut record.failure.class,
        "DeadLetterErrorDescription" | "deadLetterErrorDescription" => &mut record.failure.message,
        _ => return read_producer_header(record, name, found),
    };
    let path = found.path.clone();
    field.get_or_insert(found);
    record.warn(WarningCode::DeadLetterPropertiesTravel, path);
}

/// The body from the JavaScript SDK or Service Bus Explorer. The SDK parses JSON bodies, so even its strings may be inexact.
fn body(node: Node<'_>, variant: Variant) -> Body {
    if let Some(body) = Body::buffer(node) {
        return body;
    }
    let mut body = Body::string_or(node, Loss::ParsedByTheTool);
    if variant == Variant::SdkPeek {
        body.lose(Loss::ParsedByTheTool);
    }
    body
}

/// Whether a serializer wrote the properties of a `BinaryData` instead of its bytes, as Newtonsoft does.
fn is_opaque(node: Node<'_>) -> bool {
    const PROPERTIES: [&str; 5] = ["Length", "IsEmpty", "MediaType", "$type", "$id"];
    let is_property = |name: &str| PROPERTIES.iter().any(|it| it.eq_ignore_ascii_case(name));
    node.object("").is_some_and(|body| body.members().all(|(name, _)| is_property(name)))
}

fn dotnet_body(message: &Object<'_>, record: &mut Message) -> Content {
    let Some(node) = message.get("body").filter(|node| !is_opaque(*node)) else {
        record.warn(WarningCode::BodyNotSerialized, message.path_of("Body"));
        return Content::Absent(Absence::NotInTheExport);
    };
    // Newtonsoft wraps a byte array when it writes type names.
    let node = node.object("").and_then(|it| it.get("$value")).unwrap_or(node);
    // A program that selects its own fields may have called `Body.ToString()`.
    let is_whole =
        ["systemProperties", "applicationProperties", "lockToken"].iter().any(|it| message.has(it));
    let mut body = match (node.text(), Body::base64(node)) {
        (_, Some(decoded)) if is_whole => decoded,
        (Some(text), None) if is_whole && !text.value.contains(['{', '[', '<', '"']) => {
            return Content::Absent(Absence::NotBase64);
        }
        (Some(text), decoded) => {
            let loss = text.value.contains('\u{fffd}').then_some(Loss::ShownAsText);
            let mut body = Body::decoded(text);
            if let Some(loss) = loss.or(decoded.map(|_| Loss::TextOrBase64)) {
                body.lose(loss);
            }
            body
        }
        (None, _) => byte_list(node)
            .filter(|_| message.has("systemProperties"))
            .unwrap_or_else(|| Body::span(node, Loss::ParsedByTheTool)),
    };
    // `Message.Size` is the body's length. `BrokeredMessage.Size` includes the headers.
    let size = message.found("size").filter(|_| body.is_exact && message.has("systemProperties"));
    if let Some(size) = size.filter(|size| size.value.parse() != Ok(body.length)) {
        body.lose(Loss::LengthDiffers);
        record.warn(WarningCode::LengthIsNotTheDeclaredOne, size.path);
    }
    Content::Body(body)
}

/// A byte array as `ConvertTo-Json` writes it.
fn byte_list(node: Node<'_>) -> Option<Body> {
    let bytes: Option<_> = node.items()?.into_iter().map(|byte| byte.span().parse().ok()).collect();
    Some(Body::exact(bytes?, vec![Layer::ByteList]))
}
