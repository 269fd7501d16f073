//! Parses entries of a Redis stream that an application uses as a DLQ. The application defines the fields.

use super::{Again, Family};
use crate::read::body::{Body, Loss};
use crate::read::inside::read_producer_header;
use crate::read::json::{Node, Scalar, write_string};
use crate::read::message::Content;
use crate::read::paste::Piece;
use crate::read::recognize::{DetectionReason, Item};
use crate::read::redis_reply::unquote;
use crate::read::time::{Trap, Unit};
use crate::{Doubt, Found, FoundIn, Message, Place, System, Variant, WarningCode};
use std::borrow::Cow;

pub(super) const FAMILY: Family = Family {
    system: System::RedisStream,
    name: "Redis stream",
    recognizes,
    read,
    again: Again::NoTool,
    pieces: None,
};

/// Whether `node` is a stream entry: a `<time>-<sequence>` ID and an array of field names and values.
pub(crate) fn is_entry(node: Node<'_>) -> bool {
    // Check the prefix before parsing, because most arrays are not entries.
    let id = node.span().strip_prefix('[').and_then(|it| it.trim_start().strip_prefix('"'));
    id.is_some_and(|it| it.starts_with(|it: char| it.is_ascii_digit())) && entry(node).is_some()
}

fn entry(node: Node<'_>) -> Option<(Cow<'_, str>, Node<'_>)> {
    let items = node.items()?;
    let [id, fields] = items.as_slice() else { return None };
    let id = id.text()?.value;
    let (time, number) = id.split_once('-')?;
    let are_digits =
        [time, number].iter().all(|it| !it.is_empty() && it.bytes().all(|it| it.is_ascii_digit()));
    (are_digits && fields.span().starts_with('[')).then_some((id, *fields))
}

/// Converts entries in redis-cli's numbered terminal output to the arrays that `--json` prints; `None` for other input.
pub(crate) fn numbered(text: &str) -> Option<Vec<Piece<'_>>> {
    let mut entries: Vec<Piece<'_>> = Vec::new();
    // The column of the `)` after an entry's number. The numbers of its fields are indented further.
    let mut column = None;
    let mut at = 0;
    for line in text.split_inclusive('\n') {
        let offset = at;
        at += line.len();
        let line = line.trim_end();
        let Some((numbers, value)) = line.split_once('"') else {
            // A prompt, or an empty line.
            if line.is_empty() || line.contains("> ") {
                continue;
            }
            return None;
        };
        let bracket = numbers.find(") ")?;
        let (value, is_damaged) = unquote(value.strip_suffix('"')?);
        if *column.get_or_insert(bracket) == bracket {
            if !numbers.ends_with(" 1) ") {
                return None;
            }
            entries.push(Piece {
                text: Cow::Owned(String::new()),
                offset,
                length: 0,
                flaw: None,
                is_damaged,
            });
            entries.last_mut()?.text.to_mut().push('[');
        }
        let entry = entries.last_mut()?;
        let json = entry.text.to_mut();
        json.push_str(match json.len() {
            1 => "",
            _ if numbers.ends_with(" 2) 1) ") => ",[",
            _ => ",",
        });
        write_string(&value, json);
        entry.length = at - entry.offset;
        entry.is_damaged |= is_damaged;
    }
    for entry in &mut entries {
        entry.text.to_mut().push_str("]]");
    }
    let is_stream = entries.first().is_some_and(|entry| Node::of(&entry.text).is_some_and(is_entry));
    is_stream.then_some(entries)
}

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    let Item::Text(text) = item else { return None };
    (text.starts_with('[') && is_entry(Node::of(text)?)).then(|| DetectionReason::fields("id"))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let Item::Text(text) = item else { return None };
    let (id, fields) = entry(Node::of(text)?)?;
    let mut record = Message::new(place, System::RedisStream, Variant::Plain);
    let values = fields.items()?;
    let pairs = values.as_chunks::<2>().0;
    // A single field's value is the body. With several fields, the whole list is the body.
    record.body = Content::Body(match pairs {
        [[name, value]] => Body::string_or(*value, Loss::KeptAsData).at(name.text()?.value),
        _ => Body::span(fields, Loss::KeptAsData).at("fields"),
    });
    for [name, value] in pairs {
        let (Some(name), Some(value)) = (name.text(), value.text()) else { continue };
        let path = name.value.clone().into_owned();
        read_producer_header(&mut record, &name.value, Found { value: value.value.into_owned(), path });
    }
    // The ID has the time when the application added the entry to this stream. The message may be older.
    let time = id.split('-').next().unwrap_or_default();
    let time = Scalar { value: Cow::Borrowed(time), path: "id".to_owned(), is_string: true };
    let unit = Some(Unit::EpochMilliseconds);
    record.clocks.dead_lettered = record.time_of(&time, unit, Some(Trap::PublishedAgain));
    record.broker_id = Some(Found { value: id.into_owned(), path: "id".to_owned() });
    record.operation(record.broker_id.clone(), FoundIn::Broker, Some(Doubt::ChangesOnRedrive));
    record.warn(WarningCode::ReasonMissing, "");
    Some(record)
}
