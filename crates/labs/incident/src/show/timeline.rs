//! What has happened in a run.

use crate::play::action::{ArchiveReason, HoldCause};
use serde::Serialize;

/// Something that happened. `messages` counts those that it concerns, and `types` names their types.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(tag = "type", rename_all = "snake_case")]
#[expect(missing_docs, reason = "most report the step of the same name")]
pub enum TimelineEvent {
    Alert { messages: u32 },
    LogsRead,
    DeploysRead,
    DatabaseRead,
    ReportReceived,
    LookedUp { operations: u32 },
    LookupFailed,
    RolledBack { service: &'static str },
    RollbackUndone { service: &'static str },
    FixDeployed,
    SegmentFixDeployed { segment: &'static str },
    Approved { messages: u32 },
    StatedSafeToRepeat { messages: u32 },
    RecoveryChosen { messages: u32, is_resumed: bool },
    RedriveStarted { messages: u32, types: Vec<&'static str>, rate: u32, has_gates: bool },
    RedriveEnded { succeeded: u32, failed: u32, unsent: u32 },
    Held { messages: u32, types: Vec<&'static str>, reason: HoldCause },
    Archived { messages: u32, types: Vec<&'static str>, reason: ArchiveReason },
    Expired { messages: u32 },
    Closed,
}

/// An event and its time.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Entry {
    /// The time of day.
    pub time: String,
    /// What happened.
    pub event: TimelineEvent,
}
