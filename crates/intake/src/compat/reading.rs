//! The released readers, which collect a whole export.

use super::{Format, Record, Refusal};
use crate::read::source;
use crate::{Broken, Detection, Encoding, Export, Form, Mark, ReadError, ReadErrorCode};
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

/// Which system a record is of, and by what it was told.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Recognition {
    /// The system.
    pub format: Format,
    /// By what it was told.
    pub because: Because,
}

/// By what a system was told.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Because {
    /// Which kind of mark.
    pub mark: Mark,
    /// The path of the field, or the name or the start of a line.
    pub path: String,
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
    match Export::open(bytes, wanted.map(Into::into)) {
        Ok(export) => collect(&export),
        Err(error) => refused(bytes, error),
    }
}

/// The same, with the text of the paste as its places count it.
///
/// ```
/// let (reading, text) = intake::read_and_keep(br#"{"MessageId":"m-1","Body":"x"}"#.to_vec(), None);
/// assert_eq!((reading.records.len(), text.len()), (1, 30));
/// ```
pub fn read_and_keep(bytes: Vec<u8>, wanted: Option<Format>) -> (Reading, String) {
    (read(&bytes, wanted), text_of(bytes))
}

/// The decoded text that a record's place refers to; empty for a binary file.
pub fn text_of(bytes: Vec<u8>) -> String {
    source::Source::from_vec(bytes).map(|source| source.text.into_owned()).unwrap_or_default()
}

fn collect(export: &Export<'_>) -> Reading {
    let mut messages = export.messages().restricted_to(|system| Format::released(system).is_some());
    let (mut records, mut broken) = (Vec::new(), Vec::new());
    for result in &mut messages {
        match result {
            Ok(message) => records.extend(Record::from_message(message)),
            Err(unreadable) => broken.push(unreadable),
        }
    }
    let form = Some(messages.form());
    let (recognition, refusal) = match messages.finish() {
        Ok(summary) => (Recognition::from_detection(summary.detection), None),
        Err(error) => (None, Some(error.into())),
    };
    Reading { encoding: Some(export.encoding()), form, recognition, records, broken, refusal }
}

fn refused(bytes: &[u8], error: ReadError) -> Reading {
    let encoding = (error.code == ReadErrorCode::BLANK).then(|| source::encoding(&scanner::decode(bytes)));
    Reading {
        encoding,
        form: None,
        recognition: None,
        records: Vec::new(),
        broken: Vec::new(),
        refusal: Some(error.into()),
    }
}

impl Recognition {
    /// Converts a detection; `None` if [`Format`] lacks its system.
    pub fn from_detection(Detection { system, reason }: Detection) -> Option<Self> {
        let because = Because { mark: reason.mark, path: reason.path.into_owned() };
        Some(Recognition { format: Format::released(system)?, because })
    }
}
