//! The Markdown note for a ticket or pull request.

use super::summary::{Summary, severity};
use super::{description, job_notes};
use crate::markdown::{code, table, text};
use std::io::{self, Write};

pub(super) fn write(summary: &Summary, output: &mut dyn Write) -> io::Result<()> {
    let Summary { analysis, options, .. } = summary;
    let message = |key| summary.message(key, &[]);
    let value = |value: &str| if value.is_empty() { String::new() } else { code(&options.display(value)) };
    let location = |file, line| text(&summary.location(file, line));

    writeln!(output, "# {}\n", message("title"))?;
    for index in 0..analysis.files.len() {
        writeln!(output, "- {}", text(&summary.file(index)))?;
    }
    if analysis.files.iter().any(|file| !file.diagnostics.is_empty()) {
        writeln!(output, "\n## {}\n", message("headings.diagnostics"))?;
    }
    for (index, file) in analysis.files.iter().enumerate() {
        for it in &file.diagnostics {
            let label = severity(it.severity, options.language);
            writeln!(
                output,
                "- **{label}** `{}`, {}: {}",
                it.code,
                location(index, it.line),
                sentence(&summary.diagnostic(it))
            )?;
        }
    }
    if !analysis.jobs.is_empty() {
        let mut header = [
            "columns.location",
            "columns.schedule",
            "columns.starts",
            "columns.command",
            "columns.description",
        ]
        .map(message)
        .to_vec();
        header.push(text(&summary.next_runs_label()));
        let mut rows = vec![header];
        for job in &analysis.jobs {
            let mut sentences = vec![description(job, options.language)];
            sentences.extend(job_notes(job, options.language));
            let starts = job.starts.map_or_default(|count| count.to_string());
            rows.push(vec![
                location(job.file, job.line),
                value(&job.schedule),
                starts,
                value(&summary.command(job)),
                text(&sentences.join(" ")),
                summary.next_runs(job),
            ]);
        }
        write!(output, "\n## {}\n\n{}", message("headings.jobs"), table(&rows))?;
    }
    for statement in summary.statements() {
        writeln!(
            output,
            "\n{}{}",
            sentence(&statement.text),
            if statement.jobs.is_empty() { "" } else { "\n" }
        )?;
        for (job, detail) in &statement.jobs {
            let parts = [value(&summary.command(job)), value(&job.schedule), text(detail)];
            writeln!(output, "- {}: {}", location(job.file, job.line), parts.join(" ").trim())?;
        }
    }
    Ok(())
}

/// Escapes a sentence but keeps its code spans, unless a user's backticks make them ambiguous.
fn sentence(sentence: &str) -> String {
    if sentence.contains("``") || sentence.matches('`').count() % 2 == 1 {
        return text(sentence);
    }
    sentence.split('`').zip([text, code].into_iter().cycle()).map(|(part, escape)| escape(part)).collect()
}
