//! Decodes the files that a user passes beside an export. No code page is guessed, because a wrong guess can send a payment.

use crate::error::{Error, ErrorKind, Location};
use scanner::Input;
use std::borrow::Cow;

/// The text of a file in which every character matters.
pub(super) fn decoded(input: Input<'_>) -> Result<Cow<'_, str>, Error> {
    let decoded = scanner::decode(input.bytes);
    // UTF-16 without a byte order mark is valid UTF-8, but has a NUL beside each ASCII character.
    let invalid = decoded.invalid_at.and_then(|_| decoded.text.find(char::REPLACEMENT_CHARACTER));
    match invalid.or_else(|| decoded.text.find('\0')) {
        Some(offset) => Err(not_utf8(input.name, 1 + decoded.text[..offset].matches('\n').count())),
        None => Ok(decoded.text),
    }
}

/// The text of a file whose unused parts may be in another encoding, and whether some are.
///
/// In such a file, each character outside ASCII [is damaged](is_damaged), because it can be valid UTF-8 by accident.
pub(super) fn partly_decoded(bytes: &[u8]) -> (Cow<'_, str>, bool) {
    let decoded = scanner::decode(bytes);
    if decoded.invalid_at.is_none() {
        return (decoded.text, false);
    }
    (decoded.text.replace(|it: char| !it.is_ascii(), "\u{fffd}").into(), true)
}

pub(super) fn is_damaged(text: &str) -> bool {
    text.contains(char::REPLACEMENT_CHARACTER)
}

pub(super) fn not_utf8(file: &str, line: impl TryInto<u32>) -> Error {
    let line = line.try_into().unwrap_or(u32::MAX);
    Error::new(ErrorKind::NotUtf8, line.to_string()).at(Location::new(file, Some(line)))
}
