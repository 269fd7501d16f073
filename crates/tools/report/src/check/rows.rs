//! Writes the results of files: one in full, or one row each.

use super::file::{FileDocument, FileResult};
use super::handler::{HandlerText, code};
use super::{JSON_VERSION, SHARED, json};
use crate::{Catalog, Color, CsvWriter, Format, Options, Table, printable};
use codecheck::lifecycle::{Report, Verdict};
use serde::Serialize;
use std::io::{self, Write};

static MESSAGES: Catalog = Catalog::new(
    include_str!("../../messages/check-files.en.json"),
    include_str!("../../messages/check-files.th.json"),
);

/// Writes one file's result, with its failing run. `site` is the lab's URL, for replay links.
///
/// # Errors
/// When `output` fails, or [`io::ErrorKind::Unsupported`] for a format other than text, JSON and CSV.
pub fn write_file(
    result: &FileResult,
    site: Option<&str>,
    format: Format,
    options: &Options,
    output: &mut dyn Write,
) -> io::Result<()> {
    match format {
        Format::Text => output.write_all(result.text(site, *options).as_bytes()),
        Format::Json => json::write(&result.document(site, *options), *options, output),
        _ => write_rows(std::slice::from_ref(result), site, format, options, output),
    }
}

/// Writes one row for each file.
///
/// # Errors
/// Those of [`write_file`].
pub fn write_rows(
    results: &[FileResult],
    site: Option<&str>,
    format: Format,
    options: &Options,
    output: &mut dyn Write,
) -> io::Result<()> {
    #[derive(Serialize)]
    struct Rows<'a> {
        version: u32,
        files: Vec<FileDocument<'a>>,
    }
    match format {
        Format::Text => output.write_all(table(results, *options).as_bytes()),
        Format::Json => {
            let files = results.iter().map(|it| it.document(site, *options)).collect();
            json::write(&Rows { version: JSON_VERSION, files }, *options, output)
        }
        Format::Csv => csv(results, *options, output),
        _ => Err(io::ErrorKind::Unsupported.into()),
    }
}

/// The main reason why a file does not pass, or what its pass leaves out.
#[derive(Default)]
struct Reason {
    code: String,
    text: String,
    line: Option<u32>,
}

impl Reason {
    fn of(result: &FileResult, options: Options) -> Self {
        let broken =
            result.lifecycle.iter().flat_map(Report::broken_invariants).map(|(it, _)| it.code()).next();
        let difference = result
            .lifecycle
            .as_ref()
            .and_then(|it| it.difference.as_ref()?.steps.last()?.differences.first());
        let mut cases = result.lifecycle.iter().flat_map(|it| &it.unit_tests).flat_map(|it| &it.cases);
        if let (Verdict::Differs, None, Some(case)) =
            (result.verdict(), difference, cases.find(|it| it.result == "failed"))
        {
            let text = options.display(&format!("{}: {}", case.name, case.message));
            return Reason { code: "unit_test".to_owned(), text, line: case.line };
        }
        let (code, text) = match (result.verdict(), result.counterexamples().first(), broken, difference) {
            (Verdict::BreaksInvariant, Some(run), ..) => {
                return Reason {
                    code: code(&run.violation),
                    text: HandlerText(options).title(run),
                    line: run.line,
                };
            }
            (Verdict::BreaksInvariant, _, Some(code), _) => {
                (code.to_owned(), SHARED.format(options.language, &format!("invariants.{code}"), &[]))
            }
            (Verdict::Differs, .., Some(it)) => (
                it.field.to_owned(),
                options.display(&format!("{}: {} ≠ {}", it.field, it.actual, it.expected)),
            ),
            (Verdict::Passes, ..) => (String::new(), String::new()),
            _ => {
                let error = result.explained_error(options).unwrap_or_default();
                let text = format!("{} {}", error.message, options.display(&error.detail)).trim().to_owned();
                return Reason { code: error.code, text, line: error.line };
            }
        };
        Reason { code, text, line: None }
    }
}

fn table(results: &[FileResult], options: Options) -> String {
    let mut table = Table::default();
    table.row(["file", "task", "verdict", "reason"].map(|column| {
        options.paint(Color::Bold, &MESSAGES.format(options.language, &format!("columns.{column}"), &[]))
    }));
    for result in results {
        let Reason { text, line, .. } = Reason::of(result, options);
        let line = line.map_or_default(|line| format!(" ({})", HandlerText(options).line(line)));
        table.row([
            &printable(&result.name),
            result.task.unwrap_or("-"),
            &result.painted_verdict(options),
            &(text + &line),
        ]);
    }
    let count = |verdict| results.iter().filter(|it| it.verdict() == verdict).count();
    let (passed, unchecked) = (count(Verdict::Passes), count(Verdict::CouldNotCheck));
    let failed = results.len() - passed - unchecked;
    let totals = MESSAGES.format(
        options.language,
        "totals",
        &[("passed", &passed), ("failed", &failed), ("unchecked", &unchecked)],
    );
    format!("{table}\n{totals}\n")
}

fn csv(results: &[FileResult], options: Options, output: &mut dyn Write) -> io::Result<()> {
    let mut csv = CsvWriter::new(output);
    csv.row(["file", "task", "language", "verdict", "reason", "line", "explanation"])?;
    for result in results {
        let reason = Reason::of(result, options);
        csv.row([
            result.name.clone(),
            result.task.unwrap_or_default().to_owned(),
            code(&result.language),
            code(&result.verdict()),
            reason.code,
            reason.line.map_or_default(|line| line.to_string()),
            reason.text,
        ])?;
    }
    csv.finish()
}
