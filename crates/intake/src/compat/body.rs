//! The released body, whose hashes are computed in advance.

use crate::read::{inside, message};
use crate::{Absence, BodyEncoding, Layer, Loss};
use serde::Serialize;

/// A body's bytes, and how far they are those that were sent.
///
/// The bytes are not serialised: a page asks for them by themselves.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Body {
    /// The bytes after [`Body::layers`] were taken off.
    #[serde(skip)]
    pub bytes: Vec<u8>,
    /// The path of the field that holds them.
    pub path: String,
    /// How many bytes there are.
    pub length: u64,
    /// What was taken off, outermost first.
    pub layers: Vec<Layer>,
    /// The media type that the record declares.
    pub content_type: Option<String>,
    /// Whether they are the bytes that were sent, byte for byte.
    pub is_exact: bool,
    /// Whether none are missing.
    pub is_complete: bool,
    /// Why they are not exact or not complete.
    pub loss: Option<Loss>,
    /// How the tool printed it, as a person says; absent where nobody was asked, or has answered.
    pub encoding: Option<BodyEncoding>,
    /// SHA-256 of the bytes in 64 hexadecimal digits; only when they are exact and complete.
    pub sha256: Option<String>,
    /// SHA-256 of the characters in the paste, where those are all there is; it is *not* the hash of what was sent.
    pub span_sha256: Option<String>,
}

/// The body, or why there is none.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Content {
    /// It is here, maybe of no bytes.
    Body(Body),
    /// There is none.
    Absent(Absence),
}

impl Body {
    /// The bytes as text, when they are UTF-8.
    pub fn text(&self) -> Option<&str> {
        str::from_utf8(&self.bytes).ok()
    }

    /// What the bytes hold as base64, when a person says that they are it; `None` when they are none.
    ///
    /// Nothing here says so by looks: text can be base64 by accident.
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
