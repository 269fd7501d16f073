//! Where a message came from: its queue, topic, partition and so on.

use serde::Serialize;

/// One component of a message's origin, such as its queue or partition.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Origin {
    /// The kind of component.
    pub part: Part,
    /// The component's name or number.
    pub value: String,
    /// The path of the field.
    pub path: String,
}

/// The kind of an [`Origin`].
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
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
    /// The intended delivery target.
    Target,
    /// A function.
    Function,
    /// A stream.
    Stream,
    /// A shard.
    Shard,
    /// The first sequence number of a batch.
    RangeStart,
    /// The last sequence number of a batch.
    RangeEnd,
    /// A connector.
    Connector,
    /// The Kafka Connect processing stage that failed.
    Stage,
    /// An endpoint or program.
    Endpoint,
    /// A worker class or task name.
    Worker,
    /// A workflow.
    Workflow,
    /// A run of a workflow.
    Run,
    /// An event in a workflow history.
    Event,
    /// The dead-letter topic, queue or exchange itself.
    DeadLetterPlace,
    /// The partition within the dead-letter topic.
    DeadLetterPartition,
    /// The offset within the dead-letter topic.
    DeadLetterOffset,
}
