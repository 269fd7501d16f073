//! What Rails' `ActiveJob` writes of a job, in whichever queue it lies.

use crate::read::json::Object;
use crate::{Count, Doubt, FoundIn, Meaning, Message, Part, WarningCode};

/// Whether an object is a job that `ActiveJob` has written.
pub(super) fn is_job(object: &Object<'_>) -> bool {
    object.has("job_class") && object.has("job_id")
}

pub(super) fn read(job: &Object<'_>, record: &mut Message) {
    record.operation(job.found("job_id"), FoundIn::Header, Some(Doubt::NamesOneJob));
    record.schema(job.found("job_class"), FoundIn::Header);
    record.origin(Part::Worker, job.found("job_class"));
    let Some(before) = job.scalar("executions") else { return };
    // It is written before the run that failed last.
    match before.value.parse::<u32>() {
        Ok(runs) => record.attempts.push(Count {
            value: u64::from(runs) + 1,
            path: before.path,
            meaning: Meaning::RunsAtLeast,
            of: None,
        }),
        Err(_) => record.warn(WarningCode::NOT_A_COUNT, before.path),
    }
}

/// Whether it runs for the first time: each retry writes the job anew, and with it its times.
pub(super) fn is_first_run(job: &Object<'_>) -> bool {
    job.value("executions").as_deref() == Some("0")
}
