//! Parses `kafka-console-consumer` output: optional metadata, then headers, key and value, separated by tabs.
//!
//! Headers, keys and values may themselves contain tabs, commas and line breaks. If that makes a line ambiguous, its metadata is
//! still read, but the key and the body are marked as inexact.

use super::header::{Header, Value, is_decimal, variant};
use super::{ExportedRecord, Headers, Key, Stamp};
use crate::read::body::{Body, Layer, Loss};
use crate::read::json::{Node, Scalar};
use crate::read::message::Content;
use crate::read::time::Unit;
use crate::{Found, Message, Part, Variant, WarningCode};
use std::borrow::Cow;

/// The metadata labels, in the order that the tool prints them. A value follows each colon.
const METADATA_LABELS: [&str; 7] =
    ["CreateTime:", "LogAppendTime:", "NO_TIMESTAMP", "Partition:", "Offset:", "Delivery:", "Epoch:"];

const NO_HEADERS: &str = "NO_HEADERS";

/// Prefixes of other known headers. Values can contain commas, so a comma separates headers only before a known name.
const OTHER_HEADERS: [&str; 5] = ["kafka_", "traceparent", "tracestate", "ce_", "__TypeId__"];

/// The prefixes of Java stack trace lines, after their leading tab.
const STACK_LINES: [&str; 6] = ["at ", "... ", "Suppressed: ", "Caused by: ", "[CIRCULAR REFERENCE", "\t"];

/// The metadata label that starts a console consumer record, or `"headers"` if headers start it; `None` for other text.
pub(super) fn start(text: &str) -> Option<&'static str> {
    let about = METADATA_LABELS.iter().find(|name| {
        let is_number = |rest: &str| rest.starts_with(|it: char| it.is_ascii_digit() || it == '-');
        text.strip_prefix(**name).is_some_and(|rest| !name.ends_with(':') || is_number(rest))
    });
    if let Some(about) = about {
        return Some(about);
    }
    let is_header =
        text.starts_with(NO_HEADERS) || variant(text) != Variant::Plain && starts_header(text, ':');
    is_header.then_some("headers")
}

/// Splits the output into records with their offsets; `None` for other input. Every record must start like the first one.
pub(crate) fn records(text: &str) -> Option<Vec<(usize, &str)>> {
    // Treat the three timestamp labels as one, because records in one topic can have different timestamp types.
    let kind =
        |start: &'static str| METADATA_LABELS.iter().position(|about| *about == start).map(|at| at.max(2));
    let first = kind(start(text.trim_start())?);
    let text = strip_message_count(text);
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

/// Removes trailing blank lines and the tool's closing message count.
fn strip_message_count(text: &str) -> &str {
    let end = |text: &str| text.trim_end_matches(['\n', '\r']).len();
    let text = &text[..end(text)];
    match text.rsplit_once('\n') {
        Some((before, last)) if is_count(last) => &text[..end(before)],
        _ => text,
    }
}

/// Whether `line` is the message count that the tool prints after the last record.
pub(super) fn is_count(line: &str) -> bool {
    let line = line.trim().trim_start_matches("^C");
    line.starts_with("Processed a total of ") && line.ends_with(" messages")
}

/// Parses one record; `None` if its fields are not separated by tabs.
pub(super) fn read<'a>(text: &'a str, record: &mut Message) -> Option<ExportedRecord<'a>> {
    let mut rest = text.trim_start();
    start(rest)?;
    let mut stamp = None;
    while let Some(about) = METADATA_LABELS.iter().find(|about| rest.starts_with(**about)) {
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
                stamp = time.map(|time| Stamp { time, is_producer_time: *about == "CreateTime:" });
            }
            "Partition:" => record.origin(Part::DeadLetterPartition, Some(found)),
            "Offset:" => record.origin(Part::DeadLetterOffset, Some(found)),
            _ => {}
        }
        rest = after;
    }
    let Parts { headers, rest, mut is_unambiguous } = parts(rest)?;
    let (key, value) = key_and_value(rest, &mut is_unambiguous);
    let mut body = Body::exact(value.as_bytes().to_vec(), vec![Layer::TextLine]).at("value");
    // The tool prints `null` both for a tombstone and for the text "null".
    if value == "null" || value.contains('\u{fffd}') || !is_unambiguous {
        body.lose(Loss::ShownAsText);
    }
    if !is_unambiguous {
        record.warn(WarningCode::FieldsNotApart, "value");
    }
    record.body = Content::Body(body);
    Some(ExportedRecord { headers, key: key.map_or(Key::None, |key| key_of(key, is_unambiguous)), stamp })
}

