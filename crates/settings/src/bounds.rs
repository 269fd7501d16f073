//! The worst-case operating conditions that are assumed. Harm that needs worse conditions is not reported.

/// The assumed worst-case durations, in milliseconds.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Bounds {
    /// The longest consumer outage.
    pub unread: i64,
    /// The longest time until someone inspects the DLQ.
    pub look: i64,
    /// The longest time that a function is throttled.
    pub busy: i64,
}

/// SQS keeps a message for at most 14 days in its queue and 14 in the DLQ, so a longer bound changes nothing.
const MOST_HOURS: i64 = 28 * 24;

impl Bounds {
    /// Creates bounds from hours. Each is clamped to between 0 and 28 days.
    pub fn of_hours(unread: i64, look: i64, busy: i64) -> Self {
        let time = |hours: i64| hours.clamp(0, MOST_HOURS) * 3_600_000;
        Bounds { unread: time(unread), look: time(look), busy: time(busy) }
    }
}

impl Default for Bounds {
    /// A four-day outage, three days until the DLQ is inspected, and one hour of throttling.
    fn default() -> Self {
        Bounds::of_hours(96, 72, 1)
    }
}
