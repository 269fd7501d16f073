//! The ranges that AWS accepts, as its CloudFormation resource schemas state them.

use super::case::{Case, Known};
use super::{LONGEST_RETENTION, MAX_VISIBILITY_TIMEOUT, Queue};
use crate::input::source::Span;
use crate::model::fact::Fact;

/// A setting with a valid range.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Limit {
    VisibilityTimeout,
    Retention,
    Delay,
    ReceiveCount,
    FunctionTimeout { is_managed: bool },
    BatchWindow,
}

/// A limit that is violated, and where the value is set.
pub(crate) type OutOfRange = (Limit, Option<Span>);

impl Limit {
    fn check(self, fact: &Fact) -> Option<OutOfRange> {
        let Fact::Known { value, place } = fact else { return None };
        let seconds = |min: i64, max: i64| min * 1000..=max * 1000;
        let range = match self {
            Limit::VisibilityTimeout => seconds(0, MAX_VISIBILITY_TIMEOUT),
            Limit::Retention => seconds(60, LONGEST_RETENTION),
            Limit::Delay => seconds(0, 900),
            Limit::ReceiveCount => 1..=1000,
            Limit::FunctionTimeout { is_managed } => seconds(1, if is_managed { 5400 } else { 1800 }),
            Limit::BatchWindow => seconds(0, 300),
        };
        (!range.contains(value)).then_some((self, *place))
    }
}

pub(super) fn of_queue(queue: &Queue) -> Option<OutOfRange> {
    Limit::VisibilityTimeout
        .check(&queue.visibility)
        .or_else(|| Limit::Retention.check(&queue.retention))
        .or_else(|| Limit::Delay.check(&queue.delay))
}

impl Case<'_> {
    /// The first invalid value of the queue, its DLQ or its consumer.
    pub(super) fn out_of_range(&self, known: &Known) -> Option<OutOfRange> {
        Limit::VisibilityTimeout
            .check(&known.visibility_timeout)
            .or_else(|| Limit::Retention.check(&known.retention))
            .or_else(|| Limit::Delay.check(&self.queue?.delay))
            .or_else(|| Limit::ReceiveCount.check(&known.tries))
            .or_else(|| Limit::BatchWindow.check(&known.window))
            .or_else(|| of_queue(known.dlq?))
            .or_else(|| {
                let is_managed = self.index.stack.managed_functions.contains(&self.function?.name);
                Limit::FunctionTimeout { is_managed }.check(&known.run)
            })
    }
}
