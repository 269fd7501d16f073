//! The workload: its limits, when each timer is due, and which workers crash.

use machine::rng::{Chance, Purpose, below, happens};

/// The number of bits in a timer ID.
pub(super) const ID_BITS: u32 = 24;

/// The maximum number of timers: 16,777,216.
pub const MAX_TIMERS: u32 = 1 << ID_BITS;

/// Every timer is due within this many seconds of the start: about 48 days.
pub const SPAN: u32 = 1 << 22;

/// The polling interval, in seconds.
pub const POLL: u32 = 60;

/// The maximum number of timers that a worker claims at once.
pub const BATCH: u32 = 500;

/// The lease duration, in seconds. Timers that are not marked done by then become due again.
pub const LEASE: u32 = 120;

/// The share of batches whose worker crashes, in parts per million.
const CRASH_PPM: u32 = 10_000;

/// The due time of a timer for a given seed, in seconds from the start. Always less than [`SPAN`].
///
/// ```
/// use schedule::bulk::{SPAN, due};
/// assert!(due(1, 4_711) < SPAN);
/// assert_ne!(due(1, 4_711), due(2, 4_711));
/// ```
pub fn due(seed: u32, timer: u32) -> u32 {
    Plan::new(seed).due(timer)
}

/// The due times and crashes that a seed determines.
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

    /// Whether the worker crashes halfway through this batch.
    pub(super) fn crashes(self, batch: u32) -> bool {
        happens(CRASH_PPM, upper(self.deaths.draw(batch.into())))
    }
}

fn upper(bits: u64) -> u32 {
    (bits >> 32) as u32
}
