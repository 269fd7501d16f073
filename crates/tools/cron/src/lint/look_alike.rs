//! Detects and fixes Unicode look-alikes of cron's characters, which word processors, web pages and spreadsheets introduce.

use crate::parse::field_error::FieldErrorCode;
use std::ops::Range;

/// The ASCII equivalent of a look-alike character, or `None` for any other character.
pub(crate) const fn plain(sign: char) -> Option<char> {
    Some(match sign {
        '\u{a0}' | '\u{1680}' | '\u{2000}'..='\u{200a}' | '\u{202f}' | '\u{205f}' | '\u{3000}' => ' ',
        '\u{2010}'..='\u{2015}' | '\u{2212}' | '\u{fe58}' | '\u{fe63}' | '\u{ff0d}' => '-',
        '\u{2217}' | '\u{204e}' | '\u{2731}' | '\u{fe61}' | '\u{ff0a}' | '\u{d7}' | '\u{2022}' => '*',
        '\u{2044}' | '\u{2215}' | '\u{ff0f}' => '/',
        '\u{ff0c}' | '\u{201a}' | '\u{3001}' => ',',
        '\u{ff10}'..='\u{ff19}' => return char::from_digit(sign as u32 - 0xff10, 10),
        '\u{e50}'..='\u{e59}' => return char::from_digit(sign as u32 - 0xe50, 10),
        _ => return None,
    })
}

/// Whether a character has zero width.
pub(crate) const fn is_invisible(sign: char) -> bool {
    matches!(sign, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}')
}

/// The cause of an unparsable field, if it is a copy-and-paste artifact: look-alikes, quotes or separators.
pub(crate) fn cause(bytes: &[u8], line: &Range<usize>, field: &Range<usize>) -> Option<FieldErrorCode> {
    let text = |at: &Range<usize>| {
        std::str::from_utf8(bytes.get(at.clone()).unwrap_or_default()).unwrap_or_default()
    };
    let (line, field) = (text(line).trim(), text(field));
    if field.contains(|sign| plain(sign).is_some() || is_invisible(sign)) {
        return Some(FieldErrorCode::LookAlike);
    }
    if line.starts_with('"') && (line.ends_with('"') || line.split('"').count() > 2) {
        return Some(FieldErrorCode::Quoted);
    }
    // Five fields joined by a separator other than a blank, as in CSV.
    let is_field = |part: &str| !part.is_empty() && part.bytes().all(|byte| b"0123456789*/-".contains(&byte));
    let is_separated =
        |sign: char| line.split(sign).take(5).filter(|part| is_field(part.trim())).count() == 5;
    (is_separated(';') || (is_separated(',') && !line.contains(' ')) || is_separated('|'))
        .then_some(FieldErrorCode::Separated)
}

/// Replaces look-alikes and removes invisible characters in a line's schedule. The command is left unchanged.
pub(crate) fn fix_schedule(line: &str) -> String {
    let (mut text, mut words, mut is_word) = (String::new(), 0, false);
    for sign in line.chars() {
        let sign = match plain(sign) {
            _ if words > 5 || (words == 5 && !is_word) => Some(sign),
            Some(plain) => Some(plain),
            None => (!is_invisible(sign)).then_some(sign),
        };
        let Some(sign) = sign else { continue };
        let is_blank = matches!(sign, ' ' | '\t');
        words += usize::from(!is_blank && !is_word);
        is_word = !is_blank;
        text.push(sign);
    }
    text
}
