//! The reports for programs: JSON and CSV. Neither is redacted.

use super::summary::{first_day, instant};
use super::{MESSAGES, description, diagnostic};
use crate::{CsvWriter, Language};
use crontab::{Analysis, ClockChange, Diagnostic, Error, Job, Pair, Spread, System, WeekView};
use serde::Serialize;
use std::io::{self, Write};

const JSON_VERSION: u32 = 1;

#[derive(Serialize)]
struct Report<'a> {
    version: u32,
    first_day: String,
    zone: Option<&'a str>,
    files: Vec<FileReport<'a>>,
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    unread_files: &'a [String],
    jobs: Vec<JobReport<'a>>,
    unmet_dependencies: &'a [Pair],
    clock_change: Option<&'a ClockChange>,
    option_errors: &'a [Error],
    week: &'a WeekView,
    spread: Option<&'a Spread>,
}

#[derive(Serialize)]
struct FileReport<'a> {
    name: &'a str,
    system: System,
    diagnostics: Vec<DiagnosticReport<'a>>,
    /// The text after the proposed moves, if it is UTF-8.
    rewritten: Option<&'a str>,
}

#[derive(Serialize)]
struct DiagnosticReport<'a> {
    #[serde(flatten)]
    diagnostic: &'a Diagnostic,
    message: String,
}

#[derive(Serialize)]
struct JobReport<'a> {
    #[serde(flatten)]
    job: &'a Job,
    description: String,
}

pub(super) fn write_json(analysis: &Analysis, language: Language, output: &mut dyn Write) -> io::Result<()> {
    let proposal = analysis.proposal.as_ref();
    let files = analysis.files.iter().enumerate().map(|(index, file)| FileReport {
        name: &file.name,
        system: file.system,
        diagnostics: file
            .diagnostics
            .iter()
            .map(|it| DiagnosticReport { diagnostic: it, message: diagnostic(it, language) })
            .collect(),
        rewritten: proposal.and_then(|proposal| str::from_utf8(proposal.files.get(index)?).ok()),
    });
    let report = Report {
        version: JSON_VERSION,
        first_day: first_day(analysis),
        zone: (!analysis.zone.is_empty()).then_some(&analysis.zone),
        files: files.collect(),
        unread_files: &analysis.unread_files,
        jobs: analysis
            .jobs
            .iter()
            .map(|job| JobReport { job, description: description(job, language) })
            .collect(),
        unmet_dependencies: &analysis.unmet_dependencies,
        clock_change: analysis.clock_change.as_ref(),
        option_errors: &analysis.option_errors,
        week: &analysis.week,
        spread: proposal.map(|proposal| &proposal.spread),
    };
    crate::write_json(&report, true, output)
}

/// One row per job.
pub(super) fn write_csv(analysis: &Analysis, language: Language, output: &mut dyn Write) -> io::Result<()> {
    let mut csv = CsvWriter::new(output);
    csv.row([
        "line",
        "schedule",
        "starts",
        "command",
        "file",
        "system",
        "description",
        "next_run",
        "proposed_schedule",
    ])?;
    for job in &analysis.jobs {
        let file = &analysis.files[job.file];
        let starts = match job.starts {
            Some(count) => count.to_string(),
            None if job.impossible => MESSAGES.get(language, "never").to_owned(),
            None => String::new(),
        };
        let next_run = job.next_runs.first().map(|run| {
            let (timestamp, offset) = instant(*run, 0);
            timestamp.display_with_offset(offset).to_string()
        });
        let moved = analysis.proposal.iter().flat_map(|it| &it.spread.moves).find(|it| it.line == job.key);
        csv.row([
            job.line.to_string().as_str(),
            &job.schedule,
            &starts,
            &job.command,
            &file.name,
            file.system.id(),
            &description(job, language),
            &next_run.unwrap_or_default(),
            moved.map_or("", |it| &it.to),
        ])?;
    }
    csv.finish()
}
