//! The system that wrote a message, the variant of its export, and the kind of record.

use crate::read::families::{FAMILIES, Family};
use crate::string_enum::string_enum;
use serde::{Deserialize, Deserializer, Serialize, de};

string_enum! {
    /// A broker or framework. For a format nested in a transport, such as Celery in SQS, it is the inner one.
    System::as_str {
        /// ActiveMQ, Classic or Artemis.
        ActiveMq = "activemq",
        /// A tool call of the AI SDK.
        AiSdk = "ai_sdk",
        /// A tool call of an Anthropic model.
        Anthropic = "anthropic",
        /// An Asynq task.
        Asynq = "asynq",
        /// Azure Service Bus.
        AzureServiceBus = "azure_service_bus",
        /// A message of an Azure Storage queue.
        AzureStorageQueue = "azure_storage_queue",
        /// A BullMQ job.
        BullMq = "bullmq",
        /// A Celery task, in Redis or RabbitMQ.
        Celery = "celery",
        /// A CloudEvent in structured JSON.
        CloudEvents = "cloudevents",
        /// A job of `delayed_job`.
        DelayedJob = "delayed_job",
        /// A Dramatiq message.
        Dramatiq = "dramatiq",
        /// An event that Azure Event Grid could not deliver.
        EventGrid = "event_grid",
        /// An event that Amazon EventBridge could not deliver, in SQS.
        EventBridge = "eventbridge",
        /// A GoodJob job.
        GoodJob = "good_job",
        /// A Hangfire job.
        Hangfire = "hangfire",
        /// A message of IBM MQ.
        IbmMq = "ibm_mq",
        /// A Kafka record that Connect, Spring, Streams, a share group or an application dead-lettered, as printed by a Kafka tool.
        Kafka = "kafka",
        /// The record of an AWS Lambda failure destination, by itself or in an SQS body.
        Lambda = "lambda",
        /// A tool call in LangChain messages.
        LangChain = "langchain",
        /// The state of a LangGraph thread, or a tool call that waits in it.
        LangGraph = "langgraph",
        /// A failed job of Laravel.
        Laravel = "laravel",
        /// A MassTransit message in RabbitMQ.
        MassTransit = "masstransit",
        /// A tool call in a log of the Model Context Protocol.
        Mcp = "mcp",
        /// NATS JetStream.
        Nats = "nats",
        /// An NServiceBus message, in SQS, RabbitMQ or as text.
        NServiceBus = "nservicebus",
        /// An Oban job.
        Oban = "oban",
        /// A tool call of an OpenAI model.
        OpenAi = "openai",
        /// A tool call in a saved run of the OpenAI Agents SDK.
        OpenAiAgents = "openai_agents",
        /// A tool call in an OpenTelemetry span.
        OpenTelemetry = "opentelemetry",
        /// Google Cloud Pub/Sub.
        PubSub = "pubsub",
        /// Apache Pulsar.
        Pulsar = "pulsar",
        /// A tool call of a Pydantic AI agent.
        PydanticAi = "pydantic_ai",
        /// RabbitMQ's management interface.
        RabbitMq = "rabbitmq",
        /// An entry of a Redis stream.
        RedisStream = "redis_stream",
        /// A failed job of Resque.
        Resque = "resque",
        /// A River job.
        River = "river",
        /// An RQ job.
        Rq = "rq",
        /// A Sidekiq job.
        Sidekiq = "sidekiq",
        /// An Amazon SNS notification, by itself or in an SQS body.
        Sns = "sns",
        /// A Solid Queue job.
        SolidQueue = "solid_queue",
        /// Amazon SQS, as `receive-message` prints it.
        Sqs = "sqs",
        /// A message of Symfony Messenger.
        Symfony = "symfony",
        /// A Temporal history event or server task.
        Temporal = "temporal",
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

string_enum! {
    /// The queue type, transport or export tool within a system.
    Variant::as_str {
        /// The system's default or only format.
        Plain = "plain",
        /// An SQS standard queue.
        Standard = "standard",
        /// An SQS FIFO queue.
        Fifo = "fifo",
        /// Carried in an SQS message, as from SNS, EventBridge or Lambda.
        InSqs = "in_sqs",
        /// Carried in a RabbitMQ message.
        InRabbitmq = "in_rabbitmq",
        /// Stored in Redis.
        InRedis = "in_redis",
        /// Rebus in RabbitMQ.
        Rebus = "rebus",
        /// An `EasyNetQ` error report in RabbitMQ, which wraps the message.
        EasyNetQ = "easynetq",
        /// Kafka Connect's error headers.
        Connect = "connect",
        /// Spring Kafka's dead-letter headers.
        SpringKafka = "spring_kafka",
        /// Spring Cloud Stream's headers.
        SpringCloudStream = "spring_cloud_stream",
        /// The dead-letter headers of Quarkus.
        Quarkus = "quarkus",
        /// The error headers of Kafka Streams.
        Streams = "streams",
        /// Kafka's own dead-letter headers, for the consumers of a share group.
        ShareGroup = "share_group",
        /// A Service Bus message that a .NET SDK serialized.
        DotnetSdk = "dotnet_sdk",
        /// A Service Bus message peeked with the SDK.
        SdkPeek = "sdk_peek",
        /// Service Bus Explorer's export.
        ServiceBusExplorer = "service_bus_explorer",
        /// A message from a Pub/Sub pull subscription.
        Pull = "pull",
        /// A message from a Pub/Sub push subscription.
        Push = "push",
        /// A task as its monitoring dashboard shows it.
        Monitor = "monitor",
        /// An Asynq `TaskInfo`, as a Go program prints it.
        TaskInfo = "task_info",
        /// A job as its Redis hash stores it.
        RedisHash = "redis_hash",
        /// A BullMQ job as a dashboard's API returns it.
        BoardApi = "board_api",
        /// Wrapped by Rails' ActiveJob.
        ActiveJob = "active_job",
        /// One failed asynchronous Lambda invocation.
        Invocation = "invocation",
        /// A batch of stream records that Lambda failed to process.
        StreamBatch = "stream_batch",
        /// Lines of header names and values.
        HeaderText = "header_text",
        /// A NATS advisory that delivery of a message has stopped.
        Advisory = "advisory",
        /// A message stored in a NATS stream.
        StoredMessage = "stored_message",
        /// An event in a Temporal workflow's history.
        HistoryEvent = "history_event",
        /// A task from the Temporal server's internal queue.
        ServerTask = "server_task",
        /// ActiveMQ Artemis.
        Artemis = "artemis",
    }
}

/// The kind of record: a message, a pointer to one, or other failure data.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Nature {
    /// A message or job.
    Message,
    /// A reference to messages that are stored elsewhere.
    Pointer,
    /// A report of failed work, such as a log line, that cannot be redriven.
    Related,
}
