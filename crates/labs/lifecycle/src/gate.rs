//! The gates, their order at each checkpoint, and sets of gates.

use crate::reason::HoldReason;
use serde::{Deserialize, Serialize};

/// A safety check that a message must pass before it is received, redriven or consumed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Gate {
    /// The message is QUARANTINED, that is, in the dead-letter queue.
    Quarantined,
    /// The redrive was approved.
    Approval,
    /// The cause is fixed and the consumer supports the body's schema.
    Remediation,
    /// The side effects of earlier attempts are known.
    KnownEffect,
    /// The message is younger than its time to live.
    Age,
    /// The operation ID is unchanged.
    Identity,
    /// The stored body, and the candidate body if there is one, match the original.
    Body,
    /// The redrive budget is not exhausted.
    RedriveBudget,
    /// The consumer supports the body's schema.
    Schema,
}

/// The gates that a redrive must pass, in evaluation order.
pub const REDRIVE_GATES: [Gate; 8] = [
    Gate::Quarantined,
    Gate::Approval,
    Gate::Remediation,
    Gate::KnownEffect,
    Gate::Age,
    Gate::Identity,
    Gate::Body,
    Gate::RedriveBudget,
];

/// The gates that run before a redriven message is consumed, in order. They recheck what can change after a redrive.
pub const FINAL_GATES: [Gate; 5] = [Gate::KnownEffect, Gate::Age, Gate::Identity, Gate::Body, Gate::Schema];

/// The gates that run before each receive is counted.
pub const RECEIVE_GATES: [Gate; 2] = [Gate::Identity, Gate::Body];

impl Gate {
    /// Returns the reason code with which this gate holds a message.
    pub fn reason(self) -> HoldReason {
        match self {
            Gate::Quarantined => HoldReason::NotQuarantined,
            Gate::Approval => HoldReason::ApprovalRequired,
            Gate::Remediation | Gate::Schema => HoldReason::Unfixed,
            Gate::KnownEffect => HoldReason::UnknownEffect,
            Gate::Age => HoldReason::Expired,
            Gate::Identity => HoldReason::OperationIdChanged,
            Gate::Body => HoldReason::BodyChanged,
            Gate::RedriveBudget => HoldReason::ReplayLimit,
        }
    }
}

/// A point in the lifecycle at which gates are evaluated.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Checkpoint {
    /// Before a receive is counted.
    Receive,
    /// Between QUARANTINED and REDRIVEN.
    Redrive,
    /// Between REDRIVEN and SUCCEEDED.
    Consume,
}

impl Checkpoint {
    /// Returns this checkpoint's gates, in evaluation order.
    pub fn gates(self) -> &'static [Gate] {
        match self {
            Checkpoint::Receive => &RECEIVE_GATES,
            Checkpoint::Redrive => &REDRIVE_GATES,
            Checkpoint::Consume => &FINAL_GATES,
        }
    }
}

/// A set of gates.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct GateSet(u16);

impl GateSet {
    /// The empty set.
    pub const NONE: GateSet = GateSet(0);

    /// Whether the set contains `gate`.
    pub fn has(self, gate: Gate) -> bool {
        self.0 >> gate as u8 & 1 == 1
    }

    /// Returns the set with `gate` added.
    #[must_use]
    pub fn with(self, gate: Gate) -> Self {
        GateSet(self.0 | 1 << gate as u8)
    }

    /// Returns the set with `gate` toggled.
    #[must_use]
    pub fn switched(self, gate: Gate) -> Self {
        GateSet(self.0 ^ 1 << gate as u8)
    }
}

impl FromIterator<Gate> for GateSet {
    fn from_iter<I: IntoIterator<Item = Gate>>(gates: I) -> Self {
        gates.into_iter().fold(GateSet::NONE, GateSet::with)
    }
}
