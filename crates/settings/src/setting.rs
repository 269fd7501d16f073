//! System-independent IDs of the settings that rules read.

use serde::Serialize;

/// What a setting controls. The set is open.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct SettingId(&'static str);

impl SettingId {
    /// How long a received message is hidden from other consumers.
    pub const VISIBILITY_TIMEOUT: Self = Self("lease");
    /// How long the handler may run.
    pub const HANDLER_TIMEOUT: Self = Self("timeout");
    /// The most messages in one batch.
    pub const BATCH_SIZE: Self = Self("batch");
    /// How long the consumer waits for a full batch.
    pub const BATCH_WINDOW: Self = Self("window");
    /// Whether the handler may report individual failures.
    pub const PARTIAL_BATCH_RESPONSE: Self = Self("partial");
    /// The limit on deliveries of one message.
    pub const MAX_ATTEMPTS: Self = Self("tries");
    /// How long the queue keeps a message.
    pub const RETENTION: Self = Self("retention");
    /// How long the DLQ keeps a message.
    pub const DLQ_RETENTION: Self = Self("dlq_retention");
    /// How long a new message is invisible.
    pub const DELIVERY_DELAY: Self = Self("delay");
    /// Whether the queue preserves order.
    pub const FIFO: Self = Self("fifo");
    /// The concurrency reserved for the function.
    pub const RESERVED_CONCURRENCY: Self = Self("reserved");
    /// The concurrency that this queue may use.
    pub const MAX_CONCURRENCY: Self = Self("max_concurrency");
    /// The number of consumers of the queue.
    pub const CONSUMERS: Self = Self("readers");
    /// Whether a task is acknowledged after it runs.
    pub const ACKS_LATE: Self = Self("acks_late");
    /// Whether a task is requeued when its worker process crashes.
    pub const REJECT_ON_WORKER_LOST: Self = Self("rejects_lost");
    /// Whether a connector skips failed records.
    pub const ERROR_TOLERANCE: Self = Self("tolerance");
    /// The most records in one poll.
    pub const MAX_POLL_RECORDS: Self = Self("poll_records");
    /// Whether failed jobs are deleted at once.
    pub const REMOVE_ON_FAIL: Self = Self("removes_failed");
    /// Whether the queue survives a broker restart.
    pub const DURABLE: Self = Self("durable");
    /// Whether the queue is deleted when its last consumer disconnects.
    pub const AUTO_DELETE: Self = Self("auto_delete");
    /// How long the queue may be unused before it is deleted.
    pub const QUEUE_EXPIRY: Self = Self("expires");

    /// The ID as it appears in JSON.
    pub fn as_str(self) -> &'static str {
        self.0
    }
}
