//! Parses Celery tasks: an envelope in Redis or SQS, a RabbitMQ message with task headers, or a task from the Flower monitor.

use super::{Again, Family, content, rabbitmq, read_producer_headers, sqs};
use crate::read::body::{Body, Layer, Loss, standard_base64};
use crate::read::json::{Node, Object};
use crate::read::message::Content;
use crate::read::recognize::{DetectionReason, Item};
use crate::read::time::{Trap, Unit};
use crate::{
    Absence, Doubt, FoundIn, Meaning, Message, Nature, Part, Place, System, Teller, Variant, WarningCode,
};
use std::borrow::Cow;

pub(super) const FAMILY: Family =
    Family { system: System::Celery, name: "Celery", recognizes, read, again: Again::NoTool, pieces: None };

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    if let Some(headers) = rabbitmq::as_message(item).and_then(rabbitmq::headers) {
        return is_task(&headers).then(|| DetectionReason::header("properties.headers.task"));
    }
    if let Some(carried) = item.carried() {
        let is_here = match (plain(&carried.text.value)?, &carried.object) {
            (Cow::Borrowed(_), object) => object.as_ref().is_some_and(is_envelope),
            (Cow::Owned(text), _) => is_envelope(&Object::of(&text, "Body")?),
        };
        return is_here.then(|| DetectionReason::fields("Body.headers"));
    }
    let object = item.json()?;
    if is_monitor_task(object) {
        return Some(DetectionReason::fields("uuid"));
    }
    let has_encoding = object.object("properties").is_some_and(|it| it.has("body_encoding"));
    if object.has("body") && has_encoding {
        return Some(DetectionReason::fields("properties.body_encoding"));
    }
    is_envelope(object).then(|| DetectionReason::header("headers.task"))
}

fn is_task(headers: &Object<'_>) -> bool {
    ["task", "id", "lang"].iter().all(|name| headers.has(name))
}

fn is_envelope(object: &Object<'_>) -> bool {
    object.has("body") && object.object("headers").is_some_and(|it| is_task(&it))
}

/// The envelope's JSON from an SQS body, which is base64 unless configured as plain text; `None` if it is neither.
fn plain(text: &str) -> Option<Cow<'_, str>> {
    if text.starts_with('{') {
        return Some(Cow::Borrowed(text));
    }
    // `{"` encodes to base64 that starts with `ey`.
    let bytes = text.starts_with("ey").then(|| standard_base64(text)).flatten()?;
    String::from_utf8(bytes).ok().map(Cow::Owned)
}

/// Whether `object` is a task from Flower's API, which has the arguments only as truncated text.
fn is_monitor_task(object: &Object<'_>) -> bool {
    ["uuid", "name", "state", "args", "kwargs"].iter().all(|name| object.has(name))
}

/// The tasks in a Flower response, which maps task IDs to tasks; `None` for other objects.
pub(crate) fn tasks_of<'a>(object: &Object<'a>) -> Option<Vec<Node<'a>>> {
    let (id, first) = object.members().next()?;
    let is_of_tasks = first
        .object("")
        .is_some_and(|task| is_monitor_task(&task) && task.value("uuid").as_deref() == Some(id));
    is_of_tasks.then(|| object.members().map(|(_, task)| task).collect())
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let object = item.json()?;
    if let Some(headers) = rabbitmq::as_message(item).and_then(rabbitmq::headers) {
        let mut record = Message::new(place, System::Celery, Variant::InRabbitmq);
        rabbitmq::read_common(object, &mut record)?;
        task(&headers, &mut record);
        return Some(record);
    }
    if sqs::as_message(item).is_some() {
        let wire = sqs::wire_body(item)?;
        let mut record = Message::new(place, System::Celery, Variant::InSqs);
        sqs::read_common(item, &wire, &mut record, Meaning::ReceivesAcrossQueues);
        sqs::read_origin(item, &mut record);
        let text = plain(wire.text()?)?;
        let layers: &[Layer] = if matches!(text, Cow::Owned(_)) {
            &[Layer::JsonString, Layer::Base64, Layer::HeadersEnvelope]
        } else {
            &[Layer::JsonString, Layer::HeadersEnvelope]
        };
        envelope(&Object::of(&text, "Body")?, &mut record, layers)?;
        record.envelope = Some(wire);
        return Some(record);
    }
    if is_monitor_task(object) {
        return Some(read_monitor_task(object, Message::new(place, System::Celery, Variant::Monitor)));
    }
    let mut record = Message::new(place, System::Celery, Variant::InRedis);
    envelope(object, &mut record, &[])?;
    Some(record)
}

