//! The binary heap: the timer that is due first is at the top.

use super::plan::BATCH;
use super::store::{Refusal, try_with_capacity};
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// A min-heap of 64-bit entries: the due time, then the timer ID.
///
/// Each pop sifts an entry down through log2(n) levels, and all but the first few levels miss the CPU cache.
pub(super) struct Heap(BinaryHeap<Reverse<u64>>);

impl Heap {
    pub(super) fn bytes_for(timers: u32) -> u64 {
        8 * u64::from(timers)
    }

    pub(super) fn new(timers: u32) -> Result<Self, Refusal> {
        Ok(Heap(try_with_capacity(timers)?.into()))
    }

    pub(super) fn bytes(&self) -> u64 {
        8 * self.0.capacity() as u64
    }

    #[inline]
    pub(super) fn insert(&mut self, timer: u32, due: u32) {
        self.0.push(Reverse(u64::from(due) << 32 | u64::from(timer)));
    }

    #[expect(clippy::cast_possible_truncation, reason = "the lower half is the number")]
    pub(super) fn claim(&mut self, now: u32, batch: &mut Vec<u32>) {
        while batch.len() < BATCH as usize
            && let Some(Reverse(first)) = self.0.peek()
            && *first >> 32 <= u64::from(now)
        {
            batch.push(*first as u32);
            self.0.pop();
        }
    }
}
