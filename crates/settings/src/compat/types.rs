//! The released result types of [`judge`](super::judge). They are frozen.

use super::{Code, Kind};
use crate::{Answer, Harm, Margins, Step};
use serde::{Deserialize, Serialize};

/// What a text of settings comes to.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Report {
    /// What the text is.
    pub format: Format,
    /// Each queue with its reader, the worst first.
    pub hearings: Vec<Hearing>,
}

/// A queue with its reader, and every way in which their settings do harm.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Hearing {
    /// The queue, policy or connector, as the file names it.
    pub queue: String,
    /// Where its dead letters go.
    pub dlq: Option<String>,
    /// What connects the queue with its reader.
    pub reader: Option<String>,
    /// What was read.
    pub settings: Vec<Setting>,
    /// The worst first.
    pub findings: Vec<Finding>,
    /// The one that decides most first.
    pub questions: Vec<Question>,
    /// From which numbers on harm is done.
    pub margins: Margins,
    /// The lines that change with the numbers that are tried.
    pub changes: Vec<Mend>,
    /// A link to the settings alone, without a name; none where they are not all known.
    pub link: Option<String>,
}

/// A setting as it was read.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Setting {
    /// What it sets.
    pub name: Name,
    /// Its value: durations in milliseconds, yes and no as 1 and 0.
    pub value: Option<i64>,
    /// Where it comes from.
    pub source: Source,
}

/// Where a value comes from.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Source {
    /// From this line, counted from 1.
    Line(u32),
    /// The file does not say it, and this is what the system does then.
    Default,
    /// It stands elsewhere, under this name.
    Elsewhere(String),
    /// It is not set.
    Nowhere,
}

/// What a setting sets.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Name {
    /// How long a received message is hidden.
    Lease,
    /// How long the reader may run.
    Timeout,
    /// Messages that are received together, at most.
    Batch,
    /// How long is waited for a full batch.
    Window,
    /// Whether the reader tells which messages failed.
    Partial,
    /// Deliveries before a message is dead.
    Tries,
    /// How long the queue keeps a message.
    Retention,
    /// How long the DLQ keeps a letter.
    DlqRetention,
    /// How long a message waits before it can be received.
    Delay,
    /// Whether the queue keeps an order.
    Fifo,
    /// Slots that are kept for the function.
    Reserved,
    /// Slots that one queue may take.
    MaxConcurrency,
    /// Readers of the same queue.
    Readers,
    /// The version of the broker, without its dots.
    Version,
    /// Whether a task is acknowledged after it ran.
    AcksLate,
    /// Whether a task whose worker was killed comes again.
    RejectsLost,
    /// Whether a connector goes on after an error.
    Tolerance,
    /// Records of one poll, at most.
    PollRecords,
    /// Whether failed jobs are removed.
    RemovesFailed,
}

/// A way in which the settings do harm.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Finding {
    /// Which.
    pub code: Code,
    /// What it costs.
    pub harm: Harm,
    /// It happens when something lasts longer than this, in milliseconds.
    pub after: Option<i64>,
    /// It happens after so many deliveries.
    pub tries: Option<i64>,
    /// What is left of a letter's time, in milliseconds.
    pub kept: Option<i64>,
    /// Why the system refuses the settings.
    pub refused: Option<Refused>,
    /// The shortest run to it.
    pub run: Vec<Step>,
    /// The changed line.
    pub mend: Option<Mend>,
    /// The setting on which it depends, where that can be tried with other numbers.
    pub turn: Option<Turn>,
}

/// A setting that can be tried with other numbers: an answer with its id is the number.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Turn {
    /// By which [`Answers::give`](crate::Answers::give) takes the number.
    pub id: String,
    /// The setting.
    pub name: Name,
    /// Its present number: seconds, or a count.
    pub value: i64,
    /// The largest number that the system takes.
    pub most: i64,
}

/// Why settings are refused.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Refused {
    /// The function may run longer than the message is hidden.
    TimeoutOverLease,
    /// A maximum concurrency is from 2 to 1,000.
    Concurrency,
    /// More than 10 messages need a window of at least a second.
    BatchWithoutWindow,
    /// A batch is larger than the kind of queue allows.
    BatchTooLarge,
    /// A FIFO queue has no window.
    WindowOnFifo,
    /// The DLQ of a FIFO queue is FIFO, that of a standard queue standard.
    DlqOfOtherType,
    /// A value is out of its range.
    OutOfRange,
    /// The DLQ does not allow this queue.
    NotAllowed,
}

/// What would decide, and is not in the file.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Question {
    /// What is asked; a value that stands elsewhere is `value:NAME`.
    pub id: String,
    /// Whether yes and no answer it, or a number.
    pub kind: Kind,
    /// What the answer adds.
    pub adds: Vec<Addition>,
}

/// What an answer adds to the findings.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Addition {
    /// Which answer.
    pub answer: Answer,
    /// What it adds.
    pub codes: Vec<Code>,
    /// From which duration on, in milliseconds.
    pub from: Option<i64>,
}

/// What ends a finding: lines of the text, and the lines to have in their place.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Mend {
    /// The finding that it ends.
    pub finding: Code,
    /// The first line that changes, counted from 1; none of a command.
    pub line: Option<u32>,
    /// The lines as they stand.
    pub old: String,
    /// The lines to have instead, or the command to run.
    pub new: String,
    /// The new value where it is a duration, in milliseconds: what the mend costs depends on it.
    pub value: Option<i64>,
}

/// A format of settings.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum Format {
    /// Terraform's language.
    Terraform,
    /// A CloudFormation or SAM template.
    Cloudformation,
    /// The answer to `aws sqs get-queue-attributes`.
    Attributes,
    /// Exported definitions, policies or queues of RabbitMQ.
    Rabbitmq,
    /// Settings of Celery.
    Celery,
    /// A connector of Kafka Connect.
    KafkaConnect,
    /// Settings of Spring for Apache Kafka.
    SpringKafka,
    /// A program with BullMQ.
    Bullmq,
    /// Options of Sidekiq.
    Sidekiq,
}

/// Why a text is not read as settings.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Refusal {
    /// Why.
    pub code: RefusalCode,
    /// In which line, counted from 1.
    pub line: u32,
    /// That line, at most 80 characters of it.
    pub excerpt: String,
}

/// Why a text is not read as settings.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum RefusalCode {
    /// There is nothing in it.
    Empty,
    /// It is longer than a megabyte.
    TooLong,
    /// It is no text: a picture, an archive, or an encoding without a mark.
    NotText,
    /// It is nested deeper than 64 levels.
    TooDeep,
    /// JSON with a mistake here: a comma too many, a quote that is missing.
    BrokenJson,
    /// YAML with a mistake here.
    BrokenYaml,
    /// YAML may not be indented with tabs.
    Tab,
    /// Terraform with a mistake here.
    BrokenTerraform,
    /// A curly quote, as word processors and chats make them, where a straight one must stand.
    CurlyQuote,
    /// The text ends before what was begun is closed.
    EndsTooEarly,
    /// It is well formed, and no setting of a known system is in it.
    NotRecognized,
}
