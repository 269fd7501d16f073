//! A tool call in the AI SDK's model messages, steps, UI messages or stream chunks.

use super::tool_calls::{
    self, APPROVAL_GRANTED, APPROVAL_REQUESTED, Call, Event, MAX_SHARED_BYTES, REJECTED, RESULT, Turn,
};
use super::{Again, Family};
use crate::read::json::{Node, Object};
use crate::read::recognize::{DetectionReason, Item};
use crate::{Found, Message, Place, System};
use std::borrow::Cow;
use std::collections::BTreeMap;

pub(super) const FAMILY: Family =
    Family { system: System::AiSdk, name: "AI SDK", recognizes, read, again: Again::NoTool, pieces: None };

const ID: &str = "toolCallId";

/// The keys for a call's arguments. Version 4 uses `args`, and input that failed validation is in `rawInput`.
const ARGUMENTS: [&str; 3] = ["input", "args", "rawInput"];

/// Maps approval IDs to call IDs, because an approval response has only the approval ID.
pub(super) type Approvals<'a> = BTreeMap<Cow<'a, str>, Cow<'a, str>>;

/// The tool call events in a message part.
pub(super) fn events<'a>(part: &Object<'a>, approvals: &mut Approvals<'a>) -> Option<Vec<Event<'a>>> {
    let id = part
        .value(ID)
        .or_else(|| part.object("toolCall").filter(|_| part.has("approvalId"))?.value(ID))
        .or_else(|| approvals.get(&part.value("approvalId")?).cloned())
        .filter(|id| id.len() <= MAX_SHARED_BYTES)?;
    let arguments = ARGUMENTS.iter().find_map(|name| part.get(name));
    let call = Call::of(part, part.get("toolName").or_else(|| part.get("type")), arguments);
    let is_final = part.value("preliminary").as_deref() != Some("true");
    let result = is_final.then(|| Turn::Result(part.node()));
    let request = Turn::Note((APPROVAL_REQUESTED, Node::TRUE));
    let turns = if let Some(state) = part.value("state") {
        // A UI part is both the call and its latest state.
        tool(part)?;
        let latest = match &*state {
            "approval-requested" => Some(request),
            "output-available" | "output-error" | "output-denied" | "result" => result,
            _ => part.object("approval").map(|it| decision(&it)),
        };
        [Some(call), latest]
    } else {
        let has_result = ["result", "output", "content"].iter().any(|name| part.get(name).is_some());
        match &*part.value("type").unwrap_or_default() {
            "tool-call" | "tool-input-available" => [Some(call), result.filter(|_| has_result)],
            // Early versions and AG-UI give a result no type.
            "" if has_result => [None, result],
            // A step's result includes its call, which an earlier request may have made.
            "tool-result"
            | "tool-error"
            | "tool-output-available"
            | "tool-output-error"
            | "tool-output-denied" => [arguments.map(|_| call), result],
            "tool-approval-request" => {
                approvals.insert(part.value("approvalId")?, id.clone());
                [Some(request), None]
            }
            "tool-approval-response" => [Some(decision(part)), None],
            _ => return None,
        }
    };
    Some(turns.into_iter().flatten().map(|turn| (id.clone(), turn)).collect())
}

fn decision<'a>(response: &Object<'_>) -> Turn<'a> {
    let name = match response.value("approved").as_deref() {
        Some("true") => APPROVAL_GRANTED,
        Some("false") => REJECTED,
        _ => APPROVAL_REQUESTED,
    };
    Turn::Note((name, Node::TRUE))
}

/// The tool's name: `toolName`, or else the `NAME` in a UI part's type `tool-NAME`.
fn tool(part: &Object<'_>) -> Option<Found> {
    part.found("toolName").or_else(|| {
        let Found { value, path } = part.found("type").filter(|_| part.has("state"))?;
        Some(Found { value: value.strip_prefix("tool-")?.to_owned(), path })
    })
}

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    item.has_all(&[ID, RESULT]).then(|| DetectionReason::fields(ID))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let call = item.json()?;
    recognizes(item)?;
    let arguments = tool_calls::arguments(call, &ARGUMENTS);
    Some(tool_calls::record(call, place, System::AiSdk, call.found(ID), tool(call), arguments))
}
