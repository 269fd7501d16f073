//! The reports for programs: JSON and CSV.

use super::diagnostics::diagnostic_with_flags;
use super::summary::{Summary, first_day, instant};
use super::{MESSAGES, description};
use crate::{CsvWriter, Options};
use cron::{ClockChange, Diagnostic, Error, Job, Pair, Spread, System, WeekView};
use serde::Serialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;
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
    jobs: Vec<JobReport>,
    unmet_dependencies: &'a [Pair],
    clock_change: Option<&'a ClockChange>,
    option_errors: Vec<Value>,
    week: &'a WeekView,
    spread: Option<&'a Spread>,
}

#[derive(Serialize)]
struct FileReport<'a> {
    name: &'a str,
    system: System,
    diagnostics: Vec<DiagnosticReport>,
    /// The text after the proposed moves, if it is UTF-8. It is there to be installed, so it is never redacted.
    rewritten: Option<&'a str>,
}

#[derive(Serialize)]
struct DiagnosticReport {
    #[serde(flatten)]
    diagnostic: Diagnostic,
    message: String,
}

#[derive(Serialize)]
struct JobReport {
    #[serde(flatten)]
    job: Job,
    description: String,
}

pub(super) fn write_json(summary: &Summary, output: &mut dyn Write) -> io::Result<()> {
    let (analysis, options) = (summary.analysis, summary.options);
    let proposal = analysis.proposal.as_ref();
    let files = analysis.files.iter().enumerate().map(|(index, file)| FileReport {
        name: &file.name,
        system: file.system,
        diagnostics: file.diagnostics.iter().map(|it| diagnostic_report(it, options)).collect(),
        rewritten: proposal.and_then(|proposal| str::from_utf8(proposal.files.get(index)?).ok()),
    });
    let report = Report {
        version: JSON_VERSION,
        first_day: first_day(analysis),
        zone: (!analysis.zone.is_empty()).then_some(&analysis.zone),
        files: files.collect(),
        unread_files: &analysis.unread_files,
        jobs: job_reports(summary),
        unmet_dependencies: &analysis.unmet_dependencies,
        clock_change: analysis.clock_change.as_ref(),
        option_errors: analysis.option_errors.iter().map(|it| option_error(it, options)).collect(),
        week: &analysis.week,
        spread: proposal.map(|proposal| &proposal.spread),
    };
    crate::write_json(&report, true, output)
}

fn diagnostic_report(exact: &Diagnostic, options: Options) -> DiagnosticReport {
    let mut shown = exact.clone();
    for value in shown.arguments.values_mut() {
        *value = options.redacted(value).into_owned();
    }
    DiagnosticReport { message: diagnostic_with_flags(&shown, options.language), diagnostic: shown }
}

fn job_reports(summary: &Summary) -> Vec<JobReport> {
    let mut seen = BTreeMap::new();
    let report = |exact: &Job| {
        let mut job = exact.clone();
        job.command = summary.command(exact);
        job.user = exact.user.as_ref().map(|it| summary.options.redacted(it).into_owned());
        // Commands that differ only in a secret are counted together, so that IDs stay unique.
        let occurrence = seen.entry(job.command.clone()).and_modify(|count| *count += 1).or_insert(1_u32);
        job.id = format!("{occurrence} {}", job.command);
        JobReport { description: description(exact, summary.options.language), job }
    };
    summary.analysis.jobs.iter().map(report).collect()
}

/// An error's value can be a job's command.
fn option_error(error: &Error, options: Options) -> Value {
    let mut shown = json!(error);
    shown["value"] = json!(error.value().map(|it| options.redacted(it)));
    shown
}

/// One row per job.
pub(super) fn write_csv(summary: &Summary, output: &mut dyn Write) -> io::Result<()> {
    let (analysis, language) = (summary.analysis, summary.options.language);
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
            &summary.command(job),
            &file.name,
            file.system.id(),
            &description(job, language),
            &next_run.unwrap_or_default(),
            moved.map_or("", |it| &it.to),
        ])?;
    }
    csv.finish()
}
