//! Parses failed BullMQ jobs: a Redis hash, a `PostgreSQL` row, or a dashboard's API response.

use super::{Again, Family, interruption, read_json_column};
use crate::decide::resend::quoted_in_a_program;
use crate::read::body::{Body, Loss};
use crate::read::json::{Node, Object};
use crate::read::message::Content;
use crate::read::recognize::{DetectionReason, Item};
use crate::read::time::Unit;
use crate::read::veto::Veto;
use crate::{
    Clocks, Console, Doubt, Found, FoundIn, Meaning, Message, NoCommand, Part, Place, Sign, System, Teller,
    Variant, WarningCode,
};

pub(super) const FAMILY: Family = Family {
    system: System::BullMq,
    name: "BullMQ",
    recognizes,
    read,
    again: Again::Job(retry_command),
    pieces: None,
};

const STALLS: [&str; 3] = ["stc", "stalledCounter", "stalled_count"];

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    let counts = ["atm", "attemptsMade", "attempts"];
    if item.has_all(&["failedReason"]) && counts.iter().any(|name| item.has_all(&[name])) {
        return Some(DetectionReason::fields("failedReason"));
    }
    item.has_all(&["failed_reason", "attempts_made", "added_at_ms"])
        .then(|| DetectionReason::fields("failed_reason"))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let object = item.json()?;
    let is_row = object.has("failed_reason");
    let name = |in_redis: &'static str, in_a_row: &'static str| if is_row { in_a_row } else { in_redis };
    let reason = name("failedReason", "failed_reason");
    let data = object.raw("data").filter(|_| object.has(reason))?;
    let variant = match (is_row, data.is_string()) {
        (true, _) => Variant::Plain,
        (false, true) => Variant::RedisHash,
        (false, false) => Variant::BoardApi,
    };
    let mut record = Message::new(place, System::BullMq, variant);
    let body = if is_row {
        Body::span(data, Loss::KeptAsData)
    } else {
        Body::string_or(data, Loss::ParsedByTheTool)
    };
    record.body = Content::Body(body.at("data"));
    record.broker_id = object.found("id").or_else(|| object.found("jobId"));
    record.operation(record.broker_id.clone(), FoundIn::Broker, Some(Doubt::NamesOneJob));
    record.operation(object.found(name("deid", "dedup_id")), FoundIn::Header, None);
    let mut time = |name| record.time(object, name, Some(Unit::EpochMilliseconds), None);
    let created = time(name("timestamp", "added_at_ms"));
    let last_attempt = time(name("processedOn", "processed_at_ms"));
    let dead_lettered = time(name("finishedOn", "finished_at_ms"));
    record.clocks = Clocks { created, last_attempt, dead_lettered, broker_deletes: None };
    // A job that awaits a retry also has a failure reason, so only the finish time shows that it is dead.
    record.put_aside = record.clocks.dead_lettered.as_ref().map(|time| time.source.clone());
    record.require_state(object.found("state").or_else(|| object.found("status")), &["failed"]);
    // A job that succeeded on a retry keeps the reason of its earlier failure.
    let has_value =
        |name: &&str| object.get(name).is_some_and(|it| !matches!(it.span(), "\"null\"" | "\"\""));
    let returned = ["returnvalue", "returnValue", "return_value"].into_iter().find(has_value);
    record.veto(Veto::NotDead, returned.map(str::to_owned));
    record.not_dead(object.found("isFailed").filter(|it| it.value == "false"));
    record.veto(Veto::NotDead, object.null_path(name("finishedOn", "finished_at_ms")));
    let mut count = |names: &[&str], meaning| {
        let name = names.iter().find(|name| object.get(name).is_some())?;
        record.count(object, name, meaning)
    };
    let made = count(&["atm", "attemptsMade", "attempts", "attempts_made"], Meaning::AttemptsMade);
    let started = count(&["ats", "attemptsStarted", "attempts_started"], Meaning::AttemptsStarted);
    let stalls = count(&STALLS, Meaning::Stalls).unwrap_or(0);
    interruption::check_count(STALLS.iter().find_map(|name| object.found(name)), &mut record);
    if let (Some(made), Some(started)) = (made, started)
        && started > made.saturating_add(stalls)
    {
        let begun = record.attempts.iter().find(|it| it.meaning == Meaning::AttemptsStarted);
        let path = begun.map_or_else(String::new, |it| it.path.clone());
        record.sign(Sign::MoreStartsThanEnds, path, started.to_string());
    }
    // Automatic retries stop at the limit, and a manual retry keeps the count. So a count above the limit shows a manual retry.
    let made = record.attempts.first().filter(|it| it.meaning == Meaning::AttemptsMade).cloned();
    if let Some(options) = object.get("opts") {
        let text = options.text().map(|text| text.value);
        let options = text.as_deref().map_or_else(|| options.object("opts"), |text| Object::of(text, "opts"));
        match options {
            Some(options) => read_options(&options, &mut record),
            None => record.warn(WarningCode::UnexpectedShape, "opts"),
        }
    }
    let limit = record.attempts.iter().find(|it| it.meaning == Meaning::Limit).map(|it| it.value.max(1));
    if let Some((made, limit)) = made.zip(limit)
        && made.value > limit
    {
        record.sign(Sign::MoreTriesThanAllowed, made.path, made.value.to_string());
    }
    record.schema(object.found("name"), FoundIn::Header);
    let queue = ["queueName", "queueQualifiedName", name("queueName", "queue")];
    record.origin(Part::Queue, queue.iter().find_map(|name| object.found(name)));
    record.failure.message = unquoted(object, reason);
    record.failure.stack = stack(object);
    record.failure.told_by = Some(Teller::Consumer);
    if record.put_aside.is_some() && object.get("state").or_else(|| object.get("status")).is_none() {
        infer_outcome(object, &mut record);
    }
    Some(record)
}

