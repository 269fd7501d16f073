//! Converts redis-cli output to JSON records: numbered, quoted lines from a terminal, or a hash printed as plain lines.

use crate::read::families::redis_stream;
use crate::read::json::{Node, write_string};
use crate::read::paste::Piece;
use crate::read::reading::Flaw;
use std::borrow::Cow;

/// The fields of a BullMQ job hash. In plain output, only this list distinguishes a field name from a line of a value.
const JOB_FIELDS: [&str; 22] = [
    "name",
    "data",
    "opts",
    "timestamp",
    "delay",
    "priority",
    "processedOn",
    "finishedOn",
    "failedReason",
    "stacktrace",
    "returnvalue",
    "progress",
    "atm",
    "ats",
    "stc",
    "deid",
    "rjk",
    "parent",
    "parentKey",
    "pb",
    "defa",
    "nrjid",
];

/// One value of a reply, with its location in the export.
struct Value<'a> {
    text: Cow<'a, str>,
    offset: usize,
    length: usize,
    is_damaged: bool,
}

/// The records in redis-cli output; `None` if `text` is not such output.
pub(crate) fn pieces(text: &str) -> Option<Vec<Piece<'_>>> {
    if let Some(entries) = redis_stream::numbered(text) {
        return Some(entries);
    }
    let replies = numbered(text).or_else(|| Some(vec![plain_hash(text)?]))?;
    Some(replies.into_iter().flat_map(records).collect())
}

/// The records of one reply: a single record if the values form a job hash, otherwise one per value.
fn records(values: Vec<Value<'_>>) -> Vec<Piece<'_>> {
    match hash(&values) {
        Some(hash) => vec![hash],
        None => values.into_iter().map(Piece::from).collect(),
    }
}

/// The piece for a single reply value. It has a flaw unless the value is a JSON object.
pub(crate) fn piece(text: Cow<'_, str>, offset: usize, length: usize) -> Piece<'_> {
    let node = Node::of(&text);
    let flaw = match node {
        None => Some(Flaw::NotJson),
        Some(node) => (!node.is_object()).then_some(Flaw::NotAnObject),
    };
    Piece { text, offset, length, flaw, is_damaged: false }
}

impl<'a> From<Value<'a>> for Piece<'a> {
    fn from(value: Value<'a>) -> Self {
        let is_damaged = value.is_damaged;
        Piece { is_damaged, ..piece(value.text, value.offset, value.length) }
    }
}

/// Converts alternating field names and values to a JSON object, if they describe a failed BullMQ job.
fn hash<'a>(values: &[Value<'_>]) -> Option<Piece<'a>> {
    let pairs = values.as_chunks::<2>().0;
    let has = |wanted: &str| pairs.iter().any(|[name, _]| name.text == wanted);
    if !values.len().is_multiple_of(2) || !has("failedReason") || !has("data") {
        return None;
    }
    let mut text = String::from("{");
    for [name, value] in pairs {
        if text.len() > 1 {
            text.push(',');
        }
        write_string(&name.text, &mut text);
        text.push(':');
        write_string(&value.text, &mut text);
    }
    text.push('}');
    let (first, last) = (values.first()?, values.last()?);
    Some(Piece {
        text: Cow::Owned(text),
        offset: first.offset,
        length: last.offset + last.length - first.offset,
        flaw: None,
        is_damaged: values.iter().any(|value| value.is_damaged),
    })
}

/// Parses `1) "value"` lines, grouped by reply. A prompt starts a new reply, and items of nested lists have two numbers.
fn numbered(text: &str) -> Option<Vec<Vec<Value<'_>>>> {
    let mut replies = vec![Vec::new()];
    let mut at = 0;
    for line in text.split_inclusive('\n') {
        let start = at;
        at += line.len();
        let line = line.trim_end();
        let value = line.trim_start_matches(|it: char| it.is_ascii_digit() || [' ', ')'].contains(&it));
        let is_numbered = line[..line.len() - value.len()].contains(") ");
        if !is_numbered {
            let is_prompt = line.contains("> ") && !line.starts_with(['{', '[']);
            if is_prompt {
                replies.push(Vec::new());
            } else if !line.is_empty() {
                return None;
            }
            continue;
        }
        let (text, is_damaged) = match value.strip_prefix('"').and_then(|it| it.strip_suffix('"')) {
            Some(quoted) => unquote(quoted),
            None => (Cow::Borrowed(value.strip_prefix("(double) ").unwrap_or(value)), false),
        };
        let offset = start + line.len() - value.len();
        replies.last_mut()?.push(Value { text, offset, length: value.len(), is_damaged });
    }
    replies.iter().any(|values| !values.is_empty()).then_some(replies)
}

/// Decodes redis-cli's escapes, such as `\xHH` for a non-printable byte. The flag is true if invalid UTF-8 was replaced.
pub(crate) fn unquote(text: &str) -> (Cow<'_, str>, bool) {
    if !text.contains('\\') {
        return (Cow::Borrowed(text), false);
    }
    let mut bytes = Vec::with_capacity(text.len());
    let mut rest = text.as_bytes();
    while let [first, after @ ..] = rest {
        rest = after;
        let [escape, after @ ..] = rest else {
            bytes.push(*first);
            break;
        };
        if *first != b'\\' {
            bytes.push(*first);
            continue;
        }
        rest = after;
        let hexadecimal = rest.get(..2).and_then(|it| std::str::from_utf8(it).ok());
        match (escape, hexadecimal.and_then(|it| u8::from_str_radix(it, 16).ok())) {
            (b'x', Some(byte)) => {
                bytes.push(byte);
                rest = &rest[2..];
            }
            (b'n', _) => bytes.push(b'\n'),
            (b'r', _) => bytes.push(b'\r'),
            (b't', _) => bytes.push(b'\t'),
            (b'a', _) => bytes.push(7),
            (b'b', _) => bytes.push(8),
            (other, _) => bytes.push(*other),
        }
    }
    match String::from_utf8(bytes) {
        Ok(text) => (Cow::Owned(text), false),
        Err(error) => (Cow::Owned(String::from_utf8_lossy(error.as_bytes()).into_owned()), true),
    }
}

/// Parses a job hash printed as plain lines. A value may span lines, so a repeated field name is ambiguous and gives `None`.
fn plain_hash(text: &str) -> Option<Vec<Value<'_>>> {
    let text = text.strip_suffix('\n').unwrap_or(text);
    let is_name = |line: &str| JOB_FIELDS.contains(&line);
    if !is_name(text.split('\n').next()?) {
        return None;
    }
    let mut values: Vec<Value<'_>> = Vec::new();
    let mut at = 0;
    for line in text.split('\n') {
        let offset = at;
        at += line.len() + 1;
        let awaits_value = values.len() % 2 == 1;
        if awaits_value || is_name(line) {
            let is_twice = !awaits_value && values.iter().step_by(2).any(|name| name.text == line);
            if is_twice {
                return None;
            }
            let text = Cow::Borrowed(line);
            values.push(Value { text, offset, length: line.len(), is_damaged: false });
        } else if let Some(last) = values.last_mut() {
            last.length = offset + line.len() - last.offset;
            last.text = Cow::Borrowed(&text[last.offset..][..last.length]);
        }
    }
    Some(values).filter(|values| hash(values).is_some())
}
