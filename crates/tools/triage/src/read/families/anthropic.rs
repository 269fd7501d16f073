//! Parses Anthropic tool calls: `tool_use` content blocks, whose arguments are structured data.

use super::tool_calls::{self, Call, Turn};
use super::{Again, Family};
use crate::read::body::{Body, Loss};
use crate::read::json::Object;
use crate::read::message::Content;
use crate::read::recognize::{DetectionReason, Item};
use crate::{Message, Place, System};
use std::borrow::Cow;

pub(super) const FAMILY: Family = Family {
    system: System::Anthropic,
    name: "Anthropic",
    recognizes,
    read,
    again: Again::NoTool,
    pieces: None,
};

/// The call or result in a content block, with its call ID. Server-side tools add a prefix to the block type.
pub(super) fn turn<'a>(object: &Object<'a>) -> Option<(Cow<'a, str>, Turn<'a>)> {
    let kind = object.value("type")?;
    if kind.ends_with("tool_use") {
        let call = Call::of(object, object.get("name"), Some(object.get("input")?));
        return Some((object.value("id")?, call));
    }
    let id = object.value("tool_use_id").filter(|_| kind.ends_with("tool_result"))?;
    Some((id, Turn::Result(object.node())))
}

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    let is_call = matches!(turn(item.json()?), Some((_, Turn::Call(_))));
    is_call.then(|| DetectionReason::value("type"))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let object = item.json()?;
    recognizes(item)?;
    let body = Body::span(object.get("input")?, Loss::KeptAsData).at("input");
    let (id, tool) = (object.found("id"), object.found("name"));
    Some(tool_calls::record(object, place, System::Anthropic, id, tool, Content::Body(body)))
}
