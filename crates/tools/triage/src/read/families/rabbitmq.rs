//! Parses RabbitMQ messages from the management API or a Node.js client, including Spring, Rebus and `EasyNetQ` error details.

use super::{Again, Family, content, read_producer_headers, read_script_fields};
use crate::decide::resend::{Caveat, NoCommand, Resend, part, quoted};
use crate::decide::route::{EXCHANGE_PREFIX, QUEUE_HEADER, REDRIVE_ID_HEADER};
use crate::read::body::{Body, Layer, Loss};
use crate::read::expiration::Expiration;
use crate::read::json::{Node, Object, write_string};
use crate::read::recognize::{DetectionReason, Item};
use crate::read::time::{Trap, Unit};
use crate::{
    Doubt, Found, FoundIn, Meaning, Message, Part, Place, Sign, System, Teller, Variant, WarningCode,
};

pub(super) const FAMILY: Family = Family {
    system: System::RabbitMq,
    name: "RabbitMQ",
    recognizes,
    read,
    again: Again::Bytes { command: resend, takes_along: &["body", "properties"] },
    pieces: None,
};

/// A quorum queue's default delivery limit.
const DEFAULT_DELIVERY_LIMIT: u64 = 20;

/// The properties that a redrive preserves, as named by the management API and by the Node.js client. Two are left out:
/// `expiration` would dead-letter the message again, and `user_id` must match the publishing user.
const PROPERTIES: [(&str, &str); 9] = [
    ("content_type", "contentType"),
    ("content_encoding", "contentEncoding"),
    ("correlation_id", "correlationId"),
    ("reply_to", "replyTo"),
    ("message_id", "messageId"),
    ("timestamp", "timestamp"),
    ("type", "type"),
    ("app_id", "appId"),
    ("priority", "priority"),
];

/// Headers that a redrive drops: dead-letter history, failure details, and `CC` and `BCC`, which route copies to other queues.
const DROPPED_HEADERS: [&str; 12] = [
    "x-death",
    "x-first-death-",
    "x-last-death-",
    "x-delivery-count",
    "x-acquired-count",
    "x-exception-",
    "x-original-",
    "rbs2-error-details",
    "rbs2-source-queue",
    "rbs2-delivery-count",
    "CC",
    "BCC",
];

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    let object = as_message(item)?;
    Some(DetectionReason::fields(if is_node_message(object) { "fields" } else { "payload_encoding" }))
}

/// The record's object, if it is a RabbitMQ message.
pub(super) fn as_message<'i, 'a>(item: &'i Item<'a>) -> Option<&'i Object<'a>> {
    let object = item.json()?;
    (item.has_all(&["payload", "payload_encoding"]) || is_node_message(object)).then_some(object)
}

/// Whether `object` is a message as the Node.js client delivers it.
fn is_node_message(object: &Object<'_>) -> bool {
    object.has("content")
        && object.has("properties")
        && object.object("fields").is_some_and(|fields| fields.has("routingKey"))
}

/// The message's headers.
pub(super) fn headers<'a>(object: &Object<'a>) -> Option<Object<'a>> {
    object.object("properties")?.object("headers")
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let object = as_message(item)?;
    let mut record = Message::new(place, System::RabbitMq, Variant::Plain);
    read_common(object, &mut record)?;
    if let Some(headers) = headers(object) {
        read_producer_headers(&mut record, &headers);
        republished(&headers, &mut record);
        rebus(&headers, &mut record);
    }
    easynetq(&mut record);
    Some(record)
}

