//! The policy: receive budget, redrive budget and time to live.

use std::num::NonZeroU8;

/// Budgets and time to live. The defaults are the course's: 3 receives per cycle, 1 redrive per message and 12 ticks.
///
/// These values are for teaching; they are *not* recommended settings for a real broker.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Policy {
    /// The maximum number of receives in one cycle, from 1 to 255.
    pub receive_budget: NonZeroU8,
    /// The maximum number of redrives per message, from 0 to 255.
    pub redrive_budget: u8,
    /// The time to live: the age in ticks at which a message expires. With 0, a message is expired as soon as it is created.
    pub ttl: u32,
}

impl Policy {
    /// Returns the receive budget as a `u32`, the type of the counters.
    pub(crate) fn receives(self) -> u32 {
        u32::from(self.receive_budget.get())
    }
}

impl Default for Policy {
    fn default() -> Self {
        const THREE: NonZeroU8 = NonZeroU8::new(3).unwrap();
        Policy { receive_budget: THREE, redrive_budget: 1, ttl: 12 }
    }
}
