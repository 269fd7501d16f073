//! Reports of dead-letter triage. Every format includes the warnings and the unreadable records.

mod command;
mod concealed;
mod csv;
mod differences;
mod flags;
mod held;
mod holds;
mod incident;
mod json;
mod note;
pub mod plan;
mod questions;
mod summary;
mod text;
mod tool_calls;

pub use command::{Unavailable, body, command};
pub use flags::without_flags;
pub use holds::{cause_label, shared_reason, why};

use crate::{Catalog, Format, Language, Options, printable};
use lifecycle::Gate;
use serde::Serialize;
use serde_json::Value;
use std::fmt::Display;
use std::io::{self, Write};
use triage::{
    Analysis, Detail, Differences, Error, ErrorTexts, Message, MessageGroup, Phrasing, Reason, Row, Selector,
    System,
};

static MESSAGES: Catalog = Catalog::new(
    include_str!("../../messages/triage.en.json"),
    include_str!("../../messages/triage.th.json"),
);

/// Streams a report on the selected messages. Markdown is a decision note for one message and an incident note for several.
///
/// # Errors
/// When `output` fails, or the format is SARIF.
pub fn write(
    analysis: &Analysis<'_>,
    format: Format,
    options: &Options,
    output: &mut dyn Write,
) -> io::Result<()> {
    match format {
        Format::Text => text::write(&Report::new(analysis, options), output),
        _ => write_document(analysis, format, options, output),
    }
}

/// [`write()`] for JSON, CSV and Markdown only, so that a page does not link the terminal's layout.
///
/// # Errors
/// When `output` fails, or for another format.
pub fn write_document(
    analysis: &Analysis<'_>,
    format: Format,
    options: &Options,
    output: &mut dyn Write,
) -> io::Result<()> {
    let mut report = Report::new(analysis, options);
    if format == Format::Markdown && options.redact {
        report.error_texts = Some(ErrorTexts::of(analysis));
    }
    match format {
        Format::Json => json::write(&report, output),
        Format::Csv => csv::write(&report, output),
        Format::Markdown if report.rows().len() == 1 => note::write(&report, output),
        Format::Markdown => incident::write(&report, output),
        Format::Text | Format::Sarif | Format::Github => Err(io::ErrorKind::Unsupported.into()),
    }
}

/// The sentence for a code of a kind such as `why`, `caution` or `refusal`.
pub fn sentence(kind: &str, code: &str, language: Language) -> Option<&'static str> {
    MESSAGES.find(language, &format!("{kind}.{code}"))
}

/// What is wrong and what to do, without the location.
pub fn error(error: &Error, language: Language) -> String {
    if let Some(refusal) = error.refusal() {
        let code = refusal.code.as_str();
        return format!("{} ({code})", lookup("refusal", code, language));
    }
    let systems = System::all().map(System::as_str).collect::<Vec<_>>().join(", ");
    let key = format!("error.{}", error.code());
    MESSAGES.format(language, &key, &[("detail", &printable(error.detail())), ("systems", &systems)])
}

/// How many ledger entries matched; `None` without a ledger.
pub fn ledger_summary(analysis: &Analysis<'_>, language: Language) -> Option<String> {
    let counts = analysis.ledger_matches()?;
    Some(MESSAGES.format(
        language,
        "report.ledger",
        &[("matched", &counts.matched), ("entries", &counts.entries)],
    ))
}

/// One line for each field that differs, in order, and then what was not compared.
pub fn describe_differences(
    analysis: &Analysis<'_>,
    differences: &Differences,
    options: &Options,
) -> Vec<String> {
    Report::new(analysis, options).differences(differences)
}

/// The name of a group: the values that define it.
pub fn group_name(analysis: &Analysis<'_>, group: &MessageGroup, options: &Options) -> String {
    Report::new(analysis, options).group_name(group, &|value| options.display(value))
}

/// A rule's `where` as JSON for people.
pub fn describe_selector(analysis: &Analysis<'_>, selector: &Selector, options: &Options) -> String {
    Report::new(analysis, options).selector(serde_json::to_value(selector).unwrap_or_default())
}

