//! How an export is encoded and laid out, and its unreadable records.

use crate::read::message::Place;
use serde::Serialize;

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
