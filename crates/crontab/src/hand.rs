//! Jobs that a person moves: where each comes to stand, why some do not get there, what the week is then, and whose order
//! changes.

use super::fault::Refusal;
use super::order::{Order, Pair, Spot, parted};
use super::runs::Groups;
use super::slot::{Slot, slots};
use super::spread::{Mover, Reason, Rewrite, Spread, Way};
use super::table::Crontab;
use super::times::Times;
use super::week::{Job, Week, add, remove};
use super::zone::Stretch;
use serde::Serialize;
use std::collections::BTreeMap;

/// A job, and by how many minutes a person moves it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Shift {
    /// The line of its entry.
    pub line: u32,
    /// Below 0 is earlier; beyond a day it is a day.
    pub by: i32,
}

/// Why a job does not come to where a person moves it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Obstacle {
    /// Somebody wants it to stay.
    Pinned,
    /// It starts in so many minutes that there is no one place to move it from.
    Minute,
    /// It starts when the machine does.
    Reboot,
    /// It never starts.
    Never,
    /// The offsets of its zone are not known.
    Unplaced,
    /// Its line is wrong: cron starts nothing.
    Ignored,
    /// It starts again and again: it moves only until it stands where another of its starts was.
    Rhythm,
    /// Some of its starts would lie in another hour than the others, which one line cannot say.
    Hour,
    /// It has its days, and would leave them.
    Day,
}

/// Minutes of the clock in which a job runs.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Run {
    /// The first, as a minute of the week.
    pub from: u32,
    /// The first after it.
    pub to: u32,
    /// How often it runs at once.
    pub runs: u32,
}

/// A job in a person's hand, and the week as it is then.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Held {
    /// By how many minutes it is moved: as far towards the hand as it can.
    pub by: i32,
    /// Its schedule there, as its line then has it.
    pub schedule: String,
    /// Why it is not where the hand is.
    pub obstacle: Option<Obstacle>,
    /// When it runs.
    pub runs: Vec<Run>,
    /// Jobs whose order with it is another now.
    pub parted: Vec<Pair>,
    /// The worst minute of the day that is looked at, as one of the week on the clock.
    pub minute: u32,
    /// Its load.
    pub load: u32,
    /// How many minutes of the week have a load above the bound.
    pub above: u32,
    /// The load of each minute on the clock, as [`Week::minutes`] has it.
    #[serde(skip)]
    pub minutes: Vec<u32>,
}

/// A line of the crontab, as it is drawn.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Lane {
    /// The line, from 1.
    pub line: u32,
    /// All of it, as it stands.
    pub text: String,
    /// When its job runs; nothing where it does not.
    pub bars: Vec<Run>,
    /// Why nobody can move it.
    pub obstacle: Option<Obstacle>,
}

/// A job that a person has taken, and the week without it.
#[derive(Clone, Debug)]
pub struct Grip {
    line: u32,
    /// None where its line has none that starts.
    job: Option<Job>,
    /// Why it stays wherever it is moved to.
    obstacle: Option<Obstacle>,
    first_day: i32,
    bounds: (i64, i64),
    clocks: Vec<Vec<Stretch>>,
    groups: Groups,
    /// The load of all other jobs.
    rest: Vec<u64>,
    spots: Vec<(u32, Spot, i32)>,
    order: Order,
}

impl Crontab {
    /// The week while a person moves a job of this crontab by so many minutes; `day` is the one that is looked at, from 0.
    /// It costs about as much as that job alone, and can be asked many times a second.
    ///
    /// ```
    /// use crontab::{Clocks, Crontab, Order};
    /// let crontab = Crontab::read(b"0 2 * * * settle\n0 2 * * * backup\n", false).unwrap();
    /// let week = crontab.week(20_541, &Clocks::default(), &[]).unwrap();
    /// let grip = week.take(&[], 2, &Order::default()).unwrap();
    /// let held = crontab.held(&grip, 45, 0, 1);
    /// assert_eq!((held.load, &*held.schedule), (1, "45 2 * * *"));
    /// ```
    pub fn held(&self, grip: &Grip, by: i32, day: u32, bound: u32) -> Held {
        grip.preview(std::slice::from_ref(self), by, day, bound)
    }
}

