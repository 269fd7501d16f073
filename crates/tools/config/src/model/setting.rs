//! System-independent IDs of the settings that rules read.

use serde::Serialize;

/// What a setting controls. Its serialized name is the setting's `id` in JSON reports.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum SettingId {
    /// How long a received message is hidden from other consumers.
    #[serde(rename = "lease")]
    VisibilityTimeout,
    /// How long the handler may run.
    #[serde(rename = "timeout")]
    HandlerTimeout,
    /// The most messages in one batch.
    #[serde(rename = "batch")]
    BatchSize,
    /// How long the consumer waits for a full batch.
    #[serde(rename = "window")]
    BatchWindow,
    /// Whether the handler may report individual failures.
    #[serde(rename = "partial")]
    PartialBatchResponse,
    /// The limit on deliveries of one message.
    #[serde(rename = "tries")]
    MaxAttempts,
    /// How long the queue keeps a message.
    Retention,
    /// How long the DLQ keeps a message.
    DlqRetention,
    /// How long a new message is invisible.
    #[serde(rename = "delay")]
    DeliveryDelay,
    /// Whether the queue preserves order.
    Fifo,
    /// The concurrency reserved for the function.
    #[serde(rename = "reserved")]
    ReservedConcurrency,
    /// The concurrency that this queue may use.
    MaxConcurrency,
    /// The number of consumers of the queue.
    #[serde(rename = "readers")]
    Consumers,
    /// Whether a task is acknowledged after it runs.
    AcksLate,
    /// Whether a task is requeued when its worker process crashes.
    #[serde(rename = "rejects_lost")]
    RejectOnWorkerLost,
    /// Whether a connector skips failed records.
    #[serde(rename = "tolerance")]
    ErrorTolerance,
    /// The most records in one poll.
    #[serde(rename = "poll_records")]
    MaxPollRecords,
    /// Whether failed jobs are deleted at once.
    #[serde(rename = "removes_failed")]
    RemoveOnFail,
    /// Whether the queue survives a broker restart.
    Durable,
    /// Whether the queue is deleted when its last consumer disconnects.
    AutoDelete,
    /// How long the queue may be unused before it is deleted.
    #[serde(rename = "expires")]
    QueueExpiry,
}
