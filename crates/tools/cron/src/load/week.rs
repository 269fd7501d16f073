//! Computes a week's load per minute: each job's share, the peaks, and the jobs that a clock change affects.

use crate::load::date::DAY;
use crate::load::occupancy::{BusySpan, busy_spans};
use crate::load::runs::{Groups, Runs, due};
use crate::load::slot::{Slot, slots, zone_names};
use crate::load::zone::{Clocks, Kind, Stretch};
use crate::parse::table::Crontab;
use crate::parse::times::{Outcome, Times};
use crate::refusal::Refusal;
use serde::Serialize;

/// A job's duration, weight and pinning, as supplied by the caller.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Demand {
    /// The job's line, from 1.
    pub line: u32,
    /// The duration of a run in minutes: 1 to 1,440. Cron starts the next run even if this one has not finished.
    pub minutes: u32,
    /// The load that a run adds to each of its minutes: 1 to 1,000.
    pub weight: u32,
    /// Whether the job must not be moved.
    pub is_pinned: bool,
}

impl Default for Demand {
    /// One minute with a weight of 1, so that the load equals the number of starts.
    fn default() -> Self {
        Demand { line: 0, minutes: 1, weight: 1, is_pinned: false }
    }
}

/// A job that is running in a peak minute.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Meeting {
    /// The job's line.
    pub line: u32,
    /// The number of concurrent runs of the job.
    pub runs: u32,
}

/// The minute with the highest load; the earliest one if several are equal.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Peak {
    /// The wall-clock minute of the week: 0 to 10,079.
    pub minute: u32,
    /// The total weight of all runs in that minute.
    pub load: u32,
    /// The jobs that are running in that minute.
    pub jobs: Vec<Meeting>,
}

/// A job whose starts are affected by a clock change (DST) in this week. An hourly job is not reported if its real interval
/// stays the same.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Touched {
    /// The job's line.
    pub line: u32,
    /// The number of starts that are lost because the clock skips their time.
    pub skipped: u32,
    /// The number of starts whose time is skipped and that run right after the change instead.
    pub moved: u32,
    /// The number of starts that run twice because their time repeats.
    pub twice: u32,
}

/// How often a job starts in a week.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Starts {
    /// The job's line.
    pub line: u32,
    /// The number of starts in the week.
    pub count: u32,
    /// The first start, as a wall-clock minute of the week; null if there is none.
    pub first: Option<u32>,
}

/// A job, with the minutes of the week in which it runs.
#[derive(Clone, Debug)]
pub(crate) struct Job {
    /// The job's index in [`Week::slots`].
    pub(crate) slot: usize,
    pub(crate) times: Times,
    pub(crate) demand: Demand,
    pub(crate) busy_spans: Vec<BusySpan>,
}

/// The load of a crontab over seven days.
///
/// The load is computed in elapsed minutes, so a day with a clock change is shorter or longer. In results by wall-clock
/// minute, a minute that occurs twice has the higher of its two loads.
#[derive(Clone, Debug)]
pub struct Week<'a> {
    pub(crate) crontabs: &'a [Crontab],
    pub(crate) slots: Vec<Slot<'a>>,
    pub(crate) groups: Groups,
    pub(crate) first_day: i32,
    /// The week's start and exclusive end, in UTC minutes since 1970.
    pub(crate) bounds: (i64, i64),
    /// The wall clock of the machine's zone, then of each named zone; empty for an unknown zone.
    pub(crate) clocks: Vec<Vec<Stretch>>,
    pub(crate) jobs: Vec<Job>,
    /// The keys of the jobs whose zone is unknown.
    pub(crate) unplaced: Vec<u32>,
    pub(crate) load: Vec<u64>,
}

impl Crontab {
    /// Computes the week that begins on `first_day` in the zone `clocks.home`. Days are counted from 1970-01-01, up to the year
    /// 2500. A job without a [`Demand`] runs for one minute with a weight of 1.
    ///
    /// # Errors
    ///
    /// [`Refusal::DayOutOfRange`], [`Refusal::BadZone`], [`Refusal::DemandOutOfRange`], [`Refusal::NoSuchEntry`].
    pub fn week(&self, first_day: i32, clocks: &Clocks, demands: &[Demand]) -> Result<Week<'_>, Refusal> {
        Week::new(std::slice::from_ref(self), first_day, clocks, demands)
    }
}

/// The days on which a week can begin: 1970 to 2500.
pub(crate) const FIRST_DAYS: std::ops::Range<i32> = 0..193_600;

impl Demand {
    pub(crate) fn is_valid(self) -> bool {
        (1..=1_440).contains(&self.minutes) && (1..=1_000).contains(&self.weight)
    }
}

