//! Errors that mean a worker crashed, timed out or lost its lease, so its side effect may have happened.

use crate::read::json::Node;
use crate::{Found, Message, System, WarningCode};

/// Text that each system puts in such an error.
const MARKERS: &[(System, &[&str])] = &[
    (System::ASYNQ, &["lease expired", "deadline exceeded"]),
    (System::AZURE_SERVICE_BUS, &["LockLost"]),
    (System::BULLMQ, &["job stalled", "Unexpected exit code"]),
    (System::CELERY, &["WorkerLostError", "TimeLimitExceeded"]),
    (System::DELAYED_JOB, &["Delayed::Worker.max_run_time", "SIGTERM"]),
    (System::DRAMATIQ, &["TimeLimitExceeded", "shutdown.Shutdown"]),
    (System::GOOD_JOB, &["GoodJob::Interrupt", "Interrupted after starting"]),
    (System::HANGFIRE, &["OperationCanceledException", "TaskCanceledException"]),
    (System::OBAN, &["Oban.TimeoutError", "Oban.CrashError"]),
    (System::RESQUE, &["TermException"]),
    (System::RIVER, &["Stuck job rescued", "deadline exceeded", "context canceled"]),
    (System::RQ, &["AbandonedJobError", "JobTimeoutException", "terminated unexpectedly"]),
    (System::SIDEKIQ, &["Sidekiq::Shutdown"]),
    (
        System::SOLID_QUEUE,
        &["SolidQueue::Processes::", "ProcessExitError", "ProcessPrunedError", "ProcessMissingError"],
    ),
];

fn is_interruption(system: System, error: &Found) -> bool {
    let mut markers = MARKERS.iter().filter(|(it, _)| *it == system).flat_map(|(_, markers)| *markers);
    markers.any(|marker| error.value.contains(marker))
}

/// Warns if the last attempt was interrupted.
pub(crate) fn check_failure(message: &mut Message) {
    let mut errors = message.failure.class.iter().chain(&message.failure.message);
    if let Some(error) = errors.find(|error| is_interruption(message.system, error)) {
        message.warn(WarningCode::CONSUMER_MAY_HAVE_RUN, error.path.clone());
    }
}

/// Warns if any attempt in a River or Oban `errors` list was interrupted.
pub(super) fn check_history(errors: &[Node<'_>], message: &mut Message) {
    let errors = errors.iter().enumerate();
    let mut errors = errors.filter_map(|(index, it)| it.object(format!("errors[{index}]"))?.found("error"));
    if let Some(error) = errors.rfind(|error| is_interruption(message.system, error)) {
        message.warn(WarningCode::CONSUMER_MAY_HAVE_RUN, error.path);
    }
}

/// Warns if a count of interruptions is present and not zero.
pub(super) fn check_count(count: Option<Found>, message: &mut Message) {
    if let Some(count) = count.filter(|count| count.value != "0") {
        message.warn(WarningCode::CONSUMER_MAY_HAVE_RUN, count.path);
    }
}
