//! Storage for live messages in reusable slots, and the number of messages in each state.

use crate::world::Kind;
use serde::Serialize;

/// The state of a message.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum State {
    /// Available to be received.
    Waiting,
    /// In the delay queue, waiting for its next attempt.
    Delayed,
    /// Received and not yet finished. Its worker may have crashed.
    InFlight,
    /// Processed successfully.
    Done,
    /// In the dead-letter queue.
    Dead,
    /// Acknowledged without processing, because it outlived its TTL.
    Expired,
    /// Deleted or acknowledged before it was processed successfully.
    Lost,
}

/// Why a message's last attempt failed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Cause {
    /// No attempt has failed.
    None,
    /// The message is poison: every attempt fails.
    Poison,
    /// The downstream service was down.
    Outage,
    /// The downstream service's rate limit was exceeded.
    Overload,
    /// A random failure, or the unspecified failure of an initial dead letter.
    Failure,
    /// The message was never acknowledged: its worker crashed or exceeded the visibility timeout.
    Unacknowledged,
}

impl State {
    fn is_closed(self) -> bool {
        matches!(self, State::Done | State::Expired | State::Lost)
    }
}

/// The number of messages in each state. The states add up to `produced`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Hash, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Census {
    /// Produced so far, including the initial dead letters.
    pub produced: u64,
    /// Waiting to be received.
    pub waiting: u64,
    /// In the delay queue, waiting for their next attempt.
    pub delayed: u64,
    /// Received and not yet finished.
    pub in_flight: u64,
    /// Processed successfully.
    pub done: u64,
    /// In the dead-letter queue.
    pub dead: u64,
    /// Acknowledged without processing, because they outlived their TTL.
    pub expired: u64,
    /// Deleted or acknowledged before they were processed successfully.
    pub lost: u64,
}

impl Census {
    /// Whether the counts by state add up to `produced`.
    pub fn is_conserved(&self) -> bool {
        let states =
            [self.waiting, self.delayed, self.in_flight, self.done, self.dead, self.expired, self.lost];
        states.iter().sum::<u64>() == self.produced
    }

    fn of(&mut self, state: State) -> &mut u64 {
        match state {
            State::Waiting => &mut self.waiting,
            State::Delayed => &mut self.delayed,
            State::InFlight => &mut self.in_flight,
            State::Done => &mut self.done,
            State::Dead => &mut self.dead,
            State::Expired => &mut self.expired,
            State::Lost => &mut self.lost,
        }
    }
}

/// A message.
#[derive(Clone, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "each is a fact of its own; no two exclude each other")]
pub(crate) struct Message {
    /// When the message was produced.
    pub(crate) produced_at: u64,
    /// When the message was last appended to the log. A redrive updates this, so that a partition stays sorted by it.
    pub(crate) entered: u64,
    /// The arrival index, which selects the message's random draws. Initial dead letters are numbered from 2³¹.
    pub(crate) number: u32,
    pub(crate) key: u32,
    /// The number of earlier messages with the same key.
    pub(crate) sequence_in_key: u32,
    /// Deliveries so far. The count also identifies the latest delivery.
    pub(crate) deliveries: u32,
    /// All attempts so far, across redrives.
    pub(crate) attempts: u32,
    /// Attempts that count toward the retry limit. A redrive resets this, and so does a crash of its log consumer.
    pub(crate) tries: u32,
    /// The sequence number of the event that ends the visibility timeout, or `u32::MAX` if there is none.
    pub(crate) visible: u32,
    /// The reference count: log entries and workers that point to this slot.
    pub(crate) held: u32,
    pub(crate) state: State,
    pub(crate) kind: Kind,
    /// Every attempt fails.
    pub(crate) is_poison: bool,
    /// The message was in the DLQ at the start.
    pub(crate) is_initial_dead_letter: bool,
    /// A failed attempt may have applied the side effect.
    pub(crate) is_doubtful: bool,
    pub(crate) redrives: u8,
    /// Whether the first attempt after the latest redrive has ended.
    pub(crate) is_tried: bool,
    pub(crate) has_effect: bool,
    pub(crate) cause: Cause,
}

/// An index into [`Messages`].
pub(crate) type Slot = u32;

/// The live messages. A slot is reused once its message is finished and unreferenced.
#[derive(Clone, Debug, Default)]
pub(crate) struct Messages {
    places: Vec<Message>,
    free: Vec<Slot>,
    pub(crate) census: Census,
}

impl Messages {
    pub(crate) fn add(&mut self, message: Message) -> Slot {
        self.census.produced += 1;
        *self.census.of(message.state) += 1;
        if let Some(slot) = self.free.pop() {
            self.places[slot as usize] = message;
            return slot;
        }
        self.places.push(message);
        u32::try_from(self.places.len() - 1).unwrap_or(u32::MAX)
    }

    #[inline]
    pub(crate) fn set(&mut self, slot: Slot, state: State) {
        let before = std::mem::replace(&mut self.places[slot as usize].state, state);
        *self.census.of(before) -= 1;
        *self.census.of(state) += 1;
    }

    #[inline]
    pub(crate) fn hold(&mut self, slot: Slot) {
        self.places[slot as usize].held += 1;
    }

    /// Drops one reference to the slot.
    #[inline]
    pub(crate) fn release(&mut self, slot: Slot) {
        self.places[slot as usize].held -= 1;
        self.free_if_unused(slot);
    }

    /// Frees the slot if its message is finished and unreferenced.
    #[inline]
    pub(crate) fn free_if_unused(&mut self, slot: Slot) {
        let message = &self.places[slot as usize];
        if message.held == 0 && message.state.is_closed() {
            self.free.push(slot);
        }
    }

    /// The slots in use, with their messages.
    pub(crate) fn alive(&self) -> impl Iterator<Item = (Slot, &Message)> {
        (0..).zip(&self.places).filter(|(_, message)| message.held > 0 || !message.state.is_closed())
    }

    /// The peak number of slots in use.
    pub(crate) fn places(&self) -> usize {
        self.places.len()
    }
}

impl std::ops::Index<Slot> for Messages {
    type Output = Message;

    #[inline]
    fn index(&self, slot: Slot) -> &Message {
        &self.places[slot as usize]
    }
}

impl std::ops::IndexMut<Slot> for Messages {
    #[inline]
    fn index_mut(&mut self, slot: Slot) -> &mut Message {
        &mut self.places[slot as usize]
    }
}
