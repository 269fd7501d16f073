//! The outcome of an action.

use crate::gate::Checkpoint;
use crate::reason::HoldReason;
use crate::state::StateName;
use serde::Serialize;

/// The outcome of an action.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Answer {
    /// The message is now in this state.
    Moved(StateName),
    /// The action does not apply in this state, so nothing changed.
    Unchanged(StateName),
    /// A gate refused the message, which is now HELD.
    Held {
        /// The checkpoint of the gate that refused.
        at: Checkpoint,
        /// The gate's reason code.
        reason: HoldReason,
    },
    /// The operator holds the message, which stays QUARANTINED.
    #[serde(rename = "hold")]
    Holding,
    /// An input was set.
    Turned,
    /// The input could not be set, so nothing changed.
    Refused(Refusal),
}

impl Answer {
    /// Returns the outcome in the DLQ chapter's notation, such as `RETRY` or `HELD:expired`. Only a move's outcome has one.
    ///
    /// ```
    /// use lifecycle::{Answer, StateName};
    /// assert_eq!(Answer::Moved(StateName::Retry).code().as_deref(), Some("RETRY"));
    /// ```
    pub fn code(self) -> Option<String> {
        match self {
            Answer::Moved(state) | Answer::Unchanged(state) => Some(state.code().to_owned()),
            Answer::Held { reason, .. } => Some(["HELD:", reason.code()].concat()),
            Answer::Holding | Answer::Turned | Answer::Refused(_) => None,
        }
    }
}

/// The reason that an input could not be set.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Refusal {
    /// No single-byte change was found that keeps the body a canonical JSON object.
    NoByteToChange,
    /// The clock is already at its maximum, 4,294,967,295.
    LastTick,
}