/// The first `max` characters of a body on one line, redacted by field name and by value.
pub fn describe_body(message: &Message, options: &Options, max: usize) -> Option<String> {
    differences::body(message, *options, max)
}

/// The gate that holds a message, and why.
pub fn explain(analysis: &Analysis<'_>, hold: (Gate, Reason), options: &Options) -> String {
    Report::new(analysis, options).explain(hold, Phrasing::Plain)
}

/// The sentence for each of the analysis's notices, in their order.
pub fn notices(analysis: &Analysis<'_>, options: &Options) -> Vec<String> {
    Report::new(analysis, options).notices(&|value| options.display(value))
}

/// When the broker deletes the first held message, and which FIFO message groups held messages block.
pub fn held_alerts(analysis: &Analysis<'_>, options: &Options) -> Vec<String> {
    Report::new(analysis, options).held_alerts(&|value| options.display(value))
}

/// The lines to show beside output that has no place for them, such as CSV: how the ledger matched, and warnings about the options.
pub fn remarks(analysis: &Analysis<'_>, options: &Options) -> Vec<String> {
    ledger_summary(analysis, options.language)
        .into_iter()
        .chain(notices(analysis, options))
        .chain(held_alerts(analysis, options))
        .collect()
}

/// The [`remarks`], the messages' warnings and the unreadable records, to show beside a [`command()`] or a [`body`].
pub fn diagnostics(analysis: &Analysis<'_>, options: &Options) -> Vec<String> {
    let (report, overview) = (Report::new(analysis, options), analysis.overview());
    let quote = |value: &str| options.display(value);
    [report.evidence(&overview, &quote), report.warnings(&quote), report.unreadable(&quote)].concat()
}

fn lookup(kind: &str, code: impl Serialize, language: Language) -> String {
    MESSAGES.get(language, &format!("{kind}.{}", id(code))).to_owned()
}

/// The name that a code has in JSON.
fn id(code: impl Serialize) -> String {
    match serde_json::to_value(code) {
        Ok(Value::String(id)) => id,
        _ => String::new(),
    }
}

/// `REDRIVE`, or `HOLD:` and the hold code.
fn decision(stopped: Option<Gate>) -> String {
    stopped.map_or_else(|| "REDRIVE".to_owned(), |gate| format!("HOLD:{}", gate.reason().code()))
}

/// What every format is written from.
struct Report<'a> {
    analysis: &'a Analysis<'a>,
    options: &'a Options,
    /// Set for a note, which shows only the class of an error, and only the status in an evidence file.
    error_texts: Option<ErrorTexts>,
}

impl<'a> Report<'a> {
    fn new(analysis: &'a Analysis<'a>, options: &'a Options) -> Self {
        Report { analysis, options, error_texts: None }
    }

    fn rows(&self) -> &[Row] {
        &self.analysis.rows()[self.analysis.selection()]
    }

    /// Whether the report covers every message.
    fn is_whole(&self) -> bool {
        self.rows().len() == self.analysis.rows().len()
    }

    fn details(&self) -> impl Iterator<Item = io::Result<Detail>> {
        self.analysis
            .selection()
            .map(|index| self.analysis.message(index).ok_or(io::ErrorKind::InvalidData.into()))
    }

    fn file(&self, input: usize) -> &str {
        &self.analysis.sources()[input].name
    }

    /// `line 7`, or `FILE:7` if there are several inputs.
    fn location(&self, input: usize, line: u32, quote: summary::Quote<'_>) -> String {
        if self.analysis.sources().len() > 1 {
            quote(&format!("{}:{line}", self.file(input)))
        } else {
            self.format("report.line", &[("line", &line)])
        }
    }

    fn lookup(&self, kind: &str, code: impl Serialize) -> String {
        lookup(kind, code, self.options.language)
    }

    fn format(&self, key: &str, arguments: &[(&str, &dyn Display)]) -> String {
        MESSAGES.format(self.options.language, key, arguments)
    }
}
