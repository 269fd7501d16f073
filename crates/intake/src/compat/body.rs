//! The backward-compatible body type, with precomputed hashes.

use crate::read::{inside, message};
use crate::{Absence, BodyEncoding, Layer, Loss};
use serde::Serialize;

/// A message body, and whether its bytes match what the producer sent.
///
/// The bytes are not serialized: the UI requests them separately.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Body {
    /// The bytes after [`Body::layers`] were decoded.
    #[serde(skip)]
    pub bytes: Vec<u8>,
    /// The path of the field that holds the body.
    pub path: String,
    /// The length in bytes.
    pub length: u64,
    /// The encodings and envelopes that were removed, outermost first.
    pub layers: Vec<Layer>,
    /// The media type that the record declares.
    pub content_type: Option<String>,
    /// Whether the bytes are unaltered from what the producer sent.
    pub is_exact: bool,
    /// Whether the body is whole, not truncated.
    pub is_complete: bool,
    /// Why the body is inexact or incomplete.
    pub loss: Option<Loss>,
    /// The encoding that the user chose for an ambiguous body; absent if the user has not chosen one.
    pub encoding: Option<BodyEncoding>,
    /// The SHA-256 of the bytes as 64 hexadecimal digits; present only if the body is exact and complete.
    pub sha256: Option<String>,
    /// The SHA-256 of the bytes, if they are JSON text copied from the export. It is *not* the hash of what was sent.
    pub span_sha256: Option<String>,
}

/// The body, or why there is none.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Content {
    /// The body, which may be empty.
    Body(Body),
    /// The reason that the record has no body.
    Absent(Absence),
}

impl Body {
    /// The bytes as text, when they are UTF-8.
    pub fn text(&self) -> Option<&str> {
        str::from_utf8(&self.bytes).ok()
    }

    /// Decodes the body as base64; `None` if it is not valid base64.
    ///
    /// Base64 is never detected automatically, because plain text can be valid base64 by accident.
    ///
    /// ```
    /// let reading = intake::read(br#"{"MessageId":"m","Body":"cGFy"}"#, None);
    /// let body = reading.records[0].body().unwrap();
    /// assert_eq!(body.text(), Some("cGFy"));
    /// assert_eq!(body.as_base64().unwrap().text(), Some("par"));
    /// ```
    pub fn as_base64(&self) -> Option<Body> {
        message::Body::from(self.clone()).as_base64().map(Body::from)
    }
}

/// The scalar at a path inside a JSON body, such as `detail.operation_id` or `[1].id`.
///
/// ```
/// let reading = intake::read(br#"{"MessageId":"m","Body":"{\"order\":{\"lines\":[{\"no\":7}]}}"}"#, Some(intake::Format::Sqs));
/// let body = reading.records[0].body().unwrap();
/// assert_eq!(intake::scalar_at(body, "order.lines[0].no").as_deref(), Some("7"));
/// ```
pub fn scalar_at(body: &Body, path: &str) -> Option<String> {
    inside::scalar_at(&body.clone().into(), path)
}

impl From<message::Body> for Body {
    fn from(body: message::Body) -> Self {
        let (sha256, span_sha256) = (body.digest(), body.span_digest());
        let message::Body {
            bytes,
            path,
            length,
            layers,
            content_type,
            is_exact,
            is_complete,
            loss,
            encoding,
            ..
        } = body;
        Body {
            bytes,
            path,
            length,
            layers,
            content_type,
            is_exact,
            is_complete,
            loss,
            encoding,
            sha256,
            span_sha256,
        }
    }
}

impl From<Body> for message::Body {
    fn from(body: Body) -> Self {
        let Body { bytes, path, length, layers, content_type, is_exact, is_complete, loss, encoding, .. } =
            body;
        message::Body {
            bytes,
            path,
            length,
            layers,
            content_type,
            is_exact,
            is_complete,
            loss,
            encoding,
            is_span: body.span_sha256.is_some(),
        }
    }
}

impl From<Content> for message::Content {
    fn from(content: Content) -> Self {
        match content {
            Content::Body(body) => Self::Body(body.into()),
            Content::Absent(reason) => Self::Absent(reason),
        }
    }
}

impl From<message::Content> for Content {
    fn from(content: message::Content) -> Self {
        match content {
            message::Content::Body(body) => Self::Body(body.into()),
            message::Content::Absent(reason) => Self::Absent(reason),
        }
    }
}
