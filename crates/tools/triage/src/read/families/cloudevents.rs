//! A CloudEvent in structured JSON.

use super::{Again, Family, content};
use crate::read::body::{Body, Loss};
use crate::read::envelope::Envelope;
use crate::read::json::Object;
use crate::read::message::Content;
use crate::read::recognize::{DetectionReason, Item};
use crate::read::time::{Trap, Unit};
use crate::{Absence, Doubt, FoundIn, Message, Part, Place, System, Variant};

pub(super) const FAMILY: Family = Family {
    system: System::CloudEvents,
    name: "CloudEvents",
    recognizes,
    read,
    again: Again::NoTool,
    pieces: None,
};

pub(super) const ENVELOPE: Envelope = Envelope {
    marks: &["specversion", "id"],
    payload: "data",
    added: &["id", "time", "expirytime", "traceid", "traceparent", "tracestate"],
};

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    item.has_all(&["specversion"]).then(|| DetectionReason::fields("specversion"))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let object = item.json()?;
    if !(object.has("id") && object.has("source")) {
        return None;
    }
    let mut record = Message::new(place, System::CloudEvents, Variant::Plain);
    event(object, &mut record);
    Some(record)
}

/// Reads an event's data and attributes into `record`.
pub(super) fn event(object: &Object<'_>, record: &mut Message) {
    record.body = data(object);
    // Events are duplicates only if both `source` and `id` match.
    record.operation(object.found("id"), FoundIn::Header, Some(Doubt::UniqueWithinTheSource));
    record.broker_id = object.found("id");
    record.origin(Part::Endpoint, object.found("source"));
    record.clocks.created = record.time(object, "time", Some(Unit::Rfc3339), Some(Trap::SetByTheProducer));
    record.expires_at = record.time(object, "expirytime", Some(Unit::Rfc3339), None);
    record.schema(object.found("dataschema"), FoundIn::Header);
    record.schema(object.found("type"), FoundIn::Header);
    record.trace_id = object.found("traceparent");
    record.ordering_key = object.found("partitionkey");
}

fn data(object: &Object<'_>) -> Content {
    let content_type = object.found("datacontenttype").map(|it| it.value);
    if let Some(node) = object.get("data_base64") {
        return content(
            Body::base64(node).map(|body| body.at(object.path_of("data_base64")).typed(content_type)),
        );
    }
    let Some(node) = object.raw("data") else { return Content::Absent(Absence::NotInTheExport) };
    let is_json = content_type.as_deref().is_none_or(|it| it.contains("json"));
    // For a non-JSON media type, a string is the exact data. JSON data is embedded as a value and may have been reformatted.
    let body = if node.is_string() && !is_json {
        Body::string_or(node, Loss::PastedSpan)
    } else {
        Body::span(node, Loss::PastedSpan)
    };
    Content::Body(body.at(object.path_of("data")).typed(content_type))
}
