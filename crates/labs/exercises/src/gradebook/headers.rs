//! Recognizes the line with which a chat program starts a message, and its sender.

use super::Format;
use super::names;

/// Words that accompany a date or a time.
const TIME_WORDS: &str = "am pm a.m p.m at today yesterday น เวลา วันนี้ เมื่อวาน เมื่อวานนี้ be พ.ศ \
    mon tue wed thu fri sat sun monday tuesday wednesday thursday friday saturday sunday \
    จ อ พ พฤ ศ ส อา วันจันทร์ วันอังคาร วันพุธ วันพฤหัสบดี วันศุกร์ วันเสาร์ วันอาทิตย์";

/// The classification of a line, made without looking at its neighbors.
pub(super) enum Header<'a> {
    /// The line starts a message. `sender` is `None` for a system message, or if no name was recognized.
    Message { format: Format, sender: Option<String>, text: &'a str },
    /// A time, then a name and a message with only spaces between them.
    Unmarked(&'a str),
    /// Only a time, which follows the sender's line in Slack.
    Time,
    /// Only a date, which ends a message.
    Date,
    /// Anything else.
    Text,
}

fn bare(word: &str) -> &str {
    word.trim_matches(['[', ']', '(', ')', ',', '.'])
}

fn numbers(text: &str, separators: &[char]) -> usize {
    let is_number = |part: &str| (1..=4).contains(&part.len()) && part.bytes().all(|it| it.is_ascii_digit());
    if text.split(separators).all(is_number) { text.split(separators).count() } else { 0 }
}

fn is_clock(word: &str) -> bool {
    let digits = bare(word).trim_end_matches(['a', 'A', 'p', 'P', 'm', 'M', 'น']);
    let has_minutes = digits.rsplit([':', '.']).next().is_some_and(|it| it.len() == 2);
    has_minutes && (matches!(numbers(digits, &[':']), 2 | 3) || numbers(digits, &['.']) == 2)
}

fn is_date(word: &str) -> bool {
    let digits = bare(word).split('(').next().unwrap_or_default();
    numbers(digits, &['/', '.', '-']) == 3 || numbers(digits, &['/']) == 2
}

fn is_time_word(word: &str) -> bool {
    TIME_WORDS.split(' ').any(|it| it.eq_ignore_ascii_case(bare(word)))
}

const MONTHS: &str = "jan feb mar apr may jun jul aug sep sept oct nov dec january february march april june july \
    august september october november december ม.ค ก.พ มี.ค เม.ย พ.ค มิ.ย ก.ค ส.ค ก.ย ต.ค พ.ย ธ.ค";

/// Whether a text is a time, optionally with a date in words, such as `Dec 23rd at 10:32`. May and June are also names, so
/// call this only on text that a separator divides from the name.
fn is_long_stamp(text: &str) -> bool {
    let is_part = |word: &str| {
        let day = bare(word).trim_end_matches(['s', 't', 'n', 'd', 'r', 'h']);
        is_stamp_word(word)
            || numbers(day, &[]) == 1
            || MONTHS.split(' ').any(|it| it.eq_ignore_ascii_case(bare(word)))
    };
    text.len() < 100 && text.split_whitespace().all(is_part) && text.split_whitespace().any(is_clock)
}

fn is_stamp_word(word: &str) -> bool {
    is_clock(word) || is_date(word) || is_time_word(word)
}

/// Whether a text is only a time, with or without a date.
fn is_stamp(text: &str) -> bool {
    text.len() < 100 && text.split_whitespace().all(is_stamp_word) && text.split_whitespace().any(is_clock)
}

/// Whether a spreadsheet cell starts with a date or a time.
pub(super) fn starts_with_time(cell: &str) -> bool {
    cell.split([' ', '\t', 'T'])
        .next()
        .is_some_and(|word| is_clock(word) || (is_date(word) && word.len() <= 11))
}

/// Splits a line into its leading timestamp and the rest. Without brackets, the only word that the timestamp may include is a
/// suffix such as `AM`, because weekdays such as Sun and Mon are also names.
fn split_stamp(line: &str) -> Option<(&str, &str)> {
    if let Some((stamp, rest)) = line.strip_prefix('[').and_then(|it| it.split_once(']')) {
        return is_stamp(stamp).then_some((stamp, rest));
    }
    let (mut end, mut offset, mut has_clock) = (0, 0, false);
    for piece in line.split_inclusive(char::is_whitespace).take(4) {
        let word = piece.trim_end();
        let is_suffix = has_clock && ["AM", "PM", "am", "pm", "a.m", "p.m", "น"].contains(&bare(word));
        if !(is_suffix || (!has_clock && (is_clock(word) || is_date(word)))) {
            break;
        }
        has_clock |= is_clock(word);
        end = offset + word.len();
        offset += piece.len();
        if is_suffix || piece.ends_with('\t') {
            break;
        }
    }
    has_clock.then(|| line.split_at(end))
}

/// Splits `Name: text`. The colon of a URL or a time does not count.
fn split_colon(text: &str) -> Option<(&str, &str)> {
    let is_end = |at: &usize| text[at + 1..].chars().next().is_none_or(char::is_whitespace);
    let at = text.match_indices(':').map(|(at, _)| at).find(is_end)?;
    Some((&text[..at], &text[at + 1..]))
}

/// The sender in Zoom's `From Malee to Everyone`.
fn zoom_sender(text: &str) -> Option<&str> {
    let text = text.trim_start();
    let text = text.strip_prefix("From ").or(text.strip_prefix("จาก "))?;
    Some([" to ", " To ", " ถึง "].iter().find_map(|to| text.rsplit_once(to)).map_or(text, |(name, _)| name))
}

fn message<'a>(format: Format, sender: &str, text: &'a str) -> Header<'a> {
    Header::Message { format, sender: names::marked(sender), text }
}

