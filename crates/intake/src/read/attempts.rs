//! What an export counts; none of it is a number of redrives.

use serde::Serialize;

/// Something the export counts.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Count {
    /// The path of the field.
    pub path: String,
    /// The number; below 2^53.
    pub value: u64,
    /// What is counted.
    pub meaning: Meaning,
    /// Of what, where the record counts several: a queue and a reason.
    pub of: Option<String>,
}

/// What a count counts.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Meaning {
    /// Receives without a delete across all queues; a look at the dead-letter queue adds to it.
    ReceivesAcrossQueues,
    /// Receives of the dead-letter queue itself; the consumer's tries are another count.
    ViewsOfTheDeadLetterQueue,
    /// Retries after the first try.
    Retries,
    /// Runs, at least: manual retries are not counted.
    RunsAtLeast,
    /// Runs, of which some exports say that it is approximate.
    Runs,
    /// Deaths of one queue and reason; a lower bound.
    DeathsAtLeast,
    /// Deliveries by the source.
    Deliveries,
    /// Deliveries, looks at the dead-letter queue among them; whether those of the queue before it are, differs by version.
    DeliveriesWithLooks,
    /// Deliveries by the dead-letter queue itself.
    DeliveriesByTheDeadLetterQueue,
    /// Tries that ended.
    AttemptsMade,
    /// Tries that began.
    AttemptsStarted,
    /// Tries whose worker went silent.
    Stalls,
    /// Retries that waited in a queue, after the immediate ones.
    DelayedRetries,
    /// Errors that are listed.
    ErrorsListed,
    /// The most tries that are allowed.
    Limit,
    /// Messages in the batch that the record points to.
    BatchSize,
}
