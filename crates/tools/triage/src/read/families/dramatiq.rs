//! Parses Dramatiq messages. The whole JSON object is the body that the broker stores.

use super::{Again, Family};
use crate::read::body::{Body, Loss};
use crate::read::envelope::Envelope;
use crate::read::json::Object;
use crate::read::message::{Content, LARGEST};
use crate::read::recognize::{DetectionReason, Item};
use crate::read::time::{Time, Unit};
use crate::{Doubt, Found, FoundIn, Meaning, Message, Part, Place, System, Teller, Variant};

pub(super) const FAMILY: Family = Family {
    system: System::Dramatiq,
    name: "Dramatiq",
    recognizes,
    read,
    again: Again::NoTool,
    pieces: None,
};

pub(super) const ENVELOPE: Envelope = Envelope {
    marks: &["actor_name", "message_id"],
    payload: "kwargs",
    added: &["message_id", "message_timestamp", "options"],
};

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    item.has_all(&["actor_name", "message_id", "message_timestamp"])
        .then(|| DetectionReason::fields("actor_name"))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let object = item.json()?;
    let mut record = Message::new(place, System::Dramatiq, Variant::Plain);
    object.get("actor_name")?;
    record.body = Content::Body(Body::span(object.node(), Loss::PastedSpan).at("body"));
    record.broker_id = object.found("message_id");
    record.operation(object.found("message_id"), FoundIn::Header, Some(Doubt::NamesOneJob));
    record.schema(object.found("actor_name"), FoundIn::Header);
    record.clocks.created = record.time(object, "message_timestamp", Some(Unit::EpochMilliseconds), None);
    record.origin(Part::Queue, object.found("queue_name"));
    record.origin(Part::Worker, object.found("actor_name"));
    let Some(options) = object.object("options") else { return Some(record) };
    record.expires_at = record.clocks.created.as_ref().and_then(|created| expiry(created, &options));
    record.count(&options, "retries", Meaning::Retries);
    record.count(&options, "max_retries", Meaning::Limit);
    if let Some(stack) = options.found("traceback") {
        // The last line of a Python traceback is the error message.
        let last = stack.value.trim_end().lines().next_back().unwrap_or_default().to_owned();
        record.failure.message = Some(Found { value: last, path: stack.path.clone() });
        record.failure.stack = Some(stack);
        record.failure.told_by = Some(Teller::Consumer);
    }
    Some(record)
}

/// When the `AgeLimit` middleware starts to skip the message. A `max_age` of zero sets no limit.
fn expiry(created: &Time, options: &Object<'_>) -> Option<Time> {
    let max_age = options.found("max_age")?;
    let millis = max_age.value.split('.').next()?.parse::<i64>().ok().filter(|millis| *millis > 0)?;
    let micros_since_epoch = created.micros_since_epoch.checked_add(millis.checked_mul(1000)?)?;
    (micros_since_epoch.unsigned_abs() <= LARGEST).then_some(Time {
        micros_since_epoch,
        source: max_age.path,
        ..*created
    })
}
