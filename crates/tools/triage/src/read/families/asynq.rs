//! Parses archived Asynq tasks: Go's `TaskInfo` as JSON, the Asynqmon monitor's JSON, or the storage format of old versions.

use super::{Again, Family, content, read_producer_headers};
use crate::decide::resend::{part, quoted};
use crate::read::body::{Body, Layer, Loss};
use crate::read::json::Object;
use crate::read::message::Content;
use crate::read::recognize::{DetectionReason, Item};
use crate::read::time::{Time, Unit};
use crate::read::veto::Veto;
use crate::{Console, Doubt, FoundIn, Meaning, Message, NoCommand, Part, Place, System, Teller, Variant};

pub(super) const FAMILY: Family = Family {
    system: System::Asynq,
    name: "Asynq",
    recognizes,
    read,
    again: Again::Job(retry_command),
    pieces: None,
};

/// The field names in one of the task formats.
struct Names {
    variant: Variant,
    id: &'static str,
    queue: &'static str,
    kind: &'static str,
    payload: &'static str,
    retried: &'static str,
    limit: &'static str,
    error: &'static str,
    failed_at: &'static str,
    deadline: &'static str,
    state: &'static str,
}

const PRINTED: Names = Names {
    variant: Variant::TaskInfo,
    id: "ID",
    queue: "Queue",
    kind: "Type",
    payload: "Payload",
    retried: "Retried",
    limit: "MaxRetry",
    error: "LastErr",
    failed_at: "LastFailedAt",
    deadline: "Deadline",
    state: "State",
};

const STORED: Names = Names { variant: Variant::Plain, limit: "Retry", error: "ErrorMsg", ..PRINTED };

const SHOWN: Names = Names {
    variant: Variant::Monitor,
    id: "id",
    queue: "queue",
    kind: "type",
    payload: "payload",
    retried: "retried",
    limit: "max_retry",
    error: "error_message",
    failed_at: "last_failed_at",
    deadline: "deadline",
    state: "state",
};

/// The placeholder that the monitor shows for a binary payload.
const NO_TEXT: &str = "non-printable bytes";

fn names(object: &Object<'_>) -> Option<&'static Names> {
    [&PRINTED, &STORED, &SHOWN]
        .into_iter()
        .find(|names| [names.retried, names.limit, names.error].iter().all(|name| object.has(name)))
        // Recognize a stored task even without its `Retry` field.
        .or_else(|| (object.has("ErrorMsg") && object.has("Retried")).then_some(&STORED))
}

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    names(item.json()?).map(|names| DetectionReason::fields(names.retried))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let object = item.json()?;
    let names = names(object)?;
    let mut record = Message::new(place, System::Asynq, names.variant);
    if !object.has(names.payload) {
        return None;
    }
    record.body = match object.get(names.payload) {
        Some(node) if names.variant == Variant::Monitor => {
            let mut body = Body::string_or(node, Loss::ParsedByTheTool).at(names.payload);
            match body.text() {
                Some(text) if text == NO_TEXT || text.contains('\u{fffd}') => body.lose(Loss::ShownAsText),
                Some(text) if text.ends_with('…') => body.lose(Loss::Truncated),
                _ => {}
            }
            Content::Body(body)
        }
        Some(node) => content(Body::base64(node).map(|body| body.at(names.payload))),
        // Go serializes a nil byte slice as null.
        None => Content::Body(Body::exact(Vec::new(), vec![Layer::Base64]).at(names.payload)),
    };
    record.broker_id = object.found(names.id);
    record.operation(object.found(names.id), FoundIn::Header, Some(Doubt::NamesOneJob));
    // The uniqueness lock's key is built from queue, type and payload by default, so distinct tasks can share it.
    record.operation(object.found("UniqueKey"), FoundIn::Header, Some(Doubt::MayBeShared));
    record.schema(object.found(names.kind), FoundIn::Header);
    record.count(object, names.retried, Meaning::Retries);
    record.count(object, names.limit, Meaning::Limit);
    record.origin(Part::Queue, object.found(names.queue));
    record.origin(Part::Worker, object.found(names.kind));
    record.clocks.last_attempt = time(object, names.failed_at, &mut record);
    record.expires_at = time(object, names.deadline, &mut record);
    let state = object.found(names.state).filter(|state| ["5", "archived"].contains(&state.value.as_str()));
    record.require_state(object.found(names.state), &["5", "archived"]);
    for name in ["CompletedAt", "completed_at"] {
        let completed = time(object, name, &mut record);
        record.veto(Veto::NotDead, completed.map(|it| it.source));
    }
    record.put_aside = state.map(|state| state.path);
    record.failure.message = object.found(names.error);
    record.failure.told_by = record.failure.message.is_some().then_some(Teller::Consumer);
    if let Some(headers) = object.object("Headers") {
        read_producer_headers(&mut record, &headers);
    }
    Some(record)
}

/// Parses Unix seconds or an RFC 3339 date. `0`, `-` and Go's zero time mean that the field is not set.
fn time(object: &Object<'_>, name: &str, record: &mut Message) -> Option<Time> {
    let text = object.value(name)?;
    let is_set = text != "0" && text != "-" && !text.starts_with("0001-01-01T");
    let unit = if text.contains('T') { Unit::Rfc3339 } else { Unit::EpochSeconds };
    is_set.then(|| record.time(object, name, Some(unit), None)).flatten()
}

/// The command that retries the task in place.
fn retry_command(record: &Message, id: &str) -> Result<(Console, String), NoCommand> {
    let queue = part(record, Part::Queue).ok_or(NoCommand::NameMissing)?;
    let (queue, task) = quoted(queue).zip(quoted(id)).ok_or(NoCommand::UnsafeName)?;
    Ok((Console::Shell, format!("asynq task run --queue={queue} --id={task}")))
}
