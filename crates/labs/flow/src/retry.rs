//! The retry policy: attempt limit, backoff and jitter.

use machine::rng::up_to;

/// How much of a retry delay is random.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Jitter {
    /// No jitter: messages that failed together are retried together.
    None,
    /// Equal jitter: a random delay between half and all of the backoff.
    Equal,
    /// Full jitter: a random delay between zero and the backoff.
    Full,
}

/// Where a failed message waits for its retry.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Place {
    /// In its worker, which is blocked meanwhile. In a log, the rest of the partition is blocked too.
    InPlace,
    /// In a delay queue, so that later messages are processed meanwhile.
    DelayQueue,
}

/// A retry policy: when a failed message is retried, and how often.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Retry {
    /// The number of attempts before a message moves to the DLQ. `None` means unlimited.
    pub budget: Option<u32>,
    /// The delay after the first failure, in microseconds.
    pub first: u64,
    /// Whether each delay is twice the previous one (exponential backoff).
    pub doubles: bool,
    /// The maximum delay, in microseconds.
    pub cap: u64,
    /// How much of each delay is random.
    pub jitter: Jitter,
    /// Where the message waits.
    pub place: Place,
}

impl Retry {
    /// The delay after this many failures, in microseconds. `bits` are random bits for the jitter.
    ///
    /// ```
    /// use flow::{Jitter, Place, Retry};
    /// let retry =
    ///     Retry { budget: Some(6), first: 100, doubles: true, cap: 1_000, jitter: Jitter::None, place: Place::DelayQueue };
    /// assert_eq!([1, 2, 3, 4, 5].map(|failures| retry.wait(failures, 0)), [100, 200, 400, 800, 1_000]);
    /// let jittered = Retry { jitter: Jitter::Equal, ..retry };
    /// assert_eq!((jittered.wait(2, 0), jittered.wait(2, u64::MAX)), (100, 200));
    /// ```
    pub fn wait(&self, failures: u32, bits: u64) -> u64 {
        let doublings = if self.doubles { failures.saturating_sub(1) } else { 0 };
        // Limit the shift to avoid overflow. After 63 doublings any nonzero delay has reached its cap.
        let wait =
            u64::try_from(u128::from(self.first) << doublings.min(63)).unwrap_or(u64::MAX).min(self.cap);
        match self.jitter {
            Jitter::None => wait,
            Jitter::Equal => wait / 2 + up_to(wait - wait / 2, bits),
            Jitter::Full => up_to(wait, bits),
        }
    }
}
