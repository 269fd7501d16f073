//! Where a record came from, part by part.

use serde::Serialize;

/// One part of where a record came from.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Origin {
    /// Which part.
    pub part: Part,
    /// Its text.
    pub value: String,
    /// The path of the field.
    pub path: String,
}

/// Which part of a record's origin it is.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Part {
    /// A queue.
    Queue,
    /// A topic.
    Topic,
    /// A partition.
    Partition,
    /// An offset or sequence number.
    Offset,
    /// An exchange.
    Exchange,
    /// A routing key.
    RoutingKey,
    /// A consumer or its group.
    Group,
    /// A subscription.
    Subscription,
    /// A project.
    Project,
    /// A rule.
    Rule,
    /// What should have received it.
    Target,
    /// A function.
    Function,
    /// A stream.
    Stream,
    /// A shard.
    Shard,
    /// The first of a range.
    RangeStart,
    /// The last of a range.
    RangeEnd,
    /// A connector.
    Connector,
    /// The stage at which it failed.
    Stage,
    /// An endpoint or program.
    Endpoint,
    /// A worker's class or task's name.
    Worker,
    /// A workflow.
    Workflow,
    /// A run of a workflow.
    Run,
    /// An event of a history.
    Event,
    /// The dead-letter topic, queue or exchange itself.
    DeadLetterPlace,
    /// The partition within the dead-letter topic.
    DeadLetterPartition,
    /// The offset within the dead-letter topic.
    DeadLetterOffset,
}
