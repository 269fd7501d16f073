//! A sorted buffer of the timers that are due next, from which workers claim batches.

use super::plan::{BATCH, ID_BITS};
use super::store::{Refusal, bytes, try_with_capacity};

/// Sorted entries. The low bits of an entry are the timer ID, and any higher bits are its due time.
pub(super) struct Near {
    entries: Vec<u32>,
    /// The number of leading entries that are already claimed.
    claimed: usize,
}

impl Near {
    pub(super) fn new(count: u32) -> Result<Self, Refusal> {
        Ok(Near { entries: try_with_capacity(count)?, claimed: 0 })
    }

    pub(super) fn bytes(&self) -> u64 {
        bytes(&self.entries)
    }

    /// Claims entries up to and including `end`, until the batch is full. Returns whether the batch still has room.
    pub(super) fn claim(&mut self, end: u32, batch: &mut Vec<u32>) -> bool {
        let rest = &self.entries[self.claimed..];
        let rest = &rest[..rest.len().min(BATCH as usize - batch.len())];
        let due = rest.partition_point(|entry| *entry <= end);
        batch.extend(rest[..due].iter().map(|entry| entry % (1 << ID_BITS)));
        self.claimed += due;
        batch.len() < BATCH as usize
    }

    /// Inserts an entry at its sorted position among the unclaimed entries.
    pub(super) fn insert(&mut self, entry: u32) {
        let later = self.entries[self.claimed..].partition_point(|other| *other < entry);
        self.entries.insert(self.claimed + later, entry);
    }

    /// Replaces the contents with the entries that `write` adds, and sorts them. They should be nearly sorted already.
    pub(super) fn refill(&mut self, write: impl FnOnce(&mut Vec<u32>)) {
        self.claimed = 0;
        self.entries.clear();
        write(&mut self.entries);
        // Insertion sort is fastest here: only the few retried timers are out of order, and only within one second.
        for at in 1..self.entries.len() {
            let entry = self.entries[at];
            let mut hole = at;
            while hole > 0 && self.entries[hole - 1] > entry {
                self.entries[hole] = self.entries[hole - 1];
                hole -= 1;
            }
            self.entries[hole] = entry;
        }
    }
}
