//! A reading of a paste: what was recognised, the records, the broken ones, or why nothing could be read.

use crate::call_outcome;
use crate::excerpt::text_of;
use crate::families::{self, Family, lambda_event, sqs, tool_calls};
use crate::format::Format;
use crate::inside;
use crate::json::Object;
use crate::paste::{self, Decoded, Piece};
use crate::recognize::{Carried, Item, Recognition, recognize};
use crate::record::{Place, Record};
use crate::refusal::{Refusal, RefusalCode};
use crate::veto::Veto;
use serde::Serialize;

/// What a paste holds.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Reading {
    /// How the text is encoded; absent when it is refused.
    pub encoding: Option<Encoding>,
    /// How the records stand in it; absent when it is refused.
    pub form: Option<Form>,
    /// The system of the first record that is read, and by what it was told.
    pub recognition: Option<Recognition>,
    /// The records in the order of the paste.
    pub records: Vec<Record>,
    /// What could not be read, in the order of the paste.
    pub broken: Vec<Broken>,
    /// Why no record is read at all.
    pub refusal: Option<Refusal>,
}

/// How a text is encoded.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Encoding {
    /// UTF-8.
    Utf8,
    /// UTF-8 behind a byte order mark.
    Utf8WithMark,
    /// UTF-16, the low byte first, behind its mark.
    Utf16LittleEndian,
    /// UTF-16, the high byte first, behind its mark.
    Utf16BigEndian,
}

/// How records stand in a paste.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Form {
    /// One JSON object.
    JsonObject,
    /// A JSON array.
    JsonArray,
    /// A list inside the answer to one request.
    JsonWrapped,
    /// One JSON value a line.
    JsonLines,
    /// JSON values one after the other.
    JsonConcatenated,
    /// Lines of the console consumer or of redis-cli.
    TextLines,
    /// Lines of headers, and a body.
    TextHeaders,
}

/// Something in a paste that is no readable record.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Broken {
    /// Where it stands.
    pub place: Place,
    /// What is wrong.
    pub flaw: Flaw,
}

/// What is wrong with a piece of a paste.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Flaw {
    /// It is not JSON.
    NotJson,
    /// The text ends within it.
    EndsTooEarly,
    /// It is JSON and not an object.
    NotAnObject,
    /// It is of no system that is known here.
    NotRecognized,
    /// It lacks what the system that was asked for always writes.
    NotOfTheWantedFormat,
}

/// Reads a paste: its system, its records, and what of it is broken.
///
/// `wanted` names the system instead of its recognition; a record that is clearly of another is listed as broken then.
/// The time is linear in the length, and the memory a small multiple of it.
///
/// ```
/// let reading = intake::read(br#"{"Messages":[{"MessageId":"m-1","Body":"{\"operation_id\":\"pay-1\",\"n\":1.0}"}]}"#, None);
/// let record = &reading.records[0];
/// assert_eq!(record.format, intake::Format::Sqs);
/// assert_eq!(record.body().unwrap().text(), Some(r#"{"operation_id":"pay-1","n":1.0}"#));
/// assert_eq!(record.operations[0].value, "pay-1");
/// assert_eq!(record.redrives.known, None);
/// ```
pub fn read(bytes: &[u8], wanted: Option<Format>) -> Reading {
    match paste::decode(bytes) {
        Ok(decoded) => of_text(decoded, wanted),
        Err(refusal) => Reading::refused(refusal),
    }
}

/// The same, with the text of the paste as its places count it. A large export is looked through once for what is no UTF-8, not twice.
///
/// ```
/// let (reading, text) = intake::read_and_keep(br#"{"MessageId":"m-1","Body":"x"}"#.to_vec(), None);
/// assert_eq!((reading.records.len(), text.len()), (1, 30));
/// ```
pub fn read_and_keep(bytes: Vec<u8>, wanted: Option<Format>) -> (Reading, String) {
    let bytes = match String::from_utf8(bytes) {
        // What else begins a paste by its bytes is told by `decode`.
        Ok(text) if text.trim_start().starts_with(['{', '[']) => {
            let decoded = Decoded { text: text.as_str().into(), encoding: Encoding::Utf8, damage: None };
            return (of_text(decoded, wanted), text);
        }
        Ok(text) => text.into_bytes(),
        Err(error) => error.into_bytes(),
    };
    (read(&bytes, wanted), text_of(bytes))
}

