//! The workload: how many timers there can be, when each is due, and which workers die.

use machine::rng::{Chance, Purpose, below, happens};

/// Binary digits of a timer's number.
pub(super) const NUMBERS: u32 = 24;

/// The most timers: 16,777,216.
pub const MAX_TIMERS: u32 = 1 << NUMBERS;

/// Every timer is due within so many seconds of the start: about 48 days.
pub const SPAN: u32 = 1 << 22;

/// Every so many seconds workers ask for what is due.
pub const POLL: u32 = 60;

/// The most timers that a worker claims at once.
pub const BATCH: u32 = 500;

/// How long a claim holds, in seconds: what is not said to be done by then comes again.
pub const LEASE: u32 = 120;

/// The share of batches whose worker dies, in parts of a million.
const DEATHS: u32 = 10_000;

/// When a timer of a seed is due, in seconds from the start: below [`SPAN`].
///
/// ```
/// use schedule::bulk::{SPAN, due};
/// assert!(due(1, 4_711) < SPAN);
/// assert_ne!(due(1, 4_711), due(2, 4_711));
/// ```
pub fn due(seed: u32, timer: u32) -> u32 {
    Plan::new(seed).due(timer)
}

/// What a seed brings.
#[derive(Clone, Copy)]
pub(super) struct Plan {
    due: Chance,
    deaths: Chance,
}

impl Plan {
    pub(super) fn new(seed: u32) -> Self {
        Plan { due: Chance::new(seed, Purpose::Arrival), deaths: Chance::new(seed, Purpose::Crash) }
    }

    #[inline]
    pub(super) fn due(self, timer: u32) -> u32 {
        below(SPAN, upper(self.due.draw(timer.into())))
    }

    /// Whether the worker of a batch dies when it has rung half of it.
    pub(super) fn dies(self, batch: u32) -> bool {
        happens(DEATHS, upper(self.deaths.draw(batch.into())))
    }
}

fn upper(bits: u64) -> u32 {
    (bits >> 32) as u32
}
