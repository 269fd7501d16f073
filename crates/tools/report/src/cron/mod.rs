//! The cron analyzer's reports and messages.

mod data;
mod description;
mod diagnostics;
mod note;
mod result;
mod sarif;
mod summary;
mod text;

pub use description::description;
pub use diagnostics::{diagnostic, fix, system_name};
pub use summary::{job_notes, run_time};
pub use text::write_changes;

use crate::{Catalog, Format, Language, Options, printable};
use cron::{Analysis, Error, System};
use std::io::{self, Write};
use summary::Summary;

static MESSAGES: Catalog =
    Catalog::new(include_str!("../../messages/cron.en.json"), include_str!("../../messages/cron.th.json"));

/// Writes the report of an analysis.
///
/// # Errors
/// When `output` fails.
pub fn write(
    analysis: &Analysis,
    format: Format,
    options: &Options,
    output: &mut dyn Write,
) -> io::Result<()> {
    let summary = Summary::new(analysis, *options);
    match format {
        Format::Text => text::write(&summary, output),
        Format::Json => data::write_json(&summary, output),
        Format::Csv => data::write_csv(&summary, output),
        Format::Markdown => note::write(&summary, output),
        Format::Sarif => sarif::write(&summary, output),
        Format::Github => Err(io::ErrorKind::Unsupported.into()),
    }
}

/// What went wrong and what to do, without the location.
pub fn error(error: &Error, language: Language) -> String {
    let value = printable(error.value().unwrap_or_default());
    let systems: Vec<_> = System::SUPPORTED.iter().map(|system| system.id()).collect();
    MESSAGES.format(
        language,
        &format!("errors.{}", error.code()),
        &[("value", &value), ("systems", &systems.join(", "))],
    )
}
