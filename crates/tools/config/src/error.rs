//! Why an input could not be checked.

use crate::input::source::SourceFile;
use serde::{Serialize, Serializer};
use std::fmt;

/// An input that could not be checked.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
#[cfg_attr(feature = "types", ts(rename = "ConfigError"))]
pub struct Error {
    /// What is wrong.
    #[serde(rename = "code")]
    #[cfg_attr(feature = "types", ts(type = "string"))]
    pub kind: ErrorKind,
    /// The name of the input.
    pub file: String,
    /// The line, from 1.
    pub line: u32,
    /// The column in characters, from 1.
    pub column: u32,
    /// The rule ID, answer ID or included path that the error is about.
    pub subject: Option<String>,
    /// The first 1,000 characters of the line with the error. It is not serialized, because it may contain secrets.
    #[serde(skip)]
    pub source_line: String,
    /// Whether a discovered file declares a queue but is too large or unparsable, which fails a check. Always false for tests
    /// and examples.
    #[serde(skip)]
    pub hides_queue: bool,
    /// Whether the file could not be read, or appears to declare a queue in a form that is not read. Either makes a check
    /// incomplete. Always false for tests, and for examples that could be read.
    #[serde(skip)]
    pub is_unread: bool,
}

/// The cause of an [`Error`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum ErrorKind {
    /// The input is blank.
    Empty,
    /// The input exceeds its [`size_limit`](crate::size_limit).
    TooLarge,
    /// The input is binary.
    NotText,
    /// The input is UTF-16 without a byte order mark.
    Utf16WithoutBom,
    /// Nesting or alias expansion exceeds the limit.
    TooDeep,
    /// A JSON syntax error.
    InvalidJson,
    /// A YAML syntax error.
    InvalidYaml,
    /// YAML is indented with a tab.
    Tab,
    /// A Terraform syntax error.
    InvalidHcl,
    /// A typographic quote is used as a delimiter.
    CurlyQuote,
    /// The input is truncated.
    UnexpectedEnd,
    /// The input defines no queue of a supported system.
    NotRecognized,
    /// The input is AWS CDK code, whose synthesized templates can be checked.
    CdkSource,
    /// The input is a Helm, Jinja or ERB template that must be rendered first.
    UnrenderedTemplate,
    /// An option or an ignore comment names a rule that does not exist.
    UnknownRule,
    /// An answer's ID matches no question.
    UnknownAnswer,
    /// An answer names a value or queue that no input has.
    UnusedAnswer,
    /// A `dlq-lab:` comment is malformed.
    InvalidDirective,
    /// `serverless.yml` includes functions or resources from a file that could not be read.
    MissingInclude,
    /// A syntax error in Python, JavaScript, TypeScript, Ruby, Java or Kotlin.
    InvalidCode,
    /// Source code is nested more deeply than the parser's limit.
    CodeTooDeep,
    /// The input is code that declares RabbitMQ queues, which is not read. Check the broker's exported definitions instead.
    AmqpSource,
    /// A file in a directory declares a queue, in a form that no reader takes.
    UnreadQueue,
    /// A file or subdirectory in a directory could not be opened.
    CannotRead,
    /// A symbolic link leads out of the directory, and was not followed.
    Link,
    /// Modules, loops or references expand to more values than the limit.
    ExpansionLimit,
    /// Modules or base classes are nested more deeply than the limit.
    NestingLimit,
    /// A function, event or resource of `serverless.yml` is behind more nested variables than the limit.
    ReferenceLimit,
}

impl ErrorKind {
    /// Every kind.
    pub const ALL: &[Self] = &[
        Self::Empty,
        Self::TooLarge,
        Self::NotText,
        Self::Utf16WithoutBom,
        Self::TooDeep,
        Self::InvalidJson,
        Self::InvalidYaml,
        Self::Tab,
        Self::InvalidHcl,
        Self::CurlyQuote,
        Self::UnexpectedEnd,
        Self::NotRecognized,
        Self::CdkSource,
        Self::UnrenderedTemplate,
        Self::UnknownRule,
        Self::UnknownAnswer,
        Self::UnusedAnswer,
        Self::InvalidDirective,
        Self::MissingInclude,
        Self::InvalidCode,
        Self::CodeTooDeep,
        Self::AmqpSource,
        Self::UnreadQueue,
        Self::CannotRead,
        Self::Link,
        Self::ExpansionLimit,
        Self::NestingLimit,
        Self::ReferenceLimit,
    ];

