//! A tool call in Pydantic AI's messages or `DeferredToolRequests`.

use super::tool_calls::{self, APPROVAL_REQUESTED, Call, Event, Turn};
use super::{Again, Family};
use crate::read::json::{Node, Object};
use crate::read::recognize::{DetectionReason, Item};
use crate::{Message, Place, System};

pub(super) const FAMILY: Family = Family {
    system: System::PydanticAi,
    name: "Pydantic AI",
    recognizes,
    read,
    again: Again::NoTool,
    pieces: None,
};

/// The conversation ID of a request or response.
pub(super) fn conversation<'a>(message: &Object<'a>) -> Option<Node<'a>> {
    message.get("conversation_id").filter(|_| message.has("parts"))
}

/// The call or result in `part`, an element of the list named `list`. Built-in tools add a prefix to `part_kind`.
pub(super) fn event<'a>(part: &Object<'a>, list: &str) -> Option<Event<'a>> {
    let kind = part.value("part_kind")?;
    let tool = part.get("tool_name")?;
    // Early versions have no call ID, and pair by tool.
    let id = part.value("tool_call_id").or_else(|| tool.scalar())?;
    if kind.ends_with("tool-call") {
        let mut call = Call::new(part, Some(tool), part.get("args"));
        call.added.extend((list == "approvals").then_some((APPROVAL_REQUESTED, Node::TRUE)));
        return Some((id, Turn::Call(call)));
    }
    (kind.ends_with("tool-return") || kind == "retry-prompt").then(|| (id, Turn::Result(part.node())))
}

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    matches!(event(item.json()?, "")?, (_, Turn::Call(_))).then(|| DetectionReason::value("part_kind"))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let call = item.json()?;
    recognizes(item)?;
    let (id, tool) = (call.found("tool_call_id"), call.found("tool_name"));
    Some(tool_calls::record(
        call,
        place,
        System::PydanticAi,
        id,
        tool,
        tool_calls::arguments(call, &["args"]),
    ))
}
