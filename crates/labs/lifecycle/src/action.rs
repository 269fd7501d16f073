//! The lab's actions: moves, which run a lifecycle rule; the operator's hold; and fixtures, which change an input.

use crate::body::Body;
use crate::gate::Checkpoint;
use crate::record::{OperationId, SideEffect};
use crate::request::{Approval, Remediation};
use crate::schema::SchemaSet;
use crate::state::StateName;
use serde::Serialize;

/// One action of the lab.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Action {
    /// Deliver the message to the handler once.
    ReceiveOnce,
    /// Receive repeatedly until the message succeeds, is quarantined or is held.
    ReceiveCycle,
    /// Attempt a redrive with the current approval, remediation and candidate body.
    Redrive,
    /// Deliver a redriven message to the handler, after the final gates.
    Consume,
    /// Decide to leave a QUARANTINED message in the DLQ. Its state and counters do not change.
    Hold,
    /// Change one of the lab's inputs, such as the clock.
    Turn(Fixture),
}

impl Action {
    /// Whether this action runs a lifecycle rule.
    pub fn is_move(&self) -> bool {
        !matches!(self, Action::Hold | Action::Turn(_))
    }
}

/// One of the four actions that run a lifecycle rule.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
#[expect(missing_docs, reason = "documented on Action")]
pub enum Move {
    ReceiveOnce,
    ReceiveCycle,
    Redrive,
    Consume,
}

impl Move {
    /// All moves, in lifecycle order.
    pub const ALL: [Move; 4] = [Move::ReceiveOnce, Move::ReceiveCycle, Move::Redrive, Move::Consume];

    /// Returns the checkpoint whose gates this move must pass.
    pub fn checkpoint(self) -> Checkpoint {
        match self {
            Move::ReceiveOnce | Move::ReceiveCycle => Checkpoint::Receive,
            Move::Redrive => Checkpoint::Redrive,
            Move::Consume => Checkpoint::Consume,
        }
    }

    /// Returns the equivalent [`Action`].
    pub fn action(self) -> Action {
        match self {
            Move::ReceiveOnce => Action::ReceiveOnce,
            Move::ReceiveCycle => Action::ReceiveCycle,
            Move::Redrive => Action::Redrive,
            Move::Consume => Action::Consume,
        }
    }
}

/// A change to one of the lab's inputs. No lifecycle rule runs.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Fixture {
    /// Advance the clock by one tick.
    Tick,
    /// Set the clock, in ticks.
    Clock(u32),
    /// Set the schema versions that the consumer supports.
    Supported(SchemaSet),
    /// Set what is known about the side effect of earlier attempts.
    SideEffect(SideEffect),
    /// Replace the stored body. The original is kept for comparison.
    Body(Body),
    /// Change one byte of the stored body's canonical text.
    ChangeOneByte,
    /// Restore the original body.
    RestoreBody,
    /// Replace the operation ID. The original is kept for comparison.
    OperationId(OperationId),
    /// Restore the original operation ID.
    RestoreOperationId,
    /// Grant or withdraw approval for the next redrive.
    Approval(Approval),
    /// Mark the cause of the failure as fixed or not fixed.
    Remediation(Remediation),
    /// Set or clear the candidate body for the next redrive.
    Candidate(Option<Body>),
    /// Force the message into a state, for exercises and tests. Clears the recorded gate results and keeps the counters.
    State(StateName),
}
