//! One CSV row per diagnostic, and per file that was not checked.

use super::messages::{DiagnosticText, describe_error, id, threshold};
use crate::{CsvWriter, Options};
use config::Analysis;
use std::io::{self, Write};

/// `line`, `new` and `fix_file` describe the fix. Scripts may read columns by position, so add new ones at the end.
const COLUMNS: [&str; 11] =
    ["queue", "harm", "code", "what", "from", "line", "new", "fix_file", "severity", "file", "finding_line"];

pub(super) fn write(analysis: &Analysis, options: Options, output: &mut dyn Write) -> io::Result<()> {
    let language = options.language;
    let mut writer = CsvWriter::new(output);
    writer.row(COLUMNS)?;
    for (queue, diagnostic) in analysis.diagnostics() {
        let fix = diagnostic.fix.as_ref();
        // A row cannot hold a fix that spans files.
        let change = fix.filter(|it| it.changes.len() == 1).map(|it| &it.changes[0]);
        let new = change.map(|it| it.after.replace("\r\n", "\n")).or_else(|| fix?.command.clone());
        writer.row([
            options.redacted(&queue.name).into_owned(),
            id(diagnostic.rule.harm),
            diagnostic.rule.id.to_owned(),
            DiagnosticText::new(diagnostic, language).statement(),
            threshold(diagnostic.measure, language),
            change.map_or_default(|it| it.line.to_string()),
            options.redacted(&new.unwrap_or_default()).into_owned(),
            change.map_or_default(|it| it.file.clone()),
            id(diagnostic.severity),
            diagnostic.location.file.clone(),
            diagnostic.location.line.to_string(),
        ])?;
    }
    for error in analysis.errors.iter().filter(|it| !it.kind.is_unrelated()) {
        let (reason, line) = (describe_error(error, language), error.line.to_string());
        writer.row(["", "", "not_checked", &reason, "", "", "", "", "", &error.file, &line])?;
    }
    writer.finish()
}
