//! The released form of a read error.

use super::map_ids;
use crate::{ReadError, ReadErrorCode};
use serde::Serialize;
use std::fmt;

/// Why a paste is not read.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Refusal {
    /// Why.
    pub code: RefusalCode,
    /// Where, in bytes from the start of the paste as it was given.
    pub offset: u64,
}

/// Why a paste is not read.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum RefusalCode {
    /// There is nothing in it.
    Empty,
    /// It holds white space only.
    Blank,
    /// It is not UTF-8 from here on.
    NotUtf8,
    /// Its mark says UTF-16, and it is not that from here on.
    NotUtf16,
    /// It is a picture.
    Picture,
    /// It is a compressed archive.
    Archive,
    /// It is an answer with no messages in it.
    NoRecords,
    /// It is neither JSON nor a known text.
    NotJson,
    /// It is JSON with a mistake at the offset: a comma too many, `NaN`, a quote that is missing.
    BrokenJson,
    /// It is of no system that is known here.
    NotRecognized,
    /// Its end is missing.
    EndsTooEarly,
    /// It is what a program sent, without the facts that its queue keeps around it.
    BodyAlone,
    /// It is the text of a known tool or language, which can print JSON as well.
    #[serde(untagged)]
    Look(Look),
    /// It is a text of one of Kafka's tools, which can print the record as JSON.
    #[serde(untagged)]
    Kafka(KafkaText),
}

/// Which tool or language printed a text; each has its own way to print JSON.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Look {
    /// The AWS command line or kit: YAML, text, a table, or a printed object of SQS.
    SqsText,
    /// The Google Cloud command line: YAML or a table of Pub/Sub.
    GcloudText,
    /// A table, list or lines of `rabbitmqadmin`.
    RabbitmqadminText,
    /// Laravel's table of failed jobs, which has no payload.
    LaravelTable,
    /// Symfony's list of failed messages, which has no body.
    SymfonyTable,
    /// Rows of a database as psql or MySQL shows them.
    DatabaseTable,
    /// A value as Python prints it.
    PythonValue,
    /// An entry of Sidekiq as Ruby shows it.
    SidekiqEntry,
    /// A value as Ruby shows it.
    RubyValue,
    /// A value as JavaScript's console prints it.
    JavascriptValue,
    /// A value as Elixir prints it.
    ElixirValue,
    /// The lines of the NATS command line around a message.
    NatsText,
    /// A value as PHP prints it.
    PhpValue,
    /// A line of a log.
    LogLine,
    /// JSON that begins in the middle.
    StartsTooLate,
    /// A table that people read.
    Table,
    /// YAML.
    Yaml,
    /// Values between tabs or commas.
    Csv,
}

/// Which text of Kafka's tools a paste is.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum KafkaText {
    /// The console consumer's lines, with another separator than the tab.
    KafkaFieldsNotApart,
    /// Fields with labels that a person wrote for kcat, or that kaf prints for the eye.
    KafkaFieldsLabelled,
    /// A record as a program prints it into a log.
    KafkaRecordInALog,
    /// Bodies alone, as the console consumer prints them when nothing else is asked for.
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
    /// A code added later becomes [`RefusalCode::NotRecognized`].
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