impl<'a> Week<'a> {
    /// The combined week of several files, in which every `line` is a [`Slot::key`].
    pub(crate) fn new(
        crontabs: &'a [Crontab],
        first_day: i32,
        clocks: &Clocks,
        demands: &[Demand],
    ) -> Result<Self, Refusal> {
        let slots = slots(crontabs);
        if !FIRST_DAYS.contains(&first_day) {
            return Err(Refusal::DayOutOfRange);
        }
        for zone in clocks.others.iter().map(|(_, zone)| zone).chain([&clocks.home]) {
            zone.check()?;
        }
        for demand in demands {
            if !demand.is_valid() {
                return Err(Refusal::DemandOutOfRange);
            }
            if !slots.iter().any(|slot| slot.key == demand.line) {
                return Err(Refusal::NoSuchEntry);
            }
        }
        let wall = i64::from(first_day) * DAY;
        let bounds = (clocks.home.first_at(wall), clocks.home.first_at(wall + 7 * DAY));
        // Start two days early: one for runs that continue into the week, and one so that no clock change is at the edge.
        let from = bounds.0 - 2 * DAY;
        let named = zone_names(crontabs).into_iter().map(|name| {
            let zone = clocks.others.iter().find(|(other, _)| other == name);
            zone.map_or(Vec::new(), |(_, zone)| zone.stretches(from, bounds.1, false))
        });
        let home = clocks.home.stretches(from, bounds.1, true);
        let mut week = Week {
            crontabs,
            slots: slots.clone(),
            groups: Groups::default(),
            first_day,
            bounds,
            clocks: std::iter::once(home).chain(named).collect(),
            jobs: Vec::new(),
            unplaced: Vec::new(),
            load: vec![0; usize::try_from(bounds.1 - bounds.0).unwrap_or_default()],
        };
        week.groups = Groups::new(&slots, &week.clocks);
        for (at, slot) in slots.into_iter().enumerate() {
            let Some(times) = slot.entry.times else { continue };
            if week.clock(slot).is_empty() {
                week.unplaced.push(slot.key);
                continue;
            }
            let demand = demands.iter().rfind(|demand| demand.line == slot.key);
            let demand = demand.copied().unwrap_or(Demand { line: slot.key, ..Demand::default() });
            let busy_spans = week.busy_spans(slot, &times, demand);
            add(&mut week.load, &busy_spans, demand.weight);
            week.jobs.push(Job { slot: at, times, demand, busy_spans });
        }
        Ok(week)
    }
}

/// Adds a job's load to `load`.
pub(crate) fn add(load: &mut [u64], busy_spans: &[BusySpan], weight: u32) {
    change(load, busy_spans, |minute, runs| *minute += runs * u64::from(weight));
}

/// Subtracts a job's load from `load`.
pub(crate) fn remove(load: &mut [u64], busy_spans: &[BusySpan], weight: u32) {
    change(load, busy_spans, |minute, runs| *minute -= runs * u64::from(weight));
}

fn change(load: &mut [u64], busy_spans: &[BusySpan], how: impl Fn(&mut u64, u64)) {
    for it in busy_spans {
        let minutes = load.iter_mut().take(it.to.into()).skip(it.from.into());
        minutes.for_each(|minute| how(minute, it.runs.into()));
    }
}

pub(crate) fn saturate_u32(load: u64) -> u32 {
    u32::try_from(load).unwrap_or(u32::MAX)
}

