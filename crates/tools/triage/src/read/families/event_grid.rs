//! Parses the undeliverable events that Azure Event Grid writes to blob storage.

use super::{Again, Family, cloudevents};
use crate::read::body::{Body, Loss};
use crate::read::json::Object;
use crate::read::message::Content;
use crate::read::recognize::{DetectionReason, Item};
use crate::read::time::{Trap, Unit};
use crate::{Doubt, FoundIn, Meaning, Message, Part, Place, System, Teller, Variant, WarningCode};

pub(super) const FAMILY: Family = Family {
    system: System::EventGrid,
    name: "Azure Event Grid",
    recognizes,
    read,
    again: Again::NoTool,
    pieces: None,
};

/// The names of the delivery fields in one event schema.
struct Names {
    reason: &'static str,
    attempts: &'static str,
    outcome: &'static str,
    attempted: &'static str,
    published: &'static str,
}

/// Event Grid's own schema.
const OWN: Names = Names {
    reason: "deadLetterReason",
    attempts: "deliveryAttempts",
    outcome: "lastDeliveryOutcome",
    attempted: "lastDeliveryAttemptTime",
    published: "publishTime",
};

/// The CloudEvents schema, whose attribute names are lowercase.
const CLOUD_EVENT: Names = Names {
    reason: "deadletterreason",
    attempts: "deliveryattempts",
    outcome: "lastdeliveryoutcome",
    attempted: "lastdeliveryattempttime",
    published: "publishtime",
};

/// An Event Grid namespace, which puts the delivery fields in `deadLetterProperties`, next to the event.
const NAMESPACE: Names = Names {
    outcome: "deliveryresult",
    attempted: "deliveryattemptutc",
    published: "publishutc",
    ..CLOUD_EVENT
};

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    let is_of = |names: &&Names| item.has_all(&[names.outcome, names.attempts]);
    if let Some(names) = [&OWN, &CLOUD_EVENT].into_iter().find(is_of) {
        return Some(DetectionReason::fields(names.outcome));
    }
    let properties = item.json()?.object("deadLetterProperties")?;
    properties.has(NAMESPACE.reason).then(|| DetectionReason::fields("deadLetterProperties"))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let object = item.json()?;
    let mut record = Message::new(place, System::EventGrid, Variant::Plain);
    if object.has(OWN.attempts) {
        event(object, &mut record);
        delivery(object, &OWN, &mut record);
    } else if object.has(CLOUD_EVENT.attempts) {
        cloudevents::event(object, &mut record);
        delivery(object, &CLOUD_EVENT, &mut record);
    } else {
        cloudevents::event(&object.object("event")?, &mut record);
        delivery(&object.object("deadLetterProperties")?, &NAMESPACE, &mut record);
    }
    Some(record)
}

fn event(object: &Object<'_>, record: &mut Message) {
    if let Some(node) = object.get("data") {
        record.body = Content::Body(Body::span(node, Loss::ParsedByTheTool).at("data"));
    }
    record.broker_id = object.found("id");
    record.operation(object.found("id"), FoundIn::Header, Some(Doubt::UniqueWithinTheSource));
    record.schema(object.found("eventType"), FoundIn::Header);
    record.clocks.created =
        record.time(object, "eventTime", Some(Unit::Rfc3339), Some(Trap::SetByTheProducer));
    record.origin(Part::Topic, object.found("topic"));
}

fn delivery(object: &Object<'_>, names: &Names, record: &mut Message) {
    let unit = Some(Unit::Rfc3339);
    if record.clocks.created.is_none() {
        record.clocks.created = record.time(object, names.published, unit, Some(Trap::AcceptedByTheBroker));
    }
    record.clocks.last_attempt = record.time(object, names.attempted, unit, None);
    record.count(object, names.attempts, Meaning::Deliveries);
    record.failure.condition = object.found(names.reason);
    record.put_aside = record.failure.condition.as_ref().map(|found| found.path.clone());
    record.failure.class = object.found(names.outcome);
    record.failure.told_by = Some(Teller::Transport);
    // A consumer that timed out or did not acknowledge may still have processed the event.
    let is_open = |outcome: &str| outcome == "TimedOut" || outcome.contains("not acknowledged");
    if record.failure.class.as_ref().is_some_and(|it| is_open(&it.value)) {
        record.warn(WarningCode::ConsumerMayHaveRun, object.path_of(names.outcome));
    }
}
