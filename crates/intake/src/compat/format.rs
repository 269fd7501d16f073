//! The backward-compatible enums of systems and their export variants.

use super::map_ids;
use crate::{System, VariantId};
use serde::{Deserialize, Serialize};

macro_rules! formats {
    ($($variant:ident $system:ident $id:tt $name:tt $doc:tt;)+) => {
        /// The broker or framework that wrote a record. For a format nested in a transport, it is the inner one.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
        #[cfg_attr(feature = "types", derive(ts_rs::TS))]
        pub enum Format {
            $(#[doc = $doc] #[serde(rename = $id)] $variant,)+
        }

        impl Format {
            /// Every system in this enum, with its ID and display name. [`System::ALL`] also has newer systems.
            pub const ALL: &[(Format, &str, &str)] = &[$((Format::$variant, $id, $name),)+];
        }

        map_ids! { Format <=> System: $($variant = $system,)+ }
    };
}

formats! {
    EventGrid EVENT_GRID "event_grid" "Azure Event Grid" "An event that Azure Event Grid could not deliver.";
    NServiceBus NSERVICEBUS "nservicebus" "NServiceBus" "An NServiceBus message, in SQS, RabbitMQ or as text.";
    EventBridge EVENTBRIDGE "eventbridge" "Amazon EventBridge" "An event that Amazon EventBridge could not deliver, in SQS.";
    Sns SNS "sns" "Amazon SNS" "An Amazon SNS notification, by itself or in an SQS body.";
    Lambda LAMBDA "lambda" "AWS Lambda" "The record of an AWS Lambda failure destination, by itself or in an SQS body.";
    MassTransit MASSTRANSIT "masstransit" "MassTransit" "A MassTransit message in RabbitMQ.";
    Celery CELERY "celery" "Celery" "A Celery task, in Redis or RabbitMQ.";
    Sqs SQS "sqs" "Amazon SQS" "Amazon SQS, as `receive-message` answers.";
    RabbitMq RABBITMQ "rabbitmq" "RabbitMQ" "RabbitMQ's management interface.";
    Kafka KAFKA "kafka" "Apache Kafka" "A Kafka record that Connect, Spring, Streams, a share group or an application dead-lettered, as printed by a Kafka tool.";
    PubSub PUBSUB "pubsub" "Google Cloud Pub/Sub" "Google Cloud Pub/Sub.";
    Sidekiq SIDEKIQ "sidekiq" "Sidekiq" "A Sidekiq job.";
    BullMq BULLMQ "bullmq" "BullMQ" "A BullMQ job.";
    Oban OBAN "oban" "Oban" "An Oban job.";
    CloudEvents CLOUDEVENTS "cloudevents" "CloudEvents" "A CloudEvent in structured JSON.";
    Nats NATS "nats" "NATS JetStream" "NATS JetStream.";
    Temporal TEMPORAL "temporal" "Temporal" "A Temporal history event or server task.";
    AzureServiceBus AZURE_SERVICE_BUS "azure_service_bus" "Azure Service Bus" "Azure Service Bus.";
    Asynq ASYNQ "asynq" "Asynq" "An Asynq task.";
    Laravel LARAVEL "laravel" "Laravel" "A failed job of Laravel.";
    ActiveMq ACTIVEMQ "activemq" "Apache ActiveMQ" "ActiveMQ, Classic or Artemis.";
    Hangfire HANGFIRE "hangfire" "Hangfire" "A Hangfire job.";
    Rq RQ "rq" "RQ" "An RQ job.";
    Dramatiq DRAMATIQ "dramatiq" "Dramatiq" "A Dramatiq message.";
    OpenAiAgents OPENAI_AGENTS "openai_agents" "OpenAI Agents" "A tool call in a saved run of OpenAI's agents' kit.";
    Anthropic ANTHROPIC "anthropic" "Anthropic" "A tool call of an Anthropic model.";
    OpenAi OPENAI "openai" "OpenAI" "A tool call of an OpenAI model.";
    Mcp MCP "mcp" "MCP" "A tool call in a log of the Model Context Protocol.";
    LangGraph LANGGRAPH "langgraph" "LangGraph" "The state of a LangGraph thread, or a tool call that waits in it.";
    Resque RESQUE "resque" "Resque" "A failed job of Resque.";
    DelayedJob DELAYED_JOB "delayed_job" "delayed_job" "A job of `delayed_job`.";
    GoodJob GOOD_JOB "good_job" "GoodJob" "A GoodJob job.";
    SolidQueue SOLID_QUEUE "solid_queue" "Solid Queue" "A Solid Queue job.";
    AzureStorageQueue AZURE_STORAGE_QUEUE "azure_storage_queue" "Azure Storage queue" "A message of an Azure Storage queue.";
    Symfony SYMFONY "symfony" "Symfony Messenger" "A message of Symfony Messenger.";
    Pulsar PULSAR "pulsar" "Apache Pulsar" "Apache Pulsar.";
    RedisStream REDIS_STREAM "redis_stream" "Redis stream" "An entry of a Redis stream.";
    IbmMq IBM_MQ "ibm_mq" "IBM MQ" "A message of IBM MQ.";
    River RIVER "river" "River" "A River job.";
}

/// The queue type, transport or export tool within a system.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Variant {
    /// The system's default or only format.
    Plain,
    /// An SQS standard queue.
    Standard,
    /// An SQS FIFO queue.
    Fifo,
    /// Carried in an SQS message, as from SNS, EventBridge or Lambda.
    InSqs,
    /// Carried in a RabbitMQ message.
    InRabbitmq,
    /// Stored in Redis.
    InRedis,
    /// Rebus in RabbitMQ.
    Rebus,
    /// An `EasyNetQ` error report in RabbitMQ, which wraps the message.
    #[serde(rename = "easynetq")]
    EasyNetQ,
    /// Kafka Connect's error headers.
    Connect,
    /// Spring Kafka's dead-letter headers.
    SpringKafka,
    /// Spring Cloud Stream's headers.
    SpringCloudStream,
    /// The dead-letter headers of Quarkus.
    Quarkus,
    /// The error headers of Kafka Streams.
    Streams,
    /// Kafka's own dead-letter headers, for the consumers of a share group.
    ShareGroup,
    /// A Service Bus message peeked with the SDK.
    SdkPeek,
    /// Service Bus Explorer's export.
    ServiceBusExplorer,
    /// A message from a Pub/Sub pull subscription.
    Pull,
    /// A message from a Pub/Sub push subscription.
    Push,
    /// A task as its monitoring dashboard shows it.
    Monitor,
    /// An Asynq `TaskInfo`, as a Go program prints it.
    TaskInfo,
    /// A job as its Redis hash stores it.
    RedisHash,
    /// A BullMQ job as a dashboard's API returns it.
    BoardApi,
    /// Wrapped by Rails' ActiveJob.
    ActiveJob,
    /// One failed asynchronous Lambda invocation.
    Invocation,
    /// A batch of stream records that Lambda failed to process.
    StreamBatch,
    /// Lines of header names and values.
    HeaderText,
    /// A NATS advisory that delivery of a message has stopped.
    Advisory,
    /// A message stored in a NATS stream.
    StoredMessage,
    /// An event in a Temporal workflow's history.
    HistoryEvent,
    /// A task from the Temporal server's internal queue.
    ServerTask,
    /// ActiveMQ Artemis.
    Artemis,
}

