//! A row of the table `river_job`.

use super::{Again, Family, interruption, read_producer_headers};
use crate::read::body::{Body, Loss};
use crate::read::json::Node;
use crate::read::message::Content;
use crate::read::recognize::{DetectionReason, Item};
use crate::{Doubt, FoundIn, Meaning, Message, Part, Place, System, Teller, Variant, WarningCode};

pub(super) const FAMILY: Family =
    Family { system: System::River, name: "River", recognizes, read, again: Again::NoTool, pieces: None };

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    item.has_all(&["kind", "max_attempts", "finalized_at"]).then(|| DetectionReason::fields("finalized_at"))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let object = item.json()?;
    let mut record = Message::new(place, System::River, Variant::Plain);
    record.body = Content::Body(Body::span(object.get("args")?, Loss::KeptAsData).at("args"));
    record.broker_id = object.found("id");
    record.operation(object.found("id"), FoundIn::Broker, Some(Doubt::NamesOneJob));
    record.clocks.created = record.time(object, "created_at", None, None);
    record.clocks.last_attempt = record.time(object, "attempted_at", None, None);
    record.clocks.dead_lettered = record.time(object, "finalized_at", None, None);
    // A completed job also has `finalized_at`, so check the state.
    record.require_state(object.found("state"), &["discarded"]);
    record.failure.condition = object.found("state").filter(|it| it.value == "cancelled");
    let death = record.clocks.dead_lettered.as_ref().filter(|_| object.found("state").is_some());
    record.put_aside = death.map(|time| time.source.clone());
    record.count(object, "attempt", Meaning::AttemptsMade);
    record.count(object, "max_attempts", Meaning::Limit);
    record.warn(WarningCode::CompareTheLimit, "max_attempts");
    record.origin(Part::Queue, object.found("queue"));
    record.schema(object.found("kind"), FoundIn::Header);
    record.origin(Part::Worker, object.found("kind"));
    if let Some(metadata) = object.object("metadata") {
        record.cancelled(metadata.found("cancel_attempted_at"));
        interruption::check_count(metadata.found("river:rescue_count"), &mut record);
        read_producer_headers(&mut record, &metadata);
    }
    let errors = object.get("errors").and_then(Node::items).unwrap_or_default();
    interruption::check_history(&errors, &mut record);
    let last = errors.len().checked_sub(1).and_then(|at| errors[at].object(format!("errors[{at}]")));
    if let Some(error) = last {
        record.failure.message = error.found("error");
        record.failure.stack = error.found("trace");
        record.failure.told_by = Some(Teller::Consumer);
    }
    Some(record)
}
