//! The state of a delivery: the durable part, which survives a crash, and the volatile part, which does not.

use crate::agent::Stop;
use serde::Serialize;

/// The maximum number of messages in a scenario.
pub const MAX_MESSAGES: usize = 2;

/// The value at which counters saturate: higher counts are reported as this one.
pub(crate) const MAX_COUNT: u8 = 3;

/// The state that survives a crash. Each array has one entry per message.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Durable {
    /// The message is acknowledged, or the stored offset is past it.
    pub done: [bool; MAX_MESSAGES],
    /// The number of failed attempts, which the broker counts.
    pub failures: [u8; MAX_MESSAGES],
    /// How often the message was redriven from the DLQ. Each redrive gives it a new broker ID.
    pub redrives: [u8; MAX_MESSAGES],
    /// How often the message's side effect happened.
    pub effects: [u8; MAX_MESSAGES],
    /// The number of copies of the message in the DLQ.
    pub dead_letters: [u8; MAX_MESSAGES],
    /// The stored idempotency keys, as a bit set. If the key is the broker ID, bit *n* is the ID after *n* redrives.
    pub keys: [u8; MAX_MESSAGES],
    /// How often the message was skipped as a duplicate.
    pub swallowed: [u8; MAX_MESSAGES],
    /// The message whose amount the balance was last set to, counted from 1; 0 is none.
    pub last_set: u8,
    /// Whether the second message is delivered before the first.
    pub is_swapped: bool,
    /// Whether the stored idempotency keys have expired.
    pub is_pruned: bool,
    /// The durable state of an agent run.
    pub run: AgentRun,
}

/// The part of an agent run that survives a crash. Its side effects are counted in [`Durable::effects`]: the refund at index 0,
/// the customer notification at index 1.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct AgentRun {
    /// The saved tool results: bit 0 is the refund's, bit 1 the notification's.
    pub results: u8,
    /// The intent to refund is recorded.
    pub is_begun: bool,
    /// What the approver saw: 0 nobody was asked, 1 no arguments, 2 the model's original arguments, 3 its changed arguments.
    pub shown: u8,
    /// The single-use approval has been consumed.
    pub is_spent: bool,
    /// The refund was made with arguments that nobody approved.
    pub is_unapproved: bool,
    /// The model's state: 0 not called yet, 1 returned its original arguments, 2 will change them, 3 returned changed arguments.
    pub model: u8,
    /// Why the run is held for review; `None` if it is not.
    pub stop: Option<Stop>,
}

/// The stop reasons in packing order. A packed state stores the index plus 1, or 0 for none.
const STOPS: [Stop; 3] = [Stop::UnknownEffect, Stop::BodyChanged, Stop::ApprovalRequired];

/// The consumer's in-memory state, which a crash erases.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Volatile {
    /// The index of the next step.
    pub at: u8,
    /// The message being processed, counted from 1; 0 is none.
    pub hand: u8,
    /// A transaction is open.
    pub is_open: bool,
    /// The uncommitted writes of the open transaction.
    pub held: Held,
    /// The agent's tool results in memory: bit 0 is the refund's, bit 1 the notification's.
    pub results: u8,
    /// The refund arguments that the model returned: 0 none, 1 the original ones, 2 changed ones.
    pub words: u8,
}

/// The uncommitted writes of an open transaction.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[expect(clippy::struct_excessive_bools, reason = "each is a row that is written or not")]
pub struct Held {
    /// The idempotency key.
    pub key: bool,
    /// The side effect.
    pub effect: bool,
    /// A DLQ entry.
    pub dead_letter: bool,
    /// The acknowledgement or stored offset.
    pub done: bool,
}

/// The complete state of a delivery.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct State {
    /// The state that survives a crash.
    pub durable: Durable,
    /// The state that a crash erases.
    pub volatile: Volatile,
    /// How often the process crashed.
    pub crashes: u8,
    /// How often an acknowledged message was redelivered or redriven.
    pub repeats: u8,
}

impl State {
    /// The message that is fetched next, if one is left.
    pub(crate) fn next(&self, messages: usize) -> Option<usize> {
        if self.durable.run.stop.is_some() {
            return None;
        }
        let order = if self.durable.is_swapped { [1, 0] } else { [0, 1] };
        order.into_iter().find(|&message| message < messages && !self.durable.done[message])
    }

