//! Where a run is in the course's example, and which challenge it solves.

use super::{LabScreen, SideEffect};
use crate::gate::{Checkpoint, Gate};
use crate::reason::HoldReason;
use crate::state::StateName;
use serde::Serialize;

/// What a newcomer does next. It follows from the state, so it is also right after an undo or a detour.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Task {
    /// Step 1: receive until the attempts are exhausted.
    Receive,
    /// Step 2: approve the redrive.
    Approve,
    /// Step 3: fix the consumer.
    Fix,
    /// Step 4: redrive.
    Redrive,
    /// Step 5: consume.
    Consume,
    /// Another gate fails.
    Unblock,
    /// A gate has refused.
    Recover,
    /// The message was processed.
    Done,
}

impl Task {
    pub(super) fn of(screen: &LabScreen) -> Self {
        let failing = screen.gates.iter().find(|row| !row.passes && !row.is_off).map(|row| row.gate);
        match (screen.view.record.state, failing) {
            (StateName::Ready | StateName::Retry, _) => Task::Receive,
            (StateName::Succeeded, _) => Task::Done,
            (StateName::Held, _) => Task::Recover,
            (StateName::Quarantined, None) => Task::Redrive,
            (StateName::Redriven, None) => Task::Consume,
            (_, Some(Gate::Approval)) => Task::Approve,
            (_, Some(Gate::Remediation)) => Task::Fix,
            (_, Some(_)) => Task::Unblock,
        }
    }
}

/// An outcome to reach after the example.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Challenge {
    /// A gate refuses the redrive.
    Refused,
    /// The message expires between redrive and consume.
    ExpiresInFlight,
    /// The operator holds a message whose side effect already happened.
    AvoidsDuplicate,
    /// A retry succeeds before the message reaches the DLQ.
    Transient,
}

impl Challenge {
    pub(super) fn solved_by(screen: &LabScreen) -> Option<Self> {
        let record = &screen.view.record;
        match record.hold.map(|hold| (hold.at, hold.reason)) {
            Some((Checkpoint::Redrive, _)) => Some(Challenge::Refused),
            Some((Checkpoint::Consume, HoldReason::Expired)) => Some(Challenge::ExpiresInFlight),
            _ if screen.is_holding && screen.effect == SideEffect::Happened => {
                Some(Challenge::AvoidsDuplicate)
            }
            _ => (record.state == StateName::Succeeded && record.redrives == 0 && record.total_receives > 1)
                .then_some(Challenge::Transient),
        }
    }
}
