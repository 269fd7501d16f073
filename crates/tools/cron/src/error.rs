//! Why an analysis failed.

use crate::refusal::Refusal;
use serde::Serialize;
use std::fmt;

/// An unusable input or option. The `report` crate has a sentence for each code.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CronError"))]
pub struct Error {
    #[serde(rename = "code")]
    refusal: Refusal,
    file: Option<String>,
    line: Option<u32>,
    /// The option value that was rejected. For an error in a job's settings, the value of their `job` field.
    value: Option<String>,
}

impl Error {
    pub(crate) fn new(refusal: Refusal) -> Self {
        Error { refusal, file: None, line: None, value: None }
    }

    pub(crate) fn at(self, file: &str, line: Option<u32>) -> Self {
        Error { file: (!file.is_empty()).then(|| file.to_owned()), line, ..self }
    }

    pub(crate) fn with_value(self, value: &str) -> Self {
        Error { value: Some(value.to_owned()), ..self }
    }

    /// What is wrong.
    pub fn refusal(&self) -> Refusal {
        self.refusal
    }

    /// The stable code of [`Error::refusal`].
    pub fn code(&self) -> &'static str {
        self.refusal.code()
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
        Error::new(refusal)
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
        write!(formatter, "{}", self.refusal)?;
        self.value.iter().try_for_each(|value| write!(formatter, ": {value:?}"))
    }
}

impl std::error::Error for Error {}
