//! Interventions: the user's timed actions during a run.

use serde::Serialize;

/// A redrive strategy.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Way {
    /// All at once.
    All,
    /// At this many messages per minute.
    Rate(u32),
    /// A small batch first, then the rest at a fixed rate. The redrive pauses as soon as too many have failed.
    Canary {
        /// The size of the first batch.
        first: u32,
        /// How long to wait after the first batch, in milliseconds.
        watch: u32,
        /// Messages per minute after the wait.
        rate: u32,
        /// The maximum share of first attempts that may fail, in parts per million.
        most_failed: u32,
    },
}

/// An action that the user can take during a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum InterventionKind {
    /// Scales to this many workers.
    Workers(u32),
    /// Crashes the worker with this index. It restarts as [`crate::Parameter::Restart`] specifies.
    Kill(u32),
    /// Starts an outage of the downstream service.
    Break,
    /// Ends the outage.
    Heal,
    /// Increases the number of partitions to this count.
    Partitions(u32),
    /// Sets the log's retention, in milliseconds. 0 means forever.
    Retention(u32),
    /// Rewinds the group's offsets to this many milliseconds ago.
    Replay(u32),
    /// Adds a second, independent consumer. It reads a log from the oldest retained message, but gets no history from a queue.
    Join,
    /// Switches retries to a delay queue, and moves a message to the DLQ after this many attempts. 0 means unlimited.
    Aside(u32),
    /// Approves redriving the dead letters that move money.
    Approve,
    /// Redrives the dead letters.
    Redrive(Way),
    /// Pauses the redrive.
    Pause,
}

/// A user's action during a run, and its time.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Intervention {
    /// Milliseconds from the start.
    pub at: u32,
    /// The action.
    pub deed: InterventionKind,
}

/// Why an intervention is refused.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Refusal {
    /// Its time is before the previous intervention's.
    InThePast,
    /// Its time is after the end of the run.
    AfterTheEnd,
    /// One of its values is out of bounds.
    OutOfBounds,
    /// Retention and replay need a log: a queue deletes acknowledged messages.
    QueueHasNoPast,
    /// A queue has no partitions.
    QueueHasNoPartitions,
    /// The number of partitions can only increase.
    PartitionsOnlyGrow,
    /// The second consumer has already joined.
    AlreadyJoined,
    /// The run already has [`crate::MAX_INTERVENTIONS`].
    TooMany,
}
