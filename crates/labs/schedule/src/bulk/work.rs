//! Runs the workload in slices: inserts the timers, then claims due timers until all have fired.

use super::plan::{BATCH, LEASE, MAX_TIMERS, POLL, Plan};
use super::store::{Kind, Refusal, Store, bytes, filled, try_with_capacity};
use serde::Serialize;

/// The workload's progress so far.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Tally {
    /// The number of timers inserted.
    pub inserted: u32,
    /// The number of timers that have fired. Each fires once, so this ends equal to `inserted`.
    pub rung: u32,
    /// The number of duplicates suppressed: timers that were processed again after they had fired.
    pub repeated: u32,
    /// The total number of timers claimed, including retries.
    pub claimed: u32,
    /// How many batches were claimed.
    pub batches: u32,
    /// The number of batches that were retried because their worker crashed halfway.
    pub deaths: u32,
    /// Simulated seconds since the start.
    pub now: u32,
    /// A hash of every claim's timer, time and order. All stores produce the same hash.
    pub digest: String,
}

/// A workload of timers, from the first insertion until the last timer fires.
///
/// ```
/// use schedule::bulk::{Bulk, Kind, Refusal};
/// let mut work = Bulk::new(Kind::BucketCalendar, 10_000, 1).unwrap();
/// while !work.go_on(1_000) {}
/// let tally = work.tally();
/// assert_eq!((tally.inserted, tally.rung), (10_000, 10_000));
/// assert!(tally.deaths > 0 && tally.claimed > tally.rung);
/// assert_eq!(Bulk::new(Kind::BinaryHeap, u32::MAX, 1).err(), Some(Refusal::TooManyTimers));
/// ```
pub struct Bulk {
    timers: u32,
    plan: Plan,
    store: Store,
    /// One bit per timer, set once it has fired. Models deduplication by the system that receives the side effect.
    has_fired: Vec<u32>,
    batch: Vec<u32>,
    waiting: u32,
    tally: Tally,
    digest: u64,
}

impl Bulk {
    /// Creates a workload of 0 to [`MAX_TIMERS`] timers and allocates all of its memory.
    ///
    /// # Errors
    /// There are too many timers, or there is not enough memory.
    pub fn new(kind: Kind, timers: u32, seed: u32) -> Result<Self, Refusal> {
        if timers > MAX_TIMERS {
            return Err(Refusal::TooManyTimers);
        }
        let tally = Tally {
            inserted: 0,
            rung: 0,
            repeated: 0,
            claimed: 0,
            batches: 0,
            deaths: 0,
            now: 0,
            digest: String::new(),
        };
        Ok(Bulk {
            timers,
            plan: Plan::new(seed),
            store: Store::new(kind, timers)?,
            has_fired: filled(timers.div_ceil(32), 0)?,
            batch: try_with_capacity(BATCH)?,
            waiting: 0,
            tally,
            digest: 0,
        })
    }

    /// Runs about `steps` steps and returns whether the workload is finished. A step inserts a timer, claims a timer, or advances
    /// time by a minute. The result does not depend on how the work is sliced.
    pub fn go_on(&mut self, steps: u32) -> bool {
        let inserted = self.tally.inserted;
        let more = steps.min(self.timers - inserted);
        for timer in inserted..inserted + more {
            self.store.insert(timer, self.plan.due(timer));
        }
        self.tally.inserted += more;
        self.waiting += more;
        let mut left = steps - more;
        while self.waiting > 0 && left > 0 {
            left = left.saturating_sub(self.claim() + 1);
        }
        self.waiting == 0 && self.tally.inserted == self.timers
    }

    /// Claims a batch and fires its timers. Returns the size of the batch.
    fn claim(&mut self) -> u32 {
        let now = self.tally.now;
        self.batch.clear();
        self.store.claim(now, &mut self.batch);
        #[expect(clippy::cast_possible_truncation, reason = "at most BATCH")]
        let count = self.batch.len() as u32;
        if count < BATCH {
            self.tally.now += POLL;
        }
        if count == 0 {
            return 0;
        }
        let crashes = self.plan.crashes(self.tally.batches);
        self.tally.batches += 1;
        self.tally.claimed += count;
        self.waiting -= count;
        for timer in &self.batch {
            let claim = u64::from(now) << 32 | u64::from(*timer);
            self.digest = (self.digest ^ claim).wrapping_mul(0x9E37_79B9_7F4A_7C15).rotate_left(32);
        }
        let done = if crashes { count / 2 } else { count };
        let mut repeated = 0;
        for timer in &self.batch[..done as usize] {
            let bits = &mut self.has_fired[(timer / 32) as usize];
            repeated += *bits >> (timer % 32) & 1;
            *bits |= 1 << (timer % 32);
        }
        self.tally.repeated += repeated;
        self.tally.rung += done - repeated;
        if crashes {
            // The batch is never marked done, so all of it is due again when the lease expires.
            self.tally.deaths += 1;
            self.waiting += count;
            for timer in &self.batch {
                self.store.insert(*timer, now + LEASE);
            }
        }
        count
    }

    /// The progress so far.
    pub fn tally(&self) -> Tally {
        Tally { digest: format!("{:016x}", self.digest), ..self.tally.clone() }
    }

    /// The number of bytes currently allocated, as predicted by [`super::bytes_for`].
    pub fn bytes(&self) -> u64 {
        self.store.bytes() + bytes(&self.has_fired) + bytes(&self.batch)
    }
}
