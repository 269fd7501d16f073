//! Reads an annotated tool call as a message.

use super::{APPROVAL_GRANTED, APPROVAL_REQUESTED, CANCELLED, PAUSED, REJECTED, RESULT, THREAD, TIME};
use crate::read::body::{Body, Loss};
use crate::read::call_outcome;
use crate::read::families::openai_agents::{self, Stage};
use crate::read::json::Object;
use crate::read::message::Content;
use crate::read::veto::Veto;
use crate::{
    Absence, CallOutcome, Doubt, Found, FoundIn, Message, Part, Place, System, Teller, Variant, WarningCode,
};

/// The first of these members as a body. Only arguments that are stored as a string have exact bytes.
pub(crate) fn arguments(call: &Object<'_>, names: &[&str]) -> Content {
    let body = |name: &&str| Some(Body::string_or(call.get(name)?, Loss::KeptAsData).at(call.path_of(name)));
    names.iter().find_map(body).map_or(Content::Absent(Absence::NotInTheExport), Content::Body)
}

/// The message for a call, with its time, thread and outcome.
pub(crate) fn record(
    call: &Object<'_>,
    place: Place,
    system: System,
    id: Option<Found>,
    tool: Option<Found>,
    arguments: Content,
) -> Message {
    let mut message = Message::new(place, system, Variant::Plain);
    message.operation(id.clone(), FoundIn::Broker, Some(Doubt::ChangesOnRedrive));
    message.broker_id = id;
    message.schema(tool.clone(), FoundIn::Header);
    let tool_path = tool.as_ref().map_or(RESULT, |tool| tool.path.as_str()).to_owned();
    message.origin(Part::Function, tool);
    message.origin(Part::Workflow, call.found(THREAD));
    message.clocks.created = message.time(call, TIME, None, None);
    message.body = arguments;
    let result = call.object(RESULT).map(|it| read_result(&it, &mut message));
    let cancellation = call.object(CANCELLED).map(|it| read_cancellation(&it, &mut message));
    let rejection = (call.value(REJECTED).as_deref() == Some("true")).then_some(CallOutcome::Rejected);
    message.veto(Veto::Rejected, rejection.map(|_| REJECTED.to_owned()));
    let outcome = rejection.or(result).or(cancellation).unwrap_or_else(|| without_result(call));
    if outcome == CallOutcome::NoResult || result.is_none() && outcome.has_unknown_effect() {
        message.warn(WarningCode::NoResult, tool_path);
    } else if result.is_some() {
        message.warn(WarningCode::HasResult, RESULT);
    }
    message.call_outcome = Some(outcome);
    message.failure.told_by = message.failure.message.as_ref().map(|_| Teller::Consumer);
    message
}

fn read_result(result: &Object<'_>, message: &mut Message) -> CallOutcome {
    let (outcome, error) = call_outcome::of_result(result);
    if let Some(error) = &error
        && matches!(outcome, CallOutcome::Failed | CallOutcome::TimedOut)
        && call_outcome::is_failure_inferred(result, &error.value)
    {
        message.warn(WarningCode::FailureInferred, error.path.as_str());
    }
    message.failure.message = error;
    let veto = match outcome {
        CallOutcome::HasResult => Veto::Succeeded,
        CallOutcome::Rejected => Veto::Rejected,
        CallOutcome::Cancelled => Veto::NotDead,
        _ => return outcome,
    };
    message.veto(veto, Some(RESULT.to_owned()));
    // The tool itself could have returned these words, so the veto stays and identical calls are held too.
    if outcome == CallOutcome::HasResult
        && let Some(reason) = call_outcome::custom_rejection(result)
    {
        message.failure.message = Some(reason);
        message.veto(Veto::Rejected, Some(RESULT.to_owned()));
        return CallOutcome::Rejected;
    }
    outcome
}

fn read_cancellation(notification: &Object<'_>, message: &mut Message) -> CallOutcome {
    let reason = notification.object("params").and_then(|it| it.found("reason"));
    let is_timeout = reason.as_ref().is_some_and(|it| call_outcome::is_timeout(&it.value));
    message.failure.message = message.failure.message.take().or(reason);
    if is_timeout {
        return CallOutcome::TimedOut;
    }
    message.veto(Veto::NotDead, Some(CANCELLED.to_owned()));
    CallOutcome::Cancelled
}

/// The outcome of a call that has no result. An approved call may have started, unless the run records that it had not.
fn without_result(call: &Object<'_>) -> CallOutcome {
    match (call.get(openai_agents::PROGRESS).and_then(openai_agents::stage), call.has(APPROVAL_GRANTED)) {
        (Some(Stage::NotStarted), true) => CallOutcome::Approved,
        (Some(Stage::NotStarted) | None, false) if call.has(APPROVAL_REQUESTED) => {
            CallOutcome::AwaitingApproval
        }
        _ if call.has(PAUSED) => CallOutcome::Paused,
        _ => CallOutcome::NoResult,
    }
}
