//! Parses jobs from Sidekiq's dead set.

use super::{Again, Family, active_job, interruption};
use crate::decide::resend::quoted_in_a_program;
use crate::read::body::{Body, Loss};
use crate::read::json::{Node, Object};
use crate::read::message::Content;
use crate::read::message::LARGEST;
use crate::read::recognize::{DetectionReason, Item};
use crate::read::time::{Time, read_time};
use crate::{
    Console, Count, Doubt, FoundIn, Meaning, Message, Nature, NoCommand, Part, Place, System, Teller,
    Variant, WarningCode,
};

pub(super) const FAMILY: Family = Family {
    system: System::Sidekiq,
    name: "Sidekiq",
    recognizes,
    read,
    again: Again::Job(retry_command),
    pieces: None,
};

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    item.json().filter(|object| is_job(object)).map(|_| DetectionReason::fields("jid"))
}

/// Whether `object` is a Sidekiq job. Faktory jobs also have a `jid`, but they have `jobtype` instead of `class`.
fn is_job(object: &Object<'_>) -> bool {
    object.has("jid") && !object.has("jobtype")
}

/// Whether `object` is a log line about a job. A job itself has no status, severity or message.
fn is_log(object: &Object<'_>) -> bool {
    object.has("job_status") || object.has("severity") && object.has("message")
}

/// Whether this is an `ActiveJob` job's first enqueue; each retry is a new job. Versions without `executions` did not retry.
fn is_first_job(object: &Object<'_>) -> bool {
    let arguments = object.get("args").and_then(Node::items).unwrap_or_default();
    let job = arguments.first().and_then(|it| it.object("args[0]"));
    job.is_none_or(|job| !job.has("executions") || active_job::is_first_run(&job))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let object = item.json().filter(|object| is_job(object))?;
    let is_wrapped = object.has("wrapped");
    let variant = if is_wrapped { Variant::ActiveJob } else { Variant::Plain };
    let mut record = Message::new(place, System::Sidekiq, variant);
    record.body = Content::Body(Body::span(object.get("args")?, Loss::KeptAsData).at("args"));
    if is_log(object) {
        record.nature = Nature::Related;
        record.warn(WarningCode::LineOfALog, "jid");
    }
    record.broker_id = object.found("jid");
    record.operation(object.found("jid"), FoundIn::Header, Some(Doubt::NamesOneJob));
    record.schema(object.found("wrapped").or_else(|| object.found("class")), FoundIn::Header);
    // Sidekiq 8 writes milliseconds and earlier versions write fractional seconds, so infer the unit.
    let created = record.time(object, "created_at", None, None);
    record.clocks.created = created.filter(|_| !is_wrapped || is_first_job(object));
    record.clocks.last_attempt = record
        .time(object, "retried_at", None, None)
        .or_else(|| record.time(object, "failed_at", None, None));
    // Parsed only to warn if it is corrupt: the same writer may have corrupted other timestamps.
    record.time(object, "enqueued_at", None, None);
    record.expires_at = record.time(object, "expires_at", None, None);
    interruption::check_count(object.found("interrupted_count"), &mut record);
    if let Some(retries) = object.scalar("retry_count") {
        // Add one for the first run, which is not a retry.
        match retries.value.parse::<u64>().ok().filter(|count| *count < LARGEST) {
            Some(count) => record.attempts.push(Count {
                path: retries.path.clone(),
                value: count + 1,
                meaning: Meaning::RunsAtLeast,
                of: None,
            }),
            None => record.warn(WarningCode::NotACount, retries.path.as_str()),
        }
        record.warn(WarningCode::ManualRetriesAreInvisible, retries.path);
    }
    if object.value("retry").is_some_and(|it| it.bytes().all(|byte| byte.is_ascii_digit())) {
        record.count(object, "retry", Meaning::Limit);
    }
    record.origin(Part::Queue, object.found("queue"));
    record.origin(Part::Worker, object.found("wrapped").or_else(|| object.found("class")));
    record.failure.class = object.found("error_class");
    record.failure.message = object.found("error_message");
    record.failure.told_by = Some(Teller::Consumer);
    if object.get("error_backtrace").is_some_and(Node::is_string) {
        record.warn(WarningCode::StackIsCompressed, "error_backtrace");
    }
    Some(record)
}

/// Parses `text` as the job's score in the dead set, which is its dead-letter time. Returns whether the score was used.
pub(crate) fn apply_score(record: &mut Message, text: &str) -> bool {
    let is_free = record.system == System::Sidekiq && record.clocks.dead_lettered.is_none();
    let score = is_free.then(|| read_time(text)).flatten();
    if let Some((micros_since_epoch, unit)) = score {
        let source = "score".to_owned();
        record.clocks.dead_lettered = Some(Time { micros_since_epoch, source, unit, trap: None });
    }
    score.is_some()
}

/// The command that retries the job from the dead set.
fn retry_command(_: &Message, id: &str) -> Result<(Console, String), NoCommand> {
    let job = quoted_in_a_program(id).ok_or(NoCommand::UnsafeName)?;
    // `Sidekiq::DeadSet` is not loaded by default in an application without the web UI.
    Ok((Console::Ruby, format!("require 'sidekiq/api'\nSidekiq::DeadSet.new.find_job({job}).retry")))
}
