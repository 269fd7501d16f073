//! Why no message could be read from an export.

use crate::read::families::kafka;
use crate::read::source::Source;
use crate::read::{inside, look, paste};
use crate::string_enum::string_enum;
use crate::{Broken, Flaw, System};
use serde::Serialize;
use std::fmt;

/// An export without a readable message.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct ReadError {
    /// The cause.
    pub code: ReadErrorCode,
    /// The byte offset: in the input for an encoding error, otherwise in the decoded text.
    pub offset: u64,
    /// The line, from 1.
    pub line: u32,
}

string_enum! {
    /// The cause of a [`ReadError`]. The `report` crate has a sentence and a next step for each.
    ReadErrorCode::as_str {
        /// The input is empty.
        Empty = "empty",
        /// The input contains only whitespace.
        Blank = "blank",
        /// The input has invalid UTF-8 at the offset.
        NotUtf8 = "not_utf8",
        /// The input is UTF-16, but has no byte order mark or is invalid at the offset.
        NotUtf16 = "not_utf16",
        /// The input is an image.
        Picture = "picture",
        /// The input is a compressed archive.
        Archive = "archive",
        /// The export contains no messages.
        NoRecords = "no_records",
        /// The input is neither JSON nor a supported text format.
        NotJson = "not_json",
        /// The JSON has a syntax error at the offset, such as a trailing comma, `NaN` or a missing quote.
        BrokenJson = "broken_json",
        /// The system could not be detected.
        NotRecognized = "not_recognized",
        /// The input is not an export of the system that the user selected.
        SystemMismatch = "system_mismatch",
        /// The input is truncated.
        EndsTooEarly = "ends_too_early",
        /// The input is a message body without the broker's metadata.
        BodyAlone = "body_alone",
        /// SQS output of the AWS CLI or an SDK: YAML, text, a table or a printed object.
        SqsText = "sqs_text",
        /// Pub/Sub output of the Google Cloud CLI: YAML or a table.
        GcloudText = "gcloud_text",
        /// Table, list or line output of `rabbitmqadmin`.
        RabbitmqadminText = "rabbitmqadmin_text",
        /// Laravel's table of failed jobs, which has no payload.
        LaravelTable = "laravel_table",
        /// Symfony's list of failed messages, which has no body.
        SymfonyTable = "symfony_table",
        /// Database rows as psql or MySQL prints them.
        DatabaseTable = "database_table",
        /// A value as Python prints it.
        PythonValue = "python_value",
        /// A Sidekiq dead set entry as Ruby prints it.
        SidekiqEntry = "sidekiq_entry",
        /// A value as Ruby prints it.
        RubyValue = "ruby_value",
        /// A value as JavaScript's console prints it.
        JavascriptValue = "javascript_value",
        /// A value as Elixir prints it.
        ElixirValue = "elixir_value",
        /// Text output of the NATS CLI.
        NatsText = "nats_text",
        /// A value as PHP prints it.
        PhpValue = "php_value",
        /// A log line.
        LogLine = "log_line",
        /// JSON whose start is missing.
        StartsTooLate = "starts_too_late",
        /// A text table.
        Table = "table",
        /// YAML.
        Yaml = "yaml",
        /// CSV or TSV.
        Csv = "csv",
        /// Console consumer output whose fields are ambiguous, such as with a separator other than a tab.
        KafkaFieldsNotApart = "kafka_fields_not_apart",
        /// Labeled fields, from a custom kcat format string or kaf's human-readable output.
        KafkaFieldsLabelled = "kafka_fields_labelled",
        /// A record that an application printed to its log.
        KafkaRecordInALog = "kafka_record_in_a_log",
        /// Bodies without metadata, which is the console consumer's default output.
        KafkaValuesOnly = "kafka_values_only",
    }
}

impl ReadError {
    /// An error about the input as a whole.
    pub(crate) fn new(code: ReadErrorCode) -> Self {
        ReadError { code, offset: 0, line: 1 }
    }

    fn at(code: ReadErrorCode, text: &str, offset: usize) -> Self {
        let line = text[..text.floor_char_boundary(offset)].split('\n').count();
        ReadError { code, offset: offset as u64, line: u32::try_from(line).unwrap_or(u32::MAX) }
    }

    /// An error for an invalid byte sequence at `offset` of the input. In the decoded `text`, that sequence is U+FFFD.
    pub(crate) fn encoding(code: ReadErrorCode, text: &str, offset: usize) -> Self {
        let replaced = text.find(char::REPLACEMENT_CHARACTER).unwrap_or(0);
        ReadError { offset: offset as u64, ..Self::at(code, text, replaced) }
    }

    /// Finds the most specific cause, given the unreadable record that best represents the export.
    pub(crate) fn diagnose(source: &Source<'_>, broken: Option<Broken>, system: Option<System>) -> Self {
        let error = match (source.invalid_at, broken) {
            (Some(offset), _) => Self::encoding(ReadErrorCode::NotUtf8, &source.text, offset),
            (None, Some(broken)) => Self::of_record(source, broken),
            // Comments alone do not show that the queue is empty.
            (None, None) if source.content().1.trim().is_empty() => {
                return Self::new(ReadErrorCode::NotJson);
            }
            (None, None) => return Self::new(ReadErrorCode::NoRecords),
        };
        // The selected system only refines a generic cause.
        let system = match error.code {
            ReadErrorCode::EndsTooEarly | ReadErrorCode::BrokenJson => return error,
            ReadErrorCode::NotUtf8
            | ReadErrorCode::NotJson
            | ReadErrorCode::NotRecognized
            | ReadErrorCode::BodyAlone => system,
            _ => None,
        };
        let code = match kafka::unsupported_output(source.content().1, system).unwrap_or(error.code) {
            ReadErrorCode::NotRecognized if system.is_some() => ReadErrorCode::SystemMismatch,
            code => code,
        };
        ReadError { code, ..error }
    }

    fn of_record(source: &Source<'_>, Broken { place, flaw }: Broken) -> Self {
        let (text, (_, content)) = (&*source.text, source.content());
        let rest = place.range().and_then(|range| text.get(range.start..)).unwrap_or(text);
        // Checked first, because the field names in malformed JSON also occur in tools' text output.
        if flaw == Flaw::NotJson
            && look::value(rest).is_none()
            && let Some(mistake) = paste::mistake(rest)
        {
            return Self::at(ReadErrorCode::BrokenJson, text, text.len() - rest.len() + mistake);
        }
        let code = match flaw {
            Flaw::EndsTooEarly => ReadErrorCode::EndsTooEarly,
            Flaw::NotJson | Flaw::NotAnObject => look::detect(content).unwrap_or(ReadErrorCode::NotJson),
            Flaw::NotRecognized if inside::is_body(rest) => ReadErrorCode::BodyAlone,
            Flaw::NotRecognized | Flaw::NotOfTheWantedFormat => {
                look::value(content).unwrap_or(ReadErrorCode::NotRecognized)
            }
        };
        ReadError { code, offset: place.offset, line: place.line }
    }
}

impl fmt::Display for ReadError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "cannot read the export: {} at line {}", self.code, self.line)
    }
}

impl std::error::Error for ReadError {}
