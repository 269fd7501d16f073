//! Errors that mean a worker crashed, timed out or lost its lease, so its side effect may have happened.

use crate::read::json::Node;
use crate::{Found, Message, System, WarningCode};

/// Text that each system puts in such an error.
const MARKERS: &[(System, &[&str])] = &[
    (System::Asynq, &["lease expired", "deadline exceeded"]),
    (System::AzureServiceBus, &["LockLost"]),
    (System::BullMq, &["job stalled", "Unexpected exit code"]),
    (System::Celery, &["WorkerLostError", "TimeLimitExceeded"]),
    (System::DelayedJob, &["Delayed::Worker.max_run_time", "SIGTERM"]),
    (System::Dramatiq, &["TimeLimitExceeded", "shutdown.Shutdown"]),
    (System::GoodJob, &["GoodJob::Interrupt", "Interrupted after starting"]),
    (System::Hangfire, &["OperationCanceledException", "TaskCanceledException"]),
    (System::Oban, &["Oban.TimeoutError", "Oban.CrashError"]),
    (System::Resque, &["TermException"]),
    (System::River, &["Stuck job rescued", "deadline exceeded", "context canceled"]),
    (System::Rq, &["AbandonedJobError", "JobTimeoutException", "terminated unexpectedly"]),
    (System::Sidekiq, &["Sidekiq::Shutdown"]),
    (
        System::SolidQueue,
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
        message.warn(WarningCode::ConsumerMayHaveRun, error.path.clone());
    }
}

/// Warns if any attempt in a River or Oban `errors` list was interrupted.
pub(super) fn check_history(errors: &[Node<'_>], message: &mut Message) {
    let errors = errors.iter().enumerate();
    let mut errors = errors.filter_map(|(index, it)| it.object(format!("errors[{index}]"))?.found("error"));
    if let Some(error) = errors.rfind(|error| is_interruption(message.system, error)) {
        message.warn(WarningCode::ConsumerMayHaveRun, error.path);
    }
}

/// Warns if a count of interruptions is present and not zero.
pub(super) fn check_count(count: Option<Found>, message: &mut Message) {
    if let Some(count) = count.filter(|count| count.value != "0") {
        message.warn(WarningCode::ConsumerMayHaveRun, count.path);
    }
}
