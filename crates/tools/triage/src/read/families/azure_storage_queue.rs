//! Parses Azure Storage queue messages. The service has no built-in DLQ: applications move failed messages to another queue.

use super::{Again, Family};
use crate::read::body::{Body, Loss};
use crate::read::json::Object;
use crate::read::message::Content;
use crate::read::recognize::{DetectionReason, Item};
use crate::read::time::Trap;
use crate::{Doubt, FoundIn, Meaning, Message, Place, System, Variant, WarningCode};

pub(super) const FAMILY: Family = Family {
    system: System::AzureStorageQueue,
    name: "Azure Storage queue",
    recognizes,
    read,
    again: Again::NoTool,
    pieces: None,
};

/// Each of these four lists has the names of one field in the JavaScript, .NET and Python SDKs and the CLI.
const TEXTS: [&str; 2] = ["messageText", "content"];
const INSERTED: [&str; 4] = ["insertedOn", "inserted_on", "insertionTime", "insertion_time"];
const EXPIRES: [&str; 4] = ["expiresOn", "expires_on", "expirationTime", "expiration_time"];
const COUNTS: [&str; 2] = ["dequeueCount", "dequeue_count"];

fn first<'n>(object: &Object<'_>, names: &[&'n str]) -> Option<&'n str> {
    names.iter().copied().find(|name| object.has_in_any_case(name))
}

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    let object = item.json()?;
    let has = |names: &[&str]| first(object, names).is_some();
    let is_message = has(&COUNTS) && has(&INSERTED) && has(&TEXTS);
    is_message.then(|| DetectionReason::fields(first(object, &COUNTS).unwrap_or_default()))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let object = &item.json()?.clone().ignoring_case();
    let text = first(object, &TEXTS)?;
    let mut record = Message::new(place, System::AzureStorageQueue, Variant::Plain);
    let body = Body::string_or(object.get(text)?, Loss::ParsedByTheTool);
    record.body = Content::Body(body.at(object.path_of(text)));
    record.broker_id = object.found("messageId").or_else(|| object.found("id"));
    record.operation(record.broker_id.clone(), FoundIn::Broker, Some(Doubt::ChangesOnRedrive));
    // The application re-sent the message to move it here, so this is the dead-letter time. The message may be older.
    if let Some(inserted) = first(object, &INSERTED) {
        record.clocks.dead_lettered = record.time(object, inserted, None, Some(Trap::PublishedAgain));
    }
    if let Some(expires) = first(object, &EXPIRES) {
        record.clocks.broker_deletes = record.time(object, expires, None, None);
    }
    if let Some(count) = first(object, &COUNTS) {
        record.count(object, count, Meaning::DeliveriesByTheDeadLetterQueue);
    }
    record.warn(WarningCode::ReasonMissing, "");
    Some(record)
}
