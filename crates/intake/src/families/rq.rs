//! The hash of an RQ job: its call is packed in bytes that are no text.

use super::{Again, Family};
use crate::body::{Body, Loss};
use crate::message::Content;
use crate::recognize::{DetectionReason, Item};
use crate::{FoundIn, Message, Part, Place, System, VariantId};

pub(super) const FAMILY: Family =
    Family { system: System::RQ, name: "RQ", recognizes, read, again: Again::NoTool, pieces: None };

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    item.has_all(&["data", "origin", "description", "enqueued_at"]).then(|| DetectionReason::fields("origin"))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let object = item.json()?;
    object.get("origin")?;
    let mut record = Message::new(place, System::RQ, VariantId::REDIS_HASH);
    let mut body = Body::string_or(object.get("data")?, Loss::ShownAsText).at("data");
    body.lose(Loss::ShownAsText);
    record.body = Content::Body(body);
    record.clocks.created = record.time(object, "created_at", None, None);
    record.clocks.last_attempt = record.time(object, "started_at", None, None);
    record.clocks.dead_lettered = record.time(object, "ended_at", None, None);
    record.require_state(object.found("status"), &["failed"]);
    record.put_aside = object.found("status").filter(|it| it.value == "failed").map(|it| it.path);
    record.origin(Part::Queue, object.found("origin"));
    record.schema(object.found("description"), FoundIn::Header);
    Some(record)
}
