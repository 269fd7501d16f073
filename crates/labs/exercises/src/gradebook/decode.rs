//! Turns the bytes of a file into text, in the encodings that spreadsheet programs write.

use super::Refusal;
use super::names::is_thai;
use crate::finder::is_invisible;
use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{UTF_8, WINDOWS_874};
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
    if matches!(bytes, [b'P', b'K', 3, 4, ..] | [0xd0, 0xcf, 0x11, 0xe0, ..]) {
        return Err(Refusal::Workbook);
    }
    let decoded = scanner::decode(bytes);
    let error_follows_ascii = decoded.invalid_at.and_then(|at| bytes.get(..at)).is_some_and(<[u8]>::is_ascii);
    let (text, encoding) = match (decoded.invalid_at.map(|_| guess(bytes)), decoded.encoding) {
        (None, scanner::Encoding::Utf8) => (decoded.text, Encoding::Utf8),
        (None, _) => (decoded.text, Encoding::Utf16),
        // The file is truncated inside a character. After only ASCII, it may instead end in a code page's `é`.
        (Some(it), _) if it == UTF_8 && !error_follows_ascii => (decoded.text, Encoding::Utf8),
        (Some(it), _) if it == WINDOWS_874 && !decoded.has_bom => (it.decode(bytes).0, Encoding::Windows874),
        // A few names are too little text to tell other code pages apart.
        (Some(_), _) => return Err(Refusal::UnknownEncoding),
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

/// The likeliest encoding of a file, which may be truncated.
fn guess(bytes: &[u8]) -> &'static encoding_rs::Encoding {
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(bytes, false);
    // Without the hint, a list of Thai nicknames is missed. With it, almost any code page passes for Thai.
    let hint = has_only_thai_words(&WINDOWS_874.decode(bytes).0).then_some(&b"th"[..]);
    detector.guess(hint, Utf8Detection::Allow)
}

/// Whether each word that has a Thai character could be a Thai word. `Tomáš` or `王伟`, read as Thai, could not.
fn has_only_thai_words(text: &str) -> bool {
    let is_leading_vowel = |it: char| ('เ'..='ไ').contains(&it);
    let words = text.split(|it: char| !is_thai(it) && !it.is_ascii_alphabetic());
    words.filter(|word| word.contains(is_thai)).all(|word| {
        word.starts_with(|it| ('ก'..='ฮ').contains(&it) || is_leading_vowel(it))
            && !word.ends_with(is_leading_vowel)
            && word.chars().all(|it| ('ก'..='\u{e4c}').contains(&it))
    })
}
