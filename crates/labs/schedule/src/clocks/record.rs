//! The state of the clocks lab: the record, the writes and their outcomes, and what each writer has seen.

use super::clock::WallClock;
use super::stopwatch::Stopwatch;
use serde::Serialize;

/// The maximum number of writers.
pub const MAX_WRITERS: usize = 3;

/// The maximum number of writes in a run.
pub const MAX_WRITES: usize = 8;

/// The maximum length of a run, in ticks.
pub const MAX_TICKS: u8 = 40;

/// The maximum distance between a wall clock and true time, in ticks.
pub const MAX_OFFSET: i8 = 20;

/// The outcome of a write, ordered from best to worst.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Fate {
    /// The write is in flight.
    #[default]
    Sent,
    /// The record holds the write.
    Current,
    /// The write was correctly replaced by one that had seen it.
    Superseded,
    /// The store rejected the write and returned an error to the writer.
    Refused,
    /// The record holds both this write and a concurrent one. A reader gets both and must resolve the conflict.
    Conflict,
    /// Acknowledged, but lost to a concurrent write: neither had seen the other.
    ConcurrentLost,
    /// Acknowledged, but lost to an older write. This write had either seen the winner or, under wall-clock ordering, was made
    /// later in true time.
    NewestLost,
}

/// A write to the record.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub struct Write {
    /// The writer's index, from 0.
    pub writer: u8,
    /// When the write was made, in ticks of true time.
    pub at: u8,
    /// The timestamp from the writer's wall clock.
    pub wall: i8,
    /// The writes that this value is based on. Bit *n* is write *n*.
    pub saw: u8,
    /// The write's position in arrival order, from 1; 0 while it is in flight.
    pub arrival: u8,
    /// The write's outcome.
    pub fate: Fate,
}

/// A client that reads and writes the record.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub struct Writer {
    /// The writer's wall clock.
    pub clock: WallClock,
    /// The writes that its next value will be based on: what it last read, plus its own writes since. Bit *n* is write *n*.
    pub saw: u8,
    /// The writer's stopwatch.
    pub stopwatch: Stopwatch,
}

/// The state of a run. `Ord` exists only so that states can be stored in a sorted set.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub struct State {
    /// Ticks of true time since the start.
    pub now: u8,
    /// The writers. Entries beyond the lab's writer count are unused.
    pub writers: [Writer; MAX_WRITERS],
    /// The number of writes made so far.
    pub written: u8,
    /// Each write, in the order in which they were made.
    pub writes: [Write; MAX_WRITES],
    /// The writes that the record holds: none at the start, several in a conflict. Bit *n* is write *n*.
    pub holds: u8,
    /// The number of clock events and manual clock changes so far.
    pub clock_events: u8,
}

impl State {
    /// The writes so far.
    pub fn writes(&self) -> &[Write] {
        &self.writes[..usize::from(self.written).min(MAX_WRITES)]
    }

    /// The writes that the record holds, and all writes that they are based on. Bit *n* is write *n*.
    pub fn contents(&self) -> u8 {
        set_bits(self.holds).fold(self.holds, |all, number| all | self.writes[number].saw)
    }

    /// The index of a writer's in-flight write, if it has one.
    pub(super) fn in_flight(&self, writer: u8) -> Option<usize> {
        self.writes().iter().position(|write| write.fate == Fate::Sent && write.writer == writer)
    }

    /// The worst outcome of any write; `None` if there are no writes or one is still in flight.
    pub fn worst(&self) -> Option<Fate> {
        let writes = self.writes();
        let is_settled = writes.iter().all(|write| write.fate != Fate::Sent);
        writes.iter().map(|write| write.fate).max().filter(|_| is_settled)
    }
}

/// The indexes of the set bits.
pub(super) fn set_bits(bits: u8) -> impl Iterator<Item = usize> {
    (0..MAX_WRITES).filter(move |number| bits & 1 << number != 0)
}
