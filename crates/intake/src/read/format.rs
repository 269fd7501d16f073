//! The system that wrote a message, the variant of its export, and the kind of record.

use crate::read::families::{FAMILIES, Family};
use crate::read::id::open_ids;
use serde::{Deserialize, Deserializer, Serialize, de};

open_ids! {
    /// A broker or framework. For a format nested in a transport, such as Celery in SQS, it is the inner one.
    System {
        ACTIVEMQ = "activemq",
        AI_SDK = "ai_sdk",
        ANTHROPIC = "anthropic",
        ASYNQ = "asynq",
        AZURE_SERVICE_BUS = "azure_service_bus",
        AZURE_STORAGE_QUEUE = "azure_storage_queue",
        BULLMQ = "bullmq",
        CELERY = "celery",
        CLOUDEVENTS = "cloudevents",
        DELAYED_JOB = "delayed_job",
        DRAMATIQ = "dramatiq",
        EVENT_GRID = "event_grid",
        EVENTBRIDGE = "eventbridge",
        GOOD_JOB = "good_job",
        HANGFIRE = "hangfire",
        IBM_MQ = "ibm_mq",
        KAFKA = "kafka",
        LAMBDA = "lambda",
        LANGCHAIN = "langchain",
        LANGGRAPH = "langgraph",
        LARAVEL = "laravel",
        MASSTRANSIT = "masstransit",
        MCP = "mcp",
        NATS = "nats",
        NSERVICEBUS = "nservicebus",
        OBAN = "oban",
        OPENAI = "openai",
        OPENAI_AGENTS = "openai_agents",
        OPENTELEMETRY = "opentelemetry",
        PUBSUB = "pubsub",
        PULSAR = "pulsar",
        PYDANTIC_AI = "pydantic_ai",
        RABBITMQ = "rabbitmq",
        REDIS_STREAM = "redis_stream",
        RESQUE = "resque",
        RIVER = "river",
        RQ = "rq",
        SIDEKIQ = "sidekiq",
        SNS = "sns",
        SOLID_QUEUE = "solid_queue",
        SQS = "sqs",
        SYMFONY = "symfony",
        TEMPORAL = "temporal",
    }
}

impl System {
    /// Every supported system, in detection order.
    pub fn all() -> impl Iterator<Item = Self> {
        FAMILIES.iter().map(|family| family.system)
    }

    /// The display name, such as "Amazon SQS".
    pub fn name(self) -> &'static str {
        self.family().name
    }

    pub(crate) fn family(self) -> &'static Family {
        FAMILIES.iter().find(|family| family.system == self).expect("every system has a reader")
    }
}

impl<'de> Deserialize<'de> for System {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let id = String::deserialize(deserializer)?;
        System::from_id(&id).ok_or_else(|| de::Error::custom(format_args!("unknown system `{id}`")))
    }
}

open_ids! {
    /// The queue type, transport or export tool within a system.
    VariantId {
        PLAIN = "plain",
        STANDARD = "standard",
        FIFO = "fifo",
        IN_SQS = "in_sqs",
        IN_RABBITMQ = "in_rabbitmq",
        IN_REDIS = "in_redis",
        REBUS = "rebus",
        EASYNETQ = "easynetq",
        CONNECT = "connect",
        SPRING_KAFKA = "spring_kafka",
        SPRING_CLOUD_STREAM = "spring_cloud_stream",
        QUARKUS = "quarkus",
        STREAMS = "streams",
        SHARE_GROUP = "share_group",
        DOTNET_SDK = "dotnet_sdk",
        SDK_PEEK = "sdk_peek",
        SERVICE_BUS_EXPLORER = "service_bus_explorer",
        PULL = "pull",
        PUSH = "push",
        MONITOR = "monitor",
        TASK_INFO = "task_info",
        REDIS_HASH = "redis_hash",
        BOARD_API = "board_api",
        ACTIVE_JOB = "active_job",
        INVOCATION = "invocation",
        STREAM_BATCH = "stream_batch",
        HEADER_TEXT = "header_text",
        ADVISORY = "advisory",
        STORED_MESSAGE = "stored_message",
        HISTORY_EVENT = "history_event",
        SERVER_TASK = "server_task",
        ARTEMIS = "artemis",
    }
}

/// The kind of record: a message, a pointer to one, or other failure data.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Nature {
    /// A message or job.
    Message,
    /// A reference to messages that are stored elsewhere.
    Pointer,
    /// A report of failed work, such as a log line, that cannot be redriven.
    Related,
}
