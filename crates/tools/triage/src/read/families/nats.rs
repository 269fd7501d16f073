//! Parses NATS JetStream advisories about failed messages, and the stored messages that they point to.

use super::{Again, Family, content};
use crate::decide::resend::{Caveat, NoCommand, Resend, part, quoted, topic_to_name};
use crate::read::body::{Body, Layer, standard_base64};
use crate::read::inside::read_producer_header;
use crate::read::json::Object;
use crate::read::message::Content;
use crate::read::paste::Piece;
use crate::read::recognize::{DetectionReason, Item};
use crate::read::time::{Time, Trap, Unit};
use crate::{
    Absence, Doubt, Flaw, Found, FoundIn, Meaning, Message, Nature, Part, Place, System, Teller, Variant,
    WarningCode,
};

pub(super) const FAMILY: Family = Family {
    system: System::Nats,
    name: "NATS JetStream",
    recognizes,
    read,
    again: Again::Bytes { command: resend, takes_along: &["body", "subject", "message.subject"] },
    pieces: Some(subscription),
};

const TYPE: &str = "io.nats.jetstream.";

/// The suffixes of the advisory types that mean that delivery has stopped for good.
const TERMINAL_SUFFIXES: [&str; 2] = [".max_deliver", ".terminated"];

/// Headers that the server adds when a stream sources a message from another stream or republishes it.
const COPIED: [&str; 2] = ["Nats-Stream-Source", "Nats-Time-Stamp"];

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    let object = item.json()?;
    if object.value("type").is_some_and(|it| it.starts_with(TYPE)) {
        return Some(DetectionReason::value("type"));
    }
    let is_stored = item.has_all(&["subject", "seq", "time"]) && (object.has("data") || object.has("hdrs"));
    is_stored.then(|| DetectionReason::fields("seq"))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let object = item.json()?;
    if let Some(message) = object.object("message").filter(|message| message.has("seq")) {
        return Some(stored(&message, Message::new(place, System::Nats, Variant::StoredMessage)));
    }
    if object.has("seq") {
        return Some(stored(object, Message::new(place, System::Nats, Variant::StoredMessage)));
    }
    if !object.has("stream") {
        return None;
    }
    let mut record = Message::new(place, System::Nats, Variant::Advisory);
    record.nature = Nature::Pointer;
    record.body = Content::Absent(Absence::PointerOnly);
    record.broker_id = object.found("id");
    // Other advisory types are about a message that will be redelivered or was acknowledged.
    let is_terminal =
        object.value("type").is_none_or(|it| TERMINAL_SUFFIXES.iter().any(|end| it.ends_with(end)));
    let timestamp = record.time(object, "timestamp", Some(Unit::Rfc3339), None);
    record.clocks.dead_lettered = timestamp.filter(|_| is_terminal);
    record.count(object, "deliveries", Meaning::Deliveries);
    record.origin(Part::Stream, object.found("stream"));
    record.origin(Part::Group, object.found("consumer"));
    record.origin(Part::Offset, object.found("stream_seq"));
    record.failure.message = object.found("reason");
    record.failure.told_by = Some(Teller::Broker);
    record.failure.condition = object.found("type");
    if record.failure.message.is_none() {
        record.warn(WarningCode::ReasonMissing, "reason");
    }
    record.warn(WarningCode::PointerOnly, "stream_seq");
    record.warn(WarningCode::JoinByStreamAndSequence, "stream_seq");
    Some(record)
}

/// The advisories that `nats sub` printed, each after a `[#1] Received on "SUBJECT"` line and any headers.
fn subscription(text: &str) -> Option<Vec<Piece<'_>>> {
    let start = text.trim_start();
    if start.starts_with(['{', '[']) && !start.starts_with("[#") {
        return None;
    }
    let line_starts =
        text.match_indices("[#").map(|(at, _)| at).filter(|at| *at == 0 || text[..*at].ends_with('\n'));
    let mut bounds: Vec<_> = line_starts.collect();
    // Only a prompt and a banner may precede the first message.
    bounds.first().filter(|first| !text[..**first].contains('{'))?;
    bounds.push(text.len());
    let pieces = bounds.windows(2).map(|bound| {
        let block = text[bound[0]..bound[1]].trim_end().trim_end_matches("^C").trim_end();
        match block.find("\n{").filter(|at| block[*at..].contains(TYPE)) {
            Some(at) => Piece::of(&block[at + 1..], bound[0] + at + 1, None),
            None => Piece::of(block, bound[0], Some(Flaw::NotRecognized)),
        }
    });
    Some(pieces.collect::<Vec<_>>()).filter(|pieces| pieces.iter().any(|piece| piece.flaw.is_none()))
}

fn stored(message: &Object<'_>, mut record: Message) -> Message {
    // Go omits an empty `data` field.
    record.body = match message.get("data") {
        Some(node) => content(Body::base64(node).map(|body| body.at(message.path_of("data")))),
        None => Content::Body(Body::exact(Vec::new(), vec![Layer::Base64]).at(message.path_of("data"))),
    };
    record.clocks.created =
        record.time(message, "time", Some(Unit::Rfc3339), Some(Trap::AcceptedByTheBroker));
    record.origin(Part::Topic, message.found("subject"));
    record.origin(Part::Offset, message.found("seq"));
    record.broker_id = message.found("seq");
    record.warn(WarningCode::JoinByStreamAndSequence, message.path_of("seq"));
    record.warn(WarningCode::ReasonMissing, "");
    let path = message.path_of("hdrs");
    if let Some(block) = message.value("hdrs") {
        match standard_base64(&block).and_then(|bytes| String::from_utf8(bytes).ok()) {
            Some(block) => headers(&block, &path, &mut record),
            None => record.warn(WarningCode::HeaderNotReadable, path),
        }
    }
    record.operation(message.found("subject"), FoundIn::Header, Some(Doubt::MayBeShared));
    record
}

/// Parses the `Name: value` lines that follow the version line.
fn headers(block: &str, path: &str, record: &mut Message) {
    for line in block.lines().skip(1) {
        let Some((name, value)) = line.split_once(':') else { continue };
        let found = Found { value: value.trim().to_owned(), path: format!("{path}.{name}") };
        if COPIED.contains(&name) {
            // A copied message has the time of the copy, not of its creation.
            if let Some(time) = record.clocks.created.take() {
                record.clocks.dead_lettered = Some(Time { trap: Some(Trap::PublishedAgain), ..time });
            }
        } else if name == "Nats-Msg-Id" {
            record.operation(Some(found), FoundIn::Header, None);
        } else {
            read_producer_header(record, name, found);
        }
    }
}

/// The redrive command. `-J` waits for the stream's acknowledgment, and `--no-templates` stops the CLI from expanding `{{...}}`
/// in the body.
fn resend(record: &Message, file: &str) -> Result<Resend, NoCommand> {
    let subject = part(record, Part::Topic).ok_or(NoCommand::NameMissing)?;
    let file = quoted(file).ok_or(NoCommand::UnsafeName)?;
    let named = topic_to_name(subject, None)?;
    let command = format!("nats pub {named} -J --no-templates --force-stdin < {file}");
    let caveats = [
        Caveat::NewBrokerId,
        Caveat::EveryConsumerReceives,
        Caveat::ConsumerCanGoBack,
        Caveat::HeadersNotKept,
        Caveat::CopyNotMove,
    ];
    Ok(Resend { original_topic: Some(subject.to_owned()), ..Resend::shell(command, &caveats) })
}
