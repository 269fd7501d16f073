//! Parses IBM MQ messages from `dmpmqmsg` or `amqsbcg` output, including the dead-letter header (`MQDLH`).

use super::{Again, Family};
use crate::read::body::{Body, Layer, Loss};
use crate::read::json::Scalar;
use crate::read::message::Content;
use crate::read::paste::Piece;
use crate::read::recognize::{DetectionReason, Item};
use crate::read::time::Unit;
use crate::{
    Absence, Doubt, Found, FoundIn, Meaning, Message, Part, Place, System, Teller, Variant, WarningCode,
};
use std::borrow::Cow;

pub(super) const FAMILY: Family = Family {
    system: System::IbmMq,
    name: "IBM MQ",
    recognizes,
    read,
    again: Again::NoTool,
    pieces: Some(pieces),
};

/// The line that `amqsbcg` prints before each message.
const BROWSED: &str = "****Message descriptor****";

/// The possible starts of a `dmpmqmsg` file: the tool's name, its predecessor's name, or the first attribute.
const UNLOADED: [&str; 3] = ["* DMPMQMSG", "* QLOAD", "A VER "];

/// The message descriptor fields to read, as pairs of `dmpmqmsg` and `amqsbcg` names.
const FIELDS: [(&str, &str); 5] =
    [("FMT", "Format"), ("MSI", "MsgId"), ("COI", "CorrelId"), ("BOC", "BackoutCount"), ("GRP", "GroupId")];

/// The length of the dead-letter header, in bytes.
const HEADER: usize = 172;

fn pieces(text: &str) -> Option<Vec<Piece<'_>>> {
    let start = text.trim_start();
    let starts = if UNLOADED.iter().any(|it| start.starts_with(it)) {
        unloaded_starts(text)
    } else if start.starts_with(['{', '[']) {
        return None;
    } else {
        let at_line = |at: &usize| *at == 0 || text[..*at].ends_with('\n');
        text.match_indices(BROWSED).map(|(at, _)| at).filter(at_line).collect()
    };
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

/// The offset of each message in a `dmpmqmsg` file. A message starts with a run of attribute lines.
fn unloaded_starts(text: &str) -> Vec<usize> {
    let mut starts = Vec::new();
    let mut is_in_attributes = false;
    let mut at = 0;
    for line in text.split_inclusive('\n') {
        let is_attribute = line.starts_with("A ");
        if is_attribute && !is_in_attributes {
            starts.push(at);
        }
        if !line.trim().is_empty() && !line.starts_with('*') {
            is_in_attributes = is_attribute;
        }
        at += line.len();
    }
    starts
}

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    let Item::Text(text) = item else { return None };
    [BROWSED, "A "].into_iter().find(|start| text.starts_with(start)).map(DetectionReason::line)
}

/// A message parsed from either tool's output.
#[derive(Default)]
struct Dump<'t> {
    fields: Vec<(&'static str, &'t str)>,
    data: Vec<u8>,
    loss: Option<Loss>,
}

impl<'t> Dump<'t> {
    fn of(text: &'t str) -> Self {
        if text.starts_with(BROWSED) { Dump::browsed(text) } else { Dump::unloaded(text) }
    }

    fn unloaded(text: &'t str) -> Self {
        let mut message = Dump::default();
        let mut is_text = false;
        for line in text.lines() {
            let (kind, rest) = line.split_at_checked(1).unwrap_or_default();
            let rest = rest.strip_prefix(' ').unwrap_or(rest);
            match kind {
                "A" => {
                    let (code, value) = rest.split_at_checked(3).unwrap_or_default();
                    if let Some((code, _)) = FIELDS.iter().find(|(it, _)| *it == code) {
                        message.fields.push((code, value.trim()));
                    }
                }
                "X" if !add_hexadecimal(rest.trim(), &mut message.data) => {
                    message.loss = Some(Loss::Truncated);
                }
                "S" => message.add_quoted(rest.trim_start()),
                "T" => {
                    // Text lines are lossy: they use the file's line endings and omit non-text bytes.
                    if is_text {
                        message.data.push(b'\n');
                    }
                    is_text = true;
                    message.data.extend(rest.as_bytes());
                    message.loss = Some(Loss::ShownAsText);
                }
                _ => {}
            }
        }
        message
    }

