//! The bytes of a body: each transport layer removed once and reported, and whether the export still holds the bytes.
//!
//! A paste is read as bytes and never printed again. A body is what remains after each transport layer was removed. Base64 is decoded
//! only where the format or a field declares it, never because a text looks like it.
//!
//! Lost bytes are reported, not repaired. A body that a tool has parsed has no hash (`sha256`), at most the hash of its characters in
//! the paste (`span_sha256`). A null value is no body. A cut body is incomplete.
//!
//! Some tools print text and base64 alike. There a person says which it is ([`BodyEncoding`]), and until then the body has no hash.

use crate::read::json::Node;
use base64ct::{Base64, Encoding as _};
use scanner::Text;
use serde::ser::SerializeStruct as _;
use serde::{Deserialize, Serialize, Serializer};
use sha2::{Digest as _, Sha256};

/// A body's bytes, and how far they are those that were sent.
///
/// The bytes are not serialised: a page asks for them by themselves.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Body {
    /// The bytes after [`Body::layers`] were taken off.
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
    /// Whether the bytes are a JSON value copied from the export.
    pub(crate) is_span: bool,
}

/// One layer of transport.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Layer {
    /// The escapes of a JSON string.
    JsonString,
    /// Base64, declared by the format or a field.
    Base64,
    /// The message inside an SNS envelope.
    SnsEnvelope,
    /// The body inside an envelope of headers and body.
    HeadersEnvelope,
    /// A list of numbers, one for each byte.
    ByteList,
    /// The characters of a JSON value inside the export.
    JsonSpan,
    /// Part of a line of text.
    TextLine,
    /// What follows the header lines of a text.
    TextAfterHeaders,
}

/// Why a body is not what was sent.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Loss {
    /// The tool parsed the body and printed it anew; export again with raw content.
    ParsedByTheTool,
    /// The system keeps the arguments as data, not as text.
    KeptAsData,
    /// The characters are those of the paste, which may have been printed anew.
    PastedSpan,
    /// The export was told to cut the body.
    Truncated,
    /// It is not as long as the export says.
    LengthDiffers,
    /// Half of a surrogate pair had to be replaced.
    LoneSurrogate,
    /// The name stands twice in the record: which body was meant is not known.
    DuplicateMember,
    /// The tool prints text and base64 alike, and does not say which this is.
    TextOrBase64,
    /// The tool shows text; bytes that were no text are already replaced.
    ShownAsText,
}

/// How a tool printed a body that it prints as text or as base64, without a word about which.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum BodyEncoding {
    /// As the text that was sent.
    Text,
    /// As base64 of the bytes that were sent.
    Base64,
}

/// A digest that the export declares.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Digest {
    /// Which digest.
    pub algorithm: Algorithm,
    /// Its text.
    pub value: String,
    /// The path of the field.
    pub path: String,
    /// Whether the bytes have it.
    pub verdict: DigestVerdict,
}

/// Which digest an export declares.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Algorithm {
    /// MD5: it shows an accident, not an attack.
    Md5,
}

/// Whether bytes have a declared digest.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum DigestVerdict {
    /// They have it.
    Matches,
    /// They do not.
    DoesNotMatch,
    /// There are no exact bytes to compare, or the text is no digest.
    NotComputed,
}

impl Body {
    /// Bytes that are what was sent.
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

    /// The characters of a JSON value inside the export.
    pub(crate) fn span(node: Node<'_>, loss: Loss) -> Self {
        let mut body = Body::exact(node.span().as_bytes().to_vec(), vec![Layer::JsonSpan]);
        body.is_span = true;
        body.lose(loss);
        body
    }

    /// A string's value, or the span of what is no string.
    pub(crate) fn string_or(node: Node<'_>, loss: Loss) -> Self {
        node.text().map_or_else(|| Body::span(node, loss), Body::decoded)
    }

    /// A string's value.
    pub(crate) fn decoded(text: Text<'_>) -> Self {
        let mut body = Body::exact(text.value.into_owned().into_bytes(), vec![Layer::JsonString]);
        if text.is_lossy {
            body.lose(Loss::LoneSurrogate);
        }
        body
    }

    /// What a string that is declared as base64 holds; `None` when it is none.
    pub(crate) fn base64(node: Node<'_>) -> Option<Self> {
        let bytes = Base64::decode_vec(&node.text()?.value).ok()?;
        Some(Body::exact(bytes, vec![Layer::JsonString, Layer::Base64]))
    }

    /// As [`Body::base64`], in either alphabet and with or without padding, as the JSON form of protobuf allows.
    pub(crate) fn any_base64(node: Node<'_>) -> Option<Self> {
        let text = node.text()?.value;
        let bytes = any_base64(&text)?;
        Some(Body::exact(bytes, vec![Layer::JsonString, Layer::Base64]))
    }

    /// Bytes that a script of Node printed: `{"type":"Buffer","data":[255,254]}`.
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

    /// Takes back that the bytes are what was sent.
    #[inline(never)] // A copy in every reader would enlarge the wasm module.
    pub(crate) fn lose(&mut self, loss: Loss) {
        match loss {
            Loss::Truncated => self.is_complete = false,
            _ => self.is_exact = false,
        }
        // A person can answer this one, but not mend another beside it.
        self.loss = self.loss.filter(|it| *it != Loss::TextOrBase64).or(Some(loss));
    }

    /// The bytes as text, when they are UTF-8.
    pub fn text(&self) -> Option<&str> {
        std::str::from_utf8(&self.bytes).ok()
    }

    /// SHA-256 of the text with other line ends, in hexadecimal digits; `None` where it has none, or is no text.
    pub(crate) fn with_line_ends(&self, ends: &str) -> Option<String> {
        let text = self.text().filter(|text| text.contains('\n'))?;
        let plain = text.replace("\r\n", "\n");
        Some(hexadecimal(&Sha256::digest(plain.replace('\n', ends))))
    }

    /// What the bytes hold as base64, when a person says that they are it; `None` when they are none.
    ///
    /// Nothing here says so by looks: text can be base64 by accident.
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

    /// The body with the bytes that were sent, when its tool printed it so; what is said to be base64 and is none keeps its loss.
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

    /// The SHA-256 of the export's own JSON text, if that is all there is. It is not the hash of what was sent.
    pub fn span_digest(&self) -> Option<String> {
        self.is_span.then(|| self.hash())
    }

    fn hash(&self) -> String {
        hexadecimal(&Sha256::digest(&self.bytes))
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
            Some(body) if hexadecimal(&md5::Md5::digest(&body.bytes)).eq_ignore_ascii_case(&value) => {
                DigestVerdict::Matches
            }
            Some(_) => DigestVerdict::DoesNotMatch,
        };
        Digest { algorithm: Algorithm::Md5, value, path, verdict }
    }
}

pub(crate) fn any_base64(text: &str) -> Option<Vec<u8>> {
    // Brought to one form, so that one decoder is enough.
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

pub(crate) fn hexadecimal(bytes: &[u8]) -> String {
    let digit = |nibble: u8| b"0123456789abcdef"[usize::from(nibble)];
    let pairs: Vec<[u8; 2]> = bytes.iter().map(|byte| [digit(byte >> 4), digit(byte & 15)]).collect();
    String::from_utf8(pairs.into_flattened()).expect("the digits are ASCII")
}
