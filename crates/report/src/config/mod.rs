//! Reports of the queue config checker. Each rule's own text is in its file in the `settings` crate.

mod csv;
mod diff;
mod json;
mod markdown;
mod messages;
mod sarif;
mod text;

pub use messages::{DiagnosticText, error_message, localize, question_message};

use crate::{Format, Options};
use settings::Analysis;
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
        Format::Text => text::write(analysis, *options, output),
        Format::Json => json::write(analysis, options.language, output),
        Format::Csv => csv::write(analysis, options.language, output),
        Format::Markdown => markdown::write(analysis, *options, output),
        Format::Sarif => sarif::write(analysis, options.language, output),
    }
}
