//! Parses Kafka dead letters from Connect, Spring, Quarkus, Streams, share groups or applications, as various tools export them.

use super::{Again, Family};
use crate::read::inside::read_producer_header;
use crate::read::message::Content;
use crate::read::recognize::{DetectionReason, Item};
use crate::{
    Absence, Doubt, Found, FoundIn, Message, Nature, NoCommand, Part, Place, System, Time, Trap, Variant,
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
    system: System::Kafka,
    name: "Apache Kafka",
    recognizes,
    read,
    again: Again::Bytes { command: resend::resend, takes_along: &[""] },
    pieces: None,
};

/// A record's headers, key and timestamp as exported, before the dead-letter headers are interpreted.
struct ExportedRecord<'a> {
    headers: Headers<'a>,
    key: Key,
    stamp: Option<Stamp>,
}

/// A record's headers, if the export includes them.
enum Headers<'a> {
    All(Vec<Header<'a>>),
    /// Headers parsed from a text line, in which an unknown header cannot be separated from the previous header's value.
    InText(Vec<Header<'a>>),
    NotShown,
}

/// A record's key. The redrive command can send only a text key.
enum Key {
    None,
    Text(Found),
    /// A binary key.
    Bytes(Option<Found>),
    /// A key whose original bytes the export tool did not preserve.
    Lost(Option<Found>),
}

/// The record's timestamp, and whether the producer set it.
struct Stamp {
    time: Time,
    is_producer_time: bool,
}

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    let object = match item {
        Item::Text(text) => return line::start(text.trim_start()).map(DetectionReason::line),
        Item::Json(object, _) => object,
    };
    let (tool, mark) = Tool::of(object)?;
    let headers = header::headers(tool, object).unwrap_or_default();
    let identifying = headers.into_iter().find(|header| variant(&header.name) != Variant::Plain);
    Some(identifying.map_or_else(
        || DetectionReason::fields(mark),
        |header| DetectionReason::header(header.name.into_owned()),
    ))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let mut record = Message::new(place, System::Kafka, Variant::Plain);
    let ExportedRecord { headers, key, stamp } = match item {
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
    let (headers, are_unambiguous) = match headers {
        Headers::All(headers) => (headers, true),
        Headers::InText(headers) => (headers, false),
        Headers::NotShown => (Vec::new(), false),
    };
    let identifying = headers.iter().map(|header| variant(&header.name)).find(|it| *it != Variant::Plain);
    record.variant = identifying.unwrap_or(Variant::Plain);
    failure::read(&headers, &mut record);
    if record.variant == Variant::ShareGroup && obstacle.is_none() && record.ordering_key.is_none() {
        detect_pointer(&mut record);
    }
    apply_timestamp(stamp, &mut record);
    // Records in retry topics have the failure headers too, so exclude them by their retry headers.
    let is_retried = headers
        .iter()
        .any(|header| ["retry_topic-", "delayed-retry-"].iter().any(|it| header.name.starts_with(it)));
    let failed = record.failure.class.as_ref().or(record.failure.message.as_ref());
    record.put_aside = failed.filter(|_| !is_retried).map(|found| found.path.clone());
    if record.variant == Variant::Plain {
        record.warn(WarningCode::ReasonMissing, "headers");
        record.warn(WarningCode::SourceMissing, "headers");
    }
    // A share group copies at most the key and the value, so the original headers are unknown.
    let mut along = (are_unambiguous && record.variant != Variant::ShareGroup).then(String::new);
    for header in headers.into_iter().filter(|header| !is_dead_letter(&header.name)) {
        if let Some(text) = header.text() {
            let found = Found { value: text.to_owned(), path: header.path.clone() };
            read_producer_header(&mut record, &header.name, found);
        }
        match (&mut along, header.option()) {
            (Some(along), Some(option)) => along.push_str(&option),
            _ => obstacle = obstacle.or(Some(NoCommand::HeaderLost)),
        }
    }
    record.along = along;
    record.no_command = resend::obstacle(&record).or(obstacle);
    // Some topics use the operation ID as the key, but most use a partition key that many records share.
    record.operation(record.ordering_key.clone(), FoundIn::Header, Some(Doubt::MayBeShared));
    Some(record)
}

/// Marks an apparent tombstone as a pointer to the original record: by default, a share group copies neither key nor value.
fn detect_pointer(record: &mut Message) {
    let is_null = match &record.body {
        Content::Absent(_) => true,
        Content::Body(body) => !body.is_exact && body.bytes == b"null",
    };
    if is_null {
        record.nature = Nature::Pointer;
        record.body = Content::Absent(Absence::PointerOnly);
        record.warn(WarningCode::PointerOnly, "headers");
    }
}

/// Uses the record's timestamp as the creation time if Connect or Streams kept the producer's, else as the dead-letter time.
fn apply_timestamp(stamp: Option<Stamp>, record: &mut Message) {
    let Some(Stamp { mut time, is_producer_time }) = stamp else { return };
    // Topic retention counts from this timestamp, regardless of its type.
    record.kept_since = Some(time.clone());
    if is_producer_time && matches!(record.variant, Variant::Connect | Variant::Streams) {
        record.clocks.created = Some(time);
    } else {
        time.trap.get_or_insert(Trap::WrittenToTheDeadLetterTopic);
        record.clocks.dead_lettered = Some(time);
    }
}

/// The value and path of one component of the record's origin.
fn part(record: &Message, part: Part) -> Option<(&str, &str)> {
    let origin = record.source.iter().find(|origin| origin.part == part)?;
    Some((&origin.value, &origin.path))
}
