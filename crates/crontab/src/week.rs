//! The load of a week by minute: each job's part, the overlaps, and the jobs that a clock change affects.

use super::date::DAY;
use super::fault::Refusal;
use super::occupancy::{Taken, taken};
use super::runs::{Groups, Runs, due};
use super::slot::{Slot, slots, zone_names};
use super::table::Crontab;
use super::times::{Outcome, Times};
use super::zone::{Clocks, Kind, Stretch};
use serde::Serialize;

/// What a job takes while it runs, as far as somebody knows it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Demand {
    /// The line of its entry, from 1.
    pub line: u32,
    /// How long it runs, in minutes: 1 to 1,440. Cron starts it again whether it has ended or not.
    pub minutes: u32,
    /// What it adds to each of them: 1 to 1,000.
    pub weight: u32,
    /// It is never moved.
    pub is_pinned: bool,
}

impl Default for Demand {
    /// A minute, of weight 1: the load is then the number of starts.
    fn default() -> Self {
        Demand { line: 0, minutes: 1, weight: 1, is_pinned: false }
    }
}

/// A job at a minute.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Meeting {
    /// The line of its entry.
    pub line: u32,
    /// How often it runs at once.
    pub runs: u32,
}

/// A worst minute, the first of equals.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Peak {
    /// The minute of the week on the clock: 0 to 10,079.
    pub minute: u32,
    /// The weights of all that runs in it.
    pub load: u32,
    /// Which jobs meet in it.
    pub jobs: Vec<Meeting>,
}

/// A job that is not started as it says, because a clock is changed in this week. Jobs that start in every hour by the
/// clock keep their rhythm through whole hours and are not among them.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Touched {
    /// The line of its entry.
    pub line: u32,
    /// Starts that the clock jumps over and that do not happen.
    pub skipped: u32,
    /// Starts that the clock jumps over and that happen together, right after the jump.
    pub moved: u32,
    /// Starts that happen twice.
    pub twice: u32,
}

/// How often a job starts in a week.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Starts {
    /// The line of its entry.
    pub line: u32,
    /// How many starts the week has.
    pub count: u32,
    /// The first of them, as a minute of the week on the clock; null where there is none.
    pub first: Option<u32>,
}

/// A job with what it takes in the week.
#[derive(Clone, Debug)]
pub(crate) struct Job {
    /// Its index in [`Week::slots`].
    pub(crate) slot: usize,
    pub(crate) times: Times,
    pub(crate) demand: Demand,
    pub(crate) taken: Vec<Taken>,
}

/// Seven days of a crontab.
///
/// The load is counted in real minutes. A day on which the clock is changed has an hour more or less of them; by the
/// clock, a minute that it shows twice has the higher load of the two.
#[derive(Clone, Debug)]
pub struct Week<'a> {
    pub(crate) crontabs: &'a [Crontab],
    pub(crate) slots: Vec<Slot<'a>>,
    pub(crate) groups: Groups,
    pub(crate) first_day: i32,
    /// The first minute of UTC, and the first after it.
    pub(crate) bounds: (i64, i64),
    /// The clock at home, and each named one; empty where it is not known.
    pub(crate) clocks: Vec<Vec<Stretch>>,
    pub(crate) jobs: Vec<Job>,
    /// Entries whose zone is not known.
    pub(crate) unplaced: Vec<u32>,
    pub(crate) load: Vec<u64>,
}

impl Crontab {
    /// The week that begins on a day, counted from 1970-01-01 and up to the year 2500, on the clock of `clocks.home`. A job
    /// without a demand takes one minute of weight 1.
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
        // What was started on the day before may still run; another day, so that no clock change lies at the edge.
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
            let taken = week.taken(slot, &times, demand);
            add(&mut week.load, &taken, demand.weight);
            week.jobs.push(Job { slot: at, times, demand, taken });
        }
        Ok(week)
    }
}

/// Adds what a job takes.
pub(crate) fn add(load: &mut [u64], taken: &[Taken], weight: u32) {
    change(load, taken, |minute, runs| *minute += runs * u64::from(weight));
}

/// Takes it away again.
pub(crate) fn remove(load: &mut [u64], taken: &[Taken], weight: u32) {
    change(load, taken, |minute, runs| *minute -= runs * u64::from(weight));
}

fn change(load: &mut [u64], taken: &[Taken], how: impl Fn(&mut u64, u64)) {
    for it in taken {
        let minutes = load.iter_mut().take(it.to.into()).skip(it.from.into());
        minutes.for_each(|minute| how(minute, it.runs.into()));
    }
}

