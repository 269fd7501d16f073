//! The lines of the console consumer: what it was asked for about a record, then its headers, key and value, with tabs between.
//!
//! A header's value, a key and a value may hold tabs, commas and line ends of their own. Where that leaves more than one way to
//! read a line, its facts are read, but neither key nor body counts as what was sent.

use super::header::{Header, Value, is_decimal, variant};
use super::{Headers, Key, Shown, Stamp};
use crate::read::body::{Body, Layer, Loss};
use crate::read::json::{Node, Scalar};
use crate::read::message::Content;
use crate::read::time::Unit;
use crate::{Found, Message, Part, VariantId, WarningCode};
use std::borrow::Cow;

/// What the tool says about a record, in its order: a number stands behind a colon.
const ABOUT: [&str; 7] =
    ["CreateTime:", "LogAppendTime:", "NO_TIMESTAMP", "Partition:", "Offset:", "Delivery:", "Epoch:"];

const NO_HEADERS: &str = "NO_HEADERS";

/// Starts of other header names that end the value before them, for values hold commas, too.
const OTHER_HEADERS: [&str; 5] = ["kafka_", "traceparent", "tracestate", "ce_", "__TypeId__"];

/// What follows the tab at the start of a line of a stack.
const STACK_LINES: [&str; 6] = ["at ", "... ", "Suppressed: ", "Caused by: ", "[CIRCULAR REFERENCE", "\t"];

/// By what a text is known as a record of this tool; `None` where it is none.
pub(super) fn start(text: &str) -> Option<&'static str> {
    let about = ABOUT.iter().find(|name| {
        let is_number = |rest: &str| rest.starts_with(|it: char| it.is_ascii_digit() || it == '-');
        text.strip_prefix(**name).is_some_and(|rest| !name.ends_with(':') || is_number(rest))
    });
    if let Some(about) = about {
        return Some(about);
    }
    let is_header =
        text.starts_with(NO_HEADERS) || variant(text) != VariantId::PLAIN && starts_header(text, ':');
    is_header.then_some("headers")
}

/// The records of a text of this tool with the place of each; `None` where it is none. Each begins as the first one does.
pub(crate) fn records(text: &str) -> Option<Vec<(usize, &str)>> {
    // The time of one may be of another kind than the time of the next.
    let kind = |start: &'static str| ABOUT.iter().position(|about| *about == start).map(|at| at.max(2));
    let first = kind(start(text.trim_start())?);
    let text = without_the_count(text);
    let mut starts = Vec::new();
    let mut at = 0;
    for line in text.split_inclusive('\n') {
        if start(line.trim_start()).is_some_and(|it| kind(it) == first) {
            starts.push(at);
        }
        at += line.len();
    }
    let ends = starts.iter().skip(1).copied().chain([text.len()]);
    let records = starts.iter().zip(ends).map(|(from, to)| {
        let record = &text[*from..to];
        let record = record.strip_suffix('\n').map_or(record, |it| it.strip_suffix('\r').unwrap_or(it));
        (*from, record)
    });
    Some(records.collect())
}

/// The text without the blank lines of a paste and what the tool says at its end.
fn without_the_count(text: &str) -> &str {
    let end = |text: &str| text.trim_end_matches(['\n', '\r']).len();
    let text = &text[..end(text)];
    match text.rsplit_once('\n') {
        Some((before, last)) if is_count(last) => &text[..end(before)],
        _ => text,
    }
}

/// Whether a line is what the tool says after the last record.
pub(super) fn is_count(line: &str) -> bool {
    let line = line.trim().trim_start_matches("^C");
    line.starts_with("Processed a total of ") && line.ends_with(" messages")
}

/// The record; `None` where another separator than the tab stands between its fields.
pub(super) fn read<'a>(text: &'a str, record: &mut Message) -> Option<Shown<'a>> {
    let mut rest = text.trim_start();
    start(rest)?;
    let mut stamp = None;
    while let Some(about) = ABOUT.iter().find(|about| rest.starts_with(**about)) {
        let (value, after) = rest[about.len()..].split_once('\t')?;
        if !value.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte)) {
            return None;
        }
        let name = about.trim_end_matches(':');
        let found = Found { value: value.to_owned(), path: name.to_owned() };
        match *about {
            "CreateTime:" | "LogAppendTime:" => {
                let scalar = Scalar { value: value.into(), path: name.to_owned(), is_string: false };
                let time = record.time_of(&scalar, Some(Unit::EpochMilliseconds), None);
                stamp = time.map(|time| Stamp { time, is_of_the_producer: *about == "CreateTime:" });
            }
            "Partition:" => record.origin(Part::DeadLetterPartition, Some(found)),
            "Offset:" => record.origin(Part::DeadLetterOffset, Some(found)),
            _ => {}
        }
        rest = after;
    }
    let Parts { headers, rest, mut is_apart } = parts(rest)?;
    let (key, value) = key_and_value(rest, &mut is_apart);
    let mut body = Body::exact(value.as_bytes().to_vec(), vec![Layer::TextLine]).at("value");
    // The tool prints null for a deletion and for these four letters alike.
    if value == "null" || value.contains('\u{fffd}') || !is_apart {
        body.lose(Loss::ShownAsText);
    }
    if !is_apart {
        record.warn(WarningCode::FIELDS_NOT_APART, "value");
    }
    record.body = Content::Body(body);
    Some(Shown { headers, key: key.map_or(Key::None, |key| key_of(key, is_apart)), stamp })
}