    /// Packs the state into a number that is unique to it.
    pub(crate) fn pack(&self) -> u64 {
        let mut packed = Packer(1);
        let State { durable, volatile, crashes, repeats } = self;
        for message in 0..MAX_MESSAGES {
            packed.push(2, u8::from(durable.done[message]));
            packed.push(4, durable.failures[message]);
            packed.push(2, durable.redrives[message]);
            packed.push(4, durable.effects[message]);
            packed.push(4, durable.dead_letters[message]);
            packed.push(4, durable.keys[message]);
            packed.push(4, durable.swallowed[message]);
        }
        packed.push(3, durable.last_set);
        packed.push(2, u8::from(durable.is_swapped));
        packed.push(2, u8::from(durable.is_pruned));
        packed.push(16, volatile.at);
        packed.push(3, volatile.hand);
        packed.push(2, u8::from(volatile.is_open));
        for held in [volatile.held.key, volatile.held.effect, volatile.held.dead_letter, volatile.held.done] {
            packed.push(2, u8::from(held));
        }
        packed.push(4, volatile.results);
        packed.push(3, volatile.words);
        let run = &durable.run;
        packed.push(4, run.results);
        packed.push(2, u8::from(run.is_begun));
        packed.push(4, run.shown);
        packed.push(2, u8::from(run.is_spent));
        packed.push(2, u8::from(run.is_unapproved));
        packed.push(4, run.model);
        let stop = STOPS.iter().position(|stop| Some(*stop) == run.stop);
        packed.push(4, stop.and_then(|at| u8::try_from(at + 1).ok()).unwrap_or(0));
        packed.push(4, *crashes);
        packed.push(4, *repeats);
        packed.0
    }

    /// The inverse of [`State::pack`].
    pub(crate) fn unpack(packed: u64) -> State {
        // Pop the fields in the reverse of the order in which they were pushed.
        let mut packed = Packer(packed);
        let mut state = State { repeats: packed.pop(4), crashes: packed.pop(4), ..State::default() };
        let stop = usize::from(packed.pop(4));
        state.durable.run = AgentRun {
            stop: stop.checked_sub(1).map(|at| STOPS[at]),
            model: packed.pop(4),
            is_unapproved: packed.pop(2) == 1,
            is_spent: packed.pop(2) == 1,
            shown: packed.pop(4),
            is_begun: packed.pop(2) == 1,
            results: packed.pop(4),
        };
        state.volatile.words = packed.pop(3);
        state.volatile.results = packed.pop(4);
        let held = &mut state.volatile.held;
        for place in [&mut held.done, &mut held.dead_letter, &mut held.effect, &mut held.key] {
            *place = packed.pop(2) == 1;
        }
        state.volatile.is_open = packed.pop(2) == 1;
        state.volatile.hand = packed.pop(3);
        state.volatile.at = packed.pop(16);
        let durable = &mut state.durable;
        durable.is_pruned = packed.pop(2) == 1;
        durable.is_swapped = packed.pop(2) == 1;
        durable.last_set = packed.pop(3);
        for message in (0..MAX_MESSAGES).rev() {
            durable.swallowed[message] = packed.pop(4);
            durable.keys[message] = packed.pop(4);
            durable.dead_letters[message] = packed.pop(4);
            durable.effects[message] = packed.pop(4);
            durable.redrives[message] = packed.pop(2);
            durable.failures[message] = packed.pop(4);
            durable.done[message] = packed.pop(2) == 1;
        }
        state
    }
}

/// A stack of small numbers, each below its own bound, stored as one mixed-radix integer.
struct Packer(u64);

impl Packer {
    fn push(&mut self, bound: u64, value: u8) {
        debug_assert!(u64::from(value) < bound, "{value} is not below {bound}");
        self.0 = self.0 * bound + u64::from(value);
    }

    fn pop(&mut self, bound: u64) -> u8 {
        let value = u8::try_from(self.0 % bound).unwrap_or(0);
        self.0 /= bound;
        value
    }
}
