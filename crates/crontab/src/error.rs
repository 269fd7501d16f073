//! Why an analysis failed.

use crate::fault::Refusal;
use serde::Serialize;
use std::fmt;

/// An unusable input or option. The `report` crate has a sentence for each code.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CronError"))]
pub struct Error {
    code: &'static str,
    file: Option<String>,
    line: Option<u32>,
    /// The option value that was rejected. For an error in a job's settings, the value of their `job` field.
    value: Option<String>,
}

impl Error {
    /// Every code.
    pub const CODES: &[&str] = &[
        "ambiguous_job",
        "bad_zone",
        "day_out_of_range",
        "demand_out_of_range",
        "empty",
        "invalid_date",
        "invalid_day",
        "no_order",
        "no_such_entry",
        "order_out_of_reach",
        "terms_out_of_range",
        "too_long",
        "too_many_lines",
        "unknown_system",
        "unknown_zone",
    ];

    pub(crate) fn new(code: &'static str) -> Self {
        debug_assert!(Error::CODES.contains(&code), "{code} is not listed");
        Error { code, file: None, line: None, value: None }
    }

    pub(crate) fn at(self, file: &str, line: Option<u32>) -> Self {
        Error { file: (!file.is_empty()).then(|| file.to_owned()), line, ..self }
    }

    pub(crate) fn with_value(self, value: &str) -> Self {
        Error { value: Some(value.to_owned()), ..self }
    }

    /// The stable code.
    pub fn code(&self) -> &'static str {
        self.code
    }

    /// The name of the input that caused the error.
    pub fn file(&self) -> Option<&str> {
        self.file.as_deref()
    }

    /// The line that caused the error, from 1.
    pub fn line(&self) -> Option<u32> {
        self.line
    }

    /// The option value that was rejected.
    pub fn value(&self) -> Option<&str> {
        self.value.as_deref()
    }
}

impl From<Refusal> for Error {
    fn from(refusal: Refusal) -> Self {
        Error::new(refusal.code())
    }
}

impl fmt::Display for Error {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(file) = &self.file {
            write!(formatter, "{}: ", file.escape_debug())?;
        }
        if let Some(line) = self.line {
            write!(formatter, "line {line}: ")?;
        }
        formatter.write_str(&self.code.replace('_', " "))?;
        self.value.iter().try_for_each(|value| write!(formatter, ": {value:?}"))
    }
}

impl std::error::Error for Error {}
