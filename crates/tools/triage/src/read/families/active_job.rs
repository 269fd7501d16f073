//! Parses Rails' `ActiveJob` payload, which several queue backends share.

use crate::read::envelope::Envelope;
use crate::read::json::Object;
use crate::{Count, Doubt, FoundIn, Meaning, Message, Part, WarningCode};

pub(super) const ENVELOPE: Envelope = Envelope {
    marks: &["job_class", "job_id"],
    payload: "arguments",
    added: &["job_id", "provider_job_id", "enqueued_at", "executions", "exception_executions"],
};

/// Whether `object` is a serialized `ActiveJob` job.
pub(super) fn is_job(object: &Object<'_>) -> bool {
    object.has("job_class") && object.has("job_id")
}

pub(super) fn read(job: &Object<'_>, record: &mut Message) {
    record.operation(job.found("job_id"), FoundIn::Header, Some(Doubt::NamesOneJob));
    record.schema(job.found("job_class"), FoundIn::Header);
    record.origin(Part::Worker, job.found("job_class"));
    let Some(before) = job.scalar("executions") else { return };
    // `executions` was serialized before the last run, so add that run.
    match before.value.parse::<u32>() {
        Ok(runs) => record.attempts.push(Count {
            value: u64::from(runs) + 1,
            path: before.path,
            meaning: Meaning::RunsAtLeast,
            of: None,
        }),
        Err(_) => record.warn(WarningCode::NotACount, before.path),
    }
}

/// Whether this is the job's first run. Each retry enqueues a new job, with new timestamps.
pub(super) fn is_first_run(job: &Object<'_>) -> bool {
    job.value("executions").as_deref() == Some("0")
}
