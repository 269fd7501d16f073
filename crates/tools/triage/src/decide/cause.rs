//! The categories by which an incident's results are counted.

use crate::Reason;
use serde::Serialize;

/// The category of a message's result. If several holds are final, the first in this order is reported.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "TriageCause"))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Cause {
    /// Every gate passes.
    Redrive,
    /// Only the approval is missing.
    AwaitingApproval,
    /// The ledger shows that the message was already redriven.
    AlreadyRedriven,
    /// An earlier attempt had its side effect.
    EffectHappened,
    /// Rules, evidence rows or the bodies of one operation disagree.
    Conflict,
    /// Another message has the same operation.
    Duplicate,
    /// The message's time to live has passed.
    Expired,
    /// The consumer does not support the message's schema.
    UnsupportedSchema,
    /// The cause of the failure is not fixed.
    NotFixed,
    /// An earlier attempt may have had its side effect.
    EffectUnknown,
    /// The message is held for another [`Reason`].
    Other,
    /// A question is still open.
    Unanswered,
}

impl Cause {
    /// The stable ID, such as `effect_happened`.
    pub fn id(self) -> &'static str {
        match self {
            Cause::Redrive => "redrive",
            Cause::AwaitingApproval => "awaiting_approval",
            Cause::AlreadyRedriven => "already_redriven",
            Cause::EffectHappened => "effect_happened",
            Cause::Conflict => "conflict",
            Cause::Duplicate => "duplicate",
            Cause::Expired => "expired",
            Cause::UnsupportedSchema => "unsupported_schema",
            Cause::NotFixed => "not_fixed",
            Cause::EffectUnknown => "effect_unknown",
            Cause::Other => "other",
            Cause::Unanswered => "unanswered",
        }
    }

    /// The category of a gate that does not pass. `is_open` says whether an answer can change it.
    pub(crate) fn of_hold(reason: Reason, is_open: bool) -> Self {
        match reason {
            Reason::ApprovalUnknown => Cause::AwaitingApproval,
            Reason::AlreadyRedriven => Cause::AlreadyRedriven,
            Reason::EffectHappened | Reason::CopyTookEffect | Reason::PartlyDone | Reason::LaterOneDone => {
                Cause::EffectHappened
            }
            Reason::ConflictingRows
            | Reason::ConflictingRules
            | Reason::TwoBodies
            | Reason::LedgerOtherBody => Cause::Conflict,
            Reason::SecondCopy | Reason::NotIndependent => Cause::Duplicate,
            Reason::TooOld | Reason::ProducerExpired | Reason::OlderByItsBody | Reason::ExpirationPassed => {
                Cause::Expired
            }
            Reason::SchemaNotSupported => Cause::UnsupportedSchema,
            Reason::NotFixed => Cause::NotFixed,
            Reason::EffectUnknown
            | Reason::EffectNotKnown
            | Reason::UnreadRow
            | Reason::SimilarRowId
            | Reason::OneOfSeveralItems
            | Reason::CopyEffectUnknown
            | Reason::RedrivePending
            | Reason::MayHaveRun
            | Reason::NoResult
            | Reason::HasResult => Cause::EffectUnknown,
            _ if is_open => Cause::Unanswered,
            _ => Cause::Other,
        }
    }
}
