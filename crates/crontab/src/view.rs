//! The values that a screen shows of a crontab and its week.

use super::date::Date;
use super::fault::Fault;
use super::finding::{Acceptance, Finding};
use super::mend::Mend;
use super::system::System;
use super::table::{Crontab, Variable};
use super::times::Times;
use super::week::{Peak, Starts, Touched, Week};
use serde::Serialize;

/// An entry as its line has it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct EntryView {
    /// The line, from 1.
    pub line: u32,
    /// Its fields, or its nickname.
    pub schedule: String,
    /// It starts when the machine does, and at no minute that could be counted.
    pub is_at_reboot: bool,
    /// Its first field is one of seconds, which some schedulers have and cron has not.
    pub has_seconds: bool,
    /// It never starts: none of its months has such a day.
    pub is_never: bool,
    /// The zone that `CRON_TZ` gives it; null for cron's own.
    pub zone: Option<String>,
    /// Whom it runs as, in the system's crontab.
    pub user: Option<String>,
    /// The command: plain text, never run.
    pub command: String,
}

/// A crontab, read.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct CrontabView {
    /// How many lines it has.
    pub lines: u32,
    /// What cron starts, in the order of the lines.
    pub entries: Vec<EntryView>,
    /// Variables that are set.
    pub variables: Vec<Variable>,
    /// Zones whose offsets a week needs, each once.
    pub zones: Vec<String>,
    /// Lines that are wrong.
    pub faults: Vec<Fault>,
    /// The scheduler that the file is for.
    pub system: System,
    /// What each cron does with the whole file; nothing where it is another scheduler's.
    pub crons: Vec<Acceptance>,
    /// What it does that nobody meant.
    pub findings: Vec<Finding>,
    /// What is written anew in the file that is taken away, so that cron takes it.
    pub mends: Vec<Mend>,
}

/// A day of a week.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct DayView {
    /// Which it is.
    pub date: Date,
    /// Its worst minute.
    pub peak: Peak,
}

/// A week's load.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct WeekView {
    /// The load of each minute on the clock: seven days of 1,440, from midnight of the first.
    pub minutes: Vec<u32>,
    /// The worst minute.
    pub peak: Peak,
    /// Each day.
    pub days: Vec<DayView>,
    /// How often each job starts.
    pub starts: Vec<Starts>,
    /// How many minutes have a load above the bound.
    pub above: u32,
    /// Jobs that a clock change touches.
    pub touched: Vec<Touched>,
    /// Lines of jobs that are not counted: the offsets of their zone are not known.
    pub unplaced: Vec<u32>,
}

impl Crontab {
    /// The crontab for a screen.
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
    /// The week for a screen, with a bound on its load.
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
