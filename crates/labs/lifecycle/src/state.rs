//! The states of a message.

use crate::gate::Checkpoint;
use crate::reason::HoldReason;
use serde::Serialize;

/// A message's state, including the reason if it is HELD.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum State {
    /// In the main queue, waiting for its first receive.
    Ready,
    /// Failed at least once, and has receives left in this cycle.
    Retry,
    /// Exhausted its receive budget and was moved to the dead-letter queue.
    Quarantined,
    /// Refused by a gate.
    Held(Hold),
    /// Passed the eight redrive gates and can be consumed once. This does *not* mean that it succeeded.
    Redriven,
    /// Accepted by the handler. This does *not* mean that the business operation is complete.
    Succeeded,
}

/// The reason that a message is HELD.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Hold {
    /// A gate refused the message.
    Stopped {
        /// The gate's checkpoint.
        at: Checkpoint,
        /// The gate's reason code.
        reason: HoldReason,
    },
    /// A fixture forced the message into HELD; no gate refused it.
    Placed,
}

impl State {
    /// Returns the state's name, without the hold reason.
    pub fn name(self) -> StateName {
        match self {
            State::Ready => StateName::Ready,
            State::Retry => StateName::Retry,
            State::Quarantined => StateName::Quarantined,
            State::Held(_) => StateName::Held,
            State::Redriven => StateName::Redriven,
            State::Succeeded => StateName::Succeeded,
        }
    }
}

/// A message's state without the hold reason, named as in the course.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "UPPERCASE")]
#[expect(missing_docs, reason = "the names are documented on State")]
pub enum StateName {
    Ready,
    Retry,
    Quarantined,
    Held,
    Redriven,
    Succeeded,
}

impl StateName {
    /// All states, in lifecycle order.
    pub const ALL: [StateName; 6] = [
        StateName::Ready,
        StateName::Retry,
        StateName::Quarantined,
        StateName::Held,
        StateName::Redriven,
        StateName::Succeeded,
    ];

    /// Returns the uppercase name, such as `READY`.
    pub fn code(self) -> &'static str {
        match self {
            StateName::Ready => "READY",
            StateName::Retry => "RETRY",
            StateName::Quarantined => "QUARANTINED",
            StateName::Held => "HELD",
            StateName::Redriven => "REDRIVEN",
            StateName::Succeeded => "SUCCEEDED",
        }
    }

    /// Parses an uppercase name, such as `READY`.
    pub fn from_code(code: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|name| name.code() == code)
    }

    /// Returns the state that a fixture with this name forces a message into.
    pub(crate) fn placed(self) -> State {
        match self {
            StateName::Ready => State::Ready,
            StateName::Retry => State::Retry,
            StateName::Quarantined => State::Quarantined,
            StateName::Held => State::Held(Hold::Placed),
            StateName::Redriven => State::Redriven,
            StateName::Succeeded => State::Succeeded,
        }
    }
}
