//! Message bodies: the decoded bytes, the encoding layers that were removed, and whether the bytes are still the original ones.
//!
//! The export is read as bytes, and each transport encoding is removed once. Base64 is decoded only if the format, a field or the
//! user declares it, never because a text looks like base64.
//!
//! Data loss is reported, not repaired. A body that the export tool parsed has no `sha256`; at most it has `span_sha256`, the hash
//! of its JSON text in the export. A null value means that there is no body. A truncated body is incomplete.
//!
//! Some tools print either text or base64 without saying which. The body then has no hash until the user picks a [`BodyEncoding`].

use crate::read::json::Node;
use base64ct::{Base64, Encoding as _};
use scanner::Text;
use serde::ser::SerializeStruct as _;
use serde::{Deserialize, Serialize, Serializer};
use sha2::{Digest as _, Sha256};

/// A message body, and whether its bytes match what the producer sent.
///
/// The bytes are not serialized: the UI requests them separately.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Body {
    /// The bytes after [`Body::layers`] were decoded.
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
    /// The encoding that the user chose for an ambiguous body; `None` if the user has not chosen one.
    pub encoding: Option<BodyEncoding>,
    /// Whether the bytes are a JSON value copied from the export.
    pub(crate) is_span: bool,
}

/// An encoding or envelope that was removed to get the body.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Layer {
    /// JSON string escaping.
    JsonString,
    /// Base64, declared by the format or a field.
    Base64,
    /// An SNS notification envelope.
    SnsEnvelope,
    /// An envelope that contains headers and the body.
    HeadersEnvelope,
    /// A list of numbers, one for each byte.
    ByteList,
    /// The body is the source text of a JSON value in the export.
    JsonSpan,
    /// The body was extracted from a tool's line-based output.
    TextLine,
    /// The body is the text that follows a block of header lines.
    TextAfterHeaders,
}

/// Why a body may differ from what the producer sent.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Loss {
    /// The export tool parsed and re-serialized the body. Export it again as raw content.
    ParsedByTheTool,
    /// The system stores the arguments as structured data, so there are no original bytes.
    KeptAsData,
    /// The body is JSON text copied from the export, which may have been reformatted.
    PastedSpan,
    /// The export contains only part of the body.
    Truncated,
    /// The body's length differs from the length that the export declares.
    LengthDiffers,
    /// An unpaired UTF-16 surrogate was replaced with U+FFFD.
    LoneSurrogate,
    /// The body's key occurs twice in the record, so the body is ambiguous.
    DuplicateMember,
    /// The tool prints either text or base64, and does not say which.
    TextOrBase64,
    /// The tool printed the body as text, which may have altered it, for example by replacing invalid UTF-8.
    ShownAsText,
}

/// The user's choice of encoding for a body that the export tool may have printed as either text or base64.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum BodyEncoding {
    /// The tool printed the original text.
    Text,
    /// The tool printed the original bytes as base64.
    Base64,
}

/// A checksum of the body that the export declares, such as SQS's `MD5OfBody`.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Digest {
    /// The hash algorithm.
    pub algorithm: Algorithm,
    /// The digest as written in the export.
    pub value: String,
    /// The path of the field.
    pub path: String,
    /// Whether the body matches the digest.
    pub verdict: DigestVerdict,
}

/// The hash algorithm of a declared digest.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Algorithm {
    /// MD5. It detects accidental corruption, not tampering.
    Md5,
}

/// The result of checking a body against its declared digest.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum DigestVerdict {
    /// The body matches the digest.
    Matches,
    /// The body does not match the digest.
    DoesNotMatch,
    /// Not checked: the body is inexact or incomplete, or the digest is malformed.
    NotComputed,
}

