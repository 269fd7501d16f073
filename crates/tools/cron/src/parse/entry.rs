//! Parses one line of a crontab: a variable assignment, or a job entry.

use crate::lint::look_alike;
use crate::parse::field::Field;
use crate::parse::field_error::{FieldError, FieldErrorCode};
use crate::parse::job::Policy;
use crate::parse::times::{FIELDS, Times};
use std::ops::Range;

/// Each nickname with its equivalent five fields; `@reboot` has none.
pub(crate) const NICKNAMES: [(&str, Option<[&str; 5]>); 8] = [
    ("@hourly", Some(["0", "*", "*", "*", "*"])),
    ("@daily", Some(["0", "0", "*", "*", "*"])),
    ("@midnight", Some(["0", "0", "*", "*", "*"])),
    ("@weekly", Some(["0", "0", "*", "*", "0"])),
    ("@monthly", Some(["0", "0", "1", "*", "*"])),
    ("@yearly", Some(["0", "0", "1", "1", "*"])),
    ("@annually", Some(["0", "0", "1", "1", "*"])),
    ("@reboot", None),
];

/// A parsed job entry. Ranges are byte offsets into the whole file.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Entry {
    pub(crate) line: u32,
    /// `None` for `@reboot`.
    pub(crate) times: Option<Times>,
    /// The job's position in the crontab's named zones, from 1; 0 is the machine's zone.
    pub(crate) clock: usize,
    /// The words of the schedule: one nickname, or the fields.
    pub(crate) words: Vec<Range<usize>>,
    /// The ranges of the minute and hour fields; `None` for a nickname, or if they cannot be edited in place.
    pub(crate) time: Option<[Range<usize>; 2]>,
    /// Whether the first field is seconds.
    pub(crate) has_seconds: bool,
    /// The five fields that a nickname expands to.
    pub(crate) meaning: Option<[&'static str; 5]>,
    pub(crate) user: Option<Range<usize>>,
    pub(crate) command: Range<usize>,
    /// The job's name, if it is not the text at `command`.
    pub(crate) name: Option<String>,
    /// The schedule, if it is not the text at `words`. Such a job cannot be moved.
    pub(crate) expression: Option<String>,
    pub(crate) policy: Policy,
}

/// What follows the schedule on a line.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Layout {
    Expression,
    Command,
    UserAndCommand,
}

/// The range of the first word in `from..end`. Only spaces and tabs separate words.
pub(crate) fn word(bytes: &[u8], from: usize, end: usize) -> Option<Range<usize>> {
    let is_blank = |byte: &u8| matches!(byte, b' ' | b'\t');
    let rest = bytes.get(from..end)?;
    let start = from + rest.iter().position(|byte| !is_blank(byte))?;
    let length = bytes.get(start..end)?.iter().position(is_blank);
    Some(start..length.map_or(end, |length| start + length))
}

/// The text at `at`, or a single U+FFFD if it is not valid UTF-8. That is not a valid field either.
pub(crate) fn text<'a>(bytes: &'a [u8], at: &Range<usize>) -> &'a str {
    bytes.get(at.clone()).and_then(|bytes| std::str::from_utf8(bytes).ok()).unwrap_or("\u{fffd}")
}

/// The ranges of the name and value in a `NAME=value` line; either may be quoted. Returns `None` if the value is missing or
/// text follows its closing quote, because cron then parses the line as a job.
pub(crate) fn variable(bytes: &[u8], line: Range<usize>) -> Option<(Range<usize>, Range<usize>)> {
    let from = |at: usize| bytes.get(at..line.end).unwrap_or_default();
    let skip = |at: usize| at + from(at).iter().take_while(|byte| is_space(**byte)).count();
    let quoted = |at: usize| {
        let quote = from(at).first().filter(|byte| matches!(byte, b'"' | b'\''))?;
        Some(from(at + 1).iter().position(|byte| byte == quote).map(|length| at + 1..at + 1 + length))
    };
    let start = word(bytes, line.start, line.end)?.start;
    let (name, after) = if let Some(name) = quoted(start) {
        let name = name.filter(|name| !bytes.get(name.clone()).is_some_and(|name| name.contains(&b'=')))?;
        (name.clone(), name.end + 1)
    } else {
        let end = start + from(start).iter().position(|byte| is_space(*byte) || *byte == b'=')?;
        (start..end, end)
    };
    let equals = skip(after);
    let value = skip(equals + usize::from(from(equals).first() == Some(&b'=')));
    if from(equals).first() != Some(&b'=') || value >= line.end {
        return None;
    }
    let value = match quoted(value) {
        Some(value) => value.filter(|value| skip(value.end + 1) >= line.end)?,
        None => value..value + from(value).trim_ascii_end().len(),
    };
    Some((name, value))
}

/// The equivalent of C's `isspace`.
const fn is_space(byte: u8) -> bool {
    matches!(byte, b' ' | 9..=13)
}

/// Whether a line looks like a variable assignment: a name followed by `=`.
fn names_variable(bytes: &[u8], line: &Range<usize>) -> bool {
    let text = bytes.get(line.clone()).unwrap_or_default().trim_ascii_start();
    let is_name = |byte: &u8| byte.is_ascii_alphanumeric() || *byte == b'_';
    let length = text.iter().take_while(|byte| is_name(byte)).count();
    let rest = text.get(length..).unwrap_or_default().trim_ascii_start();
    text.first().is_some_and(|first| !first.is_ascii_digit()) && length > 0 && rest.starts_with(b"=")
}

