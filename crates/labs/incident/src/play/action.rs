//! What the learner can do, how long it takes, and why it can be refused.

use crate::play::group::GroupKey;
use serde::{Deserialize, Serialize};

/// What the learner states at gate 4 in order to redrive.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Claim {
    /// The call that the redrive makes has not taken effect.
    None,
    /// The call may have taken effect, but the provider will recognize its idempotency key.
    SafeToRepeat,
}

/// Which messages of a selection are redriven first.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Order {
    /// In the order in which they failed.
    Oldest,
    /// Drawn across the selection.
    Random,
}

/// Why the learner leaves messages in the DLQ.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum HoldCause {
    /// The provider's answer about the side effect is missing.
    MissingEvidence,
    /// The cause is not fixed.
    NoFix,
    /// They are past their TTL.
    Expired,
    /// Their owner has to decide.
    NeedsOwner,
}

/// Why the learner removes messages from the DLQ for good.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum ArchiveReason {
    /// The side effect happened.
    AlreadyDone,
    /// The operation was cancelled or done by hand.
    Superseded,
    /// Another message has the same operation.
    Copy,
    /// They are past their TTL.
    Expired,
}

/// One action of a run. `groups` selects the messages in QUARANTINED that match any of its keys.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(tag = "type", rename_all = "snake_case", deny_unknown_fields)]
#[expect(missing_docs, reason = "each field is described with its variant")]
pub enum Action {
    /// Opens the consumer's logs, or the agent's transcripts.
    ReadLogs,
    /// Opens the list of deploys.
    ReadDeploys,
    /// Queries our database.
    ReadDatabase,
    /// Requests the provider's report.
    RequestReport,
    /// Asks the provider about each selected operation, in every account.
    LookUp { groups: Vec<GroupKey> },
    /// Rolls back the deploy at this position of the list.
    RollBack { deploy: u32 },
    /// Deploys it again. This takes as long as a rollback, and needs version 2.
    UndoRollback { deploy: u32 },
    /// Deploys a fix for the exception in the logs.
    DeployFix,
    /// Deploys a fix for a second bug in one of [`Screen::fix_choices`](crate::Screen::fix_choices), by position.
    FixSegment { segment: u32 },
    /// States the claim and that the cause is fixed, obtains approval, and starts to redrive at most `count` messages. Agent runs
    /// continue from their checkpoint if `is_resumed`, and otherwise restart.
    Redrive { groups: Vec<GroupKey>, claim: Claim, is_resumed: bool, count: u32, rate: u32, order: Order },
    /// Redrives the rest of the latest redrive's groups in the same way, and at the same rate unless `rate` is given.
    SendRest {
        #[cfg_attr(feature = "types", ts(optional))]
        rate: Option<u32>,
    },
    /// Redrives every message without gates, as a broker's console does.
    RedriveAll,
    /// Stops the redrive. Messages that were already sent are still consumed.
    Stop,
    /// Leaves messages in the DLQ. It can be revised.
    Hold { groups: Vec<GroupKey>, reason: HoldCause },
    /// Obtains approval, and removes messages for good. Each group is recorded with the first reason that fits it.
    Archive { groups: Vec<GroupKey>, reasons: Vec<ArchiveReason> },
    /// Lets one minute pass.
    Tick,
    /// Lets [`Durations::wait`] minutes pass.
    Wait,
    /// Ends the incident.
    Close,
}

/// The minutes that actions take. The others take none.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[expect(missing_docs, reason = "each is named after its action")]
pub struct Durations {
    pub logs: u32,
    pub deploys: u32,
    pub database: u32,
    pub report: u32,
    pub rollback: u32,
    pub fix: u32,
    pub approval: u32,
    pub wait: u32,
}

pub(crate) const DURATIONS: Durations =
    Durations { logs: 2, deploys: 1, database: 2, report: 5, rollback: 3, fix: 10, approval: 2, wait: 5 };

/// Why an action cannot be done. Nothing changes.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Refusal {
    /// The incident is closed.
    Closed,
    /// No selected message is in QUARANTINED.
    NothingSelected,
    /// The evidence was already obtained, the approval given or the deploy rolled back.
    AlreadyDone,
    /// A fix needs the logs, and a rollback the list of deploys.
    NeedsEvidence,
    /// Every error seen so far is fixed.
    NothingToFix,
    /// Another redrive is running.
    RedriveRunning,
    /// No redrive is running.
    NoRedrive,
    /// No selected message passes the gates.
    NoneEligible,
    /// Archiving needs an approval for every selected message.
    NeedsApproval,
    /// There is no such deploy or rate, or the count is 0.
    OutOfRange,
}

/// A count as it crosses to JavaScript.
pub(crate) fn count(length: usize) -> u32 {
    u32::try_from(length).unwrap_or(u32::MAX)
}