impl Body {
    /// A body with exactly the bytes that the producer sent.
    #[inline(never)] // A copy in every reader would enlarge the wasm module.
    pub(crate) fn exact(bytes: Vec<u8>, layers: Vec<Layer>) -> Self {
        Body {
            length: u64::try_from(bytes.len()).unwrap_or(u64::MAX),
            bytes,
            path: String::new(),
            layers,
            content_type: None,
            is_exact: true,
            is_complete: true,
            loss: None,
            encoding: None,
            is_span: false,
        }
    }

    /// A body that is the source text of a JSON value, marked with `loss`.
    pub(crate) fn span(node: Node<'_>, loss: Loss) -> Self {
        let mut body = Body::exact(node.span().as_bytes().to_vec(), vec![Layer::JsonSpan]);
        body.is_span = true;
        body.lose(loss);
        body
    }

    /// The unescaped value of a JSON string. Any other JSON value falls back to [`Body::span`].
    pub(crate) fn string_or(node: Node<'_>, loss: Loss) -> Self {
        node.text().map_or_else(|| Body::span(node, loss), Body::decoded)
    }

    /// A body from an unescaped JSON string.
    pub(crate) fn decoded(text: Text<'_>) -> Self {
        let mut body = Body::exact(text.value.into_owned().into_bytes(), vec![Layer::JsonString]);
        if text.is_lossy {
            body.lose(Loss::LoneSurrogate);
        }
        body
    }

    /// Decodes a JSON string that is declared as base64; `None` if it is not valid base64.
    pub(crate) fn base64(node: Node<'_>) -> Option<Self> {
        let bytes = Base64::decode_vec(&node.text()?.value).ok()?;
        Some(Body::exact(bytes, vec![Layer::JsonString, Layer::Base64]))
    }

    /// Like [`Body::base64`], but also accepts the URL-safe alphabet and missing padding, as protobuf's JSON mapping does.
    pub(crate) fn any_base64(node: Node<'_>) -> Option<Self> {
        let text = node.text()?.value;
        let bytes = any_base64(&text)?;
        Some(Body::exact(bytes, vec![Layer::JsonString, Layer::Base64]))
    }

    /// Decodes a Node.js `Buffer` in JSON: `{"type":"Buffer","data":[255,254]}`.
    pub(crate) fn buffer(node: Node<'_>) -> Option<Self> {
        let buffer = node.object("").filter(|it| it.value("type").as_deref() == Some("Buffer"))?;
        let bytes: Option<_> =
            buffer.get("data")?.items()?.into_iter().map(|byte| byte.span().parse().ok()).collect();
        Some(Body::exact(bytes?, vec![Layer::ByteList]))
    }

    pub(crate) fn with_layers(mut self, layers: &[Layer]) -> Self {
        self.layers.splice(0..0, layers.iter().copied());
        self
    }

    pub(crate) fn at(mut self, path: impl Into<String>) -> Self {
        self.path = path.into();
        self
    }

    pub(crate) fn typed(mut self, content_type: Option<String>) -> Self {
        self.content_type = content_type;
        self
    }

    /// Marks the body as truncated or inexact, and records the reason.
    #[inline(never)] // A copy in every reader would enlarge the wasm module.
    pub(crate) fn lose(&mut self, loss: Loss) {
        match loss {
            Loss::Truncated => self.is_complete = false,
            _ => self.is_exact = false,
        }
        // The first loss is kept, except that any other replaces `TextOrBase64`: choosing an encoding resolves only that one.
        self.loss = self.loss.filter(|it| *it != Loss::TextOrBase64).or(Some(loss));
    }

    /// The bytes as text, when they are UTF-8.
    pub fn text(&self) -> Option<&str> {
        std::str::from_utf8(&self.bytes).ok()
    }

    /// The hex SHA-256 of the text with its line endings converted to `ends`; `None` if it is not UTF-8 or has no line break.
    pub(crate) fn with_line_ends(&self, ends: &str) -> Option<String> {
        let text = self.text().filter(|text| text.contains('\n'))?;
        let plain = text.replace("\r\n", "\n");
        Some(base16ct::lower::encode_string(&Sha256::digest(plain.replace('\n', ends))))
    }

