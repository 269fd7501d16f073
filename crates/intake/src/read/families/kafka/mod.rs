//! A Kafka record as a console, a command line or a REST proxy shows it, put aside by Connect, Spring, Quarkus, Streams, a share group or a program.

use super::{Again, Family};
use crate::read::inside::look_at_header;
use crate::read::message::Content;
use crate::read::recognize::{DetectionReason, Item};
use crate::{
    Absence, Doubt, Found, FoundIn, Message, Nature, NoCommand, Part, Place, System, Time, Trap, VariantId,
    WarningCode,
};
use export::Tool;
use header::{Header, is_dead_letter, variant};

mod export;
mod line;
mod header;
mod failure;
mod refusal;
mod resend;

pub(crate) use export::is_record;
pub(crate) use line::records;
pub(crate) use refusal::unsupported_output;

pub(super) const FAMILY: Family = Family {
    system: System::KAFKA,
    name: "Apache Kafka",
    recognizes,
    read,
    again: Again::Bytes { command: resend::resend, takes_along: &[""] },
    pieces: None,
};

/// What an export shows of a record, before anybody asks what put it aside.
struct Shown<'a> {
    headers: Headers<'a>,
    key: Key,
    stamp: Option<Stamp>,
}

/// The headers, or that the export does not show them.
enum Headers<'a> {
    All(Vec<Header<'a>>),
    /// In a line of text, where the value of an unknown header cannot be told from the header behind it.
    InText(Vec<Header<'a>>),
    NotShown,
}

/// The key, and whether a command can send it.
enum Key {
    None,
    Text(Found),
    /// Its bytes are known and no text.
    Bytes(Option<Found>),
    /// The tool shows something else than its bytes.
    Lost(Option<Found>),
}

/// The record's own time, and who set it.
struct Stamp {
    time: Time,
    is_of_the_producer: bool,
}

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    let object = match item {
        Item::Text(text) => return line::start(text.trim_start()).map(DetectionReason::line),
        Item::Json(object, _) => object,
    };
    let (tool, mark) = Tool::of(object)?;
    let headers = header::headers(tool, object).unwrap_or_default();
    let telling = headers.into_iter().find(|header| variant(&header.name) != VariantId::PLAIN);
    Some(telling.map_or_else(
        || DetectionReason::fields(mark),
        |header| DetectionReason::header(header.name.into_owned()),
    ))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let mut record = Message::new(place, System::KAFKA, VariantId::PLAIN);
    let Shown { headers, key, stamp } = match item {
        Item::Text(text) => line::read(text, &mut record)?,
        Item::Json(object, _) => export::read(object, &mut record)?,
    };
    let (mut obstacle, key) = match key {
        Key::None => (None, None),
        Key::Text(key) => (None, Some(key)),
        Key::Bytes(key) => (Some(NoCommand::KeyIsNoText), key),
        Key::Lost(key) => (Some(NoCommand::KeyLost), key),
    };
    record.ordering_key = key;
    let (headers, are_apart) = match headers {
        Headers::All(headers) => (headers, true),
        Headers::InText(headers) => (headers, false),
        Headers::NotShown => (Vec::new(), false),
    };
    let telling = headers.iter().map(|header| variant(&header.name)).find(|it| *it != VariantId::PLAIN);
    record.variant = telling.unwrap_or(VariantId::PLAIN);
    failure::read(&headers, &mut record);
    if record.variant == VariantId::SHARE_GROUP && obstacle.is_none() && record.ordering_key.is_none() {
        look_for_a_pointer(&mut record);
    }
    stamp_with(stamp, &mut record);
    // Retry topics have the same headers as the one for dead letters, and those of their own.
    let is_retried = headers
        .iter()
        .any(|header| ["retry_topic-", "delayed-retry-"].iter().any(|it| header.name.starts_with(it)));
    let failed = record.failure.class.as_ref().or(record.failure.message.as_ref());
    record.put_aside = failed.filter(|_| !is_retried).map(|found| found.path.clone());
    if record.variant == VariantId::PLAIN {
        record.warn(WarningCode::REASON_MISSING, "headers");
        record.warn(WarningCode::SOURCE_MISSING, "headers");
    }
    // A share group copies the key and the value at most.
    let mut along = (are_apart && record.variant != VariantId::SHARE_GROUP).then(String::new);
    for header in headers.into_iter().filter(|header| !is_dead_letter(&header.name)) {
        if let Some(text) = header.text() {
            let found = Found { value: text.to_owned(), path: header.path.clone() };
            look_at_header(&mut record, &header.name, found);
        }
        match (&mut along, header.option()) {
            (Some(along), Some(option)) => along.push_str(&option),
            _ => obstacle = obstacle.or(Some(NoCommand::HeaderLost)),
        }
    }
    record.along = along;
    record.no_command = resend::obstacle(&record).or(obstacle);
    // Some topics are keyed by the operation, most by what keeps its order.
    record.operation(record.ordering_key.clone(), FoundIn::Header, Some(Doubt::MayBeShared));
    Some(record)
}

/// A share group writes neither key nor value by default: what looks like a deletion then says only where the record lies.
fn look_for_a_pointer(record: &mut Message) {
    let is_null = match &record.body {
        Content::Absent(_) => true,
        Content::Body(body) => !body.is_exact && body.bytes == b"null",
    };
    if is_null {
        record.nature = Nature::Pointer;
        record.body = Content::Absent(Absence::PointerOnly);
        record.warn(WarningCode::POINTER_ONLY, "headers");
    }
}

/// Connect and Streams hand the time of the original on; the others write the record with a time of its own.
fn stamp_with(stamp: Option<Stamp>, record: &mut Message) {
    let Some(Stamp { mut time, is_of_the_producer }) = stamp else { return };
    // Whoever set it: the topic's retention counts from there.
    record.kept_since = Some(time.clone());
    if is_of_the_producer && matches!(record.variant, VariantId::CONNECT | VariantId::STREAMS) {
        record.clocks.created = Some(time);
    } else {
        time.trap.get_or_insert(Trap::WrittenToTheDeadLetterTopic);
        record.clocks.dead_lettered = Some(time);
    }
}

/// The part of the record's origin, where a header tells it.
fn part(record: &Message, part: Part) -> Option<(&str, &str)> {
    let origin = record.source.iter().find(|origin| origin.part == part)?;
    Some((&origin.value, &origin.path))
}
