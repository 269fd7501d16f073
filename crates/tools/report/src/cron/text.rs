//! The plain-text report.

use super::summary::{Statement, Summary, severity};
use super::{description, job_notes};
use crate::excerpt::source_lines;
use crate::{Color, Excerpt, Options, Table};
use cron::{Analysis, File, Job, Severity};
use scanner::decode;
use std::io::{self, Write};

pub(super) fn write(summary: &Summary, output: &mut dyn Write) -> io::Result<()> {
    for (index, file) in summary.analysis.files.iter().enumerate() {
        if index > 0 {
            writeln!(output)?;
        }
        writeln!(output, "{}", summary.options.paint(Color::Bold, &summary.file(index)))?;
        for job in summary.jobs_of(index) {
            write_job(summary, job, output)?;
        }
        write_diagnostics(summary, file, output)?;
    }
    write_statements(summary, &summary.statements(), output)
}

/// Writes only the diagnostics, the proposed changes and the result, to accompany a rewritten file.
///
/// # Errors
/// When `output` fails.
pub fn write_changes(analysis: &Analysis, options: &Options, output: &mut dyn Write) -> io::Result<()> {
    let summary = Summary::new(analysis, *options);
    for (index, file) in analysis.files.iter().enumerate() {
        writeln!(output, "{}", summary.file(index))?;
        write_diagnostics(&summary, file, output)?;
    }
    write_statements(&summary, &summary.changes(), output)?;
    write_statements(&summary, &summary.result(), output)
}

fn write_job(summary: &Summary, job: &Job, output: &mut dyn Write) -> io::Result<()> {
    let options = summary.options;
    let line = summary.message("line", &[("line", &job.line)]);
    let title = [
        line,
        options.paint(Color::Cyan, &options.display(&job.schedule)),
        options.display(&summary.command(job)),
    ];
    writeln!(output, "\n  {}\n    {}", title.join("  ").trim_end(), description(job, options.language))?;
    if let Some(user) = &job.user {
        writeln!(output, "    {}", summary.message("runs_as", &[("user", &options.display(user))]))?;
    }
    if !job.next_runs.is_empty() {
        writeln!(output, "    {}: {}", summary.next_runs_label(), summary.next_runs(job))?;
    }
    job_notes(job, options.language).iter().try_for_each(|note| writeln!(output, "    {note}"))
}

fn write_diagnostics(summary: &Summary, file: &File, output: &mut dyn Write) -> io::Result<()> {
    let options = summary.options;
    let lines: Vec<_> = file.text.lines().collect();
    let source = decode(file.text.as_bytes()).text;
    let shown_lines: Vec<_> = source_lines(&source).collect();
    for diagnostic in &file.diagnostics {
        let color = match diagnostic.severity {
            Severity::Error => Color::Red,
            Severity::Warning => Color::Yellow,
            _ => Color::Cyan,
        };
        let label = format!("{}[{}]", severity(diagnostic.severity, options.language), diagnostic.code);
        writeln!(output, "\n{}: {}", options.paint(color, &label), summary.diagnostic(diagnostic))?;
        // A diagnostic counts bytes, and an excerpt characters.
        let line = lines.get(diagnostic.line.saturating_sub(1) as usize);
        let before = line.and_then(|line| line.get(..diagnostic.column.saturating_sub(1) as usize));
        let column = before.and_then(|text| u32::try_from(text.chars().count() + 1).ok());
        let shown = (diagnostic.line as usize).checked_sub(1).and_then(|index| shown_lines.get(index));
        let excerpt = Excerpt::of_line(&file.name, shown.unwrap_or(&""), Some(diagnostic.line), column);
        writeln!(output, "{}", excerpt.render(options, options.color))?;
    }
    Ok(())
}

fn write_statements(summary: &Summary, statements: &[Statement], output: &mut dyn Write) -> io::Result<()> {
    for statement in statements {
        let has_details = statement.jobs.iter().any(|(_, detail)| !detail.is_empty());
        let mut table = Table::default();
        for (job, detail) in &statement.jobs {
            let mut row = vec![
                String::new(),
                summary.location(job.file, job.line),
                summary.options.display(&job.schedule),
            ];
            row.extend(has_details.then(|| detail.clone()));
            row.push(summary.options.display(&summary.command(job)));
            table.row(row);
        }
        write!(output, "\n{}\n{table}", statement.text)?;
    }
    Ok(())
}
