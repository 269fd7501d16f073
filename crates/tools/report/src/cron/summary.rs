//! The statements that the reports for people share, before layout.

use super::diagnostics::diagnostic_with_flags;
use super::{MESSAGES, error, fix, system_name};
use crate::{Language, Options, printable};
use cron::{Analysis, Date, Diagnostic, Job, Pair, Reason, RunTime, Severity};
use jiff::{Timestamp, civil::DateTime, tz::Offset};
use std::collections::BTreeMap;
use std::fmt::Display;

/// What a job's description leaves out: skipped and cancelled runs, and a schedule that has ended.
pub fn job_notes(job: &Job, language: Language) -> Vec<String> {
    let has_ended = job.next_runs.is_empty() && job.starts.is_some() && !job.suspended && !job.impossible;
    counted(
        [("job.skipped", job.skipped), ("job.replaced", job.replaced), ("job.ended", has_ended.into())],
        language,
    )
}

fn counted(counts: [(&str, u32); 3], language: Language) -> Vec<String> {
    counts
        .iter()
        .filter(|(_, count)| *count > 0)
        .map(|(key, count)| MESSAGES.format(language, key, &[("count", count)]))
        .collect()
}

/// A start in the machine's zone, such as `Mon 2026-06-01 02:30`; a time window if the job has a random delay.
pub fn run_time(job: &Job, run: RunTime, language: Language) -> String {
    let clock = |time: DateTime| {
        if time.second() == 0 {
            format!("{:02}:{:02}", time.hour(), time.minute())
        } else {
            time.time().to_string()
        }
    };
    let full = |time: DateTime| {
        let key = format!("short_weekdays.{}", time.weekday().to_monday_one_offset());
        format!("{} {} {}", MESSAGES.get(language, &key), time.date(), clock(time))
    };
    let [first, last] = [0, job.max_delay_seconds].map(|delay| {
        let (timestamp, offset) = instant(run, delay);
        offset.to_datetime(timestamp)
    });
    if first == last {
        return full(first);
    }
    let last = if first.date() == last.date() { clock(last) } else { full(last) };
    MESSAGES.format(language, "window", &[("first", &full(first)), ("last", &last)])
}

pub(super) fn instant(run: RunTime, delay: u64) -> (Timestamp, Offset) {
    let timestamp = Timestamp::from_second(run.second.saturating_add_unsigned(delay));
    (timestamp.unwrap_or(Timestamp::MAX), Offset::from_seconds(run.offset).unwrap_or(Offset::UTC))
}

pub(super) fn first_day(analysis: &Analysis) -> String {
    let Date { year, month, day, .. } = Date::of(analysis.first_day);
    format!("{year:04}-{month:02}-{day:02}")
}

pub(super) fn severity(severity: Severity, language: Language) -> &'static str {
    let key = match severity {
        Severity::Error => "severity.error",
        Severity::Warning => "severity.warning",
        _ => "severity.note",
    };
    MESSAGES.get(language, key)
}

/// A sentence, and the jobs that it concerns with a detail for each.
pub(super) struct Statement<'a> {
    pub(super) text: String,
    pub(super) jobs: Vec<(&'a Job, String)>,
}

impl Statement<'_> {
    pub(super) fn new(text: String) -> Self {
        Statement { text, jobs: Vec::new() }
    }

    fn if_any_job(self) -> Option<Self> {
        (!self.jobs.is_empty()).then_some(self)
    }
}

pub(super) struct Summary<'a> {
    pub(super) analysis: &'a Analysis,
    pub(super) options: Options,
    by_key: BTreeMap<u32, &'a Job>,
}

impl<'a> Summary<'a> {
    pub(super) fn new(analysis: &'a Analysis, options: Options) -> Self {
        let by_key = analysis.jobs.iter().map(|job| (job.key, job)).collect();
        Summary { analysis, options: options.for_commands(), by_key }
    }

