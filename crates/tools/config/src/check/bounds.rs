//! The worst-case operating conditions that are assumed. Harm that needs worse conditions is not reported.

const HOUR: i64 = 3_600_000;

/// The assumed worst-case durations, in milliseconds.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Bounds {
    /// The longest consumer outage.
    pub(crate) unread: i64,
    /// The longest time until someone inspects the DLQ.
    pub(crate) look: i64,
    /// The longest time that a function is throttled.
    pub(crate) busy: i64,
}

impl Default for Bounds {
    /// A four-day outage, three days until the DLQ is inspected, and one hour of throttling.
    fn default() -> Self {
        Bounds { unread: 96 * HOUR, look: 72 * HOUR, busy: HOUR }
    }
}
