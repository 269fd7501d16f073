//! The kinds of action that an exercise can allow. Each corresponds to one control in the lab's UI.

use lifecycle::{Action, Fixture};
use serde::{Deserialize, Serialize};

/// A control in the lab's UI.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Control {
    /// Receives the message once.
    ReceiveOnce,
    /// Runs a full receive cycle.
    ReceiveCycle,
    /// Redrives the message.
    Redrive,
    /// Consumes the redriven message.
    Consume,
    /// Advances or sets the clock.
    Clock,
    /// Sets the schema versions that the consumer supports.
    Supported,
    /// Sets whether the outcome of the side effect is known.
    Effect,
    /// Changes the stored body.
    Body,
    /// Changes the operation ID.
    OperationId,
    /// Sets the approval for the next redrive.
    Approval,
    /// Sets the remediation for the next redrive.
    Remediation,
    /// Sets the candidate body for the next redrive.
    Candidate,
    /// Sets the message's state directly. The page has no such control.
    State,
}

impl Control {
    /// The control's name in an exercise file.
    pub(crate) fn code(self) -> &'static str {
        match self {
            Control::ReceiveOnce => "receive_once",
            Control::ReceiveCycle => "receive_cycle",
            Control::Redrive => "redrive",
            Control::Consume => "consume",
            Control::Clock => "clock",
            Control::Supported => "supported",
            Control::Effect => "effect",
            Control::Body => "body",
            Control::OperationId => "operation_id",
            Control::Approval => "approval",
            Control::Remediation => "remediation",
            Control::Candidate => "candidate",
            Control::State => "state",
        }
    }

    /// Returns the control that performs an action. A hold has none, because a goal allows it.
    ///
    /// ```
    /// use exercises::Control;
    /// use lifecycle::{Action, Fixture};
    /// assert_eq!(Control::of(&Action::Turn(Fixture::Tick)), Some(Control::Clock));
    /// ```
    pub fn of(action: &Action) -> Option<Self> {
        let fixture = match action {
            Action::ReceiveOnce => return Some(Control::ReceiveOnce),
            Action::ReceiveCycle => return Some(Control::ReceiveCycle),
            Action::Redrive => return Some(Control::Redrive),
            Action::Consume => return Some(Control::Consume),
            Action::Hold => return None,
            Action::Turn(fixture) => fixture,
        };
        Some(match fixture {
            Fixture::Tick | Fixture::Clock(_) => Control::Clock,
            Fixture::Supported(_) => Control::Supported,
            Fixture::SideEffect(_) => Control::Effect,
            Fixture::Body(_) | Fixture::ChangeOneByte | Fixture::RestoreBody => Control::Body,
            Fixture::OperationId(_) | Fixture::RestoreOperationId => Control::OperationId,
            Fixture::Approval(_) => Control::Approval,
            Fixture::Remediation(_) => Control::Remediation,
            Fixture::Candidate(_) => Control::Candidate,
            Fixture::State(_) => Control::State,
        })
    }
}
