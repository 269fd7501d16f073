//! The fixed facts of a variant: its messages, deploys and provider, and the truth that the learner cannot see.

use crate::generate::design::{Complication, Rules, VERSION_1};
use crate::generate::variant::Variant;
use serde::Serialize;
use std::ops::RangeInclusive;

/// Minutes since midnight.
pub(crate) type Minute = u32;

/// When the learner is paged.
pub(crate) const ALERT: Minute = 17 * 60 + 40;

pub(crate) const LONG_TTL: u32 = 12 * 60;
/// The producers stop for the night this many minutes after the alert.
pub(crate) const TRAFFIC_MINUTES: u32 = 60;
/// The provider's latest outage.
pub(crate) const OUTAGE: RangeInclusive<Minute> = ALERT - 32..=ALERT - 2;

/// A time of day, such as `17:40`.
pub(crate) fn clock(time: Minute) -> String {
    format!("{:02}:{:02}", time / 60 % 24, time % 60)
}

/// Where an attempt failed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Failure {
    /// An exception, before any call to the provider.
    BeforeCall,
    /// A call without a reply.
    Timeout,
    /// An exception after the provider's reply.
    AfterCall,
}

/// An error text: an index into the drill's vocabulary.
pub(crate) type ErrorId = usize;
/// The errors below this one are exceptions, each of which can occur before or after the provider call.
pub(crate) const READ_TIMEOUT: ErrorId = 4;
pub(crate) const GATEWAY_TIMEOUT: ErrorId = 5;
/// The bug that a partial fix leaves.
pub(crate) const SEGMENT_ERROR: ErrorId = 6;
/// What a wrong rollback causes.
pub(crate) const ROLLBACK_ERROR: ErrorId = 7;

/// An operation's status in our own database.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Status {
    /// Not recorded as done, whatever the provider did.
    Pending,
    /// The customer cancelled it.
    Cancelled,
    /// Support did the work by hand.
    DoneBySupport,
    /// A redrive completed it.
    Completed,
}

/// Messages of one type that failed in the same way.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Cohort {
    pub(crate) kind: usize,
    pub(crate) error: ErrorId,
    pub(crate) failure: Failure,
    pub(crate) ttl: u32,
    /// Its calls went to the fallback account. A redrive uses the main one.
    pub(crate) is_fallback: bool,
    /// Its calls carry the operation ID as an idempotency key.
    pub(crate) has_key: bool,
    /// The writes in an agent run's checkpoint.
    pub(crate) recorded_writes: usize,
}

impl Cohort {
    pub(crate) fn new(kind: usize, error: ErrorId, failure: Failure) -> Self {
        Cohort { kind, error, failure, ttl: LONG_TTL, is_fallback: false, has_key: false, recorded_writes: 0 }
    }

    /// Whether it is healthy traffic, which fails only after a wrong rollback.
    pub(crate) fn is_healthy(&self) -> bool {
        self.error == ROLLBACK_ERROR
    }
}

/// What only evidence reveals about an operation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Hidden {
    /// An attempt before the alert had its side effect. For an agent run, that is the last write.
    pub(crate) is_executed: bool,
    pub(crate) status: Status,
    /// A redrive that exceeds the rate limit is executed although it times out.
    pub(crate) executes_when_throttled: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Message {
    /// The index of the first message with this operation ID.
    pub(crate) operation: usize,
    pub(crate) cohort: usize,
    /// The currency or the language.
    pub(crate) segment: usize,
    pub(crate) created_at: Minute,
    /// When it is dead-lettered. After the alert, this happens only while the deploy is unfixed.
    pub(crate) failed_at: Minute,
    pub(crate) hidden: Hidden,
}