impl Grip {
    /// The week of these files with the job moved by some minutes.
    pub(crate) fn preview(&self, crontabs: &[Crontab], by: i32, day: u32, bound: u32) -> Held {
        let mut week = Week {
            crontabs,
            slots: slots(crontabs),
            groups: self.groups.clone(),
            first_day: self.first_day,
            bounds: self.bounds,
            clocks: self.clocks.clone(),
            jobs: self.job.iter().cloned().collect(),
            unplaced: Vec::new(),
            load: self.rest.clone(),
        };
        if let Some(job) = &self.job {
            add(&mut week.load, &job.taken, job.demand.weight);
        }
        let wanted = if self.obstacle.is_none() { by } else { 0 };
        let Moved { week, ways } = week.moved(&[Shift { line: self.line, by: wanted }]);
        let way = ways.first();
        let schedule = match (way, week.slot(self.line)) {
            (Some((mover, way)), Some(slot)) if way.by != 0 => {
                slot.crontab.schedule_with(slot.entry, &Week::places(mover, way))
            }
            (_, Some(slot)) => slot.crontab.schedule(slot.entry),
            _ => String::new(),
        };
        let by = way.map_or(0, |(_, way)| way.by);
        let mut spots = self.spots.clone();
        spots.iter_mut().filter(|(line, ..)| *line == self.line).for_each(|spot| spot.2 = by);
        let stopped = || self.job.as_ref().and_then(|job| job.times.nearest(wanted).2);
        let peak = week.peak_in(day..=day);
        Held {
            by,
            schedule,
            obstacle: self.obstacle.or_else(stopped),
            runs: week.runs(self.line),
            parted: parted(&spots, &self.order, Some(self.line)).0,
            minute: peak.minute,
            load: peak.load,
            above: week.above(bound),
            minutes: week.minutes(),
        }
    }
}

/// A day has so many minutes, and one less is as far as a job can go.
const FARTHEST: i32 = 1_439;

impl Times {
    /// The nearest place to the one that a person wants, and what stands in between.
    fn nearest(&self, wanted: i32) -> (i32, (u64, u64), Option<Obstacle>) {
        let here = (self.minutes, self.hours);
        let is_back = |by: &i32| self.moved(*by) == Some(here);
        let rhythm = if self.is_hourly() { (1..=60).find(is_back).unwrap_or(60) } else { FARTHEST + 1 };
        let within = wanted.clamp(1 - rhythm, rhythm - 1);
        let place = |by: i32| Some((by, self.moved(by).filter(|_| by.abs() < rhythm)?));
        let found = (0..=FARTHEST).find_map(|far| {
            let inward = if within > 0 { -far } else { far };
            place(within + inward).or_else(|| place(within - inward))
        });
        let (by, sets) = found.unwrap_or((0, here));
        let turn = |minute: u32| (i32::try_from(minute).unwrap_or_default() + within).div_euclid(60);
        let is_torn =
            turn(self.minutes.trailing_zeros()) != turn(63_u32.saturating_sub(self.minutes.leading_zeros()));
        let obstacle = match () {
            () if by == wanted => None,
            () if self.is_hourly() => Some(Obstacle::Rhythm),
            () if is_torn => Some(Obstacle::Hour),
            () => Some(Obstacle::Day),
        };
        (by, sets, obstacle)
    }
}

/// Jobs at the places that a person gave them.
struct Moved<'a> {
    week: Week<'a>,
    /// Those that can be moved, with their places, in the order of the lines.
    ways: Vec<(Mover<'a>, Way)>,
}

