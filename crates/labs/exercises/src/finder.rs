//! Finds the completion codes, self-reported passes and hand-ins in a text, whatever surrounds them.
//!
//! Codes need no separator: a code's prefix (its "mark", such as `dlq1.`) shows where it starts, and its checksum where it ends.

use crate::code::{CODE_MARK, Code};
use crate::hand_in::{self, Part};
use percent_encoding::percent_decode_str;

pub(crate) const PASS_MARK: &str = "dlqs1.";
const CHECKSUM_LENGTH: usize = 7;

/// The kind of item that was found, and whether it is intact.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Kind {
    /// A completion code whose checksum matches.
    Code,
    /// A completion code that was modified or truncated after its prefix.
    Damaged,
    /// The end of a completion code whose prefix is missing.
    Fragment,
    /// A self-reported coding pass, `dlqs1.TASK.LANGUAGE.KIND`.
    Pass,
    /// A coding pass that was modified or truncated.
    DamagedPass,
    /// A line of a [hand-in](hand_in) whose checksum matches.
    HandIn,
    /// A line of a hand-in that was modified or truncated.
    DamagedHandIn,
}

impl Kind {
    pub(crate) fn is_hand_in(self) -> bool {
        matches!(self, Kind::HandIn | Kind::DamagedHandIn)
    }
}

/// A code, coding pass or hand-in line, and its position in the line of text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Found {
    pub(crate) kind: Kind,
    /// The offset of its first byte.
    pub(crate) start: usize,
    /// The offset after its last byte.
    pub(crate) end: usize,
    /// An intact code as the lab wrote it; a damaged one as it was found.
    pub(crate) text: String,
}

impl Found {
    /// The exercise that the code names. This is unreliable if the code is damaged.
    pub(crate) fn exercise(&self) -> &str {
        let index = if self.kind == Kind::Fragment { self.text.split('.').count() - 5 } else { 1 };
        self.text.split('.').nth(index).unwrap_or_default()
    }

    /// The decoded contents, if this is an intact line of a hand-in.
    pub(crate) fn hand_in(&self) -> Option<Part> {
        (self.kind == Kind::HandIn).then(|| Part::read(&self.text))?.map(|(_, part)| part)
    }
}

/// Every completion code and self-reported coding pass in a text, including those in hand-ins and progress links, and those
/// wrapped across lines. A damaged one is returned as it was found, so that it can be counted. Nothing is replayed.
pub fn find_codes(text: &str) -> Vec<String> {
    let (mut codes, mut parts) = (Vec::new(), Vec::new());
    for found in unwrapped(text).lines().flat_map(find) {
        match found.hand_in() {
            Some(part) => parts.push((0, part)),
            None => codes.push(found.text),
        }
    }
    let handed_in = hand_in::assemble(parts).into_iter().flat_map(|it| it.contents().0);
    codes.extend(handed_in.map(|(_, it)| it.text));
    codes
}

/// Whether this is one of the invisible characters that chats and editors insert.
pub(crate) fn is_invisible(character: char) -> bool {
    matches!(character, '\u{ad}' | '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}' | '\u{feff}')
}

/// Rejoins intact codes that were wrapped across lines. The line breaks move to after the code, so line numbers are unchanged.
pub(crate) fn unwrapped(text: &str) -> String {
    // Mail programs also insert `>` after a line break.
    let is_kept = |it: char| !(it.is_whitespace() || it == '>' || is_invisible(it));
    let joined: String = text.chars().filter(|it| is_kept(*it)).collect();
    // The offset in `text` of each byte of `joined`.
    let mut offsets =
        text.char_indices().filter(|(_, it)| is_kept(*it)).flat_map(|(at, it)| at..at + it.len_utf8());
    let (mut result, mut copied, mut passed) = (String::new(), 0, 0);
    for Found { kind, start, end, .. } in find(&joined) {
        if !matches!(kind, Kind::Code | Kind::Pass | Kind::HandIn) {
            continue;
        }
        let (Some(first), Some(last)) = (offsets.nth(start - passed), offsets.nth(end - start - 2)) else {
            break;
        };
        passed = end;
        let (wrapped, rest) = (&text[first..=last], &text[last + 1..]);
        // A code that lost its last character must not take it from the next line's name or time.
        let is_in_word = wrapped.chars().nth_back(1).is_some_and(|it| !is_kept(it))
            && rest.starts_with(|it: char| it.is_ascii_alphanumeric() || it == ':' || it == '/')
            && mark_of(rest.as_bytes()).is_none();
        if kind == Kind::HandIn || !is_in_word {
            result.extend([&text[copied..first], &joined[start..end]]);
            result.extend(wrapped.matches('\n'));
            // A hand-in's checksum is right either way, so the next line's ID or time keeps that character too.
            copied = if is_in_word { last } else { last + 1 };
        }
    }
    result + &text[copied..]
}