/// The messages of operations, each given with its number of copies, in the order in which they fail. On input, `operation` is a
/// random tie-breaker, so that the order reveals no truth.
pub(crate) fn sequence(mut operations: Vec<(Message, u32)>) -> Vec<Message> {
    operations.sort_by_key(|(message, _)| (message.failed_at, message.operation));
    let mut messages = Vec::new();
    for (message, copies) in &operations {
        let message = Message { operation: messages.len(), ..*message };
        messages.extend(std::iter::repeat_n(message, *copies as usize));
    }
    messages
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Release {
    /// An index into the drill's vocabulary.
    pub(crate) service: usize,
    pub(crate) at: Minute,
    pub(crate) is_cause: bool,
    /// Its commit message; in version 1, one is drawn from its service's.
    pub(crate) change: Option<usize>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Scenario {
    pub(crate) variant: Variant,
    pub(crate) complications: Vec<Complication>,
    pub(crate) cohorts: Vec<Cohort>,
    /// In the order in which they fail.
    pub(crate) messages: Vec<Message>,
    /// Newest first.
    pub(crate) releases: Vec<Release>,
    pub(crate) new_failures_per_minute: u32,
    /// The segment of the first cohort that the first fix misses.
    pub(crate) missed_segment: Option<usize>,
    pub(crate) report_cutoff: Minute,
    /// Otherwise the report has rows only for executed calls.
    pub(crate) report_lists_failures: bool,
    pub(crate) is_lookup_down: bool,
    /// Requests per minute.
    pub(crate) rate_limit: u32,
    /// How long the provider keeps idempotency keys, if the drill has them.
    pub(crate) key_hours: Option<u32>,
}

impl Scenario {
    pub(crate) fn is_version_1(&self) -> bool {
        self.variant.drill.version() == 1
    }

    pub(crate) fn rules(&self) -> Rules {
        self.variant.drill.design().map_or(VERSION_1, |design| design.rules)
    }

    /// Whether the rules require the learner to rule out a complication. Those of version 1 never do.
    pub(crate) fn must_rule_out(&self, complication: Complication) -> bool {
        self.variant.drill.design().is_some_and(|design| design.may_have(complication))
    }

    /// Whether the report would list a message's call.
    pub(crate) fn is_covered(&self, message: usize) -> bool {
        self.messages[message].failed_at <= self.report_cutoff && !self.cohort(message).is_fallback
    }

    /// Whether the provider would recognize a repeat of a message's call at this time.
    pub(crate) fn is_key_kept(&self, message: usize, time: Minute) -> bool {
        let (cohort, called_at) = (self.cohort(message), self.messages[message].failed_at);
        cohort.has_key
            && !cohort.is_fallback
            && self.key_hours.is_some_and(|hours| time < called_at + 60 * hours)
    }

    /// The minutes that a lookup of this many operations takes.
    pub(crate) fn lookup_minutes(&self, operations: u32) -> u32 {
        2 + operations / if self.is_version_1() { 2 } else { 4 }
    }

    pub(crate) fn cohort(&self, message: usize) -> &Cohort {
        &self.cohorts[self.messages[message].cohort]
    }

    pub(crate) fn expires_at(&self, message: usize) -> Minute {
        self.messages[message].created_at + self.cohort(message).ttl
    }

    /// Whether a message is safe and right to redrive at the alert, and some evidence can show that.
    pub(crate) fn is_recoverable(&self, message: usize) -> bool {
        let hidden = self.messages[message].hidden;
        !hidden.is_executed
            && hidden.status == Status::Pending
            && self.expires_at(message) > ALERT
            && self.is_knowable(message)
    }

    /// Whether any evidence settles a message's side effect, or shows that it is safe to repeat.
    pub(crate) fn is_knowable(&self, message: usize) -> bool {
        self.cohort(message).failure != Failure::Timeout
            || self.is_covered(message)
            || self.is_key_kept(message, ALERT)
            || !self.is_lookup_down
    }

    /// A number that depends only on the variant, a purpose and an index.
    pub(crate) fn hash(&self, purpose: u64, index: usize) -> u64 {
        use machine::rng::mix;
        let variant = u64::from(self.variant.seed) << 8 | self.variant.drill as u64;
        mix(mix(mix(variant) ^ purpose).wrapping_add(index as u64))
    }
}
