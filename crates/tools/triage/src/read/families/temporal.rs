//! Parses Temporal failures: a workflow history, a single event, or a task in the server's DLQ. None can be redriven as a message.

use super::{Again, Family, content};
use crate::read::body::{Body, Loss};
use crate::read::json::{Node, Object};
use crate::read::message::Content;
use crate::read::recognize::{DetectionReason, Item};
use crate::read::time::{Trap, Unit};
use crate::{Absence, FoundIn, Meaning, Message, Nature, Part, Place, System, Teller, Variant, WarningCode};
use std::borrow::Cow;

pub(super) const FAMILY: Family = Family {
    system: System::Temporal,
    name: "Temporal",
    recognizes,
    read,
    again: Again::NoTool,
    pieces: None,
};

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    let object = item.json()?;
    if history(object).is_some() {
        return Some(DetectionReason::fields("events"));
    }
    if object.value("eventType").is_some_and(|it| it.starts_with("EVENT_TYPE_")) {
        return Some(DetectionReason::value("eventType"));
    }
    item.has_all(&["message_id", "shard_id"]).then(|| DetectionReason::fields("shard_id"))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let object = item.json()?;
    if let Some(events) = history(object) {
        let mut record = Message::new(place, System::Temporal, Variant::HistoryEvent);
        record.nature = Nature::Related;
        failure(&events, &mut record);
        return Some(record);
    }
    let is_event = object.has("eventType");
    if !is_event && !object.has("message_id") {
        return None;
    }
    let variant = if is_event { Variant::HistoryEvent } else { Variant::ServerTask };
    let mut record = Message::new(place, System::Temporal, variant);
    record.nature = Nature::Related;
    record.body = Content::Absent(Absence::PointerOnly);
    if is_event {
        event(object, &mut record);
    } else {
        task(object, &mut record);
    }
    Some(record)
}

/// The events of a whole history, as `temporal workflow show --output json` prints it.
fn history<'a>(object: &Object<'a>) -> Option<Vec<Node<'a>>> {
    let events = object.get("events")?.items()?;
    let first = events.first()?.object("")?.value("eventType")?;
    first.starts_with("EVENT_TYPE_").then_some(events)
}

/// Reads the last failed activity and its input, or else the workflow's failure and input.
fn failure(events: &[Node<'_>], record: &mut Message) {
    let at = |index: usize| events[index].object(format!("events[{index}]"));
    let find = |ends: &[&str]| {
        let is_one = |event: &Object<'_>| {
            event.value("eventType").is_some_and(|it| ends.iter().any(|end| it.ends_with(end)))
        };
        (0..events.len()).rev().filter_map(at).find(is_one)
    };
    let by_id = |id: Option<String>| {
        let id = id?;
        (0..events.len()).filter_map(at).find(|event| event.value("eventId").as_deref() == Some(&*id))
    };
    let activity = find(&["_ACTIVITY_TASK_FAILED", "_ACTIVITY_TASK_TIMED_OUT"]);
    let failed = activity.or_else(|| find(&["_WORKFLOW_EXECUTION_FAILED", "_WORKFLOW_EXECUTION_TIMED_OUT"]));
    let start = at(0).and_then(|first| attributes(&first));
    if let Some(start) = &start {
        record.operation(start.found("workflowId"), FoundIn::Header, None);
        record.origin(Part::Workflow, start.found("workflowId"));
        record.origin(Part::Run, start.found("originalExecutionRunId"));
    }
    let Some(failed) = failed else { return record.warn(WarningCode::ReasonMissing, "events") };
    event(&failed, record);
    let id = |name: &str| attributes(&failed)?.value(name).map(Cow::into_owned);
    // An activity's input is in the event that scheduled it. A workflow's input is in the first event.
    let (ordered, call) = match by_id(id("scheduledEventId")) {
        Some(ordered) => {
            let call = attributes(&ordered);
            (Some(ordered), call)
        }
        None => (at(0), start),
    };
    if let Some(ordered) = ordered {
        record.clocks.created = record.time(&ordered, "eventTime", Some(Unit::Rfc3339), None);
    }
    // The attempt count is in the event that started the last attempt.
    if let Some(started) = by_id(id("startedEventId")).and_then(|it| attributes(&it)) {
        record.count(&started, "attempt", Meaning::Runs);
    }
    let Some(call) = call else { return };
    for kind in ["activityType", "workflowType"] {
        if let Some(kind) = call.object(kind) {
            record.origin(Part::Worker, kind.found("name"));
            record.schema(kind.found("name"), FoundIn::Header);
            break;
        }
    }
    if let Some(task_queue) = call.object("taskQueue") {
        record.origin(Part::Queue, task_queue.found("name"));
    }
    record.body = input(&call);
}

