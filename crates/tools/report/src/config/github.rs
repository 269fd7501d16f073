//! GitHub Actions workflow commands, which annotate the lines of a pull request.

use super::finding::Finding;
use super::messages::{self, DiagnosticText, localize, problem_line};
use super::summary::summary;
use crate::{Options, printable};
use config::{Analysis, Location, Severity};
use std::io::{self, Write};

pub(super) fn write(analysis: &Analysis, options: Options, output: &mut dyn Write) -> io::Result<()> {
    let language = options.language;
    for finding in Finding::all(analysis) {
        let diagnostic = finding.diagnostic;
        let level = match diagnostic.severity {
            Severity::Error => "error",
            Severity::Warning => "warning",
            Severity::Note => "notice",
        };
        let (rule, text) = (diagnostic.rule, DiagnosticText::with_flags(diagnostic, language));
        let title = property(&format!("{} ({})", localize(rule.title, language), rule.id));
        // The job's log shows only the message, so it repeats the position.
        let (position, name) = (messages::position(&diagnostic.location), finding.subject(options));
        let message = data(&format!("{position}: {name}: {}\n{}", text.statement(), text.help));
        writeln!(output, "::{level} {},title={title}::{message}", range(&diagnostic.location))?;
    }
    for (queue, sentence) in messages::undecidable(analysis, options, str::to_owned) {
        writeln!(output, "::notice {}::{}", range(&queue.location), data(&sentence))?;
    }
    for error in analysis.errors.iter().filter(|it| !it.kind.is_unrelated()).chain(&analysis.warnings) {
        let message = data(&problem_line(error, language, str::to_owned));
        writeln!(output, "::warning file={},line={}::{message}", property(&error.file), error.line)?;
    }
    writeln!(output, "{}", summary(analysis, language))
}

/// GitHub accepts columns only within one line.
fn range(location: &Location) -> String {
    let Location { line, column, end_line, end_column, .. } = location;
    let file = property(&location.file);
    if line == end_line {
        format!("file={file},line={line},col={column},endColumn={end_column}")
    } else {
        format!("file={file},line={line},endLine={end_line}")
    }
}

fn data(text: &str) -> String {
    printable(&text.replace('%', "%25").replace('\r', "%0D").replace('\n', "%0A")).into_owned()
}

fn property(text: &str) -> String {
    data(text).replace(':', "%3A").replace(',', "%2C")
}