    /// Appends a quoted string to the data. `~` escapes a quote or another `~`.
    fn add_quoted(&mut self, text: &str) {
        let mut characters = text.strip_prefix('"').unwrap_or_default().chars();
        while let Some(character) = characters.next() {
            let character = match character {
                '"' => return,
                '~' => characters.next(),
                _ => Some(character),
            };
            // The bytes of a non-ASCII character depend on the code page.
            if character.is_none_or(|it| !it.is_ascii()) {
                self.loss = Some(Loss::ShownAsText);
            }
            self.data.extend(character.into_iter().collect::<String>().as_bytes());
        }
        self.loss = Some(Loss::Truncated);
    }

    fn browsed(text: &'t str) -> Self {
        let mut message = Dump::default();
        let mut is_data = false;
        let mut declared = None;
        for line in text.lines().skip(1).map(str::trim) {
            is_data |= line.starts_with("****");
            if !is_data {
                let found = FIELDS.iter().filter_map(|(_, name)| Some((*name, value(line, name)?)));
                message.fields.extend(found);
            } else if let Some(length) = line.strip_prefix("length - ") {
                declared = length.split(' ').filter_map(|it| it.parse::<usize>().ok()).next_back();
            } else if let Some((offset, rest)) = line.split_once(':')
                && offset.len() == 8
                && let Ok(offset) = usize::from_str_radix(offset, 16)
            {
                // Stop at a missing or corrupt line, so that later bytes do not end up at the wrong offset.
                let digits = rest.split('\'').next().unwrap_or_default();
                if offset != message.data.len() || !add_hexadecimal(digits, &mut message.data) {
                    message.loss = Some(Loss::Truncated);
                    break;
                }
            }
        }
        if declared != Some(message.data.len()) {
            message.loss = message.loss.or(Some(Loss::Truncated));
        }
        message
    }

    /// Looks up a descriptor field by its `amqsbcg` name. An empty value or an all-zero ID means that it is not set.
    fn field(&self, name: &str) -> Option<Found> {
        let (code, _) = FIELDS.iter().find(|(_, it)| *it == name)?;
        let (path, value) = self.fields.iter().find(|(it, _)| it == code || *it == name)?;
        let is_unset = value.is_empty() || value.len() == 48 && value.bytes().all(|it| it == b'0');
        (!is_unset).then(|| Found { value: (*value).to_owned(), path: (*path).to_owned() })
    }
}

/// The value after `name :` in a line that may have several fields. It is either quoted or ends at a space.
fn value<'t>(line: &'t str, name: &str) -> Option<&'t str> {
    let (before, after) = line.split_once(name)?;
    let value = after.trim_start().strip_prefix(':')?.trim_start();
    if !(before.is_empty() || before.ends_with(' ')) {
        return None;
    }
    let quoted = value.strip_prefix('X').unwrap_or(value).strip_prefix('\'');
    quoted.map_or_else(|| value.split(' ').next(), |it| it.split('\'').next()).map(str::trim)
}

/// Decodes hex digits into `bytes`, ignoring spaces. Returns false on any other character or an odd number of digits.
fn add_hexadecimal(text: &str, bytes: &mut Vec<u8>) -> bool {
    // Pair by pair, so that a damaged line keeps the bytes before the damage.
    for pair in text.replace(' ', "").as_bytes().chunks(2) {
        let mut byte = [0];
        let Ok(decoded) = base16ct::mixed::decode(pair, &mut byte) else { return false };
        bytes.extend(decoded);
    }
    true
}

/// Reads a `u32` at offset `at` of an MQ header. The byte order is inferred from the version field, which is a small number.
fn number(bytes: &[u8], at: usize) -> Option<u32> {
    let four = |at: usize| bytes.get(at..)?.first_chunk::<4>().copied();
    let is_big_endian = four(4)?[0] == 0;
    four(at).map(if is_big_endian { u32::from_be_bytes } else { u32::from_le_bytes })
}

/// The length of the `MQRFH2` header, which holds JMS properties before the body; `None` if there is no such header.
fn properties(data: &[u8]) -> Option<usize> {
    let is_there = data.starts_with(b"RFH ") && number(data, 4) == Some(2);
    let length = usize::try_from(number(data, 8).filter(|_| is_there)?).ok()?;
    (36..=data.len()).contains(&length).then_some(length)
}

