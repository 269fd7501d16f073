//! The backward-compatible form of a read error.

use super::map_ids;
use crate::{ReadError, ReadErrorCode};
use serde::Serialize;
use std::fmt;

/// A read error: why no record could be parsed from an export.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Refusal {
    /// The cause.
    pub code: RefusalCode,
    /// The byte offset: in the input for an encoding error, otherwise in the decoded text.
    pub offset: u64,
}

/// The cause of a read error.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum RefusalCode {
    /// The input is empty.
    Empty,
    /// The input contains only whitespace.
    Blank,
    /// The input has invalid UTF-8 at the offset.
    NotUtf8,
    /// The input was detected as UTF-16, but is invalid at the offset.
    NotUtf16,
    /// The input is an image.
    Picture,
    /// The input is a compressed archive.
    Archive,
    /// The export contains no messages.
    NoRecords,
    /// The input is neither JSON nor a supported text format.
    NotJson,
    /// The JSON has a syntax error at the offset, such as a trailing comma, `NaN` or a missing quote.
    BrokenJson,
    /// The system could not be detected.
    NotRecognized,
    /// The input is truncated.
    EndsTooEarly,
    /// The input is a message body without the broker's metadata.
    BodyAlone,
    /// The input is in a recognized but unsupported format, usually from a tool that can also print JSON.
    #[serde(untagged)]
    Look(Look),
    /// The input is unsupported output of a Kafka tool. The record must be exported as JSON.
    #[serde(untagged)]
    Kafka(KafkaText),
}

/// A text format that is recognized but not supported. Each has its own way to export JSON instead.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Look {
    /// SQS output of the AWS CLI or an SDK: YAML, text, a table or a printed object.
    SqsText,
    /// Pub/Sub output of the Google Cloud CLI: YAML or a table.
    GcloudText,
    /// Table, list or line output of `rabbitmqadmin`.
    RabbitmqadminText,
    /// Laravel's table of failed jobs, which has no payload.
    LaravelTable,
    /// Symfony's list of failed messages, which has no body.
    SymfonyTable,
    /// Database rows as psql or MySQL prints them.
    DatabaseTable,
    /// A value as Python prints it.
    PythonValue,
    /// A Sidekiq dead set entry as Ruby prints it.
    SidekiqEntry,
    /// A value as Ruby prints it.
    RubyValue,
    /// A value as JavaScript's console prints it.
    JavascriptValue,
    /// A value as Elixir prints it.
    ElixirValue,
    /// Text output of the NATS CLI.
    NatsText,
    /// A value as PHP prints it.
    PhpValue,
    /// A log line.
    LogLine,
    /// JSON whose start is missing.
    StartsTooLate,
    /// A text table.
    Table,
    /// YAML.
    Yaml,
    /// CSV or TSV.
    Csv,
}

/// An unsupported kind of output from a Kafka tool.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum KafkaText {
    /// Console consumer output whose fields are ambiguous, such as with a separator other than a tab.
    KafkaFieldsNotApart,
    /// Labeled fields, from a custom kcat format string or kaf's human-readable output.
    KafkaFieldsLabelled,
    /// A record that an application printed to its log.
    KafkaRecordInALog,
    /// Bodies without metadata, which is the console consumer's default output.
    KafkaValuesOnly,
}

map_ids! {
    Look <=> ReadErrorCode:
    SqsText = SQS_TEXT,
    GcloudText = GCLOUD_TEXT,
    RabbitmqadminText = RABBITMQADMIN_TEXT,
    LaravelTable = LARAVEL_TABLE,
    SymfonyTable = SYMFONY_TABLE,
    DatabaseTable = DATABASE_TABLE,
    PythonValue = PYTHON_VALUE,
    SidekiqEntry = SIDEKIQ_ENTRY,
    RubyValue = RUBY_VALUE,
    JavascriptValue = JAVASCRIPT_VALUE,
    ElixirValue = ELIXIR_VALUE,
    NatsText = NATS_TEXT,
    PhpValue = PHP_VALUE,
    LogLine = LOG_LINE,
    StartsTooLate = STARTS_TOO_LATE,
    Table = TABLE,
    Yaml = YAML,
    Csv = CSV,
}

map_ids! {
    KafkaText <=> ReadErrorCode:
    KafkaFieldsNotApart = KAFKA_FIELDS_NOT_APART,
    KafkaFieldsLabelled = KAFKA_FIELDS_LABELLED,
    KafkaRecordInALog = KAFKA_RECORD_IN_A_LOG,
    KafkaValuesOnly = KAFKA_VALUES_ONLY,
}

impl From<ReadError> for Refusal {
    /// A code that [`RefusalCode`] lacks becomes [`RefusalCode::NotRecognized`].
    fn from(error: ReadError) -> Self {
        let code = match error.code {
            ReadErrorCode::EMPTY => RefusalCode::Empty,
            ReadErrorCode::BLANK => RefusalCode::Blank,
            ReadErrorCode::NOT_UTF8 => RefusalCode::NotUtf8,
            ReadErrorCode::NOT_UTF16 => RefusalCode::NotUtf16,
            ReadErrorCode::PICTURE => RefusalCode::Picture,
            ReadErrorCode::ARCHIVE => RefusalCode::Archive,
            ReadErrorCode::NO_RECORDS => RefusalCode::NoRecords,
            ReadErrorCode::NOT_JSON => RefusalCode::NotJson,
            ReadErrorCode::BROKEN_JSON => RefusalCode::BrokenJson,
            ReadErrorCode::ENDS_TOO_EARLY => RefusalCode::EndsTooEarly,
            ReadErrorCode::BODY_ALONE => RefusalCode::BodyAlone,
            other => Look::released(other)
                .map(RefusalCode::Look)
                .or_else(|| KafkaText::released(other).map(RefusalCode::Kafka))
                .unwrap_or(RefusalCode::NotRecognized),
        };
        Refusal { code, offset: error.offset }
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.code.serialize(&mut *formatter)?;
        write!(formatter, " at byte {}", self.offset)
    }
}

impl std::error::Error for Refusal {}
