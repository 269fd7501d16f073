//! The released result types of [`judge`](super::judge). They are frozen.

use super::{Code, Kind};
use crate::{Answer, Harm, Margins, Step};
use serde::{Deserialize, Serialize};

/// The result of checking one config file.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Report {
    /// The detected config format.
    pub format: Format,
    /// One report per queue and consumer, the most harmful first.
    pub hearings: Vec<Hearing>,
}

/// The report for one queue and its consumer.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Hearing {
    /// The queue, policy or connector, as the file names it.
    pub queue: String,
    /// The name of its dead-letter queue.
    pub dlq: Option<String>,
    /// The resource that connects the queue to its consumer.
    pub reader: Option<String>,
    /// The settings that were read.
    pub settings: Vec<Setting>,
    /// The findings, the most harmful first.
    pub findings: Vec<Finding>,
    /// Questions that the file leaves open and that could change the result.
    pub questions: Vec<Question>,
    /// The thresholds beyond which messages are lost, duplicated or dead-lettered.
    pub margins: Margins,
    /// The edits that would save the user's overrides of adjustable settings ([`Turn`]).
    pub changes: Vec<Mend>,
    /// A share link with the numeric settings only. `None` if the queue is not on AWS or one of the settings is unknown.
    pub link: Option<String>,
}

/// A setting as it was read.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Setting {
    /// What the setting controls.
    pub name: Name,
    /// Its value: durations in milliseconds, yes and no as 1 and 0.
    pub value: Option<i64>,
    /// Where the value comes from.
    pub source: Source,
}

/// Where a value comes from.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Source {
    /// The value is set on this line, counted from 1.
    Line(u32),
    /// The file does not set it, so the system's default applies.
    Default,
    /// The value is defined outside the file, under this name.
    Elsewhere(String),
    /// The value is not set and has no default.
    Nowhere,
}

/// What a setting controls.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Name {
    /// The visibility timeout: how long a received message is hidden from other consumers.
    Lease,
    /// How long the handler may run.
    Timeout,
    /// The maximum number of messages in a batch.
    Batch,
    /// The batching window: how long the consumer waits for a full batch.
    Window,
    /// Whether partial batch responses are enabled, so that the handler can report individual failures.
    Partial,
    /// The maximum number of delivery attempts, such as `maxReceiveCount`.
    Tries,
    /// How long the queue keeps a message.
    Retention,
    /// How long the DLQ keeps a message.
    DlqRetention,
    /// How long a message waits before it can be received.
    Delay,
    /// Whether the queue preserves message order.
    Fifo,
    /// The function's reserved concurrency.
    Reserved,
    /// The maximum concurrency that one queue may use.
    MaxConcurrency,
    /// The number of consumers of the queue.
    Readers,
    /// The version of the broker, without its dots.
    Version,
    /// Whether a task is acknowledged after it ran.
    AcksLate,
    /// Whether a task is requeued when its worker process crashes.
    RejectsLost,
    /// Whether a connector skips failed records.
    Tolerance,
    /// The maximum number of records in one poll.
    PollRecords,
    /// Whether failed jobs are removed.
    RemovesFailed,
}

/// A violation of a rule.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Finding {
    /// The rule that is violated.
    pub code: Code,
    /// The impact on messages.
    pub harm: Harm,
    /// The duration after which the harm occurs, in milliseconds.
    pub after: Option<i64>,
    /// The number of attempts after which the harm occurs.
    pub tries: Option<i64>,
    /// How long the DLQ keeps a message in the worst case, in milliseconds.
    pub kept: Option<i64>,
    /// Why AWS rejects the configuration.
    pub refused: Option<Refused>,
    /// The shortest sequence of events that causes the harm.
    pub run: Vec<Step>,
    /// The fix.
    pub mend: Option<Mend>,
    /// The setting that causes the finding, if the user can override it to try other values.
    pub turn: Option<Turn>,
}

/// An adjustable setting: an answer with its ID overrides the value.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Turn {
    /// The ID to pass to [`Answers::give`](crate::Answers::give).
    pub id: String,
    /// The setting.
    pub name: Name,
    /// The current value: seconds, or a count.
    pub value: i64,
    /// The largest valid value.
    pub most: i64,
}

/// Why AWS rejects a configuration.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Refused {
    /// The function timeout exceeds the visibility timeout.
    TimeoutOverLease,
    /// The maximum concurrency is not between 2 and 1,000.
    Concurrency,
    /// The batch size is above 10, but the batching window is less than a second.
    BatchWithoutWindow,
    /// The batch size exceeds the limit for the queue type.
    BatchTooLarge,
    /// A batching window is set for a FIFO queue.
    WindowOnFifo,
    /// One of the queue and its DLQ is FIFO, and the other is standard.
    DlqOfOtherType,
    /// A value is out of its range.
    OutOfRange,
    /// The DLQ's redrive allow policy does not permit this queue.
    NotAllowed,
}

/// Something that the file does not say and that could change the result.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Question {
    /// The question's ID; `value:NAME` for a value that is defined outside the file.
    pub id: String,
    /// The type of the answer: yes or no, or a number.
    pub kind: Kind,
    /// The answers that would add findings.
    pub adds: Vec<Addition>,
}

/// The findings that an answer would add.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Addition {
    /// The answer.
    pub answer: Answer,
    /// The rules that would be violated.
    pub codes: Vec<Code>,
    /// The duration that the answer is compared with, in milliseconds.
    pub from: Option<i64>,
}

/// A fix for a finding: lines of the file and their replacement, or a command.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Mend {
    /// The rule whose finding it fixes.
    pub finding: Code,
    /// The first line that changes, counted from 1; `None` for a command.
    pub line: Option<u32>,
    /// The current lines.
    pub old: String,
    /// The replacement lines, or the command to run.
    pub new: String,
    /// The new value in milliseconds, if it is a duration. The fix's trade-off depends on it.
    pub value: Option<i64>,
}

/// A config format.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum Format {
    /// Terraform configuration.
    Terraform,
    /// A CloudFormation or SAM template.
    Cloudformation,
    /// The output of `aws sqs get-queue-attributes`.
    Attributes,
    /// Exported definitions, policies or queues of RabbitMQ.
    Rabbitmq,
    /// Settings of Celery.
    Celery,
    /// A connector of Kafka Connect.
    KafkaConnect,
    /// Settings of Spring for Apache Kafka.
    SpringKafka,
    /// Source code that uses BullMQ.
    Bullmq,
    /// Options of Sidekiq.
    Sidekiq,
}

/// The error for an input that could not be checked.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Refusal {
    /// The cause.
    pub code: RefusalCode,
    /// The line of the error, counted from 1.
    pub line: u32,
    /// That line, at most 80 characters of it.
    pub excerpt: String,
}

/// Why an input could not be checked.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum RefusalCode {
    /// The input is blank.
    Empty,
    /// The input exceeds its [`size_limit`](crate::size_limit), which is 1 MiB for most files.
    TooLong,
    /// The input is binary, or in an encoding that was not recognized.
    NotText,
    /// The input is nested too deeply: more than 64 levels, for a config file.
    TooDeep,
    /// A JSON syntax error, such as a trailing comma or a missing quote.
    BrokenJson,
    /// A YAML syntax error.
    BrokenYaml,
    /// YAML is indented with a tab.
    Tab,
    /// A Terraform syntax error.
    BrokenTerraform,
    /// A typographic quote, as inserted by word processors and chat apps, is used as a delimiter.
    CurlyQuote,
    /// The input is truncated.
    EndsTooEarly,
    /// The input defines no queue of a supported system.
    NotRecognized,
}
