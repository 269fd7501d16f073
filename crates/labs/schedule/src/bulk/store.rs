//! A common interface to the three stores, and the memory that each needs, computed before allocation.

use super::buckets::Buckets;
use super::heap::Heap;
use super::plan::BATCH;
use super::wheel::Wheel;
use serde::Serialize;

/// The data structure that stores the timers.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    /// An array of buckets by due time. A bucket is sorted when it comes due.
    BucketCalendar,
    /// A binary heap.
    BinaryHeap,
    /// A hierarchical timing wheel: wheels of slots, each coarser than the one before.
    TimingWheel,
}

impl Kind {
    /// Every kind of store.
    pub const ALL: [Kind; 3] = [Kind::BucketCalendar, Kind::BinaryHeap, Kind::TimingWheel];
}

/// Why a workload cannot start.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Refusal {
    /// The number of timers exceeds [`super::MAX_TIMERS`].
    TooManyTimers,
    /// The memory that [`bytes_for`] reports could not be allocated.
    OutOfMemory,
}

impl Refusal {
    /// The stable code.
    pub fn code(self) -> &'static str {
        match self {
            Refusal::TooManyTimers => "too_many_timers",
            Refusal::OutOfMemory => "out_of_memory",
        }
    }
}

/// Pending timers, ordered by due time. Callers must not insert a pending timer twice, or one due at or before the last claim.
pub(super) enum Store {
    Buckets(Buckets),
    Heap(Heap),
    Wheel(Wheel),
}

impl Store {
    pub(super) fn new(kind: Kind, timers: u32) -> Result<Self, Refusal> {
        Ok(match kind {
            Kind::BucketCalendar => Store::Buckets(Buckets::new(timers)?),
            Kind::BinaryHeap => Store::Heap(Heap::new(timers)?),
            Kind::TimingWheel => Store::Wheel(Wheel::new(timers)?),
        })
    }

    /// The number of bytes currently allocated.
    pub(super) fn bytes(&self) -> u64 {
        match self {
            Store::Buckets(store) => store.bytes(),
            Store::Heap(store) => store.bytes(),
            Store::Wheel(store) => store.bytes(),
        }
    }

    #[inline]
    pub(super) fn insert(&mut self, timer: u32, due: u32) {
        match self {
            Store::Buckets(store) => store.insert(timer, due),
            Store::Heap(store) => store.insert(timer, due),
            Store::Wheel(store) => store.insert(timer, due),
        }
    }

    /// Moves timers that are due by `now` into the empty `batch` until it is full, ordered by due time and then by ID.
    pub(super) fn claim(&mut self, now: u32, batch: &mut Vec<u32>) {
        match self {
            Store::Buckets(store) => store.claim(now, batch),
            Store::Heap(store) => store.claim(now, batch),
            Store::Wheel(store) => store.claim(now, batch),
        }
    }
}

/// The total bytes that a workload of this size needs: the store, one "has fired" bit per timer, and one batch.
///
/// Accepts any number of timers, even above the maximum.
///
/// ```
/// use schedule::bulk::{Kind, bytes_for};
/// let megabytes = Kind::ALL.map(|kind| bytes_for(kind, 10_000_000) / 1_000_000);
/// assert_eq!(megabytes, [46, 81, 81]);
/// ```
pub fn bytes_for(kind: Kind, timers: u32) -> u64 {
    let store = match kind {
        Kind::BucketCalendar => Buckets::bytes_for(timers),
        Kind::BinaryHeap => Heap::bytes_for(timers),
        Kind::TimingWheel => Wheel::bytes_for(timers),
    };
    store + 4 * u64::from(timers.div_ceil(32) + BATCH)
}

/// Allocates an empty vector with capacity `count`, returning an error if allocation fails.
pub(super) fn try_with_capacity<T>(count: u32) -> Result<Vec<T>, Refusal> {
    let mut list = Vec::new();
    list.try_reserve_exact(count as usize).map_err(|_| Refusal::OutOfMemory)?;
    Ok(list)
}

/// Allocates a vector of `count` copies of `with`, returning an error if allocation fails.
pub(super) fn filled<T: Clone>(count: u32, with: T) -> Result<Vec<T>, Refusal> {
    let mut list = try_with_capacity(count)?;
    list.resize(count as usize, with);
    Ok(list)
}

/// The number of bytes that a vector has allocated.
pub(super) fn bytes<T>(list: &Vec<T>) -> u64 {
    (list.capacity() * size_of::<T>()) as u64
}
