//! A stopwatch that measures the same interval with a machine's three clocks.

use super::clock::WallClock;
use serde::Serialize;

/// A writer's measurement of an interval, in ticks.
///
/// Only the wall clock can be set, so only its reading can be negative. The two monotonic clocks run at the machine's rate, so
/// drift and leap smearing affect them too. They differ in one way: on Linux, `CLOCK_MONOTONIC` stops while the machine is
/// suspended, and `CLOCK_BOOTTIME` does not. The model assumes that the machine knows it was suspended; for a paused virtual
/// machine, that depends on the host.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Stopwatch {
    /// Whether the stopwatch is running.
    pub is_running: bool,
    /// The true elapsed time.
    pub took: u8,
    /// The wall clock's current reading minus its reading at the start.
    pub wall: i8,
    /// The time elapsed on `CLOCK_MONOTONIC`, which excludes time spent suspended.
    pub monotonic: u8,
    /// The time elapsed on `CLOCK_BOOTTIME`, which includes time spent suspended.
    pub boottime: u8,
}

impl Stopwatch {
    /// Updates a running stopwatch after `ticks` ticks or a clock change. `gained` is how many ticks the machine's clocks gained
    /// on true time, or lost if it is negative.
    pub(super) fn follow(&mut self, before: WallClock, after: WallClock, ticks: u8, gained: i8) {
        if self.is_running {
            // The limits on time and offsets keep these values below 128.
            let shown = ticks.saturating_add_signed(gained);
            self.took += ticks;
            self.wall = self.wall.saturating_add_unsigned(ticks).saturating_add(after.offset - before.offset);
            self.boottime += shown;
            self.monotonic += if before.is_asleep() { 0 } else { shown };
        }
    }
}
