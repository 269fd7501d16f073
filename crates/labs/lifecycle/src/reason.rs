//! The reason codes for a HELD message.

use serde::Serialize;

/// The reason that a gate refused a message. The codes are stable and match the course's.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
#[expect(missing_docs, reason = "each is the answer of the gate named in Gate::reason")]
pub enum HoldReason {
    NotQuarantined,
    ApprovalRequired,
    Unfixed,
    UnknownEffect,
    Expired,
    OperationIdChanged,
    BodyChanged,
    ReplayLimit,
}

impl HoldReason {
    /// All reasons, in gate order.
    pub const ALL: [HoldReason; 8] = [
        HoldReason::NotQuarantined,
        HoldReason::ApprovalRequired,
        HoldReason::Unfixed,
        HoldReason::UnknownEffect,
        HoldReason::Expired,
        HoldReason::OperationIdChanged,
        HoldReason::BodyChanged,
        HoldReason::ReplayLimit,
    ];

    /// Returns the stable string code, such as `not_quarantined`.
    pub fn code(self) -> &'static str {
        match self {
            HoldReason::NotQuarantined => "not_quarantined",
            HoldReason::ApprovalRequired => "approval_required",
            HoldReason::Unfixed => "unfixed",
            HoldReason::UnknownEffect => "unknown_effect",
            HoldReason::Expired => "expired",
            HoldReason::OperationIdChanged => "operation_id_changed",
            HoldReason::BodyChanged => "body_changed",
            HoldReason::ReplayLimit => "replay_limit",
        }
    }
}
