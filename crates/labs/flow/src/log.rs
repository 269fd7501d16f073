//! A partitioned log: retained messages, consumer offsets and partition assignment.

use crate::message::{Messages, Slot};
use std::collections::VecDeque;

/// A partition.
#[derive(Clone, Debug, Default)]
pub(crate) struct Partition {
    /// The retained messages, oldest first.
    pub(crate) entries: VecDeque<Slot>,
    /// The offset of the oldest retained message.
    pub(crate) base: u64,
    /// The offset that the group reads next.
    pub(crate) position: u64,
    /// The committed offset, from which the group resumes after a crash.
    pub(crate) committed: u64,
    /// The number of messages that were read from this partition and processed.
    pub(crate) done: u64,
    /// A worker is holding one of this partition's messages.
    pub(crate) is_busy: bool,
    /// The offset that the second consumer reads next.
    pub(crate) second: u64,
    /// The second consumer is reading one of this partition's messages.
    pub(crate) is_second_busy: bool,
    /// The sequence number of the event that deletes the oldest message.
    pub(crate) retires: Option<u32>,
    /// The consumer that this partition is assigned to.
    pub(crate) owner: Option<u32>,
}

impl Partition {
    /// The offset that the next appended message will get.
    pub(crate) fn end(&self) -> u64 {
        self.base + self.entries.len() as u64
    }

    /// The message at an offset.
    pub(crate) fn at(&self, offset: u64) -> Option<Slot> {
        let place = usize::try_from(offset.checked_sub(self.base)?).ok()?;
        self.entries.get(place).copied()
    }

    /// The offset of the first message that was appended at or after a time.
    pub(crate) fn offset_at(&self, time: u64, messages: &Messages) -> u64 {
        self.base + self.entries.partition_point(|slot| messages[*slot].entered < time) as u64
    }

    /// Messages that the group has not read.
    pub(crate) fn unread(&self) -> u64 {
        self.end() - self.position
    }

    /// Deletes the oldest message. Returns its slot, and whether the group had yet to read it.
    pub(crate) fn delete_oldest(&mut self) -> Option<(Slot, bool)> {
        let slot = self.entries.pop_front()?;
        let was_unread = self.position <= self.base;
        self.base += 1;
        for offset in [&mut self.position, &mut self.committed, &mut self.second] {
            *offset = (*offset).max(self.base);
        }
        Some((slot, was_unread))
    }
}

/// The partitions, and their assignment to consumers.
#[derive(Clone, Debug, Default)]
pub(crate) struct Log {
    pub(crate) partitions: Vec<Partition>,
    /// For each worker, its partitions and the index of the one to poll next.
    owned: Vec<(Vec<u32>, usize)>,
    /// The end of the latest rebalance. The group reads no partition before this time.
    pub(crate) paused_until: u64,
}

impl Log {
    pub(crate) fn new(partitions: u32) -> Self {
        Log { partitions: vec![Partition::default(); partitions as usize], ..Log::default() }
    }

    /// Assigns the partitions to the group's members, round-robin.
    pub(crate) fn assign(&mut self, workers: usize, members: &[u32]) {
        self.owned = vec![(Vec::new(), 0); workers];
        for (partition, number) in self.partitions.iter_mut().zip(0_u32..) {
            let turn = (number as usize).checked_rem(members.len());
            partition.owner = turn.and_then(|turn| members.get(turn)).copied();
            if let Some(owner) = partition.owner {
                self.owned[owner as usize].0.push(number);
            }
        }
    }

    /// The worker's next partition, round-robin, that has unread messages and none in flight.
    pub(crate) fn pick(&mut self, worker: u32) -> Option<u32> {
        let (owned, next) = self.owned.get_mut(worker as usize)?;
        for _ in 0..owned.len() {
            let number = owned[*next];
            *next = (*next + 1) % owned.len();
            let partition = &self.partitions[number as usize];
            if !partition.is_busy && partition.unread() > 0 {
                return Some(number);
            }
        }
        None
    }
}