map_ids! {
    Variant <=> VariantId:
    Plain = PLAIN,
    Standard = STANDARD,
    Fifo = FIFO,
    InSqs = IN_SQS,
    InRabbitmq = IN_RABBITMQ,
    InRedis = IN_REDIS,
    Rebus = REBUS,
    EasyNetQ = EASYNETQ,
    Connect = CONNECT,
    SpringKafka = SPRING_KAFKA,
    SpringCloudStream = SPRING_CLOUD_STREAM,
    Quarkus = QUARKUS,
    Streams = STREAMS,
    ShareGroup = SHARE_GROUP,
    SdkPeek = SDK_PEEK,
    ServiceBusExplorer = SERVICE_BUS_EXPLORER,
    Pull = PULL,
    Push = PUSH,
    Monitor = MONITOR,
    TaskInfo = TASK_INFO,
    RedisHash = REDIS_HASH,
    BoardApi = BOARD_API,
    ActiveJob = ACTIVE_JOB,
    Invocation = INVOCATION,
    StreamBatch = STREAM_BATCH,
    HeaderText = HEADER_TEXT,
    Advisory = ADVISORY,
    StoredMessage = STORED_MESSAGE,
    HistoryEvent = HISTORY_EVENT,
    ServerTask = SERVER_TASK,
    Artemis = ARTEMIS,
}