/// Reads the fields common to all RabbitMQ messages, including the body.
pub(super) fn read_common(object: &Object<'_>, record: &mut Message) -> Option<()> {
    let properties = object.object("properties");
    let name = |(name, printed): (&'static str, &'static str)| {
        if properties.as_ref().is_some_and(|it| it.has(printed)) { printed } else { name }
    };
    let property = |names| properties.as_ref().and_then(|it| it.found(name(names)));
    let content_type = property(("content_type", "contentType")).map(|it| it.value);
    let body = if let Some(payload) = object.get("payload") {
        let body = match object.value("payload_encoding")?.as_ref() {
            "base64" => Body::base64(payload),
            _ => Some(Body::string_or(payload, Loss::ParsedByTheTool)),
        };
        body.map(|body| check_length(body.at("payload"), object, record))
    } else {
        let printed = object.get("content")?;
        let body = Body::buffer(printed).unwrap_or_else(|| Body::span(printed, Loss::ParsedByTheTool));
        Some(body.at("content"))
    };
    record.body = content(body.map(|body| body.typed(content_type)));
    // The default exchange has no name, and routes to the queue that the routing key names.
    let place = match object.object("fields") {
        Some(fields) => fields.found("exchange").or_else(|| fields.found("routingKey")),
        None => object.found("exchange").or_else(|| object.found("routing_key")),
    };
    record.origin(Part::DeadLetterPlace, place);
    record.failure.told_by = Some(Teller::Broker);
    record.along = Some(String::new());
    read_script_fields(object, record);
    let Some(properties) = &properties else { return Some(()) };
    record.clocks.created =
        record.time(properties, "timestamp", Some(Unit::EpochSeconds), Some(Trap::SetByTheProducer));
    let id = property(("message_id", "messageId"));
    record.broker_id.clone_from(&id);
    record.operation(id, FoundIn::Header, None);
    let correlation = property(("correlation_id", "correlationId"));
    record.operation(correlation, FoundIn::Header, Some(Doubt::MayBeShared));
    record.schema(properties.found("type"), FoundIn::Header);
    if let Some(headers) = properties.object("headers") {
        deaths(&headers, record);
        redriven(&headers, record);
    }
    record.along = along(properties);
    Some(())
}

/// The properties and headers to republish, as a JSON fragment; `None` if the management API cannot accept a header's value.
fn along(properties: &Object<'_>) -> Option<String> {
    let mut text = String::new();
    for (name, printed) in PROPERTIES {
        let Some(value) = properties.get(name).or_else(|| properties.get(printed)) else { continue };
        text.push_str(",\"");
        text.push_str(name);
        text.push_str("\":");
        value.write(&mut text);
    }
    let mut separator = ",\"headers\":{";
    for (name, value) in properties.object("headers").iter().flat_map(Object::members) {
        if DROPPED_HEADERS.iter().any(|it| name == *it || it.ends_with('-') && name.starts_with(it)) {
            continue;
        }
        // The API cannot accept the Node.js client's typed values, such as timestamps, or its `Buffer`s.
        if value.object("").is_some_and(|it| it.has("!") || it.value("type").as_deref() == Some("Buffer")) {
            return None;
        }
        text.push_str(separator);
        write_string(name, &mut text);
        text.push(':');
        value.write(&mut text);
        separator = ",";
    }
    if separator == "," {
        text.push('}');
    }
    Some(text)
}

/// Checks the body's length against `payload_bytes`, which is the size before the request's `truncate` option was applied.
fn check_length(mut body: Body, object: &Object<'_>, record: &mut Message) -> Body {
    let declared: Option<u64> = object.value("payload_bytes").and_then(|it| it.parse().ok());
    if let Some(declared) = declared.filter(|declared| *declared != body.length) {
        body.lose(if declared > body.length { Loss::Truncated } else { Loss::LengthDiffers });
        record.warn(WarningCode::LengthIsNotTheDeclaredOne, "payload_bytes");
    }
    body
}

