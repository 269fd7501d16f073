//! Manual moves: where a dragged job ends up, what limits its move, the resulting load, and which jobs change order.

use crate::load::runs::Groups;
use crate::load::slot::{Slot, slots};
use crate::load::week::{Job, Week, add, remove};
use crate::load::zone::Stretch;
use crate::parse::table::Crontab;
use crate::parse::times::Times;
use crate::refusal::Refusal;
use crate::reschedule::order::{Order, Pair, StartTime, broken_pairs};
use crate::reschedule::spread::{Mover, Placement, Reason, Rewrite, Spread};
use serde::Serialize;
use std::collections::BTreeMap;

/// A manual move of one job.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Shift {
    /// The job's line.
    pub(crate) line: u32,
    /// The shift in minutes; negative is earlier. It is clamped to 1,439 in either direction.
    pub(crate) by: i32,
}

/// Why a job cannot be moved to the requested time.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Obstacle {
    /// The job is pinned.
    Pinned,
    /// The minute field cannot be shifted: it is `*` or a range, for example, or cannot be edited in place.
    Minute,
    /// The job starts at boot (`@reboot`).
    Reboot,
    /// The job never starts: no date matches, or it is suspended.
    Never,
    /// The job's time zone is unknown.
    Unplaced,
    /// The line is invalid, so cron does not start it.
    Ignored,
    /// The job starts in every hour, so its shift must be shorter than the interval at which its start times repeat.
    Rhythm,
    /// The move would push only some of the job's starts into another hour, which one expression cannot represent.
    Hour,
    /// The move would take the job outside its scheduled days, or is a whole day or more.
    Day,
}

/// A span of wall-clock minutes in which a job is running.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Run {
    /// The first minute, counted from the start of the week.
    pub from: u32,
    /// The end minute, exclusive.
    pub to: u32,
    /// The number of concurrent runs of the job.
    pub runs: u32,
}

/// A drag preview: the job at its new time, and the resulting load.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Held {
    /// The actual shift in minutes: the closest possible to the requested one.
    pub by: i32,
    /// The job's schedule after the move.
    pub schedule: String,
    /// Why the actual shift differs from the requested one.
    pub obstacle: Option<Obstacle>,
    /// When the job runs after the move.
    pub runs: Vec<Run>,
    /// The pairs that include this job and whose order the move breaks.
    pub parted: Vec<Pair>,
    /// The peak minute of the selected day, as a wall-clock minute of the week.
    pub minute: u32,
    /// The load in that minute.
    pub load: u32,
    /// The number of minutes in the week whose load exceeds the limit.
    pub above: u32,
    /// The load of each wall-clock minute, as [`Week::minutes`] returns it.
    #[serde(skip)]
    pub minutes: Vec<u32>,
}

/// A chart row for one line of the crontab.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Lane {
    /// The line, from 1.
    pub line: u32,
    /// The full text of the line.
    pub text: String,
    /// When the line's job runs; empty if it does not run.
    pub bars: Vec<Run>,
    /// Why the job cannot be moved, if it cannot.
    pub obstacle: Option<Obstacle>,
}

/// The state of a drag: the dragged job, and the week's load without it.
#[derive(Clone, Debug)]
pub struct Grip {
    line: u32,
    /// `None` if the line has no job with known start times.
    job: Option<Job>,
    /// Why the job cannot be moved at all.
    obstacle: Option<Obstacle>,
    first_day: i32,
    bounds: (i64, i64),
    clocks: Vec<Vec<Stretch>>,
    groups: Groups,
    /// The load of all other jobs.
    rest: Vec<u64>,
    spots: Vec<(u32, StartTime, i32)>,
    order: Order,
}

impl Grip {
    /// Previews the combined week of `crontabs` with the job moved by `by` minutes. `day` is the selected day, from 0, and
    /// `bound` is the load limit. Only that job's runs are recomputed, so this can be called many times a second.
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
            add(&mut week.load, &job.busy_spans, job.demand.weight);
        }
        let wanted = if self.obstacle.is_none() { by } else { 0 };
        let Moved { week, placements } = week.moved(&[Shift { line: self.line, by: wanted }]);
        let placement = placements.first();
        let schedule = match (placement, week.slot(self.line)) {
            (Some((mover, placement)), Some(slot)) if placement.by != 0 => {
                slot.crontab.schedule_with(slot.entry, &Week::edits(mover, placement))
            }
            (_, Some(slot)) => slot.crontab.schedule(slot.entry),
            _ => String::new(),
        };
        let by = placement.map_or(0, |(_, placement)| placement.by);
        let mut spots = self.spots.clone();
        spots.iter_mut().filter(|(line, ..)| *line == self.line).for_each(|spot| spot.2 = by);
        let stopped = || self.job.as_ref().and_then(|job| job.times.nearest(wanted).2);
        let peak = week.peak_in(day..=day);
        Held {
            by,
            schedule,
            obstacle: self.obstacle.or_else(stopped),
            runs: week.runs(self.line),
            parted: broken_pairs(&spots, &self.order, Some(self.line)).0,
            minute: peak.minute,
            load: peak.load,
            above: week.above(bound),
            minutes: week.minutes(),
        }
    }
}

/// The largest manual shift: one minute less than a day.
const MAX_MANUAL_SHIFT: i32 = 1_439;

