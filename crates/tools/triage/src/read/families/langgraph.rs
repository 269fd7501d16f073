//! A tool call in the saved state of a LangGraph thread, or the state itself if it has no call to report.

use super::langgraph_state::{checkpoint, is_state};
use super::tool_calls::{RESULT, THREAD};
use super::{Again, Family, langchain};
use crate::read::json::{Node, Object};
use crate::read::recognize::{DetectionReason, Item};
use crate::{Doubt, FoundIn, Message, Nature, Part, Place, System, Teller, Variant, WarningCode};

pub(super) const FAMILY: Family = Family {
    system: System::LangGraph,
    name: "LangGraph",
    recognizes,
    read,
    again: Again::NoTool,
    pieces: None,
};

/// The member added to a call that awaits approval. It holds the ID of the interrupt.
pub(super) const INTERRUPT: &str = "interrupt_id";

/// The member added to a call whose task failed. It holds the task's error.
pub(super) const TASK_ERROR: &str = "task_error";

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    if is_state(item.json()?) {
        return Some(DetectionReason::fields("next"));
    }
    if item.has_all(&["name", INTERRUPT]) {
        return Some(DetectionReason::fields("action_requests"));
    }
    item.has_all(&["name", THREAD, RESULT]).then(|| DetectionReason::fields("values.messages"))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let object = item.json()?;
    if is_state(object) {
        return Some(state(object, place));
    }
    // Also accept LangChain calls, which is how a graph's messages look when exported without its state.
    recognizes(item).or_else(|| (langchain::FAMILY.recognizes)(item))?;
    let interrupt = object.found(INTERRUPT);
    let id = object.found("id").filter(|_| interrupt.is_none());
    let mut message = langchain::record(object, place, System::LangGraph, id);
    message.operation(interrupt.clone(), FoundIn::Broker, Some(Doubt::NamesOneJob));
    message.operation(object.found(THREAD), FoundIn::Broker, Some(Doubt::MayBeShared));
    if let Some(interrupt) = interrupt {
        message.put_aside = Some(interrupt.path.clone());
        message.broker_id = Some(interrupt);
    }
    let error = object.found(TASK_ERROR).or_else(|| {
        let error = object.object(TASK_ERROR)?;
        error.found("message").or_else(|| error.found("repr"))
    });
    if let Some(error) = error {
        message.failure.message.get_or_insert(error);
        message.failure.told_by = Some(Teller::Consumer);
    }
    Some(message)
}

/// The record for a thread with no pending call. It describes the run and cannot be redriven.
fn state(object: &Object<'_>, place: Place) -> Message {
    let mut record = Message::new(place, System::LangGraph, Variant::Plain);
    record.nature = Nature::Related;
    record.clocks.created = record.time(object, "created_at", None, None);
    if let Some(checkpoint) = checkpoint(object) {
        record.operation(checkpoint.found(THREAD), FoundIn::Broker, Some(Doubt::MayBeShared));
        record.origin(Part::Workflow, checkpoint.found(THREAD));
    }
    let tasks = object.get("tasks").and_then(Node::items).unwrap_or_default();
    for (at, task) in tasks.into_iter().enumerate() {
        let task = task.object(format!("tasks[{at}]"));
        let Some(error) = task.as_ref().and_then(|it| it.found("error")) else { continue };
        record.origin(Part::Worker, task.and_then(|it| it.found("name")));
        record.warn(WarningCode::ConsumerMayHaveRun, error.path.as_str());
        record.failure.message.get_or_insert(error);
        record.failure.told_by = Some(Teller::Consumer);
    }
    record
}
