//! A row of the table `messenger_messages` of Symfony Messenger.

use super::{Again, Family, look_in_column};
use crate::decide::resend::{quoted, row_id};
use crate::read::body::{Body, Loss};
use crate::read::json::{Node, Object};
use crate::read::message::Content;
use crate::read::recognize::{DetectionReason, Item};
use crate::{
    Console, Doubt, FoundIn, Meaning, Message, NoCommand, Part, Place, Sign, System, Teller, VariantId,
    WarningCode,
};

pub(super) const FAMILY: Family = Family {
    system: System::SYMFONY,
    name: "Symfony Messenger",
    recognizes,
    read,
    again: Again::Job(again),
    pieces: None,
};

/// The queue of failed messages that Symfony's own settings name.
const FAILED: &str = "failed";

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    let names = ["body", "headers", "queue_name", "available_at"];
    item.has_all(&names).then(|| DetectionReason::fields("available_at"))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let object = item.json()?;
    let mut record = Message::new(place, System::SYMFONY, VariantId::PLAIN);
    record.body = Content::Body(Body::string_or(object.get("body")?, Loss::ParsedByTheTool).at("body"));
    record.broker_id = object.found("id");
    record.operation(object.found("id"), FoundIn::Broker, Some(Doubt::ChangesOnRedrive));
    record.put_aside = object.found("queue_name").filter(|it| it.value == FAILED).map(|it| it.path);
    look_in_column(object, "headers", &mut |headers| {
        record.schema(headers.found("type"), FoundIn::Header);
        for (name, node) in headers.members() {
            let path = headers.path_of(name);
            stamp(name, node, &path, &mut record);
        }
    });
    // The move to the queue of failed messages is a new row.
    let created = record.time(object, "created_at", None, None);
    if record.put_aside.is_some() {
        record.clocks.dead_lettered = created;
        record.origin(Part::DeadLetterPlace, object.found("queue_name"));
    } else {
        // So is each retry.
        record.clocks.created = created.filter(|_| record.attempts.is_empty());
        record.origin(Part::Queue, object.found("queue_name"));
    }
    if record.failure.message.is_none() {
        // The other way of writing a message keeps it in the body, as PHP writes objects.
        record.warn(WarningCode::REASON_MISSING, "headers");
    }
    Some(record)
}

/// A header `X-Message-Stamp-…` has a list of stamps of one class as JSON; the last is the newest.
fn stamp(name: &str, node: Node<'_>, path: &str, record: &mut Message) {
    let Some(text) = node.text().map(|text| text.value) else { return };
    let last = || -> Option<Object<'_>> { Node::of(&text)?.items()?.last()?.object(path) };
    match name.rsplit('\\').next() {
        Some("ErrorDetailsStamp") => {
            let Some(error) = last() else { return };
            record.failure.class = error.found("exceptionClass");
            record.failure.message = error.found("exceptionMessage");
            record.failure.told_by = Some(Teller::Consumer);
        }
        Some("SentToFailureTransportStamp") => {
            let Some(sent) = last() else { return };
            record.put_aside = Some(path.to_owned());
            record.origin(Part::Queue, sent.found("originalReceiverName"));
        }
        Some("RedeliveryStamp") => redeliveries(&text, path, record),
        _ => {}
    }
}

/// Each retry appends a stamp with its number, and the move to the failure transport appends one with 0.
fn redeliveries(json: &str, path: &str, record: &mut Message) {
    let nodes = Node::of(json).and_then(Node::items).unwrap_or_default();
    let stamps = || nodes.iter().filter_map(|node| node.object(path));
    let number = |stamp: &Object<'_>| stamp.value("retryCount")?.parse::<u64>().ok();
    if let Some(highest) = stamps().max_by_key(number) {
        record.count(&highest, "retryCount", Meaning::Retries);
    }
    for stamp in stamps() {
        record.clocks.last_attempt = record.time(&stamp, "redeliveredAt", None, None);
    }
    // A stamp after the move shows a retry from the failure transport.
    let after_move = stamps().skip_while(|stamp| number(stamp) != Some(0)).nth(1);
    if let Some(count) = after_move.and_then(|stamp| stamp.found("retryCount")) {
        record.sign(Sign::Replay, count.path, count.value);
    }
}

/// Handles the message in the command itself. In another failure transport, the same ID can be another message.
///
/// A transport is named after its queue by convention. For an unknown name, the command fails and lists the valid ones.
fn again(record: &Message, id: &str) -> Result<(Console, String), NoCommand> {
    let queue = record.source.iter().find(|it| it.path == "queue_name").ok_or(NoCommand::NameMissing)?;
    let transport = quoted(&queue.value).ok_or(NoCommand::UnsafeName)?;
    let id = row_id(id)?;
    Ok((
        Console::Shell,
        format!("php bin/console messenger:failed:retry {id} --force --transport={transport}"),
    ))
}
