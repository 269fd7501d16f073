//! A tool call in LangChain messages, as `model_dump`, `messages_to_dict` or `dumps` serialize them.

use super::tool_calls::{self, Call, Event, RESULT, Turn, objects};
use super::{Again, Family, anthropic, openai};
use crate::read::body::{Body, Loss};
use crate::read::json::{Node, Object};
use crate::read::message::Content;
use crate::read::recognize::{DetectionReason, Item};
use crate::{Found, Message, Place, System};
use std::borrow::Cow;
use std::collections::BTreeMap;

pub(super) const FAMILY: Family = Family {
    system: System::LangChain,
    name: "LangChain",
    recognizes,
    read,
    again: Again::NoTool,
    pieces: None,
};

/// The member that is added to a call that a reviewer edited. It holds the edited call.
pub(super) const EDITED: &str = "edited_call";

/// The keys for a call's arguments. Older action requests use `arguments`.
const ARGUMENTS: [&str; 2] = ["args", "arguments"];

/// Reads a tool call or action request; `None` if it lacks a name or arguments.
pub(super) fn call<'a>(object: &Object<'a>) -> Option<Call<'a>> {
    let arguments = ARGUMENTS.iter().find_map(|name| object.get(name))?;
    Some(Call::new(object, Some(object.get("name")?), Some(arguments)))
}

/// The calls of an AI message with their IDs, including those whose arguments did not parse.
pub(super) fn calls<'a>(message: &Object<'a>) -> impl Iterator<Item = (Cow<'a, str>, Call<'a>)> {
    let listed = objects(message.get("tool_calls")).chain(objects(message.get("invalid_tool_calls")));
    listed.filter(|it| it.has("args")).filter_map(|it| Some((it.value("id").unwrap_or_default(), call(&it)?)))
}

/// The calls of an AI message. The provider's copy of a call is preferred, because it can have the arguments' exact bytes.
pub(super) fn events<'a>(message: &Object<'a>) -> Option<Vec<Event<'a>>> {
    let mut calls = calls(message).peekable();
    calls.peek()?;
    let raw = message.object("additional_kwargs").and_then(|it| it.get("tool_calls"));
    let copies = objects(raw)
        .chain(objects(message.get("content")))
        .filter_map(|it| anthropic::turn(&it).or_else(|| openai::turn(&it)));
    let mut copies: BTreeMap<_, _> = copies.collect();
    let events = calls.map(|(id, call)| match copies.remove(&id) {
        Some(Turn::Call(copy)) if copy.signature() == call.signature() => (id, Turn::Call(copy)),
        _ => (id, Turn::Call(call)),
    });
    Some(events.collect())
}

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    item.has_all(&["name", "args", RESULT]).then(|| DetectionReason::fields("tool_calls"))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let call = item.json()?;
    recognizes(item)?;
    Some(record(call, place, System::LangChain, call.found("id")))
}

/// The message for a call. If a reviewer edited the call, it has the tool and arguments that ran.
pub(super) fn record(call: &Object<'_>, place: Place, system: System, id: Option<Found>) -> Message {
    let fields = |it: &Object<'_>| (it.found("name"), tool_calls::arguments(it, &ARGUMENTS));
    let edited = call.object(EDITED).map(|it| fields(&it)).or_else(|| edit_in_result(call));
    let (tool, arguments) = edited.unwrap_or_else(|| fields(call));
    tool_calls::record(call, place, system, id, tool, arguments)
}

/// The tool and arguments of an edited call, from the note that starts its result. Without the graph's state, only that note
/// records an edit.
fn edit_in_result(call: &Object<'_>) -> Option<(Option<Found>, Content)> {
    let Found { value, path } = call.object(RESULT)?.found("content")?;
    let note = value.strip_prefix("Note: a human reviewer replaced this tool call")?;
    let (tool, rest) = note.split_once("Executed instead: ")?.1.split_once(" with arguments ")?;
    let body = Body::span(Node::first(rest).ok()?.0, Loss::KeptAsData).at(&path);
    Some((Some(Found { value: tool.to_owned(), path }), Content::Body(body)))
}
