//! Makes users' text safe to print.

use std::borrow::Cow;

/// Whether a terminal would act on the character, or it would hide or reorder text.
pub(crate) fn is_unsafe(character: char) -> bool {
    character.is_control()
        || matches!(character, '\u{61c}' | '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}' | '\u{feff}')
}

/// Whether the text needs no escaping. The fold has no branch, so it is vectorized.
pub(crate) fn is_printable_ascii(text: &str) -> bool {
    text.bytes().fold(true, |all, byte| all & matches!(byte, b' '..=b'~'))
}

/// Shows control and bidirectional characters as escapes, such as `\n` and `\u{1b}`.
pub fn printable(text: &str) -> Cow<'_, str> {
    escape(text, is_unsafe)
}

/// Quotes text, if it needs that, so that a POSIX shell reads it as one word.
pub fn shell_word(text: &str) -> Cow<'_, str> {
    // With NUL allowed, quoting cannot fail.
    shlex::Quoter::new().allow_nul(true).quote(text).unwrap_or_default()
}

pub(crate) fn escape(text: &str, needs_escape: fn(char) -> bool) -> Cow<'_, str> {
    if is_printable_ascii(text) {
        return text.into();
    }
    let mut escaped = String::with_capacity(text.len());
    for character in text.chars() {
        if needs_escape(character) {
            escaped.extend(character.escape_default());
        } else {
            escaped.push(character);
        }
    }
    escaped.into()
}

pub(crate) fn truncate(text: &str, max_characters: usize) -> Cow<'_, str> {
    text.char_indices()
        .nth(max_characters)
        .map_or(text.into(), |(end, _)| format!("{}…", &text[..end]).into())
}