/// The input of an activity or workflow: the decoded bytes of a single argument, or else the payload list as JSON.
fn input(call: &Object<'_>) -> Content {
    let Some(input) = call.object("input") else { return Content::Absent(Absence::NotInTheExport) };
    let Some(list) = input.get("payloads") else { return Content::Absent(Absence::NotInTheExport) };
    let path = input.path_of("payloads");
    if let Some([payload]) = list.items().as_deref()
        && let Some(payload) = payload.object(format!("{path}[0]"))
        && let Some(data) = payload.get("data")
    {
        return content(Body::any_base64(data).map(|body| body.at(payload.path_of("data"))));
    }
    Content::Body(Body::span(list, Loss::PastedSpan).at(path))
}

/// The event's `...EventAttributes` object.
fn attributes<'a>(event: &Object<'a>) -> Option<Object<'a>> {
    let (name, node) = event.members().find(|(name, _)| name.ends_with("EventAttributes"))?;
    node.object(event.path_of(name))
}

fn event(object: &Object<'_>, record: &mut Message) {
    record.broker_id = object.found("eventId");
    record.origin(Part::Event, object.found("eventId"));
    record.clocks.last_attempt =
        record.time(object, "eventTime", Some(Unit::Rfc3339), Some(Trap::FailureTime));
    let Some(attributes) = attributes(object) else { return };
    let failure = attributes.object("failure");
    let timeout = failure.as_ref().and_then(|it| it.object("timeoutFailureInfo")?.found("timeoutType"));
    if object.value("eventType").is_some_and(|it| it.ends_with("_TIMED_OUT")) {
        // Only a schedule-to-start timeout shows that no worker started the task.
        let is_begun = timeout.as_ref().is_none_or(|it| !it.value.ends_with("SCHEDULE_TO_START"));
        let caution =
            if is_begun { WarningCode::ConsumerMayHaveRun } else { WarningCode::ConsumerNotReached };
        record.warn(caution, object.path_of("eventType"));
    }
    record.origin(Part::Event, attributes.found("scheduledEventId"));
    record.failure.condition = attributes.found("retryState");
    record.count(&attributes, "attempt", Meaning::Runs);
    let Some(failure) = failure else { return };
    record.failure.class = timeout;
    record.failure.message = failure.found("message");
    record.failure.stack = failure.found("stackTrace");
    record.failure.told_by = Some(Teller::Consumer);
    let Some(info) = failure.object("applicationFailureInfo") else { return };
    record.failure.class = info.found("type");
    if info.value("nonRetryable").as_deref() == Some("true") {
        record.warn(WarningCode::NotRetryable, info.path_of("nonRetryable"));
    }
}

fn task(object: &Object<'_>, record: &mut Message) {
    record.broker_id = object.found("message_id");
    record.origin(Part::Shard, object.found("shard_id"));
    record.warn(WarningCode::ActsOnARange, "message_id");
    record.warn(WarningCode::ReasonMissing, "");
    let Some(payload) = object.object("payload") else { return };
    record.operation(payload.found("workflowId"), FoundIn::Header, None);
    record.origin(Part::Workflow, payload.found("workflowId"));
    record.origin(Part::Run, payload.found("runId"));
    record.schema(payload.found("taskType"), FoundIn::Header);
}