/// Finds every code, pass and hand-in line in a line, in order. Runs in linear time: no candidate extends past the next prefix.
pub(crate) fn find(line: &str) -> Vec<Found> {
    let mut found = Vec::new();
    let mut from = 0;
    let mut next = next_mark(line, 0);
    loop {
        fragments(line, from, next, &mut found);
        if next == line.len() {
            return found;
        }
        let start = next;
        next = next_mark(line, start + 1);
        let candidate = line.get(start..next).unwrap_or_default();
        let (kind, length, text) = read(candidate);
        from = start + length;
        found.push(Found { kind, start, end: from, text });
    }
}

/// The code prefix that `bytes` starts with, if any. Ignores case, because a phone keyboard may have capitalized it.
fn mark_of(bytes: &[u8]) -> Option<&'static str> {
    let starts =
        |mark: &&str| bytes.get(..mark.len()).is_some_and(|it| it.eq_ignore_ascii_case(mark.as_bytes()));
    matches!(bytes.first(), Some(b'd' | b'D'))
        .then(|| [CODE_MARK, PASS_MARK, hand_in::MARK].into_iter().find(starts))?
}

fn next_mark(line: &str, from: usize) -> usize {
    (from..line.len()).find(|at| mark_of(&line.as_bytes()[*at..]).is_some()).unwrap_or(line.len())
}

/// Parses a candidate that starts with a code prefix. Returns its kind, its length in bytes and its text.
fn read(candidate: &str) -> (Kind, usize, String) {
    let whole = |(length, _)| (length, [hand_in::MARK, &candidate[hand_in::MARK.len()..length]].concat());
    let (intact, kind, damaged) = match mark_of(candidate.as_bytes()) {
        Some(PASS_MARK) => (pass(candidate), Kind::Pass, Kind::DamagedPass),
        Some(hand_in::MARK) => (Part::read(candidate).map(whole), Kind::HandIn, Kind::DamagedHandIn),
        _ => (code(candidate), Kind::Code, Kind::Damaged),
    };
    if let Some((length, text)) = intact {
        return (kind, length, text);
    }
    let run = candidate.split(|it| !is_code_character(it)).next().unwrap_or_default();
    (damaged, run.len(), run.to_owned())
}

fn is_code_character(character: char) -> bool {
    character.is_ascii_alphanumeric() || matches!(character, '.' | '-' | '_' | '~' | ':' | '%')
}

fn code(candidate: &str) -> Option<(usize, String)> {
    let rest = candidate.splitn(6, '.').nth(5)?;
    let length = candidate.len() - rest.len() + CHECKSUM_LENGTH;
    // Mail and chat programs percent-encode the `~` and `:` of a progress link.
    let decoded = percent_decode_str(candidate.get(CODE_MARK.len()..length)?).decode_utf8().ok()?;
    if decoded.contains(char::is_control) {
        return None;
    }
    let text = [CODE_MARK, &decoded].concat();
    Code::read(&text).ok().map(|_| (length, text))
}

fn pass(candidate: &str) -> Option<(usize, String)> {
    let mut parts = candidate.splitn(4, '.').skip(1);
    let (task, language, rest) = (parts.next()?, parts.next()?, parts.next()?);
    let kind = ["own", "seen"].into_iter().find(|kind| rest.starts_with(kind))?;
    let is_valid = !task.is_empty() && task.chars().all(is_code_character) && matches!(language, "py" | "js");
    let text = [PASS_MARK, task, ".", language, ".", kind].concat();
    is_valid.then_some((text.len(), text))
}

/// Adds each code without a prefix (`EXERCISE.VERSION.STEPS.ANSWER.CHECKSUM`) between two byte offsets to `found`.
fn fragments(line: &str, from: usize, to: usize, found: &mut Vec<Found>) {
    let mut start = from;
    for piece in line.get(from..to).unwrap_or_default().split_inclusive(|it| !is_code_character(it)) {
        let run = piece.trim_end_matches(|it| it == '.' || !is_code_character(it));
        let mut parts = run.rsplit('.');
        if let (Some(checksum), Some(version), Some(name)) = (parts.next(), parts.nth(2), parts.next())
            && checksum.len() == CHECKSUM_LENGTH
            && (1..3).contains(&version.len())
            && version.bytes().all(|it| it.is_ascii_digit())
            && name.ends_with(|it: char| it.is_ascii_alphanumeric())
            && name.bytes().any(|it| it.is_ascii_lowercase())
        {
            found.push(Found { kind: Kind::Fragment, start, end: start + run.len(), text: run.to_owned() });
        }
        start += piece.len();
    }
}