impl Week<'_> {
    fn clock(&self, slot: Slot) -> &[Stretch] {
        self.clocks.get(slot.clock).map_or(&[], Vec::as_slice)
    }

    /// How many minutes the machine's zone is ahead of the job's zone at the start of the week.
    pub(crate) fn ahead(&self, slot: Slot) -> i64 {
        let clock = |clock: &[Stretch]| {
            let now = clock.iter().rfind(|it| it.kind != Kind::Skipped && it.at <= self.bounds.0);
            now.map_or(0, |it| it.wall - it.at)
        };
        clock(self.clocks.first().map_or(&[], Vec::as_slice)) - clock(self.clock(slot))
    }

    /// The spans of the week in which a job runs if it starts at `times`.
    pub(crate) fn busy_spans(&self, slot: Slot, times: &Times, demand: Demand) -> Vec<BusySpan> {
        let runs = self.executed(slot, times, demand);
        busy_spans(&runs.started, runs.load, self.bounds)
    }

    /// A job's runs under its policy, beginning two days before the week.
    pub(crate) fn executed(&self, slot: Slot, times: &Times, demand: Demand) -> Runs {
        let due = due(times, slot.entry.policy, self.clock(slot));
        Runs::new(slot, &due, times.seconds.count_ones(), demand.minutes, &self.groups, self.bounds.0)
    }

    /// How often each job starts, in line order.
    pub fn starts(&self) -> Vec<Starts> {
        let starts = |job: &Job| {
            let runs = self.executed(self.slots[job.slot], &job.times, job.demand);
            let first = runs.started.iter().find_map(|run| usize::try_from(run.start - self.bounds.0).ok());
            Starts { line: job.demand.line, count: runs.count, first: first.map(|at| self.minute(at)) }
        };
        self.jobs.iter().map(starts).collect()
    }

    /// The load of each of the 10,080 wall-clock minutes, from midnight of the first day. A minute that DST skips has 0.
    pub fn minutes(&self) -> Vec<u32> {
        let mut minutes = vec![0; 7 * 1_440];
        for (at, load) in self.load.iter().enumerate() {
            if let Some(minute) = minutes.get_mut(self.minute(at) as usize) {
                *minute = saturate_u32(*load).max(*minute);
            }
        }
        minutes
    }

    /// Converts an index into `load` to a wall-clock minute of the week.
    pub(crate) fn minute(&self, at: usize) -> u32 {
        let at = self.bounds.0 + i64::try_from(at).unwrap_or_default();
        let is_shown = |it: &&Stretch| it.kind != Kind::Skipped && (it.at..it.at + it.minutes).contains(&at);
        let stretch = self.clocks.first().and_then(|home| home.iter().find(is_shown));
        let wall = stretch.map_or(at, |it| it.wall + at - it.at);
        u32::try_from(wall - i64::from(self.first_day) * DAY).unwrap_or_default()
    }

    /// The minute of the week with the highest load.
    pub fn peak(&self) -> Peak {
        self.peak_in(0..=6)
    }

    /// The minute with the highest load within `days`, which are counted from 0.
    pub(crate) fn peak_in(&self, days: std::ops::RangeInclusive<u32>) -> Peak {
        let mut worst = (0, 0);
        for (at, load) in self.load.iter().enumerate() {
            if *load > worst.1 && days.contains(&(self.minute(at) / 1_440)) {
                worst = (at, *load);
            }
        }
        let meets = |job: &Job| {
            let busy_spans = job.busy_spans.iter().find(|it| it.has(worst.0))?;
            Some(Meeting { line: job.demand.line, runs: busy_spans.runs })
        };
        let jobs = if worst.1 > 0 { self.jobs.iter().filter_map(meets).collect() } else { Vec::new() };
        let minute = if worst.1 > 0 { self.minute(worst.0) } else { days.start() * 1_440 };
        Peak { minute, load: saturate_u32(worst.1), jobs }
    }

    /// The number of minutes whose load exceeds `bound`. A minute that a clock change repeats can count twice.
    pub fn above(&self, bound: u32) -> u32 {
        self.load.iter().map(|load| u32::from(*load > u64::from(bound))).sum()
    }

    /// The jobs that a clock change in this week affects.
    pub fn touched(&self) -> Vec<Touched> {
        let touched = |job: &Job| {
            let slot = self.slots[job.slot];
            let mut touched = Touched { line: slot.key, skipped: 0, moved: 0, twice: 0 };
            for it in self.clock(slot) {
                let outcome = job.times.outcome(it);
                let keeps_rhythm = match it.kind {
                    Kind::Plain => true,
                    Kind::Skipped => outcome == Outcome::LeftOut,
                    Kind::Repeated => outcome == Outcome::Started,
                };
                let is_steady = keeps_rhythm && job.times.is_hourly() && it.minutes % 60 == 0;
                let is_active = slot.entry.policy.is_active(it.at * 60);
                if it.kind == Kind::Plain
                    || is_steady
                    || !is_active
                    || !(self.bounds.0..self.bounds.1).contains(&it.at)
                {
                    continue;
                }
                let starts = job.times.between(it.wall, it.wall + it.minutes).len();
                let starts = u32::try_from(starts).unwrap_or(u32::MAX);
                match (it.kind, outcome) {
                    (Kind::Skipped, Outcome::Together) => touched.moved += starts,
                    (Kind::Skipped, _) => touched.skipped += starts,
                    (_, Outcome::Started) => touched.twice += starts,
                    // A repeated time that starts the job only once is not reported.
                    _ => {}
                }
            }
            (touched.skipped + touched.moved + touched.twice > 0).then_some(touched)
        };
        self.jobs.iter().filter_map(touched).collect()
    }
}
