//! How long a failed message waits before it is tried again.

use machine::rng::up_to;

/// How much of a wait is left to chance.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Jitter {
    /// Nothing: what failed together comes together.
    None,
    /// Its second half.
    Equal,
    /// All of it.
    Full,
}

/// Where a message waits.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Place {
    /// In the hands of its worker, who does nothing else meanwhile; a partition's next messages wait too.
    InPlace,
    /// In a delay queue, from which it comes again; the next messages are handled.
    DelayQueue,
}

/// When a message is tried again, and how often.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Retry {
    /// Tries before it is put aside; none: without end.
    pub budget: Option<u32>,
    /// The wait after the first failure, in microseconds.
    pub first: u64,
    /// Whether each wait is twice the one before.
    pub doubles: bool,
    /// The longest wait, in microseconds.
    pub cap: u64,
    /// Chance's part.
    pub jitter: Jitter,
    /// Where it waits.
    pub place: Place,
}

impl Retry {
    /// The wait after this many failures, in microseconds; `bits` are a draw.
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
        // Past 64 doublings any wait is beyond its cap.
        let wait =
            u64::try_from(u128::from(self.first) << doublings.min(63)).unwrap_or(u64::MAX).min(self.cap);
        match self.jitter {
            Jitter::None => wait,
            Jitter::Equal => wait / 2 + up_to(wait - wait / 2, bits),
            Jitter::Full => up_to(wait, bits),
        }
    }
}