fn key_of(text: &str, is_unambiguous: bool) -> Key {
    let found = Found { value: text.to_owned(), path: "key".to_owned() };
    match text {
        "null" => Key::None,
        // A numeric key may be a deserializer's rendering of raw bytes.
        _ if !is_unambiguous || text.contains('\u{fffd}') || is_decimal(text) => Key::Lost(Some(found)),
        _ => Key::of(found),
    }
}

/// The part of a line after the metadata, split into the headers and the rest.
struct Parts<'a> {
    headers: Headers<'a>,
    rest: &'a str,
    /// Whether the split is unambiguous.
    is_unambiguous: bool,
}

fn parts(text: &str) -> Option<Parts<'_>> {
    if let Some(rest) = text.strip_prefix(NO_HEADERS) {
        let rest = rest.strip_prefix('\t')?;
        return Some(Parts { headers: Headers::All(Vec::new()), rest, is_unambiguous: true });
    }
    let mark = if text.find([':', '=']).is_some_and(|at| text[at..].starts_with('=')) { '=' } else { ':' };
    let (end, is_unambiguous) = if starts_header(text, mark) {
        headers_end(text, mark)?
    } else {
        // A single field before the value could be a key that contains a colon, so require two fields.
        let mut tabs = inner_tabs(text);
        match (tabs.next(), tabs.next()) {
            (Some(end), Some(_)) if is_header_name(text, mark) => (end, true),
            _ => return Some(Parts { headers: Headers::NotShown, rest: text, is_unambiguous: true }),
        }
    };
    let headers = split(&text[..end], mark)?;
    Some(Parts { headers: Headers::InText(headers), rest: &text[end + 1..], is_unambiguous })
}

/// The offset of the tab that ends the headers, and whether that choice is unambiguous.
fn headers_end(text: &str, mark: char) -> Option<(usize, bool)> {
    let last = commas(text, mark).last().map_or(0, |at| at + 1);
    let is_stack = text[last..].split(mark).next().is_some_and(|name| name.ends_with("stacktrace"));
    let is_of_a_stack =
        |at: usize| text[..at].ends_with('\n') && STACK_LINES.iter().any(|it| text[at + 1..].starts_with(it));
    let mut tabs = text[last..].match_indices('\t').map(|(at, _)| last + at);
    let end = tabs.by_ref().find(|at| !is_of_a_stack(*at))?;
    // The split is ambiguous if stack trace lines follow it, or if a header other than a stack trace ends in a line break.
    let is_unambiguous = if is_stack { !tabs.any(is_of_a_stack) } else { !text[..end].ends_with('\n') };
    Some((end, is_unambiguous))
}

/// The offsets of the commas that are followed by a known header name.
fn commas(text: &str, mark: char) -> impl Iterator<Item = usize> {
    text.match_indices(',').map(|(at, _)| at).filter(move |at| starts_header(&text[at + 1..], mark))
}

fn starts_header(text: &str, mark: char) -> bool {
    (variant(text) != Variant::Plain || OTHER_HEADERS.iter().any(|known| text.starts_with(known)))
        && is_header_name(text, mark)
}

/// Whether `text` starts with a header name followed by the separator `mark`.
fn is_header_name(text: &str, mark: char) -> bool {
    let end = text.find(|it: char| !it.is_ascii_alphanumeric() && !"_-.".contains(it)).unwrap_or(text.len());
    end > 0 && text[end..].starts_with(mark)
}

/// Splits `name:value,name:value`, or `name=value` from kcat's `%h`. `None` if the headers are not separated by commas.
fn split(text: &str, mark: char) -> Option<Vec<Header<'_>>> {
    let mut headers = Vec::new();
    let mut from = 0;
    for end in commas(text, mark).chain([text.len()]) {
        let (name, value) = text[from..end].split_once(mark).unwrap_or((&text[from..end], ""));
        // An invalid topic name means that the value includes the next header, so the separator is not a comma.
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

/// Splits `text` into the key, if one was printed, and the value. Clears `is_unambiguous` if the split is ambiguous.
fn key_and_value<'a>(text: &'a str, is_unambiguous: &mut bool) -> (Option<&'a str>, &'a str) {
    let is_json = |text: &str| text.starts_with(['{', '[']) && Node::of(text).is_some();
    let mut tabs = inner_tabs(text);
    let Some(tab) = tabs.next().filter(|_| !is_json(text)) else { return (None, text) };
    let (key, value) = (&text[..tab], &text[tab + 1..]);
    // The split is ambiguous if the value has more tabs, or if it may be the partition, which old versions print last.
    *is_unambiguous &= (tabs.next().is_none() || is_json(value)) && !(is_json(key) && is_decimal(value));
    (Some(key), value)
}
