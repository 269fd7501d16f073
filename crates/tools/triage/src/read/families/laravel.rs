//! A row of Laravel's table `failed_jobs`.

use super::{Again, Family};
use crate::read::body::{Body, Loss};
use crate::read::envelope::Envelope;
use crate::read::json::Object;
use crate::read::message::Content;
use crate::read::recognize::{DetectionReason, Item};
use crate::read::time::Trap;
use crate::{
    Console, Count, Doubt, Found, FoundIn, Meaning, Message, Part, Place, System, Teller, Variant,
    WarningCode,
};

pub(super) const FAMILY: Family = Family {
    system: System::Laravel,
    name: "Laravel",
    recognizes,
    read,
    // `queue:retry` requeues the job with a reset attempt count, and deletes the row.
    // Artisan exits 0 when the job does not exist, so its output is checked too.
    again: Again::Row(
        Console::Shell,
        [
            "output=$(php artisan queue:retry ",
            " 2>&1); code=$?; printf '%s\\n' \"$output\"\n[ \"$code\" -eq 0 ] && ! printf %s \"$output\" | grep -q 'Unable to find'",
        ],
    ),
    pieces: None,
};

pub(super) const ENVELOPE: Envelope = Envelope {
    marks: &["displayName", "job", "data"],
    payload: "data",
    added: &["uuid", "id", "attempts", "createdAt", "pushedAt", "retryUntil", "timeoutAt"],
};

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    let has_all = item.has_all(&["connection", "queue", "payload", "exception", "failed_at"]);
    has_all.then(|| DetectionReason::fields("connection"))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let object = item.json()?;
    let mut record = Message::new(place, System::Laravel, Variant::Plain);
    let body = Body::string_or(object.get("payload")?, Loss::ParsedByTheTool).at("payload");
    record.broker_id = object.found("uuid").or_else(|| object.found("id"));
    record.operation(record.broker_id.clone(), FoundIn::Broker, Some(Doubt::NamesOneJob));
    record.clocks.dead_lettered = record.time(object, "failed_at", None, None);
    // The row is deleted when the job is retried.
    record.put_aside = object.found("failed_at").map(|found| found.path);
    record.origin(Part::Queue, object.found("queue"));
    record.origin(Part::Endpoint, object.found("connection"));
    let failed_before_attempt = failure(object, &mut record);
    if let Some(payload) = body.text().and_then(|text| Object::of(text, "payload")) {
        record.schema(payload.found("displayName"), FoundIn::Header);
        record.origin(Part::Worker, payload.found("displayName"));
        // Horizon resets `pushedAt` on a manual retry, so prefer `createdAt`.
        record.clocks.created = record
            .time(&payload, "createdAt", None, None)
            .or_else(|| record.time(&payload, "pushedAt", None, Some(Trap::AcceptedByTheBroker)));
        // `queue:retry` computes a new deadline, so Laravel would run an expired job. Before version 8 the key is `timeoutAt`.
        record.expires_at =
            ["retryUntil", "timeoutAt"].iter().find_map(|name| record.time(&payload, name, None, None));
        record.count(&payload, "maxTries", Meaning::Limit);
        if let Some(before) = payload.scalar("attempts") {
            // The payload's count excludes the last attempt. Add it, unless the job was failed before that attempt started.
            match before.value.parse::<u32>() {
                Ok(tries) => record.attempts.push(Count {
                    value: u64::from(tries) + u64::from(!failed_before_attempt),
                    path: before.path,
                    meaning: Meaning::AttemptsMade,
                    of: None,
                }),
                Err(_) => record.warn(WarningCode::NotACount, before.path),
            }
        }
    }
    record.body = Content::Body(body);
    Some(record)
}

/// Parses PHP's `Class: message in FILE:LINE` and stack trace. Returns whether the job was failed before its last attempt
/// started. In that case an earlier attempt ended without reporting a result, and its side effect may have happened.
fn failure(object: &Object<'_>, record: &mut Message) -> bool {
    let Some(exception) = object.found("exception") else { return false };
    let Found { value, path } = &exception;
    let first = value.lines().next().unwrap_or_default();
    let (class, message) = first.split_once(": ").unwrap_or((first, ""));
    let of = |value: &str| Found { value: value.to_owned(), path: path.clone() };
    let exceeded_max_attempts = class.ends_with("MaxAttemptsExceededException");
    if exceeded_max_attempts || class.ends_with("TimeoutExceededException") {
        record.warn(WarningCode::ConsumerMayHaveRun, path.as_str());
    }
    record.failure.class = Some(of(class));
    record.failure.message = (!message.is_empty()).then(|| of(message));
    record.failure.stack = value.contains('\n').then_some(exception);
    record.failure.told_by = Some(Teller::Consumer);
    exceeded_max_attempts
}
