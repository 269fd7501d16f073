//! The output format, and the options that all reports share.

use crate::redaction::{redact_with_urls, secret_label};
use crate::text::truncate;
use crate::{Color, Language, printable, redact};
use serde::Deserialize;
use std::borrow::Cow;

/// An output format. A tool that lacks one returns [`std::io::ErrorKind::Unsupported`].
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "ReportFormat"))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum Format {
    /// Plain text for a terminal.
    #[default]
    Text,
    /// JSON.
    Json,
    /// CSV with a header row.
    Csv,
    /// A note for a ticket or pull request.
    Markdown,
    /// SARIF 2.1.0, for code scanning.
    Sarif,
    /// GitHub Actions annotations. Only the CLI offers it.
    #[serde(skip)]
    Github,
}

/// How a report is written.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "ReportOptions"))]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Options {
    /// The language of the sentences.
    pub language: Language,
    /// Whether personal data and secrets are hidden in text for people. On by default.
    pub redact: bool,
    /// Whether plain text has ANSI colors.
    pub color: bool,
    /// Whether redaction also hides a URL after its host.
    #[serde(skip)]
    pub(crate) hides_url_paths: bool,
}

impl Default for Options {
    fn default() -> Self {
        Options { language: Language::En, redact: true, color: false, hides_url_paths: false }
    }
}

/// How many characters of a value a report shows.
const MAX_SHOWN: usize = 300;

/// How many characters are redacted before truncating, so that truncation does not leave half a secret undetected.
pub(crate) const MAX_SCANNED: usize = 4000;

impl Options {
    /// The same options for text that quotes shell commands, where the path or the query of a URL is often a key.
    #[must_use]
    pub fn for_commands(self) -> Self {
        Options { hides_url_paths: true, ..self }
    }

    /// A user's text, redacted if enabled, and otherwise unchanged.
    pub fn redacted<'a>(&self, text: &'a str) -> Cow<'a, str> {
        if !self.redact {
            text.into()
        } else if self.hides_url_paths {
            redact_with_urls(text, self.language)
        } else {
            redact(text, self.language)
        }
    }

    /// A user's value as people read it: redacted if enabled, truncated, and on one line without control characters.
    pub fn display(&self, value: &str) -> String {
        let value = truncate(value, MAX_SCANNED);
        printable(&truncate(&self.redacted(&value), MAX_SHOWN)).into_owned()
    }

    /// Like [`Options::display`], and also hides any value of a field that is named like a secret.
    pub fn display_field(&self, path: &str, value: &str) -> String {
        let label = secret_label(path, self.language).filter(|_| self.redact);
        label.map_or_else(|| self.display(value), str::to_owned)
    }

    /// Shows the masked `pattern` of a field's values, or else `example` if that has something to redact, which a mask could disguise.
    pub fn display_kind(&self, path: &str, pattern: Option<&str>, example: &str) -> String {
        let is_plain = || self.redacted(example) == example;
        self.display_field(path, pattern.filter(|_| is_plain()).unwrap_or(example))
    }

    /// `text` in a color, if colors are enabled.
    pub fn paint(&self, color: Color, text: &str) -> String {
        if self.color { format!("\u{1b}[{}m{text}\u{1b}[0m", color as u8) } else { text.to_owned() }
    }
}