fn envelope(object: &Object<'_>, record: &mut Message, layers: &[Layer]) -> Option<()> {
    let node = object.get("body")?;
    let properties = object.object("properties");
    let encoding = properties.as_ref().and_then(|it| it.value("body_encoding"));
    // Rely only on `body_encoding`: plain text can look like base64.
    let body = if encoding.as_deref() == Some("base64") {
        Body::base64(node)
    } else {
        Some(Body::string_or(node, Loss::ParsedByTheTool))
    };
    let content_type = object.found("content-type").map(|it| it.value);
    let path = object.path_of("body");
    record.body = content(body.map(|body| body.with_layers(layers).at(path).typed(content_type)));
    if let Some(properties) = &properties {
        record.broker_id = record.broker_id.take().or_else(|| properties.found("delivery_tag"));
        record.operation(properties.found("correlation_id"), FoundIn::Header, Some(Doubt::MayBeShared));
        if let Some(delivery) = properties.object("delivery_info") {
            record.origin(Part::Exchange, delivery.found_even_empty("exchange"));
            record.origin(Part::RoutingKey, delivery.found("routing_key"));
        }
    }
    if let Some(headers) = object.object("headers") {
        task(&headers, record);
    }
    Some(())
}

fn read_monitor_task(object: &Object<'_>, mut record: Message) -> Message {
    record.nature = Nature::Pointer;
    record.body = Content::Absent(Absence::PointerOnly);
    record.warn(WarningCode::PointerOnly, "args");
    record.broker_id = object.found("uuid");
    record.operation(object.found("uuid"), FoundIn::Header, Some(Doubt::NamesOneJob));
    record.schema(object.found("name"), FoundIn::Header);
    record.origin(Part::Worker, object.found("name"));
    record.origin(Part::RoutingKey, object.found("routing_key"));
    let unit = Some(Unit::EpochSeconds);
    record.clocks.created = record
        .time(object, "sent", unit, None)
        .or_else(|| record.time(object, "received", unit, Some(Trap::AcceptedByTheBroker)));
    record.clocks.last_attempt = record.time(object, "failed", unit, None);
    retries(object, &mut record);
    record.failure.message = object.found("exception");
    record.failure.stack = object.found("traceback");
    record.failure.told_by = record.failure.message.is_some().then_some(Teller::Consumer);
    record
}

/// Reads the retry count. Each retry is a new message, so the send time is the creation time only if the count is zero.
fn retries(object: &Object<'_>, record: &mut Message) {
    if record.count(object, "retries", Meaning::Retries) != Some(0) {
        record.clocks.created = None;
    }
}

fn task(headers: &Object<'_>, record: &mut Message) {
    read_producer_headers(record, headers);
    record.operation(headers.found("id"), FoundIn::Header, Some(Doubt::NamesOneJob));
    record.schema(headers.found("task"), FoundIn::Header);
    record.origin(Part::Worker, headers.found("task"));
    retries(headers, record);
    // RabbitMQ's management API can print null as "undefined".
    if headers.value("expires").as_deref() != Some("undefined") {
        record.expires_at = record.time(headers, "expires", None, None);
    }
    if record.failure.message.is_none() {
        record.warn(WarningCode::ReasonMissing, headers.path_of("task"));
    }
}