/// Reads `x-death`, which has one entry per queue and reason, newest first. An entry's time is that of its first occurrence.
fn deaths(headers: &Object<'_>, record: &mut Message) {
    let path = headers.path_of("x-death");
    let entries = headers.get("x-death").and_then(Node::items).unwrap_or_default();
    let entries: Vec<Object<'_>> = entries
        .into_iter()
        .enumerate()
        .filter_map(|(index, node)| node.object(format!("{path}[{index}]")))
        .collect();
    // Delayed retries and scheduled messages work by expiring in a queue without consumers. So prefer an entry with another
    // reason: that is where the message failed.
    let has_expired = |reason: Option<&str>| reason == Some("expired");
    let died = entries.iter().find(|it| !has_expired(it.value("reason").as_deref())).or(entries.first());
    if let Some(died) = died {
        record.failure.condition = died.found("reason");
        record.origin(Part::Queue, died.found("queue"));
        record.original_expiration = Expiration::of(died);
    } else {
        let reason = |which: &str| headers.found(&format!("x-{which}-death-reason"));
        let is_delay = has_expired(reason("last").as_ref().map(|it| it.value.as_str()));
        let which = if headers.has("x-last-death-queue") && !is_delay { "last" } else { "first" };
        record.failure.condition = reason(which);
        record.origin(Part::Queue, headers.found(&format!("x-{which}-death-queue")));
    }
    record.has_only_expired = has_expired(record.failure.condition.as_ref().map(|it| it.value.as_str()));
    counts(headers, &entries, record);
    // Parse the earlier entries' times only for their side effect: each sets a minimum age.
    for earlier in entries.iter().skip(1).filter(|it| it.scalar("time").is_some()) {
        record.time(earlier, "time", Some(Unit::EpochSeconds), Some(Trap::FirstOfItsKind));
    }
    if let Some((name, value)) = headers.members().find(|(name, _)| name.starts_with("x-shovelled")) {
        let mut text = String::new();
        value.write(&mut text);
        record.sign(Sign::MovedByAShovel, headers.path_of(name), text);
    }
    if let Some(newest) = entries.first() {
        record.warn(WarningCode::CountRestartsOnRepublish, path);
        let is_only = newest.value("count").as_deref() == Some("1");
        let trap = (!is_only).then_some(Trap::FirstOfItsKind);
        // The Node.js client prints a time as `{"!":"timestamp","value":…}`.
        let printed = newest.object("time");
        let (time, name) = printed.as_ref().map_or((newest, "time"), |printed| (printed, "value"));
        record.clocks.dead_lettered = record.time(time, name, Some(Unit::EpochSeconds), trap);
    }
    let Some(died) = died else { return };
    record.origin(Part::Exchange, died.found_even_empty("exchange"));
    let keys = died.get("routing-keys").and_then(Node::items).unwrap_or_default();
    for (index, key) in keys.iter().enumerate() {
        let path = format!("{}[{index}]", died.path_of("routing-keys"));
        record.origin(Part::RoutingKey, key.scalar().map(|value| Found { value: value.into_owned(), path }));
    }
}

/// Reads the headers that `redrive.py` adds. They keep the original exchange and routing key, which a later `x-death` lacks
/// because the script publishes through another exchange.
fn redriven(headers: &Object<'_>, record: &mut Message) {
    let Some(id) = headers.found(REDRIVE_ID_HEADER) else { return };
    // A consumer may copy these headers to another message, so the queue counts only if the failed delivery was the script's.
    if headers.value("x-original-exchange").is_some_and(|it| it.starts_with(EXCHANGE_PREFIX)) {
        record.origin(Part::Queue, headers.found(QUEUE_HEADER));
    }
    record.sign(Sign::Replay, id.path, id.value);
    for (part, name) in [(Part::Exchange, "x-dlq-lab-exchange"), (Part::RoutingKey, "x-dlq-lab-routing-key")]
    {
        if let Some(original) = headers.found_even_empty(name) {
            record.source.retain(|origin| origin.part != part);
            record.origin(part, Some(original));
        }
    }
}

