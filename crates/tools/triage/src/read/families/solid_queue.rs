//! Parses Solid Queue rows: a job, a failed execution, or the two joined.

use super::{Again, Family, active_job, read_json_column};
use crate::decide::resend::{quoted_in_a_program, row_id};
use crate::read::body::{Body, Loss};
use crate::read::json::Object;
use crate::read::message::Content;
use crate::read::recognize::{DetectionReason, Item};
use crate::read::time::Time;
use crate::read::veto::Veto;
use crate::{
    Absence, Console, Message, Nature, NoCommand, Part, Place, System, Teller, Variant, WarningCode,
};

pub(super) const FAMILY: Family = Family {
    system: System::SolidQueue,
    name: "Solid Queue",
    recognizes,
    read,
    again: Again::Job(retry_command),
    pieces: None,
};

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    if item.has_all(&["class_name", "arguments", "active_job_id"]) {
        return Some(DetectionReason::fields("active_job_id"));
    }
    item.json().is_some_and(is_execution).then(|| DetectionReason::fields("job_id"))
}

/// Whether `object` is a failed execution, which has a job ID and an error.
fn is_execution(object: &Object<'_>) -> bool {
    let mut is_known = false;
    if object.has("job_id") && object.has("created_at") {
        read_json_column(object, "error", &mut |error| is_known = error.has("exception_class"));
    }
    is_known
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let object = item.json()?;
    let mut record = Message::new(place, System::SolidQueue, Variant::Plain);
    read_json_column(object, "error", &mut |error| {
        record.put_aside = Some("error".to_owned());
        record.failure.class = error.found("exception_class");
        record.failure.message = error.found("message");
        record.failure.told_by = Some(Teller::Consumer);
    });
    let Some(arguments) = object.get("arguments") else {
        record.nature = Nature::Pointer;
        record.body = Content::Absent(Absence::PointerOnly);
        record.warn(WarningCode::PointerOnly, "job_id");
        record.broker_id = object.found("job_id");
        record.clocks.dead_lettered = record.time(object, "created_at", None, None);
        return record.broker_id.is_some().then_some(record);
    };
    record.body = Content::Body(Body::string_or(arguments, Loss::ParsedByTheTool).at("arguments"));
    // In a row joined with its failed execution, `id` can be the execution's.
    let job_id = object.found("job_id");
    record.along = object.found("active_job_id").filter(|_| job_id.is_none()).map(|it| it.value);
    record.broker_id = job_id.or_else(|| object.found("id"));
    record.not_dead(object.found("finished_at"));
    record.veto(Veto::NotDead, object.null_path("error"));
    read_json_column(object, "arguments", &mut |job| {
        active_job::read(job, &mut record);
        record.clocks.created = created(object, job, &mut record);
    });
    record.origin(Part::Queue, object.found("queue_name"));
    Some(record)
}

/// When the job was first enqueued; `None` if the row may be an automatic retry, which has new timestamps.
fn created(row: &Object<'_>, job: &Object<'_>, record: &mut Message) -> Option<Time> {
    let created = record.time(row, "created_at", None, None).filter(|_| active_job::is_first_run(job))?;
    // A manual retry resets `executions`. That updates the row, and leaves the previous row's ID in the job.
    let updated = record.time(row, "updated_at", None, None);
    let own_id = record.broker_id.as_ref().map(|id| id.value.as_str());
    let was_reset = updated.is_some_and(|it| it.micros_since_epoch > created.micros_since_epoch)
        || job.value("provider_job_id").is_some_and(|id| Some(&*id) != own_id);
    record.warn(WarningCode::ManualRetriesAreInvisible, job.path_of("executions"));
    // In a joined row, `created_at` can be the time of the failure.
    let enqueued = record.time(job, "enqueued_at", None, None);
    let earlier = enqueued.filter(|it| it.micros_since_epoch < created.micros_since_epoch);
    (!was_reset).then_some(earlier.unwrap_or(created))
}

/// The command that retries the failed execution. If the ID came from an `id` column, it first checks the job's Active Job ID.
fn retry_command(record: &Message, id: &str) -> Result<(Console, String), NoCommand> {
    let id = row_id(id)?;
    let retry = format!("SolidQueue::FailedExecution.find_by!(job_id: '{id}').retry");
    let Some(active_job_id) = &record.along else { return Ok((Console::Ruby, retry)) };
    let active_job_id = quoted_in_a_program(active_job_id).ok_or(NoCommand::UnsafeName)?;
    let guard = format!("SolidQueue::Job.find_by!(id: '{id}', active_job_id: {active_job_id})");
    Ok((Console::Ruby, format!("{guard} &&\n  {retry}")))
}
