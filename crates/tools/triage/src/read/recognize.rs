//! Detects which system wrote a record by trying each parser in a fixed order, and reports the field that identified it.

use crate::read::families::{FAMILIES, Family};
use crate::read::format::System;
use crate::read::inside::BodyScan;
use crate::read::json::Object;
use scanner::Text;
use serde::Serialize;
use std::borrow::Cow;

/// One record of an export, ready for detection and parsing.
#[derive(Clone, Debug)]
#[expect(clippy::large_enum_variant, reason = "one exists at a time, and a box would allocate per message")]
pub(crate) enum Item<'a> {
    /// A JSON object, with its nested SQS parts if it has any.
    Json(Object<'a>, SqsParts<'a>),
    /// Lines of text.
    Text(&'a str),
}

/// The body of an SQS message, parsed once for all the formats that can be nested in it.
#[derive(Clone, Debug)]
pub(crate) struct SqsBody<'a> {
    pub(crate) text: &'a Text<'a>,
    /// The body as a JSON object, if it is one.
    pub(crate) object: Option<Object<'a>>,
    /// The identifying fields of that object.
    pub(crate) inside: Option<BodyScan>,
}

/// The nested parts of an SQS message, parsed once for all the readers that inspect them.
#[derive(Clone, Debug)]
pub(crate) struct SqsParts<'a> {
    pub(crate) body: Option<SqsBody<'a>>,
    pub(crate) attributes: Option<Object<'a>>,
    pub(crate) message_attributes: Option<Object<'a>>,
}

impl<'a> Item<'a> {
    /// Builds an item from a JSON record. `body` is the unescaped body, if the record is an SQS message.
    pub(crate) fn from_json(object: Object<'a>, body: Option<&'a Text<'a>>) -> Self {
        let body = body.map(|text| {
            let (inside, object) = BodyScan::with_object(&text.value, "Body").unzip();
            SqsBody { text, object, inside }
        });
        let parts = SqsParts {
            body,
            attributes: object.object("Attributes"),
            message_attributes: object.object("MessageAttributes"),
        };
        Item::Json(object, parts)
    }

    pub(crate) fn sqs(&self) -> Option<&SqsParts<'a>> {
        match self {
            Item::Json(_, parts) => Some(parts),
            Item::Text(_) => None,
        }
    }

    pub(crate) fn into_sqs_body(self) -> Option<SqsBody<'a>> {
        match self {
            Item::Json(_, parts) => parts.body,
            Item::Text(_) => None,
        }
    }
}

/// The kind of evidence that identified a system.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Mark {
    /// The record has the system's characteristic fields.
    Fields,
    /// The record has one of the system's headers.
    Header,
    /// A field has a value that only this system writes.
    Value,
    /// A line starts with the system's characteristic prefix.
    LineStart,
    /// The user selected the system.
    Wanted,
}

/// The system that a message was detected as.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Detection {
    /// The system.
    #[serde(rename = "format")]
    pub system: System,
    /// What identified it.
    #[serde(rename = "because")]
    pub reason: DetectionReason,
}

/// The part of a message that identifies its system.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct DetectionReason {
    /// The kind of evidence.
    pub mark: Mark,
    /// A field path, a header name or the start of a line.
    pub path: Cow<'static, str>,
}

impl DetectionReason {
    #[inline(never)] // A copy in every reader would enlarge the wasm module.
    pub(crate) fn fields(path: impl Into<Cow<'static, str>>) -> Self {
        DetectionReason { mark: Mark::Fields, path: path.into() }
    }

    pub(crate) fn header(path: impl Into<Cow<'static, str>>) -> Self {
        DetectionReason { mark: Mark::Header, path: path.into() }
    }

    pub(crate) fn value(path: impl Into<Cow<'static, str>>) -> Self {
        DetectionReason { mark: Mark::Value, path: path.into() }
    }

    pub(crate) fn line(path: impl Into<Cow<'static, str>>) -> Self {
        DetectionReason { mark: Mark::LineStart, path: path.into() }
    }
}

/// The detection and parser of the selected system, or else of the first system that recognizes the record.
pub(crate) fn recognize(item: &Item<'_>, selected: Option<System>) -> Option<(Detection, &'static Family)> {
    let (reason, family) = match selected.map(System::family) {
        Some(family) => {
            let fallback = DetectionReason { mark: Mark::Wanted, path: "".into() };
            ((family.recognizes)(item).unwrap_or(fallback), family)
        }
        None => FAMILIES.iter().find_map(|family| Some(((family.recognizes)(item)?, family)))?,
    };
    Some((Detection { system: family.system, reason }, family))
}