fn of_text(Decoded { text, encoding, damage }: Decoded<'_>, wanted: Option<Format>) -> Reading {
    // Old systems end a line by this character alone. In its place the usual one changes no offset.
    let has_old_ends = !text.contains('\n') && text.contains('\r');
    let text = if has_old_ends { text.replace('\r', "\n").into() } else { text };
    if text.trim().is_empty() {
        return Reading { encoding: Some(encoding), ..Reading::refused(Refusal::at(0, RefusalCode::Blank)) };
    }
    let (form, pieces) = paste::split(&text);
    let pieces = tool_calls::paired(pieces);
    let mut reading = Reading {
        encoding: Some(encoding),
        form: Some(form),
        recognition: None,
        records: Vec::new(),
        broken: Vec::new(),
        refusal: None,
    };
    let mut lines = Lines { text: &text, at: 0, line: 1 };
    let mut number = 0_u32;
    for mut piece in pieces {
        piece.is_damaged |= damage.is_some() && piece.text.contains('\u{fffd}');
        // A score stands right behind its job and is no record of its own.
        if piece.flaw == Some(Flaw::NotAnObject)
            && let Some(before) = reading.records.last_mut().filter(|before| before.place.number == number)
            && families::sidekiq::take_score(before, &piece.text)
        {
            continue;
        }
        number = number.saturating_add(1);
        let place = Place {
            number,
            offset: u64::try_from(piece.offset).unwrap_or(u64::MAX),
            length: u64::try_from(piece.length).unwrap_or(u64::MAX),
            line: lines.at(piece.offset),
        };
        match record(&piece, place, wanted) {
            Ok((recognition, record)) => {
                reading.recognition.get_or_insert(recognition);
                reading.records.push(record);
            }
            Err(flaw) => reading.broken.push(Broken { place, flaw }),
        }
    }
    call_outcome::hold_duplicates(&mut reading.records);
    if reading.records.is_empty() {
        reading.refusal = Some(Refusal::of(&text, damage, &reading.broken).or_kafka(&text, wanted));
    }
    reading
}

impl Reading {
    fn refused(refusal: Refusal) -> Self {
        Reading {
            encoding: None,
            form: None,
            recognition: None,
            records: Vec::new(),
            broken: Vec::new(),
            refusal: Some(refusal),
        }
    }
}

fn record(piece: &Piece<'_>, place: Place, wanted: Option<Format>) -> Result<(Recognition, Record), Flaw> {
    if let Some(flaw) = piece.flaw {
        return Err(flaw);
    }
    let object = if piece.text.starts_with('{') {
        Some(lambda_event::spelled(Object::of(&piece.text, "").ok_or(Flaw::NotJson)?))
    } else {
        None
    };
    let carried = object.as_ref().and_then(sqs::wire_text);
    let item = match object {
        Some(object) => Item::Json(object, carried.as_ref().map(Carried::of)),
        None => Item::Text(&piece.text),
    };
    let (recognition, family) = recognize(&item, wanted).ok_or(Flaw::NotRecognized)?;
    let Family { read, .. } = family;
    let mut record = read(&item, place).ok_or(Flaw::NotOfTheWantedFormat)?;
    if let Some(object) = item.json() {
        families::warn_of_repeated(object, &mut record);
        lambda_event::add_queue(object, &mut record);
    }
    if piece.is_damaged {
        record.lose_replaced();
    }
    if record.vetoed(Veto::NotDead).is_some() {
        record.put_aside = None;
    }
    inside::look(&mut record);
    record.share_doubts();
    Ok((recognition, record))
}

/// Counts lines up to places that come in order.
struct Lines<'a> {
    text: &'a str,
    at: usize,
    line: u32,
}

impl Lines<'_> {
    fn at(&mut self, offset: usize) -> u32 {
        let breaks = self.text[self.at..offset].matches('\n').count();
        self.line = self.line.saturating_add(u32::try_from(breaks).unwrap_or(u32::MAX));
        self.at = offset;
        self.line
    }
}
