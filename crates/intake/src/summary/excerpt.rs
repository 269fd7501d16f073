//! The text of a record as it was pasted, with the places of what was read in it.
//!
//! A place is known where the paste is JSON: a path leads to it, also through JSON within a string. Elsewhere nothing is marked,
//! because a text that only looks like a value may be another one.

use crate::Decision;
use crate::read::json::Node;
use crate::read::message::Message;
use lifecycle::Gate;
use scanner::unescape;
use serde::Serialize;
use std::ops::Range;

/// The longest record in which places are looked for, in bytes: each path is searched for anew.
const LARGEST: usize = 1 << 18;

/// The longest paste that is shown whole, in bytes; of a longer one the record alone is.
const WHOLE: usize = 6_000;

/// The most characters between two marks; of more the middle is left out.
const PLAIN: usize = 900;

/// The most characters of a mark.
const MARKED: usize = 160;

/// Something that was read, and where it stands.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Passage {
    /// UTF-8 bytes from the start of the paste, after a byte order mark.
    pub range: Range<usize>,
    /// The path of the field.
    pub path: String,
    /// The gate that stands on it.
    pub gate: Option<Gate>,
    /// Whether that gate holds, where that is known.
    pub holds: Option<bool>,
}

/// A piece of a text: plain, or something that was read.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Piece {
    /// As it was pasted.
    pub text: String,
    /// How many characters are left out behind it.
    pub left_out: u32,
    /// The path of the field; absent where nothing was read.
    pub path: Option<String>,
    /// The gate that stands on it.
    pub gate: Option<Gate>,
    /// Whether that gate holds, where that is known.
    pub holds: Option<bool>,
}

/// Where in `text` that stands which was read of a record; in order, and none within another.
pub(crate) fn passages(text: &str, record: &Message, decision: &Decision) -> Vec<Passage> {
    let Some((from, span)) = span(text, record) else { return Vec::new() };
    let Some(node) = Some(span).filter(|span| span.len() <= LARGEST).and_then(Node::of) else {
        return Vec::new();
    };
    let mut found: Vec<Passage> = Vec::new();
    for path in read_paths(record, decision) {
        let inside = record.body().and_then(|body| Some((body.path.as_str(), path.strip_prefix("body")?)));
        let is_path = |rest: &str| rest.starts_with(['.', '[']);
        let whole = match inside {
            Some((body, rest)) if is_path(rest) => format!("{body}{rest}"),
            _ => path.to_owned(),
        };
        let Some(range) = within(span, node, &whole) else { continue };
        let range = from + range.start..from + range.end;
        let is_free = |mark: &Passage| mark.range.end <= range.start || range.end <= mark.range.start;
        if range.is_empty() || !found.iter().all(is_free) {
            continue;
        }
        let gate = decision.gates.iter().find(|judged| judged.path.as_deref() == Some(path));
        found.push(Passage {
            range,
            path: path.to_owned(),
            gate: gate.map(|judged| judged.gate),
            holds: gate.and_then(|judged| judged.holds),
        });
    }
    found.sort_by_key(|passage| passage.range.start);
    found
}

/// The text around a record in pieces, so that a screen can mark what was read. Long stretches lose their middle.
pub(crate) fn excerpt(text: &str, record: &Message, decision: &Decision) -> Vec<Piece> {
    let Some((from, span)) = span(text, record) else { return Vec::new() };
    let is_whole = text.len() <= WHOLE && !record.is_shown_alone;
    let (mut at, end) = if is_whole { (0, text.len()) } else { (from, from + span.len()) };
    let mut pieces = Vec::new();
    for Passage { range, path, gate, holds } in passages(text, record, decision) {
        plain(&text[at..range.start], &mut pieces);
        at = range.end;
        let whole = &text[range];
        let shown: String = whole.chars().take(MARKED).collect();
        let left_out = whole[shown.len()..].chars().count();
        pieces.push(Piece {
            text: shown,
            left_out: u32::try_from(left_out).unwrap_or(u32::MAX),
            path: Some(path),
            gate,
            holds,
        });
    }
    plain(text[at..end].trim_end(), &mut pieces);
    pieces
}

fn plain(text: &str, pieces: &mut Vec<Piece>) {
    let piece = |text: &str, left_out: usize| Piece {
        text: text.to_owned(),
        left_out: u32::try_from(left_out).unwrap_or(u32::MAX),
        path: None,
        gate: None,
        holds: None,
    };
    if text.is_empty() {
        return;
    }
    let cut = |at: usize| text.char_indices().nth(at).map(|(place, _)| place);
    let Some(_) = cut(PLAIN) else {
        pieces.push(piece(text, 0));
        return;
    };
    let head = cut(PLAIN / 2).unwrap_or(text.len());
    let tail = text.char_indices().rev().nth(PLAIN / 4).map_or(head, |(place, _)| place.max(head));
    pieces.push(piece(&text[..head], text[head..tail].chars().count()));
    pieces.push(piece(&text[tail..], 0));
}