impl<'a> Week<'a> {
    pub(crate) fn slot(&self, key: u32) -> Option<Slot<'a>> {
        self.slots.iter().find(|slot| slot.key == key).copied()
    }

    fn moved(&self, shifts: &[Shift]) -> Moved<'a> {
        let shifts: BTreeMap<u32, i32> = shifts.iter().map(|shift| (shift.line, shift.by)).collect();
        let mut after = Moved { week: self.clone(), ways: Vec::new() };
        for (job, new) in self.jobs.iter().zip(&mut after.week.jobs) {
            let shift = shifts.get(&job.demand.line).filter(|by| **by != 0);
            let Some((by, mover)) = shift.and_then(|by| Some((*by, self.mover(job).ok()?))) else {
                continue;
            };
            let (by, sets, _) = job.times.nearest(by);
            let (way, times) = mover.way(by, sets);
            let taken = self.taken(mover.slot, &times, job.demand);
            remove(&mut after.week.load, &job.taken, job.demand.weight);
            add(&mut after.week.load, &taken, job.demand.weight);
            *new = Job { times, taken, ..*new };
            after.ways.push((mover, way));
        }
        after
    }

    /// Why the job of a line stays, whoever moves it.
    fn rooted(&self, line: u32) -> Result<Option<Obstacle>, Refusal> {
        let Some(Slot { entry, .. }) = self.slot(line) else {
            let is_fault =
                self.crontabs.iter().take(1).flat_map(|it| &it.faults).any(|fault| fault.line == line);
            return if is_fault { Ok(Some(Obstacle::Ignored)) } else { Err(Refusal::NoSuchEntry) };
        };
        let Some(times) = entry.times else { return Ok(Some(Obstacle::Reboot)) };
        if times.is_never() || entry.policy.is_suspended {
            return Ok(Some(Obstacle::Never));
        }
        let Some(job) = self.jobs.iter().find(|job| job.demand.line == line) else {
            return Ok(Some(Obstacle::Unplaced));
        };
        Ok(self.mover(job).err().map(|reason| match reason {
            Reason::Pinned => Obstacle::Pinned,
            Reason::Minute => Obstacle::Minute,
        }))
    }

    pub(crate) fn spots(&self, ways: &[(Mover, Way)]) -> Vec<(u32, Spot, i32)> {
        let moves: BTreeMap<u32, i32> = ways.iter().map(|(mover, way)| (mover.demand.line, way.by)).collect();
        let spot = |job: &Job| {
            let line = job.demand.line;
            Some((line, Spot::of(self, job)?, moves.get(&line).copied().unwrap_or_default()))
        };
        self.jobs.iter().filter_map(spot).collect()
    }

    /// Takes the job of a line into a person's hand, after other jobs were moved: [`Crontab::held`] then answers for each
    /// place.
    ///
    /// # Errors
    ///
    /// [`Refusal::NoSuchEntry`].
    pub fn take(&self, shifts: &[Shift], line: u32, order: &Order) -> Result<Grip, Refusal> {
        let obstacle = self.rooted(line)?;
        let others: Vec<Shift> = shifts.iter().filter(|shift| shift.line != line).copied().collect();
        let Moved { mut week, ways } = self.moved(&others);
        let job = self.jobs.iter().find(|job| job.demand.line == line).cloned();
        if let Some(job) = &job {
            remove(&mut week.load, &job.taken, job.demand.weight);
        }
        Ok(Grip {
            line,
            job,
            obstacle,
            first_day: self.first_day,
            bounds: self.bounds,
            clocks: week.clocks,
            groups: week.groups,
            rest: week.load,
            spots: self.spots(&ways),
            order: order.clone(),
        })
    }

    /// Some lines of the crontab, as they are drawn. A line without a job and without a fault is left out.
    pub fn lanes(&self, lines: &[u32]) -> Vec<Lane> {
        let lane = |line: &u32| {
            let obstacle = self.rooted(*line).ok()?;
            let text = match self.slot(*line) {
                Some(slot) => slot.crontab.text(slot.entry.line),
                None => self.crontabs.first()?.text(*line),
            };
            Some(Lane { line: *line, text, bars: self.runs(*line), obstacle })
        };
        lines.iter().filter_map(lane).collect()
    }

    /// The crontab after a person has moved some jobs, as [`Week::spread`] gives it. What cannot be moved stays, and what
    /// cannot go so far goes as far as it can. Nothing is said to be the least: [`Spread::is_proven`] is false.
    ///
    /// ```
    /// use crontab::{Clocks, Crontab, Order, Shift};
    /// let crontab = Crontab::read(b"00 02 * * * settle\n00 02 * * * backup\n", false).unwrap();
    /// let week = crontab.week(20_541, &Clocks::default(), &[]).unwrap();
    /// let moved = week.by_hand(&[Shift { line: 2, by: 65 }], 1, &Order::default());
    /// assert_eq!(moved.bytes, b"00 02 * * * settle\n05 03 * * * backup\n");
    /// ```
    pub fn by_hand(&self, shifts: &[Shift], bound: u32, order: &Order) -> Spread {
        self.shift_files(shifts, bound, order).single()
    }

    /// Applies manual moves to all files.
    pub(crate) fn shift_files(&self, shifts: &[Shift], bound: u32, order: &Order) -> Rewrite {
        let Moved { week, ways } = self.moved(shifts);
        let (swapped, swaps) = parted(&self.spots(&ways), order, None);
        let after = week.peak().load;
        let Rewrite { spread, files } = self.written(ways.iter().map(|(mover, way)| (mover, way)));
        let before = self.peak().load;
        Rewrite {
            spread: Spread { before, after, is_reached: after <= bound, swapped, swaps, ..spread },
            files,
        }
    }

    /// When the job of a line runs, by the clock; nothing where it does not.
    pub fn runs(&self, line: u32) -> Vec<Run> {
        // A minute that the clock shows twice has the more of the two.
        let mut minutes = vec![0; 7 * 1_440];
        for it in self.jobs.iter().filter(|job| job.demand.line == line).flat_map(|job| &job.taken) {
            for at in it.from..it.to {
                if let Some(minute) = minutes.get_mut(self.minute(at.into()) as usize) {
                    *minute = it.runs.max(*minute);
                }
            }
        }
        let mut all: Vec<Run> = Vec::new();
        for (at, runs) in (0..).zip(minutes).filter(|(_, runs)| *runs > 0) {
            match all.last_mut() {
                Some(last) if last.to == at && last.runs == runs => last.to += 1,
                _ => all.push(Run { from: at, to: at + 1, runs }),
            }
        }
        all
    }
}