/// Reads the delivery counts and the `x-death` counts.
fn counts(headers: &Object<'_>, deaths: &[Object<'_>], record: &mut Message) {
    // Up to RabbitMQ 3, the DLQ counts deliveries from 0. Since version 4, it continues the source queue's count.
    let is_dead = headers.has("x-death");
    let meaning = if is_dead { Meaning::DeliveriesWithLooks } else { Meaning::Deliveries };
    let deliveries = record.count(headers, "x-delivery-count", meaning);
    record.count(headers, "x-acquired-count", meaning);
    for death in deaths {
        let part = |name: &str| death.value(name).unwrap_or_default();
        let Some(scalar) = death.scalar("count") else { continue };
        let mut pair = part("queue").into_owned();
        pair.push('/');
        pair.push_str(&part("reason"));
        let count = record.count_of(&scalar, Meaning::DeathsAtLeast, Some(pair));
        if let Some(count) = count.filter(|count| *count > 1 && part("reason") == "rejected") {
            record.sign(Sign::RejectedMoreThanOnce, scalar.path, count.to_string());
        }
    }
    // If both queues have the same delivery limit, the carried-over count exceeds it, so the next requeue deletes the message.
    let at_a_limit = deaths.first().and_then(|it| it.value("reason")).as_deref() == Some("delivery_limit");
    let least = if at_a_limit { 1 } else { DEFAULT_DELIVERY_LIMIT };
    if is_dead && deliveries.is_some_and(|count| count >= least) {
        record.warn(WarningCode::NextLookMayDelete, headers.path_of("x-delivery-count"));
    }
}

/// Reads the headers that Spring's `RepublishMessageRecoverer` adds.
fn republished(headers: &Object<'_>, record: &mut Message) {
    let message = headers.found("x-exception-message");
    if message.is_some() || headers.has("x-exception-stacktrace") {
        record.put_aside = Some(headers.path_of("x-exception-message"));
        record.failure.message = message;
        record.failure.stack = headers.found("x-exception-stacktrace");
        record.failure.told_by = Some(Teller::Consumer);
        record.origin(Part::Exchange, headers.found_even_empty("x-original-exchange"));
        record.origin(Part::RoutingKey, headers.found("x-original-routingKey"));
        // The default exchange routes to the queue that the key names.
        if headers.scalar("x-original-exchange").is_some_and(|it| it.value.is_empty()) {
            record.origin(Part::Queue, headers.found("x-original-routingKey"));
        }
    }
}

fn rebus(headers: &Object<'_>, record: &mut Message) {
    if !headers.members().any(|(name, _)| name.starts_with("rbs2-")) {
        return;
    }
    record.variant = Variant::Rebus;
    record.operation(headers.found("rbs2-msg-id"), FoundIn::Header, None);
    record.operation(headers.found("rbs2-corr-id"), FoundIn::Header, Some(Doubt::MayBeShared));
    record.schema(headers.found("rbs2-msg-type"), FoundIn::Header);
    record.clocks.created =
        record.time(headers, "rbs2-senttime", Some(Unit::Rfc3339), Some(Trap::SetByTheProducer));
    record.count(headers, "rbs2-delivery-count", Meaning::Deliveries);
    record.count(headers, "rbs2-defer-count", Meaning::DelayedRetries);
    record.origin(Part::Queue, headers.found("rbs2-source-queue"));
    if let Some(details) = headers.found("rbs2-error-details") {
        record.put_aside = Some(details.path.clone());
        record.failure.message = Some(details);
        record.failure.told_by = Some(Teller::Consumer);
    }
}