/// The record's own characters, and where they begin.
fn span<'a>(text: &'a str, record: &Message) -> Option<(usize, &'a str)> {
    let from = usize::try_from(record.place.offset).ok()?;
    let length = usize::try_from(record.place.length).ok()?;
    Some((from, text.get(from..from.checked_add(length)?)?))
}

/// The paths of all that was read, the weightiest first: of two that lie within one another the first is marked.
fn read_paths<'a>(record: &'a Message, decision: &'a Decision) -> Vec<&'a str> {
    let clocks = &record.clocks;
    let times = [
        &clocks.created,
        &clocks.dead_lettered,
        &clocks.last_attempt,
        &clocks.broker_deletes,
        &record.expires_at,
    ];
    let failure = &record.failure;
    let found = [
        &record.broker_id,
        &failure.class,
        &failure.condition,
        &failure.message,
        &record.ordering_key,
        &record.trace_id,
    ];
    let mut paths: Vec<&str> = Vec::new();
    let mut add = |path: &'a str| {
        if !paths.contains(&path) {
            paths.push(path);
        }
    };
    decision.gates.iter().filter_map(|judged| judged.path.as_deref()).for_each(&mut add);
    record.put_aside.as_deref().into_iter().for_each(&mut add);
    times.into_iter().flatten().for_each(|time| add(&time.source));
    record.declared_digest.iter().for_each(|digest| add(&digest.path));
    record.redrives.evidence.iter().for_each(|sign| add(&sign.path));
    record.schemas.iter().for_each(|schema| add(&schema.path));
    record.operations.iter().for_each(|candidate| add(&candidate.path));
    record.attempts.iter().for_each(|count| add(&count.path));
    found.into_iter().flatten().for_each(|found| add(&found.path));
    record.source.iter().for_each(|origin| add(&origin.path));
    paths
}

/// Where the value at `path` stands in `text`, of which `node` is a part; of a string what is between its quotes.
fn within(text: &str, node: Node<'_>, path: &str) -> Option<Range<usize>> {
    let from = node.offset_in(text);
    let span = node.span();
    if let Some(raw) = span.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')) {
        if path.is_empty() {
            return Some(from + 1..from + 1 + raw.len());
        }
        let value = unescape(raw).value;
        let inner = within(&value, Node::of(&value)?, path)?;
        return Some(from + 1 + escaped(raw, inner.start)..from + 1 + escaped(raw, inner.end));
    }
    if path.is_empty() {
        return Some(from..from + span.len());
    }
    if let Some(items) = node.items() {
        let (index, rest) = path.strip_prefix('[')?.split_once(']')?;
        return within(text, *items.get(index.parse::<usize>().ok()?)?, rest);
    }
    let object = node.object("")?;
    let mut members: Vec<_> = object.members().collect();
    // Of equal names the last is the one that is read.
    members.reverse();
    members.into_iter().find_map(|(name, value)| within(text, value, behind(path, name)?))
}

/// What a path says behind a member's name; none where it leads elsewhere.
fn behind<'a>(path: &'a str, name: &str) -> Option<&'a str> {
    let quoted = path.strip_prefix("['").and_then(|path| path.strip_prefix(name)?.strip_prefix("']"));
    let plain = || path.strip_prefix('.').unwrap_or(path).strip_prefix(name);
    quoted.or_else(plain).filter(|rest| rest.is_empty() || rest.starts_with(['.', '[']))
}

/// Where in the escaped text that stands which is at `at` in what it says.
fn escaped(raw: &str, at: usize) -> usize {
    let (mut said, mut place) = (0, 0);
    while said < at && place < raw.len() {
        let rest = &raw[place..];
        if !rest.starts_with('\\') {
            let plain = rest.find('\\').unwrap_or(rest.len()).min(at - said);
            said += plain;
            place += plain;
            continue;
        }
        let is_pair = rest.get(2..4).is_some_and(|unit| {
            rest.starts_with("\\u") && matches!(unit.to_ascii_lowercase().as_str(), "d8" | "d9" | "da" | "db")
        });
        let length = match rest.as_bytes().get(1) {
            Some(b'u') if is_pair && rest.get(6..8) == Some("\\u") => 12,
            Some(b'u') => 6,
            _ => 2,
        };
        let Some(escape) = rest.get(..length) else { break };
        said += unescape(escape).value.len();
        place += length;
    }
    place
}
