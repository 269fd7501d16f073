//! Why no message could be read from an export.

use crate::read::families::kafka;
use crate::read::id::open_ids;
use crate::read::source::Source;
use crate::read::{inside, look, paste};
use crate::{Broken, Flaw, System};
use serde::Serialize;
use std::fmt;

/// An export without a readable message.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct ReadError {
    /// The cause.
    pub code: ReadErrorCode,
    /// The byte offset: in the input for an encoding error, otherwise in the decoded text.
    pub offset: u64,
    /// The line, from 1.
    pub line: u32,
}

open_ids! {
    /// The cause of a [`ReadError`]. The `report` crate has a sentence and a next step for each.
    ReadErrorCode {
        EMPTY = "empty",
        BLANK = "blank",
        NOT_UTF8 = "not_utf8",
        NOT_UTF16 = "not_utf16",
        PICTURE = "picture",
        ARCHIVE = "archive",
        NO_RECORDS = "no_records",
        NOT_JSON = "not_json",
        BROKEN_JSON = "broken_json",
        NOT_RECOGNIZED = "not_recognized",
        SYSTEM_MISMATCH = "system_mismatch",
        ENDS_TOO_EARLY = "ends_too_early",
        BODY_ALONE = "body_alone",
        SQS_TEXT = "sqs_text",
        GCLOUD_TEXT = "gcloud_text",
        RABBITMQADMIN_TEXT = "rabbitmqadmin_text",
        LARAVEL_TABLE = "laravel_table",
        SYMFONY_TABLE = "symfony_table",
        DATABASE_TABLE = "database_table",
        PYTHON_VALUE = "python_value",
        SIDEKIQ_ENTRY = "sidekiq_entry",
        RUBY_VALUE = "ruby_value",
        JAVASCRIPT_VALUE = "javascript_value",
        ELIXIR_VALUE = "elixir_value",
        NATS_TEXT = "nats_text",
        PHP_VALUE = "php_value",
        LOG_LINE = "log_line",
        STARTS_TOO_LATE = "starts_too_late",
        TABLE = "table",
        YAML = "yaml",
        CSV = "csv",
        KAFKA_FIELDS_NOT_APART = "kafka_fields_not_apart",
        KAFKA_FIELDS_LABELLED = "kafka_fields_labelled",
        KAFKA_RECORD_IN_A_LOG = "kafka_record_in_a_log",
        KAFKA_VALUES_ONLY = "kafka_values_only",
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
            (Some(offset), _) => Self::encoding(ReadErrorCode::NOT_UTF8, &source.text, offset),
            (None, Some(broken)) => Self::of_record(source, broken),
            // Comments alone do not show that the queue is empty.
            (None, None) if source.content().1.trim().is_empty() => {
                return Self::new(ReadErrorCode::NOT_JSON);
            }
            (None, None) => return Self::new(ReadErrorCode::NO_RECORDS),
        };
        // The selected system only refines a generic cause.
        let system = match error.code {
            ReadErrorCode::ENDS_TOO_EARLY | ReadErrorCode::BROKEN_JSON => return error,
            ReadErrorCode::NOT_UTF8
            | ReadErrorCode::NOT_JSON
            | ReadErrorCode::NOT_RECOGNIZED
            | ReadErrorCode::BODY_ALONE => system,
            _ => None,
        };
        let code = match kafka::unsupported_output(source.content().1, system).unwrap_or(error.code) {
            ReadErrorCode::NOT_RECOGNIZED if system.is_some() => ReadErrorCode::SYSTEM_MISMATCH,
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
            return Self::at(ReadErrorCode::BROKEN_JSON, text, text.len() - rest.len() + mistake);
        }
        let code = match flaw {
            Flaw::EndsTooEarly => ReadErrorCode::ENDS_TOO_EARLY,
            Flaw::NotJson | Flaw::NotAnObject => look::detect(content).unwrap_or(ReadErrorCode::NOT_JSON),
            Flaw::NotRecognized if inside::is_body(rest) => ReadErrorCode::BODY_ALONE,
            Flaw::NotRecognized | Flaw::NotOfTheWantedFormat => {
                look::value(content).unwrap_or(ReadErrorCode::NOT_RECOGNIZED)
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
