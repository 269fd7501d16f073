//! A log small enough for the model checker: two keys, two or three partitions, three messages.

use crate::keys::partition;
use machine::{Model, Transition};

/// The number of messages in a run.
const MESSAGES: u32 = 3;

/// Two keys that map to different partitions. With three partitions, the first key stays and the second moves.
const KEYS: [u32; 2] = [3, 6];

/// The initial number of partitions.
const PARTITIONS: u32 = 2;

/// A model of two keys and one consumer per partition. The model checker explores every interleaving of its actions.
///
/// ```
/// use flow::TinyLog;
/// use machine::{Bounds, Check, Ended};
/// let mut check = Check::new(TinyLog { may_grow: false }, Bounds::default());
/// assert_eq!(check.run(u64::MAX), Ended::Done);
/// assert_eq!(check.first(TinyLog::ORDER_BROKEN), None);
/// ```
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TinyLog {
    /// Whether a third partition can be added.
    pub may_grow: bool,
}

/// The model's state: the messages in production order, with their partitions and whether they were processed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct TinyState {
    has_grown: bool,
    messages: [Option<TinyMessage>; MESSAGES as usize],
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct TinyMessage {
    key: u32,
    partition: u32,
    is_handled: bool,
}

/// An action of the model.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TinyAction {
    /// Produces a message with this key.
    Produce(u32),
    /// This partition's consumer processes its oldest unprocessed message.
    Handle(u32),
    /// Adds a partition.
    Grow,
}

impl TinyLog {
    /// The model checker's mark (flag index) for a message that is processed before an earlier one of its key.
    pub const ORDER_BROKEN: usize = 0;

    /// Decodes an action number.
    pub fn action(number: u16) -> TinyAction {
        match number {
            0 | 1 => TinyAction::Produce(number.into()),
            2..=4 => TinyAction::Handle(u32::from(number) - 2),
            _ => TinyAction::Grow,
        }
    }
}

impl Model for TinyLog {
    type State = TinyState;
    const MARKS: usize = 1;
    const EDGES: usize = 0;

    fn initial(&self) -> TinyState {
        TinyState::default()
    }

    fn actions(&self) -> u16 {
        6
    }

    fn pack(&self, state: &TinyState) -> u64 {
        state.messages.iter().fold(u64::from(state.has_grown), |packed, message| {
            let bits = message.map_or(0, |TinyMessage { key, partition, is_handled }| {
                1 | u64::from(key) << 1 | u64::from(partition) << 2 | u64::from(is_handled) << 4
            });
            packed << 5 | bits
        })
    }

    fn unpack(&self, packed: u64) -> TinyState {
        let bit = |at: u32, bits: u64| u32::from(packed >> at & bits != 0);
        let message = |at: u32| {
            let first = 5 * (MESSAGES - 1 - at);
            (bit(first, 1) == 1).then(|| TinyMessage {
                key: bit(first + 1, 1),
                partition: bit(first + 2, 1) | bit(first + 3, 1) << 1,
                is_handled: bit(first + 4, 1) == 1,
            })
        };
        TinyState { has_grown: bit(5 * MESSAGES, 1) == 1, messages: [0, 1, 2].map(message) }
    }

    fn step(&self, state: &TinyState, action: u16) -> Option<Transition<TinyState>> {
        let mut to = *state;
        let mut marks = 0;
        match TinyLog::action(action) {
            TinyAction::Produce(key) => {
                let free = to.messages.iter_mut().find(|message| message.is_none())?;
                let partition = partition(KEYS[key as usize], PARTITIONS + u32::from(state.has_grown));
                *free = Some(TinyMessage { key, partition, is_handled: false });
            }
            TinyAction::Handle(partition) => {
                let waits = |it: &TinyMessage| !it.is_handled;
                let mut all = to.messages.iter_mut().flatten();
                let handled = all.find(|it| it.partition == partition && waits(it))?;
                handled.is_handled = true;
                let key = handled.key;
                let before =
                    state.messages.iter().flatten().take_while(|it| it.partition != partition || !waits(it));
                marks = u64::from(before.filter(|it| it.key == key && waits(it)).count() > 0);
            }
            TinyAction::Grow if self.may_grow && !state.has_grown => to.has_grown = true,
            TinyAction::Grow => return None,
        }
        Some(Transition { to, marks, edge: None })
    }
}
