//! An export's decoded text, and the comments and Markdown fences around its records.

use crate::{Encoding, ReadError, ReadErrorCode};
use scanner::Decoded;
use std::borrow::Cow;

#[derive(Clone, Debug)]
pub(crate) struct Source<'a> {
    pub(crate) text: Cow<'a, str>,
    pub(crate) encoding: Encoding,
    /// The input offset of the first invalid UTF-8. kcat prints raw bytes, so only the affected records are marked as lossy.
    pub(crate) invalid_at: Option<usize>,
    is_fenced: bool,
}

impl<'a> Source<'a> {
    pub(crate) fn decode(bytes: &'a [u8]) -> Result<Self, ReadError> {
        let decoded = match bytes {
            [] => Err(ReadErrorCode::Empty),
            [0x89, b'P', b'N', b'G', ..] | [0xff, 0xd8, 0xff, ..] | [b'G', b'I', b'F', b'8', ..] => {
                Err(ReadErrorCode::Picture)
            }
            [b'P', b'K', 3, 4, ..] | [0x1f, 0x8b, ..] => Err(ReadErrorCode::Archive),
            _ => Ok(scanner::decode(bytes)),
        }
        .map_err(ReadError::new)?;
        // Only the start decides, because kcat prints raw bodies, which may be UTF-16.
        if bytes.iter().take(2).any(|byte| *byte == 0) && decoded.is_utf16_without_bom() {
            return Err(ReadError::new(ReadErrorCode::NotUtf16));
        }
        if let Some(offset) = decoded.invalid_at
            && decoded.encoding != scanner::Encoding::Utf8
        {
            return Err(ReadError::encoding(ReadErrorCode::NotUtf16, &decoded.text, offset));
        }
        Ok(Source {
            encoding: encoding(&decoded),
            text: decoded.text,
            invalid_at: decoded.invalid_at,
            is_fenced: false,
        })
    }

    pub(crate) fn into_owned(self) -> Source<'static> {
        Source { text: Cow::Owned(self.text.into_owned()), ..self }
    }

    /// Converts CR-only line ends to LF, and blanks out Markdown fences. All offsets stay the same.
    pub(crate) fn normalize(&mut self) {
        if !self.text.contains('\n') && self.text.contains('\r') {
            self.text = self.text.replace('\r', "\n").into();
        }
        let rest = skip_comments(&self.text);
        if let Cow::Owned(blanked) = scanner::blank_fences(rest.into()) {
            self.text = [&self.text[..self.text.len() - rest.len()], &blanked].concat().into();
            self.is_fenced = true;
        }
    }

    /// The offset and text of the content, without leading comments and enclosing fences.
    pub(crate) fn content(&self) -> (usize, &str) {
        let rest = skip_comments(&self.text);
        let rest = if self.is_fenced { rest.trim_start() } else { rest };
        (self.text.len() - rest.len(), self.trim_fence(rest))
    }

    /// Removes a blanked-out closing fence, which a text parser would mistake for part of a body.
    pub(crate) fn trim_fence<'t>(&self, text: &'t str) -> &'t str {
        if !self.is_fenced {
            return text;
        }
        let end = text.trim_end().len();
        &text[..end + text[end..].find(['\r', '\n']).unwrap_or(text.len() - end)]
    }
}

fn encoding(decoded: &Decoded<'_>) -> Encoding {
    match decoded.encoding {
        scanner::Encoding::Utf16Le => Encoding::Utf16LittleEndian,
        scanner::Encoding::Utf16Be => Encoding::Utf16BigEndian,
        scanner::Encoding::Utf8 if decoded.has_bom => Encoding::Utf8WithMark,
        scanner::Encoding::Utf8 => Encoding::Utf8,
    }
}

/// The text after any leading `#` and `//` lines. `#<` starts a Ruby object, not a comment.
pub(crate) fn skip_comments(mut text: &str) -> &str {
    loop {
        let line = text.trim_start();
        match line.as_bytes() {
            [b'#', ..] | [b'/', b'/', ..] if !line.starts_with("#<") => {
                text = line.split_once('\n').map_or("", |(_, rest)| rest);
            }
            _ => return text,
        }
    }
}
