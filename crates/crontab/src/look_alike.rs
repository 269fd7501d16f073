//! Signs that stand in for cron's: word processors, web pages and spreadsheets write them, and nobody sees the difference.

use super::fault::FaultCode;
use std::ops::Range;

/// What a sign was before a program made it look better; none for every other.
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

/// A sign that takes no room at all.
pub(crate) const fn is_unseen(sign: char) -> bool {
    matches!(sign, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}')
}

/// Why a field is none, where the reason is how the line was saved.
pub(crate) fn cause(bytes: &[u8], line: &Range<usize>, field: &Range<usize>) -> Option<FaultCode> {
    let text = |at: &Range<usize>| {
        std::str::from_utf8(bytes.get(at.clone()).unwrap_or_default()).unwrap_or_default()
    };
    let (line, field) = (text(line).trim(), text(field));
    if field.contains(|sign| plain(sign).is_some() || is_unseen(sign)) {
        return Some(FaultCode::LookAlike);
    }
    if line.starts_with('"') && (line.ends_with('"') || line.split('"').count() > 2) {
        return Some(FaultCode::Quoted);
    }
    // Five fields and a command in what cron takes for one word or a few.
    let is_field = |part: &str| !part.is_empty() && part.bytes().all(|byte| b"0123456789*/-".contains(&byte));
    let is_separated =
        |sign: char| line.split(sign).take(5).filter(|part| is_field(part.trim())).count() == 5;
    (is_separated(';') || (is_separated(',') && !line.contains(' ')) || is_separated('|'))
        .then_some(FaultCode::Separated)
}

/// The schedule of a line with cron's own signs; its command as it stands.
pub(crate) fn mended(line: &str) -> String {
    let (mut text, mut words, mut is_word) = (String::new(), 0, false);
    for sign in line.chars() {
        let sign = match plain(sign) {
            _ if words > 5 || (words == 5 && !is_word) => Some(sign),
            Some(plain) => Some(plain),
            None => (!is_unseen(sign)).then_some(sign),
        };
        let Some(sign) = sign else { continue };
        let is_blank = matches!(sign, ' ' | '\t');
        words += usize::from(!is_blank && !is_word);
        is_word = !is_blank;
        text.push(sign);
    }
    text
}
