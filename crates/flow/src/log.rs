//! A log: partitions that keep handled messages, the offsets of their readers, and who reads which partition.

use crate::message::{Messages, Slot};
use std::collections::VecDeque;

/// A partition.
#[derive(Clone, Debug, Default)]
pub(crate) struct Partition {
    /// What is kept, oldest first.
    pub(crate) entries: VecDeque<Slot>,
    /// The offset of the first.
    pub(crate) base: u64,
    /// The offset that the group reads next.
    pub(crate) position: u64,
    /// The offset from which it reads after a crash.
    pub(crate) committed: u64,
    /// Messages that were read here and handled.
    pub(crate) done: u64,
    /// A worker has one of its messages.
    pub(crate) is_busy: bool,
    /// The offset that the second reader reads next.
    pub(crate) second: u64,
    /// The second reader is reading one of its messages.
    pub(crate) is_second_busy: bool,
    /// The event that deletes its oldest message.
    pub(crate) retires: Option<u32>,
    /// Its consumer in the group.
    pub(crate) owner: Option<u32>,
}

impl Partition {
    /// The offset of the next message to come.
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

    /// Deletes the oldest; it and whether the group had not read it.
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

/// The partitions, and what each consumer owns.
#[derive(Clone, Debug, Default)]
pub(crate) struct Log {
    pub(crate) partitions: Vec<Partition>,
    /// Of each worker the partitions that it reads, and which of them is next.
    owned: Vec<(Vec<u32>, usize)>,
    /// Nobody reads until then.
    pub(crate) paused_until: u64,
}

impl Log {
    pub(crate) fn new(partitions: u32) -> Self {
        Log { partitions: vec![Partition::default(); partitions as usize], ..Log::default() }
    }

    /// Spreads the partitions over the members: the first to the first, and round.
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

    /// The next partition of a worker that has something unread and is not in other hands.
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