    /// The jobs are in input order, so those of one file are adjacent.
    pub(super) fn jobs_of(&self, file: usize) -> &'a [Job] {
        let jobs = &self.analysis.jobs;
        &jobs[jobs.partition_point(|job| job.file < file)..jobs.partition_point(|job| job.file <= file)]
    }

    pub(super) fn message(&self, key: &str, arguments: &[(&str, &dyn Display)]) -> String {
        MESSAGES.format(self.options.language, key, arguments)
    }

    /// A file's name, scheduler and number of jobs.
    pub(super) fn file(&self, index: usize) -> String {
        let file = &self.analysis.files[index];
        let count = self.jobs_of(index).len();
        let name = self.file_name(&file.name);
        let system = system_name(file.system, self.options.language);
        self.message(
            if count == 1 { "file.one" } else { "file.other" },
            &[("file", &name), ("system", &system), ("count", &count)],
        )
    }

    pub(super) fn location(&self, file: usize, line: u32) -> String {
        let name = &self.analysis.files[file].name;
        if name.is_empty() || self.analysis.files.len() == 1 {
            self.message("line", &[("line", &line)])
        } else {
            format!("{}:{line}", printable(name))
        }
    }

    fn zone(&self, name: &str) -> String {
        if name.is_empty() { self.message("local_zone", &[]) } else { printable(name).into_owned() }
    }

    pub(super) fn next_runs_label(&self) -> String {
        self.message("next", &[("zone", &self.zone(&self.analysis.zone))])
    }

    pub(super) fn next_runs(&self, job: &Job) -> String {
        const MAX_SHOWN: usize = 3;
        let runs = job.next_runs.iter().take(MAX_SHOWN).map(|run| run_time(job, *run, self.options.language));
        runs.collect::<Vec<_>>().join(", ")
    }

    /// A job's command, redacted. If a line lacks its user, the user column has the program, which decides what is a password.
    pub(super) fn command(&self, job: &Job) -> String {
        let user = job.user.as_ref().map_or_default(|it| format!("{it} "));
        let line = format!("{user}{}", job.command);
        let line = self.options.redacted(&line);
        line.strip_prefix(&*self.options.redacted(&user)).unwrap_or(&line).to_owned()
    }

    /// A diagnostic's sentence, with the user's values redacted.
    pub(super) fn diagnostic(&self, exact: &Diagnostic) -> String {
        let mut shown = exact.clone();
        for value in shown.arguments.values_mut() {
            *value = self.options.display(value);
        }
        diagnostic_with_flags(&shown, self.options.language)
    }

    fn about(&self, text: String, jobs: impl Iterator<Item = (u32, String)>) -> Statement<'a> {
        Statement {
            text,
            jobs: jobs.filter_map(|(key, detail)| Some((*self.by_key.get(&key)?, detail))).collect(),
        }
    }

    pub(super) fn file_name(&self, name: &str) -> String {
        if name.is_empty() { self.message("pasted", &[]) } else { printable(name).into_owned() }
    }

    /// The week's load, clock changes, dependencies, proposal and result.
    pub(super) fn statements(&self) -> Vec<Statement<'a>> {
        let analysis = self.analysis;
        let skipped_options = analysis.option_errors.iter().map(|it| error(it, self.options.language));
        let mut statements: Vec<_> =
            skipped_options.map(|it| Statement::new(self.options.redacted(&it).into_owned())).collect();
        if !analysis.jobs.is_empty() {
            statements.push(self.peak());
            if analysis.jobs.len() > 1 && analysis.jobs.iter().any(|job| job.minutes == 1) {
                statements.push(Statement::new(self.message("week.assumed", &[])));
            }
            statements.extend(self.overload().map(Statement::new));
            statements.extend(self.clock_change());
            statements.extend(self.unmet_dependencies());
        }
        statements.extend(self.changes());
        statements.extend(self.result());
        statements
    }

    pub(super) fn peak(&self) -> Statement<'a> {
        let peak = &self.analysis.week.peak;
        let date = Date::of(self.analysis.first_day + (peak.minute / 1440).cast_signed());
        let weekday = self.message(&format!("weekdays.{}", (date.weekday + 6) % 7 + 1), &[]);
        let time = format!("{weekday} {:02}:{:02}", peak.minute / 60 % 24, peak.minute % 60);
        let text = self.message(
            if peak.load == 0 { "week.idle" } else { "week.peak" },
            &[
                ("week", &first_day(self.analysis)),
                ("time", &time),
                ("load", &peak.load),
                ("zone", &self.zone(&self.analysis.zone)),
            ],
        );
        let detail = |runs: u32| {
            if runs > 1 { self.message("week.overlap", &[("count", &runs)]) } else { String::new() }
        };
        self.about(text, peak.jobs.iter().map(|job| (job.line, detail(job.runs))))
    }

    pub(super) fn overload(&self) -> Option<String> {
        let minutes = self.analysis.week.above;
        let limit = self.analysis.max_load.filter(|_| minutes > 0)?;
        Some(self.message("week.above", &[("limit", &limit), ("minutes", &minutes)]))
    }

    fn clock_change(&self) -> Option<Statement<'a>> {
        let jobs = self.analysis.week.touched.iter().map(|job| {
            let counts =
                [("clock.skipped", job.skipped), ("clock.moved", job.moved), ("clock.twice", job.twice)];
            (job.line, counted(counts, self.options.language).join(", "))
        });
        self.about(self.message("clock.title", &[]), jobs).if_any_job().or_else(|| {
            let next = self.analysis.clock_change.as_ref()?;
            Some(Statement::new(
                self.message("clock.next", &[("zone", &self.zone(&next.zone)), ("week", &next.week)]),
            ))
        })
    }

    pub(super) fn unmet_dependencies(&self) -> Option<Statement<'a>> {
        self.out_of_order(self.message("dependency.title", &[]), &self.analysis.unmet_dependencies)
    }

    fn out_of_order(&self, text: String, pairs: &[Pair]) -> Option<Statement<'a>> {
        let jobs = pairs.iter().filter_map(|pair| {
            let first = self.by_key.get(&pair.first)?;
            Some((
                pair.second,
                self.message("dependency.early", &[("other", &self.location(first.file, first.line))]),
            ))
        });
        self.about(text, jobs).if_any_job()
    }

    /// How the proposed files differ from the inputs.
    pub(super) fn changes(&self) -> Vec<Statement<'a>> {
        let Some(spread) = self.analysis.proposal.as_ref().map(|proposal| &proposal.spread) else {
            return Vec::new();
        };
        let key = match (spread.is_reached, spread.moves.is_empty()) {
            (true, true) => "proposal.unchanged",
            (true, false) => "proposal.reached",
            (false, _) => "proposal.missed",
        };
        let moves = spread.moves.iter().map(|it| (it.line, format!("→ {}", printable(&it.to))));
        let mut statements = vec![
            self.about(self.message(key, &[("before", &spread.before), ("after", &spread.after)]), moves),
        ];
        if !spread.is_reached {
            let unmovable = spread
                .stays
                .iter()
                .filter(|it| it.reason != Reason::Pinned)
                .map(|it| (it.line, String::new()));
            statements.extend(self.about(self.message("proposal.fixed", &[]), unmovable).if_any_job());
        }
        statements.extend(
            self.out_of_order(
                self.message("proposal.reordered", &[("count", &spread.swaps)]),
                &spread.swapped,
            ),
        );
        for (index, file) in self.analysis.files.iter().enumerate() {
            for applied in &file.fixes {
                let Some((first, rest)) = applied.lines.split_first() else { continue };
                let lines: Vec<_> = std::iter::once(self.location(index, *first))
                    .chain(rest.iter().map(u32::to_string))
                    .collect();
                statements.push(Statement::new(format!(
                    "{}: {}",
                    lines.join(", "),
                    fix(applied.code, self.options.language)
                )));
            }
        }
        statements
    }
}
