//! A run's metrics: totals, time series with a fixed number of buckets, and latency histograms.

use crate::histogram::Histogram;
use crate::message::Census;
use serde::Serialize;
use std::hash::{Hash, Hasher};

/// The maximum number of time buckets (columns) in a series.
pub const COLUMNS: u64 = 600;

/// Totals since the start of a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Hash, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Totals {
    /// Processing attempts.
    pub tries: u64,
    /// Attempts that failed.
    pub failures: u64,
    /// Attempts that failed while the downstream rate limit was exceeded.
    pub overloaded: u64,
    /// The highest number of attempts that started in one second.
    pub busiest_second: u64,
    /// Duplicate side effects.
    pub doubled: u64,
    /// Duplicate side effects that the idempotent consumer prevented.
    pub absorbed: u64,
    /// Messages that were read again from a log.
    pub read_again: u64,
    /// Worker crashes.
    pub crashes: u64,
    /// Moves to the DLQ. A message that returns after a redrive counts again.
    pub died: u64,
    /// Dead letters that were redriven.
    pub redriven: u64,
    /// Dead letters that a gate held back.
    pub held: u64,
    /// Redriven messages that returned to the DLQ.
    pub died_again: u64,
    /// Finished or pending messages that missed the latency objective. Excludes dead letters and redriven messages.
    pub late: u64,
    /// Messages that were processed after a later one of their key.
    pub overtaken: u64,
    /// Pairs of messages with the same key that were processed out of order.
    pub pairs: u64,
    /// Keys that changed their partition.
    pub keys_moved: u64,
    /// The workers' total busy time, in milliseconds.
    pub busy: u64,
    /// Workers that are up and have never received a message.
    pub idle_workers: u64,
    /// Messages that the second consumer read, out of those produced before it joined.
    pub past_read: u64,
    /// Messages produced before the second consumer joined.
    pub past: u64,
    /// Messages that the second consumer read, out of those produced after it joined.
    pub second_read: u64,
    /// The largest backlog at the end of any time bucket.
    pub deepest: u64,
    /// The greatest age of an unread message at the end of any time bucket, in milliseconds.
    pub greatest_lag: u64,
    /// Dead letters that have not been reviewed.
    pub unseen: u64,
    /// How long the first completed redrive took until every message had an outcome, in milliseconds. Absent until then.
    pub redrive_took: Option<u64>,
    /// When a canary redrive paused itself, in milliseconds from the start.
    pub redrive_paused: Option<u64>,
    /// The end of the first time bucket in which an earlier backlog was fully drained, in milliseconds from the start.
    pub drained: Option<u64>,
}

/// A time series: a metric with one value per time bucket.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Series {
    /// Messages produced in the bucket.
    Produced,
    /// Messages processed in the bucket.
    Done,
    /// Attempts that started in the bucket.
    Tries,
    /// Attempts that failed in the bucket.
    Failures,
    /// The backlog at the end of the bucket, excluding the delay queue.
    Depth,
    /// Messages in the delay queue at the end of the bucket.
    Delayed,
    /// The age of the oldest unread message at the end of the bucket, in milliseconds.
    Lag,
    /// Dead letters at the end of the bucket.
    Dead,
    /// Messages lost from the start of the run to the end of the bucket.
    Lost,
    /// Messages expired from the start of the run to the end of the bucket.
    Expired,
    /// Busy workers at the end of the bucket.
    Busy,
    /// The median end-to-end latency of the messages processed in the bucket, in milliseconds. Excludes redriven messages.
    Age50,
    /// The 95th percentile of the end-to-end latency, in milliseconds.
    Age95,
    /// The 99th percentile of the end-to-end latency, in milliseconds.
    Age99,
    /// The maximum end-to-end latency, in milliseconds.
    AgeMax,
    /// Messages processed in the bucket that missed the latency objective. Excludes redriven messages.
    Late,
}

/// Every time series, in index order.
pub const SERIES: [Series; 16] = [
    Series::Produced,
    Series::Done,
    Series::Tries,
    Series::Failures,
    Series::Depth,
    Series::Delayed,
    Series::Lag,
    Series::Dead,
    Series::Lost,
    Series::Expired,
    Series::Busy,
    Series::Age50,
    Series::Age95,
    Series::Age99,
    Series::AgeMax,
    Series::Late,
];

/// The counters of the current time bucket.
#[derive(Clone, Debug, Default)]
pub(crate) struct Column {
    pub(crate) produced: u32,
    pub(crate) done: u32,
    pub(crate) tries: u32,
    pub(crate) failures: u32,
    pub(crate) late: u32,
    pub(crate) ages: Histogram,
}

/// A run's metrics so far.
#[derive(Clone, PartialEq, Eq, Debug, Default, Hash)]
pub struct Figures {
    /// Totals since the start of the run.
    pub totals: Totals,
    /// The number of messages in each state.
    pub census: Census,
    /// The width of a time bucket, in microseconds.
    pub column: u64,
    /// The values of each time series, in the order of [`SERIES`].
    pub series: [Vec<u32>; SERIES.len()],
    /// For each partition, its unread message count at the end of each time bucket.
    pub partitions: Vec<Vec<u32>>,
    /// The time from producing a message to its first delivery, in microseconds. Excludes the initial dead letters.
    pub waits: Histogram,
    /// End-to-end latency: the time from producing a message to finishing it, in microseconds. Excludes redriven messages.
    pub ages: Histogram,
    /// End-to-end latency of the messages produced after the first redrive started.
    pub ages_beside_redrive: Histogram,
    /// How long dead letters waited for review, in microseconds.
    pub unseen: Histogram,
}

/// Converts a count to `u32`, saturating at `u32::MAX`.
pub(crate) fn bounded(count: u64) -> u32 {
    u32::try_from(count).unwrap_or(u32::MAX)
}

impl Figures {
    /// The values of one time series.
    pub fn of(&self, series: Series) -> &[u32] {
        &self.series[series as usize]
    }

    /// A hash of all the metrics as 16 hexadecimal digits. It is the same natively and in wasm.
    pub fn digest(&self) -> String {
        let mut digest = Digest(0xCBF2_9CE4_8422_2325);
        self.hash(&mut digest);
        format!("{:016x}", digest.finish())
    }
}

/// 64-bit FNV-1a. It hashes `usize` and `isize` as 64 bits, so that native and wasm results match.
struct Digest(u64);

impl Hasher for Digest {
    fn finish(&self) -> u64 {
        self.0
    }

    fn write(&mut self, bytes: &[u8]) {
        for byte in bytes {
            self.0 = (self.0 ^ u64::from(*byte)).wrapping_mul(0x0100_0000_01B3);
        }
    }

    fn write_usize(&mut self, number: usize) {
        self.write(&(number as u64).to_le_bytes());
    }

    fn write_isize(&mut self, number: isize) {
        self.write(&(number as i64).to_le_bytes());
    }
}
