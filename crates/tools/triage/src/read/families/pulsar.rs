//! Parses the output of Apache Pulsar's `pulsar-client consume`.

use super::{Again, Family};
use crate::read::body::{Body, Layer, Loss};
use crate::read::inside::read_producer_header;
use crate::read::json::{Node, Scalar};
use crate::read::message::Content;
use crate::read::paste::Piece;
use crate::read::recognize::{DetectionReason, Item};
use crate::read::time::{Trap, Unit};
use crate::{Doubt, Found, FoundIn, Meaning, Message, Part, Place, System, Variant};
use std::borrow::Cow;

pub(super) const FAMILY: Family = Family {
    system: System::Pulsar,
    name: "Apache Pulsar",
    recognizes,
    read,
    again: Again::NoTool,
    pieces: Some(pieces),
};

/// The line before each message.
const BOUNDARY: &str = "----- got message -----";

/// Splits the output into messages; `None` if there are none.
fn pieces(text: &str) -> Option<Vec<Piece<'_>>> {
    // Client log lines may precede the first message, but JSON that merely contains the boundary is another format.
    if text.trim_start().starts_with(['{', '[']) {
        return None;
    }
    let starts: Vec<usize> = text
        .match_indices(BOUNDARY)
        .map(|(at, _)| at)
        .filter(|at| *at == 0 || text[..*at].ends_with('\n'))
        .collect();
    if starts.is_empty() {
        return None;
    }
    let ends = starts.iter().skip(1).copied().chain([text.len()]);
    Some(
        starts
            .iter()
            .zip(ends)
            .map(|(from, to)| Piece::of(text[*from..to].trim_end(), *from, None))
            .collect(),
    )
}

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    matches!(item, Item::Text(text) if text.starts_with(BOUNDARY)).then(|| DetectionReason::line(BOUNDARY))
}

/// Extracts the timestamp from `name:[timestamp]`.
fn time<'t>(times: &'t str, name: &str) -> Option<&'t str> {
    times.split_once(name)?.1.strip_prefix(":[")?.split(']').next()
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let Item::Text(text) = item else { return None };
    // Keys and properties may contain brackets, so split on the full separators.
    let (head, content) = text.strip_prefix(BOUNDARY)?.split_once("], content:")?;
    let (head, properties) = head.split_once("], properties:[")?;
    let (times, key) = head.split_once("key:[")?;
    let mut record = Message::new(place, System::Pulsar, Variant::Plain);
    let mut body = Body::exact(content.as_bytes().to_vec(), vec![Layer::TextLine]).at("content");
    // Extra lines may be client log output, and the tool reformats a message that has a schema.
    if content.contains('\n') || (content.starts_with('{') && Node::of(content).is_none()) {
        body.lose(Loss::ShownAsText);
    }
    record.body = Content::Body(body);
    let scalar = |path: &str, value: &str| Scalar {
        value: Cow::Owned(value.to_owned()),
        path: path.to_owned(),
        is_string: true,
    };
    record.ordering_key = (key != "null").then(|| Found::from(scalar("key", key)));
    let mut is_moved = false;
    for property in properties.split(", ") {
        let Some((name, value)) = property.split_once('=') else { continue };
        let found = scalar(&format!("properties.{name}"), value);
        match name {
            "REAL_TOPIC" => {
                is_moved = true;
                record.origin(Part::Topic, Some(found.into()));
            }
            "REAL_SUBSCRIPTION" => record.origin(Part::Subscription, Some(found.into())),
            "ORIGIN_MESSAGE_ID" => record.broker_id = Some(found.into()),
            "RECONSUMETIMES" => {
                record.count_of(&found, Meaning::Retries, None);
            }
            _ => read_producer_header(&mut record, name, found.into()),
        }
    }
    record.operation(record.broker_id.clone(), FoundIn::Broker, Some(Doubt::ChangesOnRedrive));
    let milliseconds = Some(Unit::EpochMilliseconds);
    if let Some(event) = time(times, "eventTime").filter(|time| *time != "0") {
        let event = scalar("eventTime", event);
        record.clocks.created = record.time_of(&event, milliseconds, Some(Trap::SetByTheProducer));
    }
    if let Some(published) = time(times, "publishTime") {
        let published = scalar("publishTime", published);
        if is_moved {
            let trap = Some(Trap::WrittenToTheDeadLetterTopic);
            record.clocks.dead_lettered = record.time_of(&published, milliseconds, trap);
        } else if record.clocks.created.is_none() {
            let trap = Some(Trap::AcceptedByTheBroker);
            record.clocks.created = record.time_of(&published, milliseconds, trap);
        }
    }
    Some(record)
}
