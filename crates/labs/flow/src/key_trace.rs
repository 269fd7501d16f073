//! Follows one partition key's messages through a log: where each waits, and the order in which they are processed.

use crate::figures::bounded;
use crate::keys::partition;
use crate::message::{Message, Slot, State};
use crate::simulation::Simulation;
use serde::Serialize;

/// The maximum number of messages that a frame lists per partition, and in `processed`.
const MAX_LISTED: usize = 6;

/// How many of a moved key's messages are followed before the move, and how many after it.
const AROUND_MOVE: u32 = 3;

/// One partition, with the followed key's messages in it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct KeyPartition {
    /// The partition's number.
    pub number: u32,
    /// The partition was added during the run.
    pub is_new: bool,
    /// The partition has no unprocessed messages.
    pub is_idle: bool,
    /// The key's oldest unprocessed messages: the sequence number, and how many messages of any key are ahead.
    pub pending: Vec<(u32, u32)>,
}

/// The followed key at one time. Its messages are numbered from 1, in the order in which they were produced.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct KeyFrame {
    /// The original partitions, and the added one that the key maps to.
    pub partitions: Vec<KeyPartition>,
    /// The latest processed messages, in processing order: sequence number, whether it overtook, and partition.
    pub processed: Vec<(u32, bool, u32)>,
    /// The latest message that was processed out of order, and the oldest message that it overtook.
    pub overtaking: Option<(u32, u32)>,
}

/// Records one key's messages. Assumes a run without failures, in which each partition is processed in offset order.
#[derive(Clone, Debug, Default)]
pub(crate) struct KeyTrace {
    key: u32,
    /// The sequence number of each followed message, indexed by message number, which all variants of a scenario share.
    sequence: Vec<Option<u32>>,
    /// Unprocessed sequence numbers, descending.
    remaining: Vec<u32>,
    /// For each partition, the offset up to which processing has been recorded.
    recorded: Vec<u64>,
    processed: Vec<(u32, bool, u32)>,
    overtaking: Option<(u32, u32)>,
}

fn retained(run: &Simulation) -> impl Iterator<Item = &Message> {
    run.log.partitions.iter().flat_map(|it| &it.entries).map(|slot| &run.messages[*slot])
}

impl KeyTrace {
    /// Follows the messages that `key` has in `run` so far, except its first `skipped`, up to `limit` of them.
    pub(crate) fn new(run: &Simulation, key: u32, skipped: u32, limit: u32) -> Self {
        let mut sequence = vec![None; run.arrived as usize];
        for message in retained(run).filter(|it| it.key == key) {
            let index = message.sequence_in_key.checked_sub(skipped).filter(|index| *index < limit);
            sequence[message.number as usize] = index.map(|index| index + 1);
        }
        let remaining = sequence.iter().rev().flatten().copied().collect();
        KeyTrace { key, sequence, remaining, ..KeyTrace::default() }
    }

    /// Follows the key that best shows the repartitioning at `moved_at`: its older messages still wait while newer ones are done.
    /// Returns `None` if the run has no keys.
    pub(crate) fn of_moved_key(run: &Simulation, moved_at: u64) -> Option<Self> {
        let mut counts = vec![(0_u32, 0_u32, 0_u32); run.world.keys as usize];
        for message in retained(run) {
            let (older, waiting, overtaking) = &mut counts[message.key as usize];
            let (is_older, is_done) = (message.produced_at < moved_at, message.state == State::Done);
            *older += u32::from(is_older);
            *waiting += u32::from(is_older && !is_done);
            *overtaking += u32::from(!is_older && is_done);
        }
        let (key, (older, ..)) = (0..)
            .zip(counts)
            .max_by_key(|&(_, (_, waiting, overtaking))| waiting.min(AROUND_MOVE) * overtaking.min(2))?;
        Some(KeyTrace::new(run, key, older.saturating_sub(AROUND_MOVE), 2 * AROUND_MOVE))
    }

    fn sequence_of(&self, run: &Simulation, slot: Option<Slot>) -> Option<u32> {
        *self.sequence.get(run.messages[slot?].number as usize)?
    }

    /// Records the followed messages that were processed since the last call.
    pub(crate) fn observe(&mut self, run: &Simulation) {
        self.recorded.resize(run.log.partitions.len(), 0);
        for (index, partition) in run.log.partitions.iter().enumerate() {
            for offset in std::mem::replace(&mut self.recorded[index], partition.done)..partition.done {
                let Some(number) = self.sequence_of(run, partition.at(offset)) else { continue };
                if let Some(position) = self.remaining.iter().rposition(|it| *it == number) {
                    self.remaining.remove(position);
                }
                let passed = self.remaining.last().filter(|oldest| **oldest < number);
                self.overtaking = passed.map(|oldest| (number, *oldest)).or(self.overtaking);
                self.processed.push((number, passed.is_some(), bounded(index as u64)));
            }
        }
    }

    pub(crate) fn frame(&self, run: &Simulation) -> KeyFrame {
        let current = partition(self.key, bounded(run.log.partitions.len() as u64));
        let partitions = (0..).zip(&run.log.partitions).map(|(number, partition)| KeyPartition {
            number,
            is_new: number >= run.world.partitions,
            is_idle: partition.done == partition.end(),
            pending: (partition.done..partition.end())
                .zip(0..)
                .filter_map(|(offset, ahead)| Some((self.sequence_of(run, partition.at(offset))?, ahead)))
                .take(MAX_LISTED)
                .collect(),
        });
        KeyFrame {
            partitions: partitions.filter(|it| !it.is_new || it.number == current).collect(),
            processed: self.processed[self.processed.len().saturating_sub(MAX_LISTED)..].to_vec(),
            overtaking: self.overtaking,
        }
    }
}