/// Detects a job that may have succeeded on a retry without a return value. Its hash lacks the state, which a Redis set records.
fn infer_outcome(job: &Object<'_>, record: &mut Message) {
    let reason = job.value("failedReason").unwrap_or_default();
    // Only completion adds `returnvalue` to the hash. `Job.asJSON` always has it, and quotes the reason.
    if job.get("opts").is_some_and(Node::is_string) && !Node::of(&reason).is_some_and(Node::is_string) {
        return record.not_dead(job.found_even_empty("returnvalue"));
    }
    let count = |meaning| record.attempts.iter().find(|it| it.meaning == meaning).map(|it| it.value);
    let (Some(made), Some(traces)) = (count(Meaning::AttemptsMade), trace_count(job)) else { return };
    // Each failed attempt adds a stack trace, except for a stall.
    if traces >= made || reason.starts_with("job stalled") {
        return;
    }
    let mut is_capped = false;
    read_json_column(job, "opts", &mut |options| {
        is_capped = options.value("stackTraceLimit").and_then(|it| it.parse().ok()) == Some(traces);
    });
    if !is_capped && traces > 0 && traces + 1 == made {
        record.veto(Veto::NotDead, Some(job.path_of("stacktrace")));
    } else if made > 1 && (is_capped || traces == 0 || Some(made) < count(Meaning::Limit)) {
        record.put_aside = None;
    } else {
        return;
    }
    record.warn(WarningCode::JobMayHaveSucceeded, job.path_of("stacktrace"));
}

fn trace_count(job: &Object<'_>) -> Option<u64> {
    let node = job.get("stacktrace")?;
    let text = node.text().map(|text| text.value);
    text.as_deref().map_or(Some(node), Node::of)?.items()?.len().try_into().ok()
}

fn read_options(options: &Object<'_>, record: &mut Message) {
    record.count(options, "attempts", Meaning::Limit);
    let Some(telemetry) = options.found("tm") else { return };
    let trace = Object::of(&telemetry.value, telemetry.path.as_str()).and_then(|it| it.found("traceparent"));
    record.trace_id = trace.or(Some(telemetry));
}

/// The member `name`, decoded once more if its value is itself a JSON-encoded string.
fn unquoted(object: &Object<'_>, name: &str) -> Option<Found> {
    let found = object.found(name)?;
    let inner = Node::of(&found.value).and_then(Node::text).map(|text| text.value.into_owned());
    Some(Found { value: inner.unwrap_or(found.value), path: found.path })
}

/// The stack trace of the last attempt.
fn stack(object: &Object<'_>) -> Option<Found> {
    let path = object.path_of("stacktrace");
    let node = object.get("stacktrace")?;
    let text = node.text().map(|text| text.value);
    let list = text.as_deref().map_or(Some(node), Node::of)?;
    let value = list.items()?.last()?.text()?.value.into_owned();
    Some(Found { value, path })
}

/// The command that retries the job in place.
fn retry_command(record: &Message, id: &str) -> Result<(Console, String), NoCommand> {
    let job = quoted_in_a_program(id).ok_or(NoCommand::UnsafeName)?;
    // Each queue numbers its jobs from 1, so on the wrong `queue` the same ID names another job.
    let guard = record.clocks.created.as_ref().map_or_else(String::new, |created| {
        let millis = created.micros_since_epoch / 1000;
        format!("if ((await queue.getJob({job}))?.timestamp !== {millis}) throw new Error('The exported job is not in this queue'); ")
    });
    Ok((Console::Javascript, format!("{guard}await (await queue.getJob({job})).retry()")))
}
