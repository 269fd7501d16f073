//! A run's user impact at one time: the backlog with a sample of its messages, and the messages that were discarded.

use crate::log::Partition;
use crate::message::{Census, Message};
use crate::scene::{CODE_TTL, NOTIFICATION_TTL};
use crate::simulation::Simulation;
use crate::world::{Kind, MILLI};
use serde::Serialize;

/// The maximum number of messages that a snapshot samples from one partition.
const SAMPLES: u64 = 36;

/// Counts of messages by kind.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct KindCounts {
    /// One-time codes.
    pub code: u64,
    /// Notifications.
    pub notification: u64,
    /// Ledger events.
    pub ledger: u64,
    /// Poison messages, whatever their kind.
    pub poison: u64,
}

impl KindCounts {
    pub(crate) fn add(&mut self, message: &Message) {
        self.code += u64::from(message.kind == Kind::Code);
        self.notification += u64::from(message.kind == Kind::Notice);
        self.ledger += u64::from(message.kind == Kind::Money);
        self.poison += u64::from(message.is_poison);
    }
}

/// A message that waits in a partition.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct SampledMessage {
    /// A field name of [`KindCounts`], or `other`.
    #[cfg_attr(feature = "types", ts(type = "'code' | 'notification' | 'ledger' | 'other'"))]
    pub kind: &'static str,
    /// The message's age, in milliseconds.
    pub age: u64,
    /// Whether the message is too old to use, by the TTLs of the scene `useful-age`, even if this run applies none.
    pub is_stale: bool,
}

/// A partition's backlog.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct PartitionBacklog {
    /// Messages appended so far.
    pub produced: u64,
    /// Messages that the group has not read.
    pub waiting: u64,
    /// Evenly spaced unread messages, beginning with the oldest.
    pub sample: Vec<SampledMessage>,
    /// If unlimited retries of a poison message block the partition, that message's attempt count.
    pub blocked_attempts: Option<u32>,
}

impl PartitionBacklog {
    fn of(partition: &Partition, run: &Simulation) -> Self {
        let waiting = partition.unread();
        let count = waiting.min(SAMPLES);
        let sampled = |message: &Message| {
            let (kind, ttl) = match message.kind {
                Kind::Code => ("code", Some(CODE_TTL)),
                Kind::Notice => ("notification", Some(NOTIFICATION_TTL)),
                Kind::Money => ("ledger", None),
                Kind::Other => ("other", None),
            };
            let age = (run.now - message.produced_at) / MILLI;
            SampledMessage { kind, age, is_stale: ttl.is_some_and(|ttl| age >= u64::from(ttl)) }
        };
        let slots = (0..count).filter_map(|index| partition.at(partition.position + index * waiting / count));
        let in_flight = partition.position.checked_sub(1).filter(|_| partition.is_busy && run.is_blocked());
        let blocker = in_flight.and_then(|offset| partition.at(offset)).map(|slot| &run.messages[slot]);
        PartitionBacklog {
            produced: partition.end(),
            waiting,
            sample: slots.map(|slot| sampled(&run.messages[slot])).collect(),
            blocked_attempts: blocker.filter(|it| it.is_poison).map(|it| it.attempts),
        }
    }
}

/// A run at one time. Times are in milliseconds, and counts are totals since the start.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Snapshot {
    /// The time since the start of the run.
    pub at: u64,
    /// The number of messages in each state.
    pub census: Census,
    /// Attempts that failed while the downstream rate limit was exceeded.
    pub throttled: u64,
    /// The age of the oldest unread message.
    pub lag: u64,
    /// How long the oldest unreviewed dead letter has been in the DLQ.
    pub oldest_unseen: u64,
    /// The longest time that a dead letter has waited for review, including those that are still waiting.
    pub longest_unseen: u64,
    /// Dead letters that somebody has reviewed.
    pub reviewed: u64,
    /// Consumers in the group.
    pub consumers: usize,
    /// Each partition's backlog. Empty for a queue.
    pub partitions: Vec<PartitionBacklog>,
    /// Messages that were deleted or acknowledged before they were processed.
    pub lost: KindCounts,
    /// Messages that were skipped because they had outlived their TTL.
    pub expired: KindCounts,
    /// The first pair processed out of order: the key, then the earlier and later sequence numbers within that key, from 0.
    pub first_reordering: Option<(u32, u32, u32)>,
}

impl Snapshot {
    /// Takes a snapshot at the run's current time.
    pub fn of(run: &Simulation) -> Self {
        let age = |since: Option<u64>| since.map_or(0, |since| run.now.saturating_sub(since)) / MILLI;
        let oldest_unseen = age(run.dead.oldest_unseen());
        Snapshot {
            at: run.now / MILLI,
            census: run.messages.census,
            throttled: run.figures.totals.overloaded,
            lag: age(run.oldest_unread()),
            oldest_unseen,
            longest_unseen: oldest_unseen.max(run.figures.unseen.longest() / MILLI),
            reviewed: run.figures.unseen.total(),
            consumers: run.workers.iter().filter(|worker| worker.is_member()).count(),
            partitions: run.log.partitions.iter().map(|it| PartitionBacklog::of(it, run)).collect(),
            lost: run.lost,
            expired: run.expired,
            first_reordering: run.order.first_reordering,
        }
    }
}
