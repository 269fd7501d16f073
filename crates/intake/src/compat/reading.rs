//! The backward-compatible `read` functions, which parse a whole export into memory.

use super::{Format, Record, Refusal};
use crate::read::source;
use crate::{Broken, Detection, Encoding, Export, Form, Mark, ReadError, ReadErrorCode};
use serde::Serialize;

/// The result of parsing an export.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Reading {
    /// The text encoding; absent if the input is empty or cannot be decoded.
    pub encoding: Option<Encoding>,
    /// The layout of the records, such as a JSON array or JSON Lines; absent if the input is blank or cannot be decoded.
    pub form: Option<Form>,
    /// The system of the first parsed record, and how it was detected.
    pub recognition: Option<Recognition>,
    /// The parsed records, in export order.
    pub records: Vec<Record>,
    /// The records that could not be parsed, in export order.
    pub broken: Vec<Broken>,
    /// The error, if no record could be parsed.
    pub refusal: Option<Refusal>,
}

/// The detected system, and how it was detected.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Recognition {
    /// The system.
    pub format: Format,
    /// The feature that identified the system.
    pub because: Because,
}

/// The detection reason: the feature of a record that identified its system.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Because {
    /// The kind of feature.
    pub mark: Mark,
    /// A field path, a header name or the start of a line.
    pub path: String,
}

/// Parses an export into its system, its records and a list of unreadable records.
///
/// `wanted` selects the system instead of detecting it. A record that its parser cannot read is then listed as broken.
/// Time is linear in the input size, and memory use is a small multiple of that size.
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

/// Like [`read`], and also returns the decoded text that the records' offsets refer to.
///
/// ```
/// let (reading, text) = intake::read_and_keep(br#"{"MessageId":"m-1","Body":"x"}"#.to_vec(), None);
/// assert_eq!((reading.records.len(), text.len()), (1, 30));
/// ```
pub fn read_and_keep(bytes: Vec<u8>, wanted: Option<Format>) -> (Reading, String) {
    (read(&bytes, wanted), text_of(bytes))
}

/// The decoded text that a record's `place` refers to; empty for an image, an archive or invalid UTF-16.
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
