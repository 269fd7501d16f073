//! The events that a step emits.

use crate::fact::GateFact;
use crate::gate::{Checkpoint, Gate};
use crate::gates::Verdict;
use crate::life::{Handler, Mark};
use crate::state::StateName;
use serde::Serialize;

/// An event, with the message's state and counters immediately after it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Event {
    /// The kind of event and its details.
    pub what: EventKind,
    /// The state and counters after the event.
    pub after: Mark,
}

/// The kinds of event that a step can emit.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum EventKind {
    /// A receive cycle started, which resets the cycle's receive count to 0.
    CycleStarted,
    /// A gate's verdict. Every gate of the checkpoint reports one, even if it was skipped.
    Judged {
        /// The gate's checkpoint.
        at: Checkpoint,
        /// The gate.
        gate: Gate,
        /// The gate's input.
        fact: GateFact,
        /// The gate's result.
        verdict: Verdict,
    },
    /// The message was delivered to the handler, and the receive was counted.
    Received {
        /// Whether the handler accepted or rejected it.
        handler: Handler,
    },
    /// The message changed state.
    Moved {
        /// The state before.
        from: StateName,
        /// The state after.
        to: StateName,
    },
    /// An input was set. No lifecycle rule ran.
    Turned,
}
