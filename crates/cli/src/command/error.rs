//! An error with a stable code, a translated message and an optional source location.

use super::Context;
use report::{Excerpt, printable};
use scanner::Input;
use std::fmt::Display;
use std::io::{self, ErrorKind};

/// The code of the error with which a command stops after Ctrl+C.
pub(super) const INTERRUPTED: &str = "interrupted";

/// Printed as `dlq-lab: CODE: MESSAGE`.
#[derive(Debug)]
pub(super) struct Error {
    code: &'static str,
    /// The key of the message, below `errors`.
    key: &'static str,
    values: Vec<(&'static str, String)>,
    suggestion: Option<String>,
    excerpt: Option<Box<Excerpt>>,
}

impl Error {
    /// An error whose message is `errors.CODE`, with `value` for `{value}`.
    pub(super) fn new(code: &'static str, value: impl Display) -> Self {
        Error { code, key: code, values: Vec::new(), suggestion: None, excerpt: None }.with("value", value)
    }

    /// A failed operation on a file. Common causes read the same on every host.
    pub(super) fn io(code: &'static str, path: &str, cause: &io::Error) -> Self {
        Error::new(code, path).with("cause", cause).explained_by(match cause.kind() {
            ErrorKind::NotFound | ErrorKind::NotADirectory => "io.not_found",
            ErrorKind::PermissionDenied => "io.permission_denied",
            ErrorKind::IsADirectory => "io.is_a_directory",
            ErrorKind::StorageFull => "io.storage_full",
            ErrorKind::Unsupported => "io.unsupported",
            _ => code,
        })
    }

    /// Fills in another placeholder.
    pub(super) fn with(mut self, name: &'static str, value: impl Display) -> Self {
        self.values.push((name, printable(&value.to_string()).into_owned()));
        self
    }

    /// Uses the message `errors.KEY`, for a code that has several causes.
    pub(super) fn explained_by(self, key: &'static str) -> Self {
        Error { key, ..self }
    }

    /// Adds "Did you mean …?".
    pub(super) fn suggest(self, suggestion: Option<String>) -> Self {
        Error { suggestion, ..self }
    }

    /// Names the file and shows the line, if known. Lines and columns count from 1; columns are in characters.
    pub(super) fn at(self, input: Input<'_>, line: Option<u32>, column: Option<u32>) -> Self {
        Error { excerpt: Some(Box::new(Excerpt::new(input, line, column))), ..self }
    }

    pub(super) fn code(&self) -> &'static str {
        self.code
    }

    pub(super) fn message(&self, context: &Context<'_>) -> String {
        let values: Vec<_> = self.values.iter().map(|(name, value)| (*name, value as &dyn Display)).collect();
        context.message(&format!("errors.{}", self.key), &values)
    }

    pub(super) fn render(&self, context: &Context<'_>, color: bool) -> String {
        let message = self.message(context);
        let mut lines = vec![format!("dlq-lab: {}: {message}", self.code)];
        lines.extend(self.excerpt.iter().map(|it| it.render(context.options, color)));
        lines.extend(self.suggestion.iter().map(|it| context.message("suggestion", &[("value", it)])));
        lines.join("\n") + "\n"
    }
}
