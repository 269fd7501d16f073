//! Parses tool calls from OpenAI's Chat Completions and Responses APIs. Arguments are strings, so their exact bytes are known.

use super::tool_calls::{self, Call, Turn};
use super::{Again, Family};
use crate::read::body::{Body, Loss};
use crate::read::json::Object;
use crate::read::message::Content;
use crate::read::recognize::{DetectionReason, Item};
use crate::{Message, Place, System};
use std::borrow::Cow;

pub(super) const FAMILY: Family =
    Family { system: System::OpenAi, name: "OpenAI", recognizes, read, again: Again::NoTool, pieces: None };

/// The keys for a call ID in the two APIs and in the Agents SDK for JavaScript.
const IDS: [&str; 3] = ["call_id", "callId", "id"];

/// The keys for a call's arguments. Custom tools use `input`, which is free text.
const ARGUMENTS: [&str; 2] = ["arguments", "input"];

fn first<'a>(object: &Object<'_>, names: &[&'a str]) -> Option<&'a str> {
    names.iter().copied().find(|name| object.get(name).is_some())
}

/// The call or result in an item or message, with its call ID.
pub(super) fn turn<'a>(object: &Object<'a>) -> Option<(Cow<'a, str>, Turn<'a>)> {
    let id = |names: &[&str]| object.value(first(object, names)?);
    if let Some(function) = object.object("function") {
        let call = Call::of(object, function.get("name"), Some(function.get("arguments")?));
        return Some((object.value("id")?, call));
    }
    if let Some(id) = object.value("tool_call_id") {
        return (object.has("content") || object.has("output")).then(|| (id, Turn::Result(object.node())));
    }
    match object.value("type")?.as_ref() {
        "function_call" | "custom_tool_call" | "mcp_call" => {
            let arguments = object.get(first(object, &ARGUMENTS)?);
            Some((id(&IDS)?, Call::of(object, object.get("name"), arguments)))
        }
        "function_call_output" | "function_call_result" | "custom_tool_call_output" => {
            Some((id(&IDS[..2])?, Turn::Result(object.node())))
        }
        _ => None,
    }
}

/// The result that an Assistants run step or a hosted MCP call stores in the call itself.
pub(super) fn inline_result<'a>(call: &Object<'a>) -> Option<Turn<'a>> {
    let function = call.object("function");
    let call = function.as_ref().unwrap_or(call);
    call.get("arguments")?;
    first(call, &["output", "error"]).map(|_| Turn::Result(call.node()))
}

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    let object = item.json()?;
    let is_call = matches!(turn(object), Some((_, Turn::Call(_))));
    is_call.then(|| {
        if object.has("type") { DetectionReason::value("type") } else { DetectionReason::fields("function") }
    })
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    record(item, place, System::OpenAi)
}

/// Reads a call as a message of `system`. The Agents SDK parser uses this too.
pub(super) fn record(item: &Item<'_>, place: Place, system: System) -> Option<Message> {
    let object = item.json()?;
    recognizes(item)?;
    let function = object.object("function");
    let call = function.as_ref().unwrap_or(object);
    let name = first(call, &ARGUMENTS)?;
    let body = Body::string_or(call.get(name)?, Loss::KeptAsData).at(call.path_of(name));
    let (id, tool) = (object.found(first(object, &IDS)?), call.found("name"));
    Some(tool_calls::record(object, place, system, id, tool, Content::Body(body)))
}
