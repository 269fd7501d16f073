//! Parses tool calls in a Model Context Protocol log: a request, and the response with the same ID.

use super::tool_calls::{self, CANCELLED, Call, TIME, Turn};
use super::{Again, Family};
use crate::read::body::{Body, Loss};
use crate::read::json::{Object, write_string};
use crate::read::message::Content;
use crate::read::paste::Piece;
use crate::read::recognize::{DetectionReason, Item};
use crate::read::time::read_time;
use crate::{Absence, Message, Place, System};
use std::borrow::Cow;

pub(super) const FAMILY: Family =
    Family { system: System::Mcp, name: "MCP", recognizes, read, again: Again::NoTool, pieces: Some(pieces) };

const CALL: &str = "tools/call";

/// How many leading bytes are searched for `"jsonrpc"` to detect a log.
const HEAD: usize = 1 << 16;

/// The ID and event of a JSON-RPC message. Requests other than tool calls are reported too, because they can reuse a call's ID:
/// IDs are unique only per connection.
pub(super) fn turn<'a>(object: &Object<'a>) -> Option<(Cow<'a, str>, Turn<'a>)> {
    if let Some(method) = object.value("method") {
        let params = object.object("params");
        if method == "notifications/cancelled" {
            return Some((params?.value("requestId")?, Turn::Note((CANCELLED, object.node()))));
        }
        let id = object.value("id")?;
        let Some(params) = params.filter(|_| method == CALL) else { return Some((id, Turn::Request)) };
        return Some((id, Call::of(object, params.get("name"), params.get("arguments"))));
    }
    let is_answer = object.has("jsonrpc")
        || object.members().all(|(name, _)| ["id", "result", "error", TIME].contains(&name));
    let has_answer = object.has("result") || object.has("error");
    Some((object.value("id").filter(|_| is_answer && has_answer)?, Turn::Result(object.node())))
}

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    let is_call = matches!(turn(item.json()?), Some((_, Turn::Call(_))));
    is_call.then(|| DetectionReason::value("method"))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let object = item.json()?;
    recognizes(item)?;
    let params = object.object("params")?;
    let body = params.get("arguments").map_or(Content::Absent(Absence::NotInTheExport), |node| {
        Content::Body(Body::span(node, Loss::PastedSpan).at(params.path_of("arguments")))
    });
    Some(tool_calls::record(object, place, System::Mcp, object.found("id"), params.found("name"), body))
}

/// Extracts the JSON-RPC messages from log lines, each with its line's timestamp; `None` if there is no tool call.
fn pieces(text: &str) -> Option<Vec<Piece<'_>>> {
    let mut end = text.len().min(HEAD);
    while !text.is_char_boundary(end) {
        end -= 1;
    }
    let start = text.trim_start();
    // Leave plain JSON input to the JSON splitter.
    if !text[..end].contains("\"jsonrpc\"") || start.starts_with('{') || is_list(start) {
        return None;
    }
    let mut found = Vec::new();
    let mut has_call = false;
    let mut offset = 0;
    for line in text.split_inclusive('\n') {
        let message = line.find("{\"").and_then(|at| Some((at, Object::first(&line[at..]).ok()?)));
        if let Some((at, (object, length))) = message
            && let Some((_, turn)) = turn(&object)
        {
            has_call |= matches!(turn, Turn::Call(_));
            let message = &line[at..at + length];
            let text = time(&line[..at]).map(|time| {
                let mut text = format!("{{\"{TIME}\":");
                write_string(time, &mut text);
                text.push(',');
                text.push_str(&message[1..]);
                text.into()
            });
            let piece = Piece::of(message, offset + at, None);
            found.push(Piece { text: text.unwrap_or(Cow::Borrowed(message)), ..piece });
        }
        offset += line.len();
    }
    has_call.then_some(found)
}

fn is_list(text: &str) -> bool {
    text.strip_prefix('[').is_some_and(|rest| rest.trim_start().starts_with('{'))
}

/// The timestamp at the start of a line. A space may separate the date from the time.
fn time(before: &str) -> Option<&str> {
    let before = before.trim_start_matches([' ', '[']);
    let mut ends = before.match_indices([' ', ']']).map(|(end, _)| &before[..end]).take(2);
    ends.find(|text| read_time(text).is_some())
}
