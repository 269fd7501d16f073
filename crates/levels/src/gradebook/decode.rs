//! Turns the bytes of a file into text, in the encodings that spreadsheet programs write.

use super::Refusal;
use crate::finder::is_invisible;
use serde::Serialize;

/// The encoding that was detected.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Encoding {
    /// With or without a byte order mark.
    #[serde(rename = "UTF-8")]
    Utf8,
    /// Excel's "Unicode text".
    #[serde(rename = "UTF-16")]
    Utf16,
    /// Excel's plain CSV on Thai Windows.
    #[serde(rename = "Windows-874")]
    Windows874,
}

/// Returns the decoded text, with `\n` for every line break and without invisible characters, and the detected encoding.
pub(super) fn decode(bytes: &[u8]) -> Result<(String, Encoding), Refusal> {
    let (text, encoding) = match bytes {
        [b'P', b'K', 3, 4, ..] | [0xd0, 0xcf, 0x11, 0xe0, ..] => return Err(Refusal::Workbook),
        [0xff, 0xfe, ..] | [_, 0 | 0x0e, _, 0 | 0x0e, ..] => {
            (utf16(bytes, u16::from_le_bytes), Encoding::Utf16)
        }
        [0xfe, 0xff, ..] | [0 | 0x0e, _, 0 | 0x0e, ..] => (utf16(bytes, u16::from_be_bytes), Encoding::Utf16),
        _ if is_utf8(bytes) => (String::from_utf8_lossy(bytes).into_owned(), Encoding::Utf8),
        _ => (windows874(bytes).ok_or(Refusal::UnknownEncoding)?, Encoding::Windows874),
    };
    if text.contains('\0') {
        return Err(Refusal::UnknownEncoding);
    }
    let plain = |it| match it {
        '\r' => '\n',
        '\u{a0}' | '\u{202f}' => ' ',
        other => other,
    };
    Ok((text.replace("\r\n", "\n").chars().filter(|it| !is_invisible(*it)).map(plain).collect(), encoding))
}

fn utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> String {
    let units = bytes.as_chunks().0.iter().map(|pair| unit(*pair));
    char::decode_utf16(units).map(|it| it.unwrap_or(char::REPLACEMENT_CHARACTER)).collect()
}

/// Whether the bytes are UTF-8. Up to 10% of the non-ASCII bytes may be invalid, to accept a file truncated inside a character.
fn is_utf8(bytes: &[u8]) -> bool {
    let invalid: usize = bytes.utf8_chunks().map(|chunk| chunk.invalid().len()).sum();
    invalid * 10 <= bytes.iter().filter(|it| !it.is_ascii()).count()
}

/// Decodes Windows-874 (Unicode's Thai block at an offset, plus some punctuation); `None` if the bytes seem to be something else.
fn windows874(bytes: &[u8]) -> Option<String> {
    // Thai characters come in runs. Accented characters in a Western code page appear singly, and would be misread as Thai.
    let runs = bytes.split(u8::is_ascii).filter(|run| !run.is_empty());
    if runs.clone().filter(|run| run.len() < 3).count() * 2 > runs.count() {
        return None;
    }
    let character = |byte: &u8| match byte {
        0..=0x7f | 0xa0 => Some(char::from(*byte)),
        0x80 => Some('€'),
        0x85 => Some('…'),
        0x91..=0x97 => "‘’“”•–—".chars().nth(usize::from(byte - 0x91)),
        0xa1..=0xda | 0xdf..=0xfb => char::from_u32(0xe00 + u32::from(byte - 0xa0)),
        _ => None,
    };
    bytes.iter().map(character).collect()
}
