//! A run's user impact at one time: the backlog with a sample of its messages, and what happened to the others.

use crate::log::Partition;
use crate::mechanism::OffsetFrame;
use crate::message::{Census, Message, State};
use crate::scene::{CODE_TTL, NOTIFICATION_TTL};
use crate::simulation::Simulation;
use crate::world::{Kind, MILLI};
use serde::Serialize;

/// The maximum number of messages that a snapshot samples from one partition.
const SAMPLES: u64 = 36;

/// Counts of messages by kind.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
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

/// Whether a message is too old to use at `now`, by the TTLs of the scene `useful-age`.
pub(crate) fn is_too_old(message: &Message, now: u64) -> bool {
    let ttl = match message.kind {
        Kind::Code => CODE_TTL,
        Kind::Notice => NOTIFICATION_TTL,
        Kind::Money | Kind::Other => return false,
    };
    now - message.produced_at >= u64::from(ttl) * MILLI
}

/// A message that waits in a partition.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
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
pub struct PartitionBacklog {
    /// Messages appended so far.
    pub produced: u64,
    /// Messages that the group has not read.
    pub waiting: u64,
    /// Evenly spaced unread messages, beginning with the oldest.
    pub sample: Vec<SampledMessage>,
    /// If unlimited retries of a poison message block the partition, that message's attempt count.
    pub blocked_attempts: Option<u32>,
    /// Messages processed from this partition, excluding those that went through the delay queue.
    pub done: u64,
    /// The index of the consumer that the partition is assigned to.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub consumer: Option<u32>,
}

impl PartitionBacklog {
    fn of(partition: &Partition, run: &Simulation) -> Self {
        let waiting = partition.unread();
        let count = waiting.min(SAMPLES);
        let sampled = |message: &Message| {
            let kind = match message.kind {
                Kind::Code => "code",
                Kind::Notice => "notification",
                Kind::Money => "ledger",
                Kind::Other => "other",
            };
            let age = (run.now - message.produced_at) / MILLI;
            SampledMessage { kind, age, is_stale: is_too_old(message, run.now) }
        };
        let slots = (0..count).filter_map(|index| partition.at(partition.position + index * waiting / count));
        let in_flight = partition.position.checked_sub(1).filter(|_| partition.is_busy && run.is_blocked());
        let blocker = in_flight.and_then(|offset| partition.at(offset)).map(|slot| &run.messages[slot]);
        PartitionBacklog {
            produced: partition.end(),
            waiting,
            sample: slots.map(|slot| sampled(&run.messages[slot])).collect(),
            blocked_attempts: blocker.filter(|it| it.is_poison).map(|it| it.attempts),
            done: partition.done,
            consumer: partition.owner,
        }
    }
}

/// A run at one time. Times are in milliseconds, and counts are totals since the start.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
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
    /// Messages that were processed successfully.
    pub done: KindCounts,
    /// The part of `done` that was already too old to use, by the TTLs of the scene `useful-age`.
    pub done_stale: KindCounts,
    /// Messages that were processed after a later one of their key.
    pub reordered: u64,
    /// Duplicate side effects.
    pub duplicates: u64,
    /// Processing attempts.
    pub attempts: u64,
    /// Finished or pending messages that missed the latency objective. Excludes dead letters and redriven messages.
    pub late: u64,
    /// The highest end-to-end latency of a processed message. Excludes redriven messages.
    pub max_latency: u64,
    /// Consumers that are up and have never received a message.
    pub idle_consumers: u64,
    /// How many times the DLQ alert has fired. It does not fire again until its owner has responded.
    pub pages: u64,
    /// The DLQ alert has fired, and its owner has not responded yet.
    pub is_firing: bool,
    /// Dead letters that nobody has reviewed.
    pub unseen: u64,
    /// What the broker retains and where its consumers are.
    pub offsets: OffsetFrame,
    /// Messages that the second consumer has read, out of those produced before it joined.
    pub past_read: u64,
    /// Messages that the second consumer can never read, out of those produced before it joined.
    pub past_missed: u64,
    /// Poison messages in the delay queue.
    pub delayed_poison: usize,
    /// The part of `reviewed` that had waited for more than two hours.
    pub reviewed_late: u64,
}

impl Snapshot {
    /// Takes a snapshot at the run's current time.
    pub fn of(run: &Simulation) -> Self {
        let age = |since: Option<u64>| since.map_or(0, |since| run.now.saturating_sub(since)) / MILLI;
        let oldest_unseen = age(run.dead.oldest_unseen());
        let mut totals = run.figures.totals;
        run.add_current_totals(&mut totals);
        Snapshot {
            at: run.now / MILLI,
            census: run.messages.census,
            throttled: totals.overloaded,
            lag: age(run.oldest_unread()),
            oldest_unseen,
            longest_unseen: oldest_unseen.max(run.figures.unseen.longest() / MILLI),
            reviewed: run.figures.unseen.total(),
            consumers: run.workers.iter().filter(|worker| worker.is_member()).count(),
            partitions: run.log.partitions.iter().map(|it| PartitionBacklog::of(it, run)).collect(),
            lost: run.lost,
            expired: run.expired,
            first_reordering: run.order.first_reordering,
            done: run.done,
            done_stale: run.done_stale,
            reordered: run.order.overtaken,
            duplicates: totals.doubled,
            attempts: totals.tries,
            late: totals.late,
            max_latency: run.figures.ages.longest() / MILLI,
            idle_consumers: totals.idle_workers,
            pages: run.dead.pages,
            is_firing: run.dead.is_review_scheduled,
            unseen: totals.unseen,
            offsets: OffsetFrame::of(run),
            past_read: totals.past_read,
            past_missed: totals.past.saturating_sub(totals.past_read + past_unread(run)),
            delayed_poison: delayed_poison(run),
            reviewed_late: run.dead.reviewed_late,
        }
    }
}

fn delayed_poison(run: &Simulation) -> usize {
    if run.messages.census.delayed == 0 {
        return 0;
    }
    run.messages.alive().filter(|(_, it)| it.is_poison && it.state == State::Delayed).count()
}

/// Counts the retained messages from before the second consumer joined that it has yet to read.
fn past_unread(run: &Simulation) -> u64 {
    let Some(joined_at) = run.second else { return 0 };
    run.log.partitions.iter().map(|it| it.offset_at(joined_at, &run.messages).saturating_sub(it.second)).sum()
}