impl Times {
    /// The possible shift closest to `wanted`, the resulting minute and hour sets, and the obstacle if the shifts differ.
    fn nearest(&self, wanted: i32) -> (i32, (u64, u64), Option<Obstacle>) {
        let here = (self.minutes, self.hours);
        let is_back = |by: &i32| self.moved(*by) == Some(here);
        let rhythm =
            if self.is_hourly() { (1..=60).find(is_back).unwrap_or(60) } else { MAX_MANUAL_SHIFT + 1 };
        let within = wanted.clamp(1 - rhythm, rhythm - 1);
        let place = |by: i32| Some((by, self.moved(by).filter(|_| by.abs() < rhythm)?));
        let found = (0..=MAX_MANUAL_SHIFT).find_map(|far| {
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

/// A week with manual moves applied.
struct Moved<'a> {
    week: Week<'a>,
    /// The jobs that were moved, each with its placement, in line order.
    placements: Vec<(Mover<'a>, Placement)>,
}

impl<'a> Week<'a> {
    pub(crate) fn slot(&self, key: u32) -> Option<Slot<'a>> {
        self.slots.iter().find(|slot| slot.key == key).copied()
    }

    fn moved(&self, shifts: &[Shift]) -> Moved<'a> {
        let shifts: BTreeMap<u32, i32> = shifts.iter().map(|shift| (shift.line, shift.by)).collect();
        let mut after = Moved { week: self.clone(), placements: Vec::new() };
        for (job, new) in self.jobs.iter().zip(&mut after.week.jobs) {
            let shift = shifts.get(&job.demand.line).filter(|by| **by != 0);
            let Some((by, mover)) = shift.and_then(|by| Some((*by, self.mover(job).ok()?))) else {
                continue;
            };
            let (by, sets, _) = job.times.nearest(by);
            let (placement, times) = mover.placement(by, sets);
            let busy_spans = self.busy_spans(mover.slot, &times, job.demand);
            remove(&mut after.week.load, &job.busy_spans, job.demand.weight);
            add(&mut after.week.load, &busy_spans, job.demand.weight);
            *new = Job { times, busy_spans, ..*new };
            after.placements.push((mover, placement));
        }
        after
    }

    /// Why the job on `line` cannot be moved at all, or `None` if it can. Fails if the line has no job and is not invalid.
    fn immovable_reason(&self, line: u32) -> Result<Option<Obstacle>, Refusal> {
        let Some(Slot { entry, .. }) = self.slot(line) else {
            let is_invalid = self.crontabs.first().is_some_and(|it| it.is_uncounted(line));
            return if is_invalid { Ok(Some(Obstacle::Ignored)) } else { Err(Refusal::NoSuchEntry) };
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

    pub(crate) fn spots(&self, placements: &[(Mover, Placement)]) -> Vec<(u32, StartTime, i32)> {
        let moves: BTreeMap<u32, i32> =
            placements.iter().map(|(mover, placement)| (mover.demand.line, placement.by)).collect();
        let spot = |job: &Job| {
            let line = job.demand.line;
            Some((line, StartTime::of(self, job)?, moves.get(&line).copied().unwrap_or_default()))
        };
        self.jobs.iter().filter_map(spot).collect()
    }

    /// Starts dragging the job on `line`, with the other jobs' `shifts` applied. Pass the result to [`Grip::preview`] to preview
    /// each position.
    ///
    /// # Errors
    ///
    /// [`Refusal::NoSuchEntry`] if the line has no job and is not invalid.
    pub(crate) fn take(&self, shifts: &[Shift], line: u32, order: &Order) -> Result<Grip, Refusal> {
        let obstacle = self.immovable_reason(line)?;
        let others: Vec<Shift> = shifts.iter().filter(|shift| shift.line != line).copied().collect();
        let Moved { mut week, placements } = self.moved(&others);
        let job = self.jobs.iter().find(|job| job.demand.line == line).cloned();
        if let Some(job) = &job {
            remove(&mut week.load, &job.busy_spans, job.demand.weight);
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
            spots: self.spots(&placements),
            order: order.clone(),
        })
    }

    /// The chart rows for `lines`. A line that has no job and is not invalid is omitted.
    pub(crate) fn lanes(&self, lines: &[u32]) -> Vec<Lane> {
        let lane = |line: &u32| {
            let obstacle = self.immovable_reason(*line).ok()?;
            let text = match self.slot(*line) {
                Some(slot) => slot.crontab.text(slot.entry.line),
                None => self.crontabs.first()?.text(*line),
            };
            Some(Lane { line: *line, text, bars: self.runs(*line), obstacle })
        };
        lines.iter().filter_map(lane).collect()
    }

    /// Applies manual moves to all files. Each job moves as close to its requested time as it can. Nothing is optimized, so
    /// [`Spread::is_proven`] is false.
    pub(crate) fn shift_files(&self, shifts: &[Shift], bound: u32, order: &Order) -> Rewrite {
        let Moved { week, placements } = self.moved(shifts);
        let (swapped, swaps) = broken_pairs(&self.spots(&placements), order, None);
        let after = week.peak().load;
        let Rewrite { spread, files } =
            self.rewrite(placements.iter().map(|(mover, placement)| (mover, placement)));
        let before = self.peak().load;
        Rewrite {
            spread: Spread { before, after, is_reached: after <= bound, swapped, swaps, ..spread },
            files,
        }
    }

    /// The wall-clock spans in which the job on `line` runs; empty if it does not run.
    fn runs(&self, line: u32) -> Vec<Run> {
        // A minute that occurs twice at a clock change gets the higher of its two counts.
        let mut minutes = vec![0; 7 * 1_440];
        for it in self.jobs.iter().filter(|job| job.demand.line == line).flat_map(|job| &job.busy_spans) {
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
