//! Reports of the queue config checker. Each rule's own text is in its file in the `config` crate.

mod csv;
mod diff;
mod explain;
mod finding;
mod github;
mod json;
mod markdown;
mod messages;
mod sarif;
mod summary;
mod text;

pub use explain::{explain, explain_all};
pub use messages::{
    DiagnosticText, caveat_messages, describe_error, error_message, localize, problem_line, question_message,
};
pub use summary::Totals;
pub use text::{Detail, write_text};

use crate::{Format, Options};
use config::Analysis;
use std::io::{self, Write};

/// Writes the report in any [`Format`].
///
/// # Errors
/// When `output` fails.
pub fn write(
    analysis: &Analysis,
    format: Format,
    options: &Options,
    output: &mut dyn Write,
) -> io::Result<()> {
    match format {
        Format::Text => write_text(analysis, Detail::default(), *options, output),
        Format::Json => json::write(analysis, *options, output),
        Format::Csv => csv::write(analysis, *options, output),
        Format::Markdown => markdown::write(analysis, *options, output),
        Format::Github => github::write(analysis, *options, output),
        Format::Sarif => sarif::write(analysis, *options, output),
    }
}
