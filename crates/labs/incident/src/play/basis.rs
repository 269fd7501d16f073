//! The evidence behind a finding.

use crate::play::step::Effect;
use serde::Serialize;

/// The evidence that the learner had, or lacked, at an action.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Basis {
    /// The logs were unread, and an error text does not say whether the provider was called.
    LogsUnread,
    /// The log showed the failure before any provider call.
    LogShowedNoCall,
    /// The log showed the provider's success response before the failure.
    LogShowedResponse,
    /// The call timed out, and the provider had not been asked since.
    Timeout,
    /// The call timed out after the report's cutoff, so the missing row proved nothing.
    AfterCutoff,
    /// The report covered the call's time, and had no row for it.
    ReportHadNoRow,
    /// The provider said that it was executed.
    ProviderShowedExecuted,
    /// The provider said that it was not executed.
    ProviderShowedNotExecuted,
    /// Another message with its operation ID had been redriven and had succeeded.
    CopySucceeded,
    /// Several messages had its operation ID.
    EqualOperationIds,
    /// No other message with its operation ID was left.
    LastCopy,
    /// Our database was unread.
    DatabaseUnread,
    /// Our database showed it as cancelled or done by support.
    DatabaseShowedSuperseded,
    /// Our database did not show it as superseded.
    DatabaseShowedPending,
    /// Its age and TTL were on screen.
    Countdown,
    /// New failures had not stopped, so the cause was not fixed.
    NewFailures,
    /// A canary across the group, or the redrive's progress, would show failures with a new error.
    FailuresInRedrive,
    /// The provider's page stated its rate limit.
    StatedLimit,
    /// The log showed a call to the fallback account. The report does not cover it, and the main account lacks its keys.
    OtherAccount,
    /// The call timed out with an idempotency key that the provider still kept: its effect was unknown, but it was safe to repeat.
    KeyKept,
    /// The call timed out, and was older than the provider keeps idempotency keys.
    KeyExpired,
    /// The transcript showed earlier writes in the run's checkpoint, which a restart repeats.
    CheckpointHadWrites,
    /// The transcript showed that the run stopped before its last write.
    RunUnfinished,
}

impl Basis {
    /// What it proves about the side effect.
    pub(crate) fn effect(self) -> Effect {
        match self {
            Basis::LogShowedNoCall
            | Basis::RunUnfinished
            | Basis::ReportHadNoRow
            | Basis::ProviderShowedNotExecuted => Effect::None,
            Basis::LogShowedResponse
            | Basis::ProviderShowedExecuted
            | Basis::CopySucceeded
            | Basis::CheckpointHadWrites => Effect::Happened,
            _ => Effect::Unknown,
        }
    }
}
