//! The steps of a run, how long they take, and what they report.

use crate::group::GroupKey;
use serde::{Deserialize, Serialize};

/// The redrive rates on offer, in messages per minute.
pub const RATES: &[u32] = &[10, 20, 50, 100];

/// What the learner states about the side effect. Only `None` passes gate 4.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Effect {
    /// No attempt had a side effect.
    None,
    /// An attempt may have had one.
    Unknown,
    /// An attempt had one.
    Happened,
}

/// Which messages of a selection are redriven first.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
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
#[non_exhaustive]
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
#[non_exhaustive]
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

/// One step of a run. `groups` selects the messages in QUARANTINED that match any of its keys.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(tag = "type", rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
#[expect(missing_docs, reason = "each field is described with its variant")]
pub enum Action {
    /// Opens the consumer's logs, or the agent's transcripts.
    ReadLogs,
    /// Opens the list of deploys.
    ReadDeploys,
    /// Queries our database for every operation's status.
    ReadDatabase,
    /// Requests the provider's report.
    RequestReport,
    /// Asks the provider about each selected operation.
    LookUp { groups: Vec<GroupKey> },
    /// Rolls back the deploy at this position of the list.
    RollBack { deploy: u32 },
    /// Writes and deploys a fix for the errors seen so far.
    DeployFix,
    /// States the side effect, for gate 4.
    StateEffect { groups: Vec<GroupKey>, effect: Effect },
    /// States whether the cause is fixed, for gate 3.
    StateRemediation { groups: Vec<GroupKey>, is_fixed: bool },
    /// Obtains an approval to redrive or archive.
    RequestApproval { groups: Vec<GroupKey> },
    /// Starts to redrive at most `count` messages that pass the gates, at one of [`RATES`].
    Redrive { groups: Vec<GroupKey>, count: u32, rate: u32, order: Order },
    /// Starts to redrive every message in QUARANTINED without gates, as a broker's console does.
    RedriveAll,
    /// Stops the redrive. Messages that were already sent are still consumed.
    Stop,
    /// Leaves messages in the DLQ, with a reason. It can be revised.
    Hold { groups: Vec<GroupKey>, reason: HoldCause },
    /// Removes approved messages for good.
    Archive { groups: Vec<GroupKey>, reason: ArchiveReason },
    /// Lets one minute pass.
    Tick,
    /// Lets [`Durations::wait`] minutes pass.
    Wait,
    /// Ends the incident.
    Close,
}

/// A step as a link records it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Step {
    /// An action that every version supports. Version 1 refuses the other steps.
    Basic(Action),
    UndoRollback(u32),
    FixSegment(u32),
    /// States that a repeat is harmless, which passes gate 4.
    StateSafeToRepeat(Vec<GroupKey>),
    /// Chooses whether agent runs continue from their checkpoint.
    SetResume(Vec<GroupKey>, bool),
}

/// The minutes that actions take. The others take none.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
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
#[non_exhaustive]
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

/// An entry of the timeline. `messages` counts those that it concerns, and `types` names their types.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(tag = "type", rename_all = "snake_case")]
#[non_exhaustive]
#[expect(missing_docs, reason = "each reports the action of the same name")]
pub enum Event {
    Alert { messages: u32 },
    LogsRead,
    DeploysRead,
    DatabaseRead,
    ReportReceived,
    LookedUp { operations: u32 },
    LookupFailed,
    RolledBack { service: &'static str },
    FixDeployed,
    Approved { messages: u32 },
    RedriveStarted { messages: u32, types: Vec<&'static str>, rate: u32, has_gates: bool },
    RedriveEnded { succeeded: u32, failed: u32, unsent: u32 },
    Held { messages: u32, types: Vec<&'static str>, reason: HoldCause },
    Archived { messages: u32, types: Vec<&'static str>, reason: ArchiveReason },
    Expired { messages: u32 },
    Closed,
}

/// A count as it crosses to JavaScript.
pub(crate) fn count(length: usize) -> u32 {
    u32::try_from(length).unwrap_or(u32::MAX)
}
