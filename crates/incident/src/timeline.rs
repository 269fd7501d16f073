//! What has happened in a run.

use crate::action::Event;
use serde::Serialize;

/// An event of any version.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(tag = "type", rename_all = "snake_case")]
#[non_exhaustive]
#[expect(missing_docs, reason = "each field is described with its variant")]
pub enum TimelineEvent {
    /// A service's deploy is live again.
    RollbackUndone { service: &'static str },
    /// A fix for one currency went live.
    SegmentFixDeployed { segment: &'static str },
    /// The learner stated that this many messages are safe to repeat.
    StatedSafeToRepeat { messages: u32 },
    /// The learner chose to resume this many agent runs, or to restart them.
    RecoveryChosen { messages: u32, is_resumed: bool },
    /// An event that version 1 has too.
    #[serde(untagged)]
    Basic(Event),
}

impl From<Event> for TimelineEvent {
    fn from(event: Event) -> Self {
        TimelineEvent::Basic(event)
    }
}

/// An event and its time.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Entry {
    /// The time of day.
    pub time: String,
    /// What happened.
    pub event: TimelineEvent,
}
