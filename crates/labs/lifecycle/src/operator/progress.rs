//! Tracks a run's progress through the course's example, and detects which challenge it solves.

use super::{Advice, LabScreen};
use crate::gate::Checkpoint;
use crate::reason::HoldReason;
use crate::record::SideEffect;
use crate::state::StateName;
use serde::Serialize;

/// The phase of the course's example: a summary of the guide's [`Advice`].
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Task {
    /// Step 1: receive the message, which is in the main queue.
    Receive,
    /// Step 3: approve the redrive.
    Approve,
    /// Step 2: fix the consumer.
    Fix,
    /// Step 4: redrive.
    Redrive,
    /// Step 5: consume.
    Consume,
    /// A gate fails, and no operator work can satisfy it.
    Unblock,
    /// The message is HELD.
    Recover,
    /// The message was processed.
    Done,
}

impl Task {
    pub(super) fn of(screen: &LabScreen) -> Self {
        match (screen.view.record.state, screen.guide.advice) {
            (StateName::Ready | StateName::Retry, _) => Task::Receive,
            (StateName::Succeeded, _) => Task::Done,
            (StateName::Held, _) => Task::Recover,
            _ if screen.guide.blocked_by.is_some() => Task::Unblock,
            (_, Advice::Deploy | Advice::ConfirmFix) => Task::Fix,
            (_, Advice::Approve) => Task::Approve,
            (StateName::Quarantined, _) => Task::Redrive,
            (StateName::Redriven, _) => Task::Consume,
        }
    }
}

/// An outcome that the learner is challenged to reach after the example.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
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
