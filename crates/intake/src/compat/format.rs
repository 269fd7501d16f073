//! The released enums of systems and their export variants.

use super::map_ids;
use crate::{System, VariantId};
use serde::{Deserialize, Serialize};

macro_rules! formats {
    ($($variant:ident $system:ident $id:tt $name:tt $doc:tt;)+) => {
        /// A system that wrote the record; where one lies inside another, the inner one.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
        #[cfg_attr(feature = "types", derive(ts_rs::TS))]
        pub enum Format {
            $(#[doc = $doc] #[serde(rename = $id)] $variant,)+
        }

        impl Format {
            /// Every system in this enum, with its ID and display name. [`System::ALL`] also has later ones.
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
    Kafka KAFKA "kafka" "Apache Kafka" "A Kafka record: put aside by Connect, Spring, Streams, a share group or a program, as any of its tools shows it.";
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

/// Which of a system's forms a record has.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Variant {
    /// The system has one form only, or its plain one.
    Plain,
    /// SQS, a standard queue.
    Standard,
    /// SQS, a queue that keeps order.
    Fifo,
    /// SNS in the body of SQS; EventBridge and Lambda likewise.
    InSqs,
    /// In RabbitMQ.
    InRabbitmq,
    /// In Redis.
    InRedis,
    /// Rebus in RabbitMQ.
    Rebus,
    /// A report of `EasyNetQ` in RabbitMQ, with the message inside.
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
    /// Service Bus as its software kit peeks.
    SdkPeek,
    /// Service Bus Explorer's export.
    ServiceBusExplorer,
    /// Pub/Sub, pulled.
    Pull,
    /// Pub/Sub, pushed.
    Push,
    /// A task as its monitor shows it.
    Monitor,
    /// A task as a program of Go prints it.
    TaskInfo,
    /// A job hash as Redis holds it.
    RedisHash,
    /// A job as the board's interface answers.
    BoardApi,
    /// Wrapped by Rails' ActiveJob.
    ActiveJob,
    /// Lambda, one failed asynchronous invocation.
    Invocation,
    /// Lambda, a batch of stream records.
    StreamBatch,
    /// Lines of header names and values.
    HeaderText,
    /// NATS, an advisory that a message is given up.
    Advisory,
    /// NATS, a stored message.
    StoredMessage,
    /// Temporal, an event of a workflow's history.
    HistoryEvent,
    /// Temporal, a task of the server's own queue.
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