/// Unwraps an `EasyNetQ` error report, which contains the original message and its properties. The outer properties describe
/// only the report, so they are discarded.
fn easynetq(record: &mut Message) {
    let Some(text) = record.body().and_then(Body::text) else { return };
    // A cheap check that avoids parsing most bodies.
    if !text.contains("\"BasicProperties\"") {
        return;
    }
    let text = text.to_owned();
    let Some(report) = Object::of(&text, "payload") else { return };
    let Some(message) = report.get("Message").filter(|_| report.has("Exception") && report.has("RoutingKey"))
    else {
        return;
    };
    record.variant = Variant::EasyNetQ;
    let layers = [Layer::JsonString, Layer::HeadersEnvelope];
    let mut body =
        Body::string_or(message, Loss::ParsedByTheTool).with_layers(&layers).at(report.path_of("Message"));
    if body.text().is_some_and(|text| text.contains('\u{fffd}')) {
        body.lose(Loss::ShownAsText);
    }
    record.operations.clear();
    record.schemas.clear();
    record.source.retain(|origin| origin.part == Part::DeadLetterPlace);
    record.clocks.created = None;
    record.along = None;
    record.put_aside = Some(report.path_of("Exception"));
    record.failure.condition = None;
    record.failure.message = report.found("Exception");
    record.failure.told_by = Some(Teller::Consumer);
    record.clocks.last_attempt = record.time(&report, "DateTime", None, Some(Trap::FailureTime));
    record.origin(Part::Queue, report.found("Queue"));
    record.origin(Part::Exchange, report.found_even_empty("Exchange"));
    record.origin(Part::RoutingKey, report.found("RoutingKey"));
    if let Some(properties) = report.object("BasicProperties") {
        body = body.typed(properties.found("ContentType").map(|it| it.value));
        if properties.value("Timestamp").is_some_and(|it| it != "0") {
            let unit = Some(Unit::EpochSeconds);
            record.clocks.created = record.time(&properties, "Timestamp", unit, Some(Trap::SetByTheProducer));
        }
        record.operation(properties.found("MessageId"), FoundIn::Header, None);
        record.operation(properties.found("CorrelationId"), FoundIn::Header, Some(Doubt::MayBeShared));
        record.schema(properties.found("Type"), FoundIn::Header);
    }
    record.body = crate::read::message::Content::Body(body);
}

/// The redrive command. It publishes only to the queue that failed, because the original exchange may also route to consumers that
/// succeeded. The body is sent as base64, because command substitution drops trailing newlines. The JSON is built without `jq`,
/// which rounds large numbers in headers.
fn resend(record: &Message, file: &str) -> Result<Resend, NoCommand> {
    let queue = part(record, Part::Queue).ok_or(NoCommand::NameMissing)?;
    if record.failure.condition.as_ref().is_some_and(|reason| reason.value == "expired") {
        return Err(NoCommand::ConsumerUnknown);
    }
    let along = record.along.as_deref().ok_or(NoCommand::HeadersNotCarried)?;
    if record.source_queue() != Some(queue) {
        return Err(NoCommand::NameMissing);
    }
    // The default exchange needs the queue's name as the routing key. A dead-letter route that is bound by another key would drop
    // the message when it fails again.
    if part(record, Part::RoutingKey).map_or(record.failure.condition.is_some(), |key| key != queue) {
        return Err(NoCommand::HeadersNotCarried);
    }
    let mut message = "{\"properties\":{\"delivery_mode\":2".to_owned();
    message.push_str(along);
    message.push_str("},\"routing_key\":");
    write_string(queue, &mut message);
    message.push_str(",\"payload_encoding\":\"base64\",\"payload\":\"");
    let names = quoted(queue).and(quoted(&message)).zip(quoted(file));
    let (message, file) = names.ok_or(NoCommand::UnsafeName)?;
    // The file is read first, or a missing one would publish an empty body. An unrouted message is HTTP 200, and without `-s`
    // jq 1.6 exits 0 on the empty output of a failed request.
    let command = format!(
        "payload=$(base64 < {file}) &&\n{{ printf %s {message}\n  printf %s \"$payload\" | tr -d '\\n'\n  printf %s '\"}}'; }} |\n  curl -fsS -u \"$RABBITMQ_USER\" -H 'content-type: application/json' --data-binary @- \"$MANAGEMENT_URL/api/exchanges/$(printf %s \"$VHOST\" | sed 's|/|%2F|g')/amq.default/publish\" |\n  jq -es '.[0].routed == true'"
    );
    let is_in_danger = record.warnings.iter().any(|it| it.code == WarningCode::NextLookMayDelete);
    let copy = if is_in_danger { Caveat::NextLookMayDelete } else { Caveat::CopyNotMove };
    let caveats = [Caveat::HeadersAsShown, copy, Caveat::OrderIsLost, Caveat::CountOfTries];
    Ok(Resend::shell(command, &caveats))
}
