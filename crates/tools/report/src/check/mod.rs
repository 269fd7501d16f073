//! Reports of a check of a learner's code: text, JSON, CSV, and a failing run as a unit test.

mod file;
mod handler;
mod json;
mod rows;
mod syntax;
mod text;
mod unit_test;

pub use file::{FileError, FileResult};
pub use rows::{write_file, write_rows};
pub use syntax::Syntax;
pub use unit_test::{JAVASCRIPT_LOADER, unit_test};

use crate::{Catalog, Format, Options};
use codecheck::lifecycle::{Counterexample, Report};
use scanner::Input;
use serde::Serialize;
use std::io::{self, Write};

/// The version of the JSON report.
const JSON_VERSION: u32 = 1;

/// The messages that the page shows too.
static SHARED: Catalog =
    Catalog::new(include_str!("../../messages/check.en.json"), include_str!("../../messages/check.th.json"));

static MESSAGES: Catalog = Catalog::new(
    include_str!("../../messages/check-text.en.json"),
    include_str!("../../messages/check-text.th.json"),
);

/// The code that was checked, and where its runs can be replayed.
#[derive(Clone, Copy, Debug)]
pub struct Subject<'a> {
    source: Input<'a>,
    site: Option<&'a str>,
}

impl<'a> Subject<'a> {
    /// `source` is a file, or a command line without bytes. `site` is the lab's URL; without it, links are relative.
    pub fn new(source: Input<'a>, site: Option<&'a str>) -> Self {
        Subject { source, site }
    }

    fn replay_url(&self, run: &Counterexample) -> String {
        let site = self.site.and_then(|site| site.split('#').next());
        format!("{}#{}", site.unwrap_or("index.html"), run.link)
    }
}

#[derive(Serialize)]
struct Document<'a> {
    version: u32,
    source: &'a str,
    shortest: Option<&'a Counterexample>,
    replay_url: Option<String>,
    #[serde(flatten)]
    report: &'a Report,
}

impl<'a> Document<'a> {
    fn new(report: &'a Report, subject: Subject<'a>) -> Self {
        let (source, shortest) = (subject.source.name, report.shortest());
        let replay_url = shortest.map(|run| subject.replay_url(run));
        Document { version: JSON_VERSION, source, shortest, replay_url, report }
    }
}

/// Writes a lifecycle report as text or JSON.
///
/// # Errors
/// When `output` fails, or [`io::ErrorKind::Unsupported`] for another format.
pub fn write(
    report: &Report,
    subject: Subject<'_>,
    format: Format,
    options: &Options,
    output: &mut dyn Write,
) -> io::Result<()> {
    match format {
        Format::Text => output.write_all(text::render(report, subject, *options).as_bytes()),
        Format::Json => json::write(&Document::new(report, subject), *options, output),
        _ => Err(io::ErrorKind::Unsupported.into()),
    }
}