/// Converts MQ's `YYYYMMDD` date and `HHMMSSTH` time, both in GMT, to RFC 3339.
fn time(date: &Found, time: &str) -> Option<Scalar<'static>> {
    let (date, path) = (date.value.as_str(), date.path.clone());
    if ![date, time].iter().all(|it| it.len() == 8 && it.bytes().all(|byte| byte.is_ascii_digit())) {
        return None;
    }
    let value = format!(
        "{}-{}-{}T{}:{}:{}.{}Z",
        &date[..4],
        &date[4..6],
        &date[6..],
        &time[..2],
        &time[2..4],
        &time[4..6],
        &time[6..]
    );
    Some(Scalar { value: Cow::Owned(value), path, is_string: true })
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    recognizes(item)?;
    let Item::Text(text) = item else { return None };
    let mut message = Dump::of(text);
    message.field("Format").or_else(|| message.field("MsgId"))?;
    let mut record = Message::new(place, System::IbmMq, Variant::Plain);
    record.broker_id = message.field("MsgId");
    record.operation(record.broker_id.clone(), FoundIn::Broker, Some(Doubt::ChangesOnRedrive));
    record.operation(message.field("CorrelId"), FoundIn::Header, Some(Doubt::MayBeShared));
    record.ordering_key = message.field("GroupId");
    if let Some(Found { value, path }) = message.field("BackoutCount") {
        let count = Scalar { value: Cow::Owned(value), path, is_string: false };
        record.count_of(&count, Meaning::DeliveriesByTheDeadLetterQueue, None);
    }
    let data = std::mem::take(&mut message.data);
    let is_dead = message.field("Format").is_some_and(|it| it.value == "MQDEAD");
    if !is_dead {
        take_body(data, message.loss, &[Layer::TextLine], &mut record);
        return Some(record);
    }
    if !(data.len() >= HEADER && data.starts_with(b"DLH ") && number(&data, 4) == Some(1)) {
        // The header may be in EBCDIC, as on z/OS.
        record.warn(WarningCode::HeaderNotReadable, "MQDLH");
        record.body = Content::Absent(Absence::NotInTheExport);
        return Some(record);
    }
    header(&data, &mut record);
    take_body(data[HEADER..].to_vec(), message.loss, &[Layer::TextLine, Layer::HeadersEnvelope], &mut record);
    Some(record)
}

/// Reads the reason, the original destination and the time from the dead-letter header.
///
/// The message descriptor's put time is ignored: any program that puts the message again may reset it, which would hide its age.
fn header(data: &[u8], record: &mut Message) {
    let text = |from: usize, length: usize, name: &str| {
        let text = std::str::from_utf8(&data[from..from + length]).ok()?.trim_end_matches([' ', '\0']);
        (!text.is_empty()).then(|| Found { value: text.to_owned(), path: format!("MQDLH.{name}") })
    };
    record.failure.condition =
        number(data, 8).map(|it| Found { value: it.to_string(), path: "MQDLH.Reason".to_owned() });
    record.failure.told_by = Some(Teller::Broker);
    record.put_aside = Some("MQDLH.Reason".to_owned());
    record.origin(Part::Queue, text(12, 48, "DestQName"));
    record.origin(Part::Endpoint, text(60, 48, "DestQMgrName"));
    let put = text(156, 8, "PutDate").zip(text(164, 8, "PutTime"));
    let put = put.and_then(|(date, clock)| time(&date, &clock.value));
    record.clocks.dead_lettered = put.and_then(|put| record.time_of(&put, Some(Unit::Rfc3339), None));
}

fn take_body(data: Vec<u8>, loss: Option<Loss>, layers: &[Layer], record: &mut Message) {
    let body = |data: Vec<u8>, layers: &[Layer]| {
        let mut body = Body::exact(data, layers.to_vec()).at("data");
        if let Some(loss) = loss {
            body.lose(loss);
        }
        body
    };
    record.body = Content::Body(match properties(&data) {
        Some(length) => {
            let inner = body(data[length..].to_vec(), &[layers, &[Layer::HeadersEnvelope]].concat());
            // A redrive must include the JMS properties, which the consumer needs to interpret the message.
            record.envelope = Some(body(data, layers));
            inner
        }
        None => body(data, layers),
    });
}