    /// Decodes the body as base64; `None` if it is not valid base64.
    ///
    /// Call this only at the user's request: plain text can be valid base64 by accident.
    pub fn as_base64(&self) -> Option<Body> {
        let mut body = self.decoded_from_base64()?;
        if let Some(loss) = self.loss {
            body.lose(loss);
        }
        Some(body)
    }

    fn decoded_from_base64(&self) -> Option<Body> {
        let mut layers = self.layers.clone();
        layers.push(Layer::Base64);
        Some(Body::exact(standard_base64(self.text()?)?, layers).at(self.path.as_str()))
    }

    /// The exact body, given the encoding that the tool used. If base64 decoding fails, the body keeps its bytes and its loss.
    pub(crate) fn printed_as(&self, encoding: BodyEncoding) -> Body {
        let exact = match encoding {
            BodyEncoding::Text => {
                Some(Body::exact(self.bytes.clone(), self.layers.clone()).at(self.path.as_str()))
            }
            BodyEncoding::Base64 => self.decoded_from_base64(),
        };
        Body { encoding: Some(encoding), ..exact.unwrap_or_else(|| self.clone()) }
    }

    /// The SHA-256 in hexadecimal, computed on each call; `None` unless the bytes are exact and complete.
    pub fn digest(&self) -> Option<String> {
        (self.is_exact && self.is_complete).then(|| self.hash())
    }

    /// The SHA-256 of the bytes, if they are JSON text copied from the export. It is not the hash of what was sent.
    pub fn span_digest(&self) -> Option<String> {
        self.is_span.then(|| self.hash())
    }

    fn hash(&self) -> String {
        base16ct::lower::encode_string(&Sha256::digest(&self.bytes))
    }
}

impl Serialize for Body {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut body = serializer.serialize_struct("Body", 10)?;
        body.serialize_field("path", &self.path)?;
        body.serialize_field("length", &self.length)?;
        body.serialize_field("layers", &self.layers)?;
        body.serialize_field("content_type", &self.content_type)?;
        body.serialize_field("is_exact", &self.is_exact)?;
        body.serialize_field("is_complete", &self.is_complete)?;
        body.serialize_field("loss", &self.loss)?;
        body.serialize_field("encoding", &self.encoding)?;
        body.serialize_field("sha256", &self.digest())?;
        body.serialize_field("span_sha256", &self.span_digest())?;
        body.end()
    }
}

impl Digest {
    /// Compares a declared MD5 with a body.
    pub(crate) fn md5(value: String, path: String, body: Option<&Body>) -> Self {
        let is_digest = value.len() == 32 && value.bytes().all(|byte| byte.is_ascii_hexdigit());
        let verdict = match body.filter(|body| is_digest && body.loss.is_none()) {
            None => DigestVerdict::NotComputed,
            Some(body)
                if base16ct::lower::encode_string(&md5::Md5::digest(&body.bytes))
                    .eq_ignore_ascii_case(&value) =>
            {
                DigestVerdict::Matches
            }
            Some(_) => DigestVerdict::DoesNotMatch,
        };
        Digest { algorithm: Algorithm::Md5, value, path, verdict }
    }
}

pub(crate) fn any_base64(text: &str) -> Option<Vec<u8>> {
    // Convert to padded standard base64, so that one decoder is enough.
    let mut plain = if text.contains(['-', '_']) {
        if text.contains(['+', '/']) {
            return None;
        }
        text.replace('-', "+").replace('_', "/")
    } else {
        text.to_owned()
    };
    if !plain.ends_with('=') {
        plain.extend(std::iter::repeat_n('=', plain.len().next_multiple_of(4) - plain.len()));
    }
    standard_base64(&plain)
}

pub(crate) fn standard_base64(text: &str) -> Option<Vec<u8>> {
    Base64::decode_vec(text).ok()
}