    /// The stable code.
    pub fn code(self) -> &'static str {
        match self {
            Self::Empty => "empty",
            Self::TooLarge => "too_long",
            Self::NotText => "not_text",
            Self::Utf16WithoutBom => "utf16_without_bom",
            Self::TooDeep => "too_deep",
            Self::InvalidJson => "broken_json",
            Self::InvalidYaml => "broken_yaml",
            Self::Tab => "tab",
            Self::InvalidHcl => "broken_terraform",
            Self::CurlyQuote => "curly_quote",
            Self::UnexpectedEnd => "ends_too_early",
            Self::NotRecognized => "not_recognized",
            Self::CdkSource => "cdk_source",
            Self::UnrenderedTemplate => "unrendered_template",
            Self::UnknownRule => "unknown_rule",
            Self::UnknownAnswer => "unknown_answer",
            Self::UnusedAnswer => "unused_answer",
            Self::InvalidDirective => "invalid_directive",
            Self::MissingInclude => "missing_include",
            Self::InvalidCode => "invalid_code",
            Self::CodeTooDeep => "code_too_deep",
            Self::AmqpSource => "amqp_source",
            Self::UnreadQueue => "unread_queue",
            Self::CannotRead => "cannot_read",
            Self::Link => "symbolic_link",
            Self::ExpansionLimit => "expansion_limit",
            Self::NestingLimit => "nesting_limit",
            Self::ReferenceLimit => "reference_limit",
        }
    }

    /// Whether the error is at one position, rather than about the whole input.
    pub fn is_syntax(self) -> bool {
        matches!(
            self,
            Self::TooDeep
                | Self::InvalidJson
                | Self::InvalidYaml
                | Self::Tab
                | Self::InvalidHcl
                | Self::CurlyQuote
                | Self::UnexpectedEnd
                | Self::InvalidCode
                | Self::CodeTooDeep
        )
    }

    /// Whether a reader stopped at a limit, so that any queue may be missing. The whole check is then refused.
    pub(crate) fn is_limit(self) -> bool {
        matches!(self, Self::ExpansionLimit | Self::NestingLimit | Self::ReferenceLimit)
    }

    /// Whether the input is not queue config, so that skipping it cannot hide a finding.
    pub fn is_unrelated(self) -> bool {
        matches!(self, Self::Empty | Self::NotText | Self::NotRecognized)
    }
}

impl Serialize for ErrorKind {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.code())
    }
}

impl Error {
    pub(crate) fn new(kind: ErrorKind, file: &str) -> Self {
        Error {
            kind,
            file: file.to_owned(),
            line: 1,
            column: 1,
            subject: None,
            source_line: String::new(),
            hides_queue: false,
            is_unread: false,
        }
    }

    /// The warning for a path that the caller could not read, and that may therefore hide a queue.
    pub fn unread_path(kind: ErrorKind, path: &str, is_test: bool) -> Self {
        Error { is_unread: !is_test, ..Error::new(kind, path) }
    }

    pub(crate) fn about(self, subject: &str) -> Self {
        Error { subject: Some(subject.to_owned()), ..self }
    }

    /// The stable code, such as `broken_yaml`.
    pub fn code(&self) -> &'static str {
        self.kind.code()
    }
}

impl fmt::Display for Error {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let file = if self.file.is_empty() { "<input>" } else { &self.file };
        write!(
            formatter,
            "{}:{}: cannot check queue config ({})",
            file.escape_debug(),
            self.line,
            self.code()
        )
    }
}

impl std::error::Error for Error {}

/// The most levels of Terraform modules, or of a job's base classes, that are read.
pub(crate) const MAX_NESTING: usize = 16;

/// A parser's error at a byte offset.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct SyntaxError {
    pub(crate) kind: ErrorKind,
    pub(crate) at: usize,
}

impl SyntaxError {
    pub(crate) fn in_file(self, file: &SourceFile) -> Error {
        let text = &file.text()[file.line_at(self.at).1];
        let [line, column] = file.position(self.at);
        // Curly quotes in prose are not an error.
        let is_code = self.kind.is_syntax() || text.contains(['=', '{']);
        let is_curly = is_code
            && !self.kind.is_limit()
            && !matches!(self.kind, ErrorKind::TooDeep | ErrorKind::CodeTooDeep)
            && text.contains(['“', '”', '‘', '’']);
        let kind = if is_curly { ErrorKind::CurlyQuote } else { self.kind };
        Error {
            kind,
            file: file.name.clone(),
            line,
            column,
            subject: None,
            source_line: text.chars().take(1000).collect(),
            hides_queue: false,
            is_unread: false,
        }
    }
}
