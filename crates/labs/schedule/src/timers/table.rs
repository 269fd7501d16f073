//! The database state: one row per timer, and how often each timer fired.

use super::worker::{WORKERS, Worker};
use serde::Serialize;

/// The number of timers.
pub const TIMERS: usize = 2;

/// When each timer is due, in ticks since the start.
pub const DUE_AT: [u8; TIMERS] = [0, 1];

/// The maximum length of a run, in ticks.
pub const MAX_TICKS: u8 = 99;

/// The status column.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum Status {
    /// No worker has claimed the timer.
    #[default]
    Pending,
    /// A worker has claimed the timer.
    Claimed,
    /// The timer is marked as done, whether or not its work happened.
    Done,
    /// The timer reached the attempt limit and was dead-lettered.
    Dead,
}

/// A timer's row, plus its entries in the `effects` and `dead_letters` tables.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub struct Row {
    /// The status column.
    pub status: Status,
    /// The last tick of the lease; `None` if the timer never had one.
    pub lease_expires_at: Option<u8>,
    /// How often the timer was claimed.
    pub attempts: u8,
    /// How often the timer fired.
    pub rings: u8,
    /// How many duplicate firings the unique constraint rejected.
    pub absorbed: u8,
    /// Whether the timer was dead-lettered.
    pub is_dead_letter: bool,
}

/// The state of a run.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub struct State {
    /// Ticks since the start: 0 to [`MAX_TICKS`].
    pub now: u8,
    /// Each timer.
    pub rows: [Row; TIMERS],
    /// Each worker.
    pub workers: [Worker; WORKERS],
    /// The number of crashes of busy workers, saturating at 3.
    pub deaths: u8,
}

impl Row {
    /// Whether the row has a lease that has expired.
    pub(super) fn is_lease_over(self, now: u8) -> bool {
        self.lease_expires_at.is_some_and(|expires_at| expires_at < now)
    }
}
