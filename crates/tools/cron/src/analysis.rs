//! The result of an analysis.

use crate::lint::late_starts::LateStarts;
use crate::project::Project;
use crate::reschedule::hand::Shift;
use crate::reschedule::plan::Plan;
use crate::{
    Acceptance, Clocks, ConcurrencyPolicy, Crontab, Diagnostic, Error, Fix, Grip, Held, Lane, Pair,
    Recurrence, RunTime, Spread, System, Week, WeekView,
};
use serde::Serialize;

/// The jobs of all inputs, and their combined load in one week.
///
/// Wherever [`WeekView`], [`Lane`], [`Spread`] and [`Pair`] identify a job by line, the number is its [`Job::key`].
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CronAnalysis"))]
pub struct Analysis {
    /// The machine's time zone, which the week uses.
    pub zone: String,
    /// The week's first day, in days from 1970-01-01.
    pub first_day: i32,
    /// The selected day, from 0 (the week's first day, usually Monday) to 6.
    pub day: u32,
    /// The load limit in effect.
    pub max_load: Option<u32>,
    /// One entry per input.
    pub files: Vec<File>,
    /// Every job, in input order.
    pub jobs: Vec<Job>,
    /// The load per minute, and its peaks.
    pub week: WeekView,
    /// The chart rows: first the jobs at the selected day's peak, then other jobs up to the row limit.
    pub lanes: Vec<Lane>,
    /// The first clock change within 400 days after the week.
    pub clock_change: Option<ClockChange>,
    /// Declared dependencies where `second` starts before `first` has finished.
    pub unmet_dependencies: Vec<Pair>,
    /// The result of spreading, or of manual moves.
    pub proposal: Option<Proposal>,
    /// The options that a lenient analysis skipped.
    pub option_errors: Vec<Error>,
    /// Files that may have a schedule but were not among the inputs. The caller adds them, and reports name them as not checked.
    #[serde(skip)]
    pub unread_files: Vec<String>,
    #[serde(skip)]
    pub(crate) crontabs: Vec<Crontab>,
    #[serde(skip)]
    pub(crate) clocks: Clocks,
    #[serde(skip)]
    pub(crate) plan: Plan,
    #[serde(skip)]
    pub(crate) project: Project,
}

/// One input.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CronFile"))]
#[non_exhaustive]
pub struct File {
    /// The input's name.
    pub name: String,
    /// The scheduler that the file is for.
    pub system: System,
    /// Errors, warnings and notes, in line order.
    pub diagnostics: Vec<Diagnostic>,
    /// For each cron implementation, how much of the crontab it runs.
    pub crons: Vec<Acceptance>,
    /// The changes that make cron accept the file.
    pub fixes: Vec<Fix>,
    /// The file with `fixes` applied, if there are any.
    #[serde(skip)]
    pub fixed: Option<Vec<u8>>,
    /// The decoded text that lines and columns refer to.
    #[serde(skip)]
    pub text: String,
}

/// One schedule and what it starts.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CronJob"))]
#[non_exhaustive]
pub struct Job {
    /// An ID that survives edits to other lines: `2 backup` is the second job with the command `backup`.
    pub id: String,
    /// A number that is unique in this analysis: the line number, counted across all files. Additional jobs on the same line
    /// are numbered after their file's last line.
    pub key: u32,
    /// The index in [`Analysis::files`].
    pub file: usize,
    /// The line, from 1.
    pub line: u32,
    /// The schedule as written.
    pub schedule: String,
    /// The command, or the job's name.
    pub command: String,
    /// The user that the job runs as.
    pub user: Option<String>,
    /// The job's own time zone, if it has one.
    pub zone: Option<String>,
    /// Whether the job is suspended or disabled.
    pub suspended: bool,
    /// Whether no date matches, as with 30 February.
    pub impossible: bool,
    /// What happens when the job's runs would overlap.
    pub concurrency: ConcurrencyPolicy,
    /// Each start may be up to this many seconds later than shown.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub max_delay_seconds: u64,
    /// The duration of a run, in minutes.
    pub minutes: u32,
    /// The number of starts in the week; `None` for `@reboot` and for an unknown zone.
    pub starts: Option<u32>,
    /// Starts in the week that are skipped because the job is still running.
    pub skipped: u32,
    /// Runs in the week that the next start cancels.
    pub replaced: u32,
    /// Up to five scheduled starts, before the concurrency policy applies.
    pub next_runs: Vec<RunTime>,
    /// What the schedule means; `None` for `@reboot`.
    #[serde(skip)]
    pub recurrence: Option<Recurrence>,
}

/// A change of a zone's UTC offset.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct ClockChange {
    /// The time of the change, in Unix seconds.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub second: i64,
    /// The zone that changes.
    pub zone: String,
    /// The Monday of the week of the change, as `YYYY-MM-DD`.
    pub week: String,
}

/// New start times, and their effect.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Proposal {
    /// The moves. [`Spread::bytes`] is empty here: use `files`.
    pub spread: Spread,
    /// The load of the rewritten files.
    pub week: WeekView,
    /// The chart rows after the moves.
    pub lanes: Vec<Lane>,
    /// Each input, rewritten.
    #[serde(skip)]
    pub files: Vec<Vec<u8>>,
    #[serde(skip)]
    pub(crate) late_starts: LateStarts,
}

impl Analysis {
    /// The job with this [`Job::key`].
    pub fn job(&self, key: u32) -> Option<&Job> {
        self.jobs.iter().find(|job| job.key == key)
    }

    /// Whether there is an error or a warning, or the load limit or a dependency is violated after any proposed moves.
    ///
    /// Warnings about a valid setting that is not applied, an uneven step, a job that never runs, a wildcard that may be meant,
    /// or an empty variable that only Debian's cron rejects do not count.
    pub fn has_problems(&self) -> bool {
        self.exceeds_load_limit()
            || self.breaks_dependency()
            || self.files.iter().flat_map(|file| &file.diagnostics).any(Diagnostic::is_problem)
    }

    pub(crate) fn exceeds_load_limit(&self) -> bool {
        self.proposal.as_ref().map_or(self.week.above > 0, |it| !it.spread.is_reached)
    }

    pub(crate) fn breaks_dependency(&self) -> bool {
        let is_declared = |pair: &Pair| {
            self.plan.order.after.iter().any(|it| (it.after, it.line) == (pair.first, pair.second))
        };
        match &self.proposal {
            Some(proposal) => proposal.spread.swapped.iter().any(is_declared),
            None => !self.unmet_dependencies.is_empty(),
        }
    }

    /// Prepares to drag a job, with the proposal's other moves applied.
    ///
    /// # Errors
    /// `no_such_entry` if no job or lane has this key.
    pub fn grip(&self, key: u32) -> Result<Grip, Error> {
        let week = Week::new(&self.crontabs, self.first_day, &self.clocks, &self.plan.demands)?;
        let moves = self.proposal.iter().flat_map(|proposal| &proposal.spread.moves);
        let shifts: Vec<_> = moves.map(|it| Shift { line: it.line, by: it.by }).collect();
        Ok(week.take(&shifts, key, &self.plan.order)?)
    }

    /// Previews the week with the dragged job moved by `by` minutes. Fast enough to call on every pointer event.
    pub fn held(&self, grip: &Grip, by: i32) -> Held {
        grip.preview(&self.crontabs, by, self.day, self.plan.terms.bound)
    }
}
