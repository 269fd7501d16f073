//! The counters in an export, such as receive counts and retries. None of them counts redrives.

use serde::Serialize;

/// A counter that the export reports for a message.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Count {
    /// The path of the field.
    pub path: String,
    /// The counter's value, below 2^53.
    pub value: u64,
    /// What the counter measures.
    pub meaning: Meaning,
    /// The counter's scope if the message has several, such as a RabbitMQ queue and dead-letter reason.
    pub of: Option<String>,
}

/// What a [`Count`] measures.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Meaning {
    /// The receive count across all queues. Reading the message from the DLQ increments it too.
    ReceivesAcrossQueues,
    /// The receive count in the DLQ only. It does not include the consumer's attempts.
    ViewsOfTheDeadLetterQueue,
    /// Retries after the first attempt.
    Retries,
    /// A lower bound on the number of runs: manual retries are not counted.
    RunsAtLeast,
    /// The number of runs. Some systems report it as approximate.
    Runs,
    /// A lower bound on how often the message was dead-lettered from one queue for one reason.
    DeathsAtLeast,
    /// Deliveries from the source queue.
    Deliveries,
    /// Deliveries, including reads from the DLQ. Whether the source queue's deliveries are included depends on the broker version.
    DeliveriesWithLooks,
    /// Deliveries from the DLQ only.
    DeliveriesByTheDeadLetterQueue,
    /// Attempts that finished.
    AttemptsMade,
    /// Attempts that started.
    AttemptsStarted,
    /// Attempts that stalled because the worker stopped responding.
    Stalls,
    /// Delayed retries, which follow the immediate ones.
    DelayedRetries,
    /// The number of errors that the job lists.
    ErrorsListed,
    /// The configured attempt or retry limit.
    Limit,
    /// Messages in the batch that the record points to.
    BatchSize,
}
