//! A row of the table `messenger_messages` of Symfony Messenger.

use super::{Again, Family, read_json_column};
use crate::decide::resend::{quoted, row_id};
use crate::read::body::{Body, Loss};
use crate::read::json::{Node, Object};
use crate::read::message::Content;
use crate::read::recognize::{DetectionReason, Item};
use crate::{
    Console, Doubt, FoundIn, Meaning, Message, NoCommand, Part, Place, Sign, System, Teller, Variant,
    WarningCode,
};

pub(super) const FAMILY: Family = Family {
    system: System::Symfony,
    name: "Symfony Messenger",
    recognizes,
    read,
    again: Again::Job(retry_command),
    pieces: None,
};

/// The name of the failure queue in Symfony's default configuration.
const FAILED: &str = "failed";

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    let names = ["body", "headers", "queue_name", "available_at"];
    item.has_all(&names).then(|| DetectionReason::fields("available_at"))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let object = item.json()?;
    let mut record = Message::new(place, System::Symfony, Variant::Plain);
    record.body = Content::Body(Body::string_or(object.get("body")?, Loss::ParsedByTheTool).at("body"));
    record.broker_id = object.found("id");
    record.operation(object.found("id"), FoundIn::Broker, Some(Doubt::ChangesOnRedrive));
    record.put_aside = object.found("queue_name").filter(|it| it.value == FAILED).map(|it| it.path);
    read_json_column(object, "headers", &mut |headers| {
        record.schema(headers.found("type"), FoundIn::Header);
        for (name, node) in headers.members() {
            let path = headers.path_of(name);
            stamp(name, node, &path, &mut record);
        }
    });
    // Moving a message to the failure queue inserts a new row, so `created_at` is then the dead-letter time.
    let created = record.time(object, "created_at", None, None);
    if record.put_aside.is_some() {
        record.clocks.dead_lettered = created;
        record.origin(Part::DeadLetterPlace, object.found("queue_name"));
    } else {
        // Each retry also inserts a new row, so this is the creation time only before any retry.
        record.clocks.created = created.filter(|_| record.attempts.is_empty());
        record.origin(Part::Queue, object.found("queue_name"));
    }
    if record.failure.message.is_none() {
        // With the native PHP serializer, the error is inside the body, which is not parsed.
        record.warn(WarningCode::ReasonMissing, "headers");
    }
    Some(record)
}

/// Reads an `X-Message-Stamp-…` header: a JSON array of the stamps of one class, newest last.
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

/// Reads the redelivery stamps. Each retry appends one with its number, and the move to the failure transport appends one with 0.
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

/// The command that retries the message in the command's own process. It names the transport, since IDs are unique per transport.
///
/// A transport is named after its queue by convention. For an unknown name, the command fails and lists the valid ones.
fn retry_command(record: &Message, id: &str) -> Result<(Console, String), NoCommand> {
    let queue = record.source.iter().find(|it| it.path == "queue_name").ok_or(NoCommand::NameMissing)?;
    let transport = quoted(&queue.value).ok_or(NoCommand::UnsafeName)?;
    let id = row_id(id)?;
    Ok((
        Console::Shell,
        format!("php bin/console messenger:failed:retry {id} --force --transport={transport}"),
    ))
}
