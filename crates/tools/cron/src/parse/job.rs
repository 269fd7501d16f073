//! Job settings, other than the schedule, that change when or whether a job starts.

use serde::Serialize;

/// What happens when a start is due while the previous run is still active.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ConcurrencyPolicy {
    /// Runs overlap.
    #[default]
    Allow,
    /// The new run does not start while the previous one is active.
    Forbid,
    /// The previous run is cancelled.
    Replace,
}

/// How a scheduler treats the starts of one schedule.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) struct Policy {
    /// The job is suspended or disabled, and never starts.
    pub(crate) is_suspended: bool,
    /// A template may never render the job, so its settings may be meant for another scheduler.
    pub(crate) may_be_unused: bool,
    pub(crate) concurrency: ConcurrencyPolicy,
    /// With `Forbid`, a missed start happens when the previous run ends, unless it is then more than this many seconds late.
    pub(crate) starting_deadline_seconds: Option<u64>,
    /// Schedules of one file with the same group start the same job, so `concurrency` applies across them.
    pub(crate) group: Option<usize>,
    /// Each start is up to this many seconds later than scheduled.
    pub(crate) uncertainty_seconds: u64,
    /// No start is earlier than this Unix time, in seconds.
    pub(crate) not_before: Option<i64>,
    /// No start is later than this Unix time, in seconds.
    pub(crate) not_after: Option<i64>,
}
