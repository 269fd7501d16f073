//! A tool call that waits for a person in the saved state of a LangGraph thread, or the state alone where none waits.

use super::tool_calls::{self, Call, shared};
use super::{Again, Family};
use crate::body::{Body, Loss};
use crate::call_outcome;
use crate::json::{Node, Object};
use crate::message::Content;
use crate::recognize::{DetectionReason, Item};
use crate::veto::Veto;
use crate::{Doubt, FoundIn, Message, Nature, Part, Place, System, Teller, VariantId, WarningCode};
use std::collections::BTreeSet;

pub(super) const FAMILY: Family = Family {
    system: System::LANGGRAPH,
    name: "LangGraph",
    recognizes,
    read,
    again: Again::NoTool,
    pieces: None,
};

/// The member of a call that names the thread.
const THREAD: &str = "thread_id";

/// The member of a call that names the question to a person.
const QUESTION: &str = "interrupt_id";

/// The member of a waiting call that says that an identical call of its thread succeeded.
const DUPLICATE: &str = "repeats_successful_call";

/// A call's tool and arguments, for comparison.
fn signature(call: &Object<'_>) -> Option<String> {
    let arguments = call.get("args").or_else(|| call.get("arguments"))?;
    let arguments = call_outcome::comparable(arguments.span().as_bytes());
    Some(format!("{}\n{}", call.value("name")?, String::from_utf8_lossy(&arguments)))
}

/// The signatures of the calls that succeeded in a thread's history.
fn successful_calls(state: &Object<'_>) -> BTreeSet<String> {
    let messages = state.object("values").and_then(|it| it.get("messages")?.items()).unwrap_or_default();
    let (mut ids, mut signatures) = (BTreeSet::new(), BTreeSet::new());
    for message in messages.into_iter().rev().filter_map(|it| it.object("")) {
        let message = message.object("kwargs").or_else(|| message.object("data")).unwrap_or(message);
        if let Some(id) = message.value("tool_call_id")
            && call_outcome::of_result(&message) == Some(Veto::Succeeded)
        {
            ids.insert(id.into_owned());
        }
        let calls = message.get("tool_calls").and_then(Node::items).unwrap_or_default();
        for call in calls.into_iter().filter_map(|it| it.object("")) {
            if call.value("id").is_some_and(|id| ids.contains(&*id)) {
                signatures.extend(signature(&call));
            }
        }
    }
    signatures
}

fn is_state(object: &Object<'_>) -> bool {
    ["values", "next"].iter().all(|name| object.has(name))
        && (object.has("tasks") || object.has("checkpoint"))
}

/// The calls that wait in the state of a thread, or the state itself where it asks something else; `None` for any other object.
pub(super) fn requests<'a>(object: &Object<'a>) -> Option<Vec<Call<'a>>> {
    if !is_state(object) {
        return None;
    }
    let inside = |node: Node<'a>| node.object("");
    let of_tasks = object.get("tasks").and_then(Node::items).unwrap_or_default();
    let mut questions: Vec<Object<'a>> = of_tasks
        .into_iter()
        .filter_map(|task| inside(task)?.get("interrupts")?.items())
        .flatten()
        .filter_map(inside)
        .collect();
    // Newer versions list them once more beside the tasks, and some answers have that list only.
    if questions.is_empty() {
        let listed = object.get("interrupts").and_then(Node::items).unwrap_or_default();
        questions = listed.into_iter().filter_map(inside).collect();
    }
    let thread = object.object("checkpoint").and_then(|it| it.get(THREAD));
    let succeeded = successful_calls(object);
    let mut calls = Vec::new();
    for question in questions {
        let value = question.object("value");
        let asked = value.and_then(|it| it.get("action_requests")?.items()).unwrap_or_default();
        for request in asked.into_iter().filter(|it| inside(*it).is_some_and(|it| it.has("name"))) {
            let is_duplicate =
                inside(request).and_then(|it| signature(&it)).is_some_and(|it| succeeded.contains(&it));
            let added = [
                is_duplicate.then_some((DUPLICATE, Node::TRUE)),
                shared(tool_calls::TIME, object.get("created_at")),
                shared(THREAD, thread),
                shared(QUESTION, question.get("id")),
            ];
            let added = added.into_iter().flatten().collect();
            calls.push(Call { node: request, says: [None, None], added });
        }
    }
    if calls.is_empty() {
        calls.push(Call { node: object.node(), says: [None, None], added: Vec::new() });
    }
    Some(calls)
}

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    if is_state(item.json()?) {
        return Some(DetectionReason::fields("next"));
    }
    item.has_all(&["name", QUESTION]).then(|| DetectionReason::fields("action_requests"))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let object = item.json()?;
    recognizes(item)?;
    if is_state(object) {
        return Some(state(object, place));
    }
    // Older versions call them arguments.
    let name = if object.has("args") { "args" } else { "arguments" };
    let body = Body::span(object.get(name)?, Loss::KeptAsData).at(name);
    let tool = object.found("name");
    let mut record = tool_calls::record(object, place, System::LANGGRAPH, None, tool, Content::Body(body));
    record.broker_id = object.found(QUESTION);
    record.operation(object.found(QUESTION), FoundIn::Broker, Some(Doubt::NamesOneJob));
    record.operation(object.found(THREAD), FoundIn::Broker, Some(Doubt::MayBeShared));
    record.origin(Part::Workflow, object.found(THREAD));
    record.veto(Veto::EarlierCallSucceeded, object.found(DUPLICATE).map(|it| it.path));
    record.put_aside = object.found(QUESTION).map(|it| it.path);
    Some(record)
}

/// A thread in which no call waits: it tells of work, and is no call that could be made again.
fn state(object: &Object<'_>, place: Place) -> Message {
    let mut record = Message::new(place, System::LANGGRAPH, VariantId::PLAIN);
    record.nature = Nature::Related;
    record.is_shown_alone = true;
    record.clocks.created = record.time(object, "created_at", None, None);
    if let Some(checkpoint) = object.object("checkpoint") {
        record.operation(checkpoint.found(THREAD), FoundIn::Broker, Some(Doubt::MayBeShared));
        record.origin(Part::Workflow, checkpoint.found(THREAD));
    }
    let tasks = object.get("tasks").and_then(Node::items).unwrap_or_default();
    for (at, task) in tasks.into_iter().enumerate() {
        let task = task.object(format!("tasks[{at}]"));
        let Some(error) = task.as_ref().and_then(|it| it.found("error")) else { continue };
        record.origin(Part::Worker, task.and_then(|it| it.found("name")));
        record.warn(WarningCode::CONSUMER_MAY_HAVE_RUN, error.path.as_str());
        record.failure.message.get_or_insert(error);
        record.failure.told_by = Some(Teller::Consumer);
    }
    record
}
