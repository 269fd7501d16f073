//! Serializable views of a crontab and its week, for display.

use super::date::Date;
use super::fault::Fault;
use super::finding::{Acceptance, Finding};
use super::mend::Mend;
use super::system::System;
use super::table::{Crontab, Variable};
use super::times::Times;
use super::week::{Peak, Starts, Touched, Week};
use serde::Serialize;

/// One job entry, for display.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct EntryView {
    /// The line, from 1.
    pub line: u32,
    /// The schedule's fields, or its nickname.
    pub schedule: String,
    /// Whether the job starts at boot (`@reboot`), so that it is not counted in the load.
    pub is_at_reboot: bool,
    /// Whether the first field is seconds, which some schedulers support but cron does not.
    pub has_seconds: bool,
    /// Whether no date matches, as with 30 February.
    pub is_never: bool,
    /// The job's own time zone, such as one set by `CRON_TZ`; null for the machine's zone.
    pub zone: Option<String>,
    /// The user that the job runs as, in a system crontab.
    pub user: Option<String>,
    /// The command, as plain text. It is never executed.
    pub command: String,
}

/// A parsed crontab, for display.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct CrontabView {
    /// The number of lines.
    pub lines: u32,
    /// The jobs, in line order.
    pub entries: Vec<EntryView>,
    /// The variables that the file sets.
    pub variables: Vec<Variable>,
    /// The distinct time zones whose offsets are needed to compute a week.
    pub zones: Vec<String>,
    /// The errors in individual lines.
    pub faults: Vec<Fault>,
    /// The scheduler that the file is for.
    pub system: System,
    /// How each cron implementation treats the file. Empty for another scheduler's file.
    pub crons: Vec<Acceptance>,
    /// The likely mistakes in the file.
    pub findings: Vec<Finding>,
    /// The automatic fixes that make cron accept the exported file.
    pub mends: Vec<Mend>,
}

/// One day of the analyzed week.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct DayView {
    /// The date.
    pub date: Date,
    /// The day's peak minute.
    pub peak: Peak,
}

/// A week's load.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct WeekView {
    /// The load of each wall-clock minute: seven days of 1,440 minutes, from midnight of the first day.
    pub minutes: Vec<u32>,
    /// The week's peak minute.
    pub peak: Peak,
    /// The seven days, in order.
    pub days: Vec<DayView>,
    /// How often each job starts.
    pub starts: Vec<Starts>,
    /// The number of minutes whose load exceeds the limit.
    pub above: u32,
    /// The jobs that a clock change affects.
    pub touched: Vec<Touched>,
    /// The lines of jobs that are not counted because their time zone is unknown.
    pub unplaced: Vec<u32>,
}

impl Crontab {
    /// Returns the crontab's data for display.
    pub fn view(&self) -> CrontabView {
        let entry = |entry: &super::entry::Entry| EntryView {
            line: entry.line,
            schedule: self.schedule(entry),
            is_at_reboot: entry.times.is_none(),
            has_seconds: entry.has_seconds,
            is_never: entry.times.is_some_and(Times::is_never),
            zone: entry.clock.checked_sub(1).and_then(|clock| self.zones.get(clock)).cloned(),
            user: entry.user.clone().map(|at| self.lossy(at)),
            command: self.name(entry),
        };
        CrontabView {
            lines: self.lines,
            entries: self.entries.iter().map(entry).collect(),
            variables: self.variables.clone(),
            zones: self.zones.clone(),
            faults: self.faults.clone(),
            system: self.system,
            crons: self.acceptances(),
            findings: self.findings(),
            mends: self.mended().1,
        }
    }
}

impl Week<'_> {
    /// Returns the week's data for display. `bound` is the load limit.
    pub fn view(&self, bound: u32) -> WeekView {
        let day = |(number, day): (u32, i32)| DayView {
            date: Date::of(self.first_day + day),
            peak: self.peak_in(number..=number),
        };
        WeekView {
            minutes: self.minutes(),
            peak: self.peak(),
            days: (0..7).zip(0..).map(day).collect(),
            starts: self.starts(),
            above: self.above(bound),
            touched: self.touched(),
            unplaced: self.unplaced.clone(),
        }
    }
}
