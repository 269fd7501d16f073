//! Why an analysis could not run.

use crate::ReadError;
use std::fmt;

/// An invalid export, terms file, ledger or option. `report::triage::error` translates it and adds the next step.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Error {
    kind: ErrorKind,
    detail: String,
    location: Location,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum ErrorKind {
    Export(ReadError),
    Terms,
    TermsVersion,
    Rule,
    Effect,
    BlanketEffect,
    UnknownColumn,
    UnknownField,
    JoinFormat,
    JoinHeader,
    JoinRow,
    JoinColumns,
    StrayQuote,
    SecondHeader,
    NotUtf8,
    MangledId,
    ContradictingRow,
    IdCase,
    IdColumn,
    JoinName,
    LedgerVersion,
    LedgerEvent,
    Ledger,
    UnknownTerm,
    UnknownSystem,
    UnknownMessage,
    Boolean,
    Number,
    Duration,
    Timestamp,
    Encoding,
    MissingAuthor,
}

/// A file name and line number. The default is for a value that did not come from a file.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Location {
    file: Option<String>,
    line: Option<u32>,
}

impl Location {
    pub(crate) fn new(file: &str, line: Option<u32>) -> Self {
        Location { file: Some(file.to_owned()), line }
    }
}

impl Error {
    pub(crate) fn new(kind: ErrorKind, detail: impl Into<String>) -> Self {
        Error { kind, detail: detail.into(), location: Location::default() }
    }

    /// An error that already names its file keeps that location.
    pub(crate) fn at(self, location: Location) -> Self {
        if self.location.file.is_some() { self } else { Error { location, ..self } }
    }

    /// A stable code, such as `not_a_duration`.
    pub fn code(&self) -> &'static str {
        self.describe().0
    }

    /// The offending value, or the parser's message. It may contain the user's text.
    pub fn detail(&self) -> &str {
        &self.detail
    }

    /// The name of the input that has the error.
    pub fn file(&self) -> Option<&str> {
        self.location.file.as_deref()
    }

    /// The line of the error, from 1.
    pub fn line(&self) -> Option<u32> {
        self.location.line
    }

    /// Why an export has no readable message, if the code is `refused`.
    pub fn refusal(&self) -> Option<ReadError> {
        match self.kind {
            ErrorKind::Export(refusal) => Some(refusal),
            _ => None,
        }
    }

    fn describe(&self) -> (&'static str, &'static str) {
        match self.kind {
            ErrorKind::Export(_) => ("refused", "no readable message"),
            ErrorKind::Terms => ("bad_terms", "invalid terms"),
            ErrorKind::TermsVersion => ("terms_version", "unsupported terms file version"),
            ErrorKind::Rule => ("bad_rule", "invalid rule"),
            ErrorKind::Effect => ("not_an_effect", "expected none, happened or unknown"),
            ErrorKind::BlanketEffect => {
                ("blanket_effect", "blanket statement beside other effect statements")
            }
            ErrorKind::UnknownColumn => ("no_such_column", "unknown column"),
            ErrorKind::UnknownField => ("no_such_field", "no message has this field"),
            ErrorKind::JoinFormat => ("join_not_csv", "expected CSV in UTF-8"),
            ErrorKind::JoinHeader => ("bad_join_header", "missing or invalid header row"),
            ErrorKind::JoinRow => ("bad_join_row", "unreadable evidence line"),
            ErrorKind::JoinColumns => ("too_many_columns", "evidence file with more columns than the limit"),
            ErrorKind::StrayQuote => ("stray_quote", "a quote hides the rows after this evidence line"),
            ErrorKind::SecondHeader => ("second_header", "another header on this evidence line"),
            ErrorKind::NotUtf8 => ("not_utf8", "text in another encoding than UTF-8 on this line"),
            ErrorKind::ContradictingRow => {
                ("contradicting_row", "evidence line that contradicts a message's own row")
            }
            ErrorKind::MangledId => ("mangled_id", "ID changed by a spreadsheet"),
            ErrorKind::IdCase => ("id_case_differs", "ID matches a message only if case is ignored"),
            ErrorKind::IdColumn => ("bad_id_column", "not a column of an evidence file"),
            ErrorKind::JoinName => ("bad_join_name", "reserved or repeated evidence file name"),
            ErrorKind::LedgerVersion => ("ledger_version", "unsupported ledger version"),
            ErrorKind::LedgerEvent => ("bad_ledger_event", "unreadable ledger event"),
            ErrorKind::Ledger => ("bad_ledger", "unreadable ledger line"),
            ErrorKind::UnknownTerm => ("no_such_option", "unknown term"),
            ErrorKind::UnknownSystem => ("no_such_system", "unknown system"),
            ErrorKind::UnknownMessage => ("no_such_letter", "no message with this number"),
            ErrorKind::Boolean => ("not_yes_or_no", "expected yes or no"),
            ErrorKind::Number => ("not_a_number", "invalid number"),
            ErrorKind::Duration => ("not_a_duration", "invalid duration"),
            ErrorKind::Timestamp => ("not_a_moment", "invalid timestamp"),
            ErrorKind::Encoding => ("not_an_encoding", "expected text or base64"),
            ErrorKind::MissingAuthor => ("needs_who", "statement without `who` and `source`"),
        }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.file().filter(|file| !file.is_empty()), self.line()) {
            (Some(file), Some(line)) => write!(formatter, "{file}:{line}: ")?,
            (Some(file), None) => write!(formatter, "{file}: ")?,
            (None, Some(line)) => write!(formatter, "line {line}: ")?,
            (None, None) => {}
        }
        formatter.write_str(self.describe().1)?;
        if !self.detail.is_empty() {
            write!(formatter, ": {}", self.detail.escape_debug())?;
        }
        Ok(())
    }
}

impl std::error::Error for Error {
    fn source(&self) -> Option<&(dyn std::error::Error + 'static)> {
        match &self.kind {
            ErrorKind::Export(refusal) => Some(refusal),
            _ => None,
        }
    }
}