fn key_of(text: &str, is_apart: bool) -> Key {
    let found = Found { value: text.to_owned(), path: "key".to_owned() };
    match text {
        "null" => Key::None,
        // A number may be what a deserializer made of other bytes.
        _ if !is_apart || text.contains('\u{fffd}') || is_decimal(text) => Key::Lost(Some(found)),
        _ => Key::of(found),
    }
}

/// A line behind what is said about the record.
struct Parts<'a> {
    headers: Headers<'a>,
    rest: &'a str,
    /// Whether there is one way only to read it.
    is_apart: bool,
}

fn parts(text: &str) -> Option<Parts<'_>> {
    if let Some(rest) = text.strip_prefix(NO_HEADERS) {
        let rest = rest.strip_prefix('\t')?;
        return Some(Parts { headers: Headers::All(Vec::new()), rest, is_apart: true });
    }
    let mark = if text.find([':', '=']).is_some_and(|at| text[at..].starts_with('=')) { '=' } else { ':' };
    let (end, is_apart) = if starts_header(text, mark) {
        headers_end(text, mark)?
    } else {
        // One field before the value may as well be a key with a colon.
        let mut tabs = inner_tabs(text);
        match (tabs.next(), tabs.next()) {
            (Some(end), Some(_)) if is_header_name(text, mark) => (end, true),
            _ => return Some(Parts { headers: Headers::NotShown, rest: text, is_apart: true }),
        }
    };
    let headers = split(&text[..end], mark)?;
    Some(Parts { headers: Headers::InText(headers), rest: &text[end + 1..], is_apart })
}

/// Where the headers end, and whether they can end nowhere else.
fn headers_end(text: &str, mark: char) -> Option<(usize, bool)> {
    let last = commas(text, mark).last().map_or(0, |at| at + 1);
    let is_stack = text[last..].split(mark).next().is_some_and(|name| name.ends_with("stacktrace"));
    let is_of_a_stack =
        |at: usize| text[..at].ends_with('\n') && STACK_LINES.iter().any(|it| text[at + 1..].starts_with(it));
    let mut tabs = text[last..].match_indices('\t').map(|(at, _)| last + at);
    let end = tabs.by_ref().find(|at| !is_of_a_stack(*at))?;
    // A stack ends with its line, another value does not; and behind its end there is none of its lines.
    let is_apart = if is_stack { !tabs.any(is_of_a_stack) } else { !text[..end].ends_with('\n') };
    Some((end, is_apart))
}

/// The commas behind which a known header begins.
fn commas(text: &str, mark: char) -> impl Iterator<Item = usize> {
    text.match_indices(',').map(|(at, _)| at).filter(move |at| starts_header(&text[at + 1..], mark))
}

fn starts_header(text: &str, mark: char) -> bool {
    (variant(text) != VariantId::PLAIN || OTHER_HEADERS.iter().any(|known| text.starts_with(known)))
        && is_header_name(text, mark)
}

/// Whether a text begins with a name and the mark behind it.
fn is_header_name(text: &str, mark: char) -> bool {
    let end = text.find(|it: char| !it.is_ascii_alphanumeric() && !"_-.".contains(it)).unwrap_or(text.len());
    end > 0 && text[end..].starts_with(mark)
}

/// `name:value,name:value`; kcat's `%h` writes `name=value`. `None` where another separator than the comma stands between them.
fn split(text: &str, mark: char) -> Option<Vec<Header<'_>>> {
    let mut headers = Vec::new();
    let mut from = 0;
    for end in commas(text, mark).chain([text.len()]) {
        let (name, value) = text[from..end].split_once(mark).unwrap_or((&text[from..end], ""));
        // No topic has such letters: the next header is in it.
        let is_topic =
            |value: &str| value.bytes().all(|it| it.is_ascii_alphanumeric() || b"._-".contains(&it));
        if name.ends_with("topic") && !is_topic(value) {
            return None;
        }
        let path = format!("headers.{name}");
        headers.push(Header { name: Cow::Borrowed(name), path, value: Value::Text(Cow::Borrowed(value)) });
        from = end + 1;
    }
    Some(headers)
}

/// The tabs that do not begin a line.
fn inner_tabs(text: &str) -> impl Iterator<Item = usize> {
    text.match_indices('\t').map(|(at, _)| at).filter(|at| !text[..*at].ends_with('\n'))
}

/// The key, where one was printed, and the value.
fn key_and_value<'a>(text: &'a str, is_apart: &mut bool) -> (Option<&'a str>, &'a str) {
    let is_json = |text: &str| text.starts_with(['{', '[']) && Node::of(text).is_some();
    let mut tabs = inner_tabs(text);
    let Some(tab) = tabs.next().filter(|_| !is_json(text)) else { return (None, text) };
    let (key, value) = (&text[..tab], &text[tab + 1..]);
    // A value may hold tabs of its own; and old versions print the partition behind it.
    *is_apart &= (tabs.next().is_none() || is_json(value)) && !(is_json(key) && is_decimal(value));
    (Some(key), value)
}