pub(crate) fn small(load: u64) -> u32 {
    u32::try_from(load).unwrap_or(u32::MAX)
}

impl Week<'_> {
    fn clock(&self, slot: Slot) -> &[Stretch] {
        self.clocks.get(slot.clock).map_or(&[], Vec::as_slice)
    }

    /// By how many minutes the machine's clock is ahead of the one that an entry is started by, as the week begins.
    pub(crate) fn ahead(&self, slot: Slot) -> i64 {
        let clock = |clock: &[Stretch]| {
            let now = clock.iter().rfind(|it| it.kind != Kind::Skipped && it.at <= self.bounds.0);
            now.map_or(0, |it| it.wall - it.at)
        };
        clock(self.clocks.first().map_or(&[], Vec::as_slice)) - clock(self.clock(slot))
    }

    /// What an entry takes when it starts at these times.
    pub(crate) fn taken(&self, slot: Slot, times: &Times, demand: Demand) -> Vec<Taken> {
        let runs = self.executed(slot, times, demand);
        taken(&runs.started, runs.load, self.bounds)
    }

    /// A job's runs under its policy, from two days before the week on.
    pub(crate) fn executed(&self, slot: Slot, times: &Times, demand: Demand) -> Runs {
        let due = due(times, slot.entry.policy, self.clock(slot));
        Runs::new(slot, &due, times.seconds.count_ones(), demand.minutes, &self.groups, self.bounds.0)
    }

    /// How often each job starts, in the order of the lines.
    pub fn starts(&self) -> Vec<Starts> {
        let starts = |job: &Job| {
            let runs = self.executed(self.slots[job.slot], &job.times, job.demand);
            let first = runs.started.iter().find_map(|run| usize::try_from(run.start - self.bounds.0).ok());
            Starts { line: job.demand.line, count: runs.count, first: first.map(|at| self.minute(at)) }
        };
        self.jobs.iter().map(starts).collect()
    }

    /// The load of each minute on the clock: 10,080, from midnight of the first day; 0 where the clock jumps over it.
    pub fn minutes(&self) -> Vec<u32> {
        let mut minutes = vec![0; 7 * 1_440];
        for (at, load) in self.load.iter().enumerate() {
            if let Some(minute) = minutes.get_mut(self.minute(at) as usize) {
                *minute = small(*load).max(*minute);
            }
        }
        minutes
    }

    /// The minute of the week on the clock.
    pub(crate) fn minute(&self, at: usize) -> u32 {
        let at = self.bounds.0 + i64::try_from(at).unwrap_or_default();
        let is_shown = |it: &&Stretch| it.kind != Kind::Skipped && (it.at..it.at + it.minutes).contains(&at);
        let stretch = self.clocks.first().and_then(|home| home.iter().find(is_shown));
        let wall = stretch.map_or(at, |it| it.wall + at - it.at);
        u32::try_from(wall - i64::from(self.first_day) * DAY).unwrap_or_default()
    }

    /// The worst minute of the week.
    pub fn peak(&self) -> Peak {
        self.peak_in(0..=6)
    }

    /// The worst minute among some of its days, counted from 0.
    pub(crate) fn peak_in(&self, days: std::ops::RangeInclusive<u32>) -> Peak {
        let mut worst = (0, 0);
        for (at, load) in self.load.iter().enumerate() {
            if *load > worst.1 && days.contains(&(self.minute(at) / 1_440)) {
                worst = (at, *load);
            }
        }
        let meets = |job: &Job| {
            let taken = job.taken.iter().find(|it| it.has(worst.0))?;
            Some(Meeting { line: job.demand.line, runs: taken.runs })
        };
        let jobs = if worst.1 > 0 { self.jobs.iter().filter_map(meets).collect() } else { Vec::new() };
        let minute = if worst.1 > 0 { self.minute(worst.0) } else { days.start() * 1_440 };
        Peak { minute, load: small(worst.1), jobs }
    }

    /// How many minutes have a load above a bound; a minute that the clock shows twice is two.
    pub fn above(&self, bound: u32) -> u32 {
        self.load.iter().map(|load| u32::from(*load > u64::from(bound))).sum()
    }

    /// Whom a clock change touches.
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
                    // An hourly job misses an hour of the machine's time.
                    _ => {}
                }
            }
            (touched.skipped + touched.moved + touched.twice > 0).then_some(touched)
        };
        self.jobs.iter().filter_map(touched).collect()
    }
}