/// Classifies a line. `code` is the byte offset of the line's first code.
pub(super) fn read(line: &str, code: Option<usize>) -> Header<'_> {
    if code.is_none() && is_stamp(line) {
        return Header::Time;
    }
    if let Some((stamp, rest)) = split_stamp(line) {
        let before_code = code.map_or(rest.len(), |at| at.saturating_sub(line.len() - rest.len()));
        return after_stamp(line.starts_with('['), stamp, rest, before_code);
    }
    if code.is_some() {
        return Header::Text;
    }
    if line.split_whitespace().any(is_date) && line.split_whitespace().all(is_stamp_word) {
        return Header::Date;
    }
    before_stamp(line)
}

fn after_stamp<'a>(is_bracketed: bool, stamp: &str, rest: &'a str, before_code: usize) -> Header<'a> {
    let named = split_colon(rest).filter(|(name, _)| name.len() < before_code);
    let has_date = stamp.split_whitespace().any(is_date);
    if let Some((sender, text)) = named.and_then(|(name, text)| Some((zoom_sender(name)?, text))) {
        return message(Format::Zoom, sender, text);
    }
    if let Some(fields) = rest.strip_prefix('\t') {
        return match fields.split_once('\t') {
            // A spreadsheet's row with a timestamp.
            _ if has_date => Header::Text,
            Some((sender, text)) if text.contains('\t') && names::looks_like_id(sender) => Header::Text,
            Some((sender, text)) if sender.len() < before_code => match sender.strip_suffix(':') {
                Some(sender) => message(Format::Zoom, sender, text),
                None => message(Format::LineExport, sender, text),
            },
            _ => message(Format::LineExport, "", fields),
        };
    }
    let has_dash = rest.starts_with(" - ");
    match named {
        Some((name, text)) if is_bracketed || has_dash => {
            message(Format::WhatsApp, name.trim_start_matches([' ', '-', '~', '\u{202f}']), text)
        }
        None if has_dash => message(Format::WhatsApp, "", rest),
        None if is_bracketed && before_code == rest.len() => {
            message(Format::SenderAbove, if names::may_be_name(rest) { rest } else { "" }, "")
        }
        _ if has_date && rest.contains([',', ';', '\t']) && !is_bracketed => Header::Text,
        _ => Header::Unmarked(rest.trim_start()),
    }
}

/// Reads `Malee — Today at 10:32`, `Malee  10:32 AM` and `Malee, [23.12.2026 10:32]`.
fn before_stamp(line: &str) -> Header<'_> {
    let split = |separator| line.trim().rsplit_once(separator).filter(|(_, stamp)| is_long_stamp(stamp));
    if let Some((name, _)) = split(" — ").or_else(|| split(", [")) {
        return message(Format::SenderAbove, name, "");
    }
    if let Some((name, _)) = split("  ").filter(|(name, _)| names::may_be_name(name)) {
        return message(Format::SenderAbove, name, "");
    }
    let mut name = line.trim();
    let mut has_clock = false;
    while let Some((before, word)) =
        name.rsplit_once([' ', '\u{a0}', '\u{202f}']).filter(|it| is_stamp_word(it.1))
    {
        has_clock |= is_clock(word);
        name = before.trim_end();
    }
    if !has_clock || line.contains('\t') {
        return Header::Text;
    }
    if let Some(sender) = zoom_sender(name).or(name.strip_suffix(" to Everyone")) {
        return message(Format::Zoom, sender, "");
    }
    // "See you at 10:30" has the same form. It gets no sender but still ends the message, since it could be a header.
    let is_sentence = line.contains(" at ") && !line.contains("day at ");
    let name = name.trim_end_matches([' ', ',', '-', '–', '•']);
    message(Format::SenderAbove, if names::may_be_name(name) && !is_sentence { name } else { "" }, "")
}
