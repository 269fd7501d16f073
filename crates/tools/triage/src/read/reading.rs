//! How an export is encoded and laid out, and its unreadable records.

use crate::read::message::Place;
use serde::Serialize;

/// The character encoding of an export.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Encoding {
    /// UTF-8.
    Utf8,
    /// UTF-8 with a byte order mark.
    Utf8WithMark,
    /// UTF-16, little-endian.
    Utf16LittleEndian,
    /// UTF-16, big-endian.
    Utf16BigEndian,
}

/// How the records of an export are laid out.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Form {
    /// One JSON object.
    JsonObject,
    /// A JSON array.
    JsonArray,
    /// A list inside an API response object.
    JsonWrapped,
    /// One JSON value per line.
    JsonLines,
    /// JSON values one after the other.
    JsonConcatenated,
    /// A tool's line-based output, such as that of Kafka's console consumer or redis-cli.
    TextLines,
    /// Header lines followed by a body.
    TextHeaders,
}

/// A part of an export that could not be read as a message.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub struct Broken {
    /// Its location in the export.
    pub place: Place,
    /// Why it could not be read.
    pub flaw: Flaw,
}

/// Why a record could not be read.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Flaw {
    /// The record is not valid JSON.
    NotJson,
    /// The input ends in the middle of the record.
    EndsTooEarly,
    /// The record is valid JSON but not an object.
    NotAnObject,
    /// The record matches no supported system.
    NotRecognized,
    /// The record lacks a field that the selected or detected system always writes.
    NotOfTheWantedFormat,
}