/// The name in a line such as `MAILTO=`. cronie accepts the empty value, and Debian's cron does not.
pub(crate) fn empty_variable(line: &[u8]) -> Option<&[u8]> {
    let name = line.trim_ascii().strip_suffix(b"=")?.trim_ascii_end();
    let is_name = name.iter().all(|byte| byte.is_ascii_alphanumeric() || *byte == b'_');
    (is_name && names_variable(line, &(0..line.len()))).then_some(name)
}

/// The range `from..end` without leading and trailing blanks.
pub(crate) fn trimmed(bytes: &[u8], from: usize, end: usize) -> Range<usize> {
    let start = word(bytes, from, end).map_or(end, |first| first.start);
    let length = bytes.get(start..end).map_or(0, |rest| rest.trim_ascii_end().len());
    start..start + length
}

impl Entry {
    /// Parses a line that is not blank, a comment or a valid variable assignment.
    pub(crate) fn read(
        bytes: &[u8],
        line: Range<usize>,
        number: u32,
        layout: Layout,
    ) -> Result<Self, FieldError> {
        let has_user = layout == Layout::UserAndCommand;
        let error = |at: usize, field, code| FieldError::new(at - line.start, field, code);
        if names_variable(bytes, &line) {
            let value = bytes.get(line.clone()).unwrap_or_default();
            let is_empty = value.trim_ascii_end().ends_with(b"=");
            let code = if is_empty { FieldErrorCode::EmptyValue } else { FieldErrorCode::BadQuotes };
            return Err(error(
                word(bytes, line.start, line.end).map_or(line.end, |it| it.start),
                Field::Variable,
                code,
            ));
        }
        let mut words: Vec<Range<usize>> = Vec::new();
        while words.len() < 6
            && let Some(word) = word(bytes, words.last().map_or(line.start, |last| last.end), line.end)
        {
            words.push(word);
        }
        let Some(first) = words.first_mut() else {
            return Err(error(line.end, Field::Minute, FieldErrorCode::Missing));
        };
        // In a system crontab, a leading dash turns off logging for the job.
        if has_user && first.len() > 1 && bytes.get(first.start) == Some(&b'-') {
            first.start += 1;
        }
        let first = first.clone();
        let (times, meaning);
        if bytes.get(first.start) == Some(&b'@') {
            let name = text(bytes, &first);
            let Some((_, fields)) = NICKNAMES.iter().find(|(nickname, _)| *nickname == name) else {
                return Err(error(first.start, Field::Nickname, FieldErrorCode::Unreadable));
            };
            words.truncate(1);
            meaning = *fields;
            times = fields.and_then(|fields| Times::read(fields).ok());
        } else {
            let sixth = words.get(5).cloned();
            words.truncate(5);
            // Pad with `*`, so that an invalid field is reported in preference to a missing one.
            let read = words.iter().map(|word| text(bytes, word)).chain(["*"; 5]);
            let mut all = [""; 5];
            all.iter_mut().zip(read).for_each(|(place, text)| *place = text);
            let is_star = sixth.filter(|word| bytes.get(word.start) == Some(&b'*'));
            if let Some(word) = is_star {
                return Err(error(word.start, Field::Command, FieldErrorCode::SixFields));
            }
            times = Some(Times::read(all).map_err(|(at, code)| {
                let field = FIELDS.get(at).unwrap_or(&Field::Minute);
                let word = words.get(at).cloned().unwrap_or(line.end..line.end);
                let cause =
                    look_alike::cause(bytes, &line, &word).filter(|_| code == FieldErrorCode::Unreadable);
                error(word.start, *field, cause.unwrap_or(code))
            })?);
            if let Some(field) = FIELDS.get(words.len()) {
                return Err(error(line.end, *field, FieldErrorCode::Missing));
            }
            meaning = None;
        }
        let mut end = words.last().map_or(line.end, |last| last.end);
        let mut user = None;
        if has_user {
            let name = word(bytes, end, line.end);
            let name = name.ok_or_else(|| error(line.end, Field::User, FieldErrorCode::Missing))?;
            end = name.end;
            user = Some(name);
        }
        let command = trimmed(bytes, end, line.end);
        if command.is_empty() && layout != Layout::Expression {
            return Err(error(line.end, Field::Command, FieldErrorCode::Missing));
        }
        let time = match (meaning, times, &words[..]) {
            (None, Some(_), [minute, hour, ..]) => Some([minute.clone(), hour.clone()]),
            _ => None,
        };
        Ok(Entry { line: number, times, words, time, meaning, user, command, ..Entry::default() })
    }

    /// The text of the minute field; `None` for `@reboot` and for a schedule that cannot be edited in place.
    pub(crate) fn minute<'a>(&self, bytes: &'a [u8]) -> Option<&'a str> {
        match &self.time {
            Some([minute, _]) => Some(text(bytes, minute)),
            None => self.meaning.map(|[minute, ..]| minute),
        }
    }

    /// Like [`Self::minute`], for the hour field.
    pub(crate) fn hour<'a>(&self, bytes: &'a [u8]) -> Option<&'a str> {
        match &self.time {
            Some([_, hour]) => Some(text(bytes, hour)),
            None => self.meaning.map(|[_, hour, ..]| hour),
        }
    }
}
