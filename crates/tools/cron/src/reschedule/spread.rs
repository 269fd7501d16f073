//! Spreading: shifts jobs as little as possible until no minute exceeds the load limit, and rewrites the crontab.

use crate::lint::autofix::Fix;
use crate::load::occupancy::BusySpan;
use crate::load::slot::Slot;
use crate::load::week::{Demand, Job, Week, remove, saturate_u32};
use crate::parse::field::Field;
use crate::parse::times::Times;
use crate::refusal::Refusal;
use crate::reschedule::order::{Order, OrderConstraints, Pair, StartTime, swapped_pairs};
use crate::reschedule::search::Search;
use serde::Serialize;
use std::ops::Range;

/// The limits for spreading.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Terms {
    /// The load limit for every minute of the week; at least 1.
    pub bound: u32,
    /// The maximum shift of a job in minutes, earlier or later: 0 to 720.
    pub max_shift: u32,
}

impl Default for Terms {
    fn default() -> Self {
        Terms { bound: 1, max_shift: 59 }
    }
}

impl Terms {
    pub(crate) fn check(self) -> Result<(), Refusal> {
        if self.bound >= 1 && self.max_shift <= 720 { Ok(()) } else { Err(Refusal::TermsOutOfRange) }
    }
}

/// Moves, and the text of each file after them.
pub(crate) struct Rewrite {
    pub(crate) spread: Spread,
    pub(crate) files: Vec<Vec<u8>>,
}

/// Why spreading cannot move a job.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Reason {
    /// The job is pinned.
    Pinned,
    /// The minute field is neither a list of numbers nor a single step, or cannot be edited in place.
    Minute,
}

/// A job that spreading cannot move.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Stay {
    /// The job's line.
    pub line: u32,
    /// Why the job cannot be moved.
    pub reason: Reason,
}

/// A change to one job's schedule.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Move {
    /// The job's line.
    pub line: u32,
    /// The original schedule.
    pub from: String,
    /// The new schedule.
    pub to: String,
    /// The shift in minutes; negative is earlier.
    pub by: i32,
}

/// The result of moving jobs to reduce their overlap. The loads apply only to the analyzed week.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Spread {
    /// The peak load before the moves.
    pub before: u32,
    /// The peak load after the moves. If spreading cannot meet the limit, this is the lowest peak that it found.
    pub after: u32,
    /// Whether every minute is within the load limit.
    pub is_reached: bool,
    /// Whether the result is proven optimal: no smaller total shift is as good and, if the limit is missed, no peak is lower.
    pub is_proven: bool,
    /// The total shift of all jobs, in minutes.
    pub minutes: u32,
    /// The moves, in line order.
    pub moves: Vec<Move>,
    /// The jobs that spreading could not move.
    pub stays: Vec<Stay>,
    /// The pairs of jobs whose order changed, at most 500. By default, spreading changes none.
    pub swapped: Vec<Pair>,
    /// The total number of pairs whose order changed.
    pub swaps: u32,
    /// The automatic fixes that were also applied, so that cron accepts the file.
    pub mends: Vec<Fix>,
    /// The rewritten and fixed crontab. Moved jobs have new minute and hour fields, and their nicknames are expanded.
    #[serde(skip)]
    pub bytes: Vec<u8>,
}

/// A candidate position for a job.
#[derive(Clone, Debug)]
pub(crate) struct Placement {
    pub(crate) by: i32,
    /// The bit sets of minutes and hours.
    sets: (u64, u64),
    /// The text of the minute and hour fields.
    fields: [String; 2],
    pub(crate) busy_spans: Vec<BusySpan>,
}

/// A movable job, with the placements generated so far, smallest shift first.
#[derive(Clone, Debug)]
pub(crate) struct Mover<'a> {
    pub(crate) slot: Slot<'a>,
    /// The original text of the minute and hour fields.
    fields: [&'a str; 2],
    pub(crate) times: Times,
    /// Whether the job is part of a declared dependency.
    is_named: bool,
    pub(crate) demand: Demand,
    pub(crate) placements: Vec<Placement>,
    /// The next shift to try, in minutes.
    next: i32,
}

impl<'a> Mover<'a> {
    /// Whether `other` has the same schedule and load, so that the two jobs are interchangeable.
    pub(crate) fn is_twin(&self, other: &Mover) -> bool {
        let demand = Demand { line: self.demand.line, ..other.demand };
        let is_free = !self.is_named && !other.is_named;
        is_free
            && self.slot.entry.policy == other.slot.entry.policy
            && (self.fields, self.times, self.demand, self.slot.clock)
                == (other.fields, other.times, demand, other.slot.clock)
    }

    /// The work of generating one placement, in minutes of load examined. Every start in the week is recomputed.
    pub(crate) fn cost(&self) -> u64 {
        5_000 + 1_000 * u64::from(self.times.minutes.count_ones() * self.times.hours.count_ones())
    }

    /// Generates the next placement, trying shifts in the order 0, 1, -1, 2 and so on. Returns false if none is left.
    pub(crate) fn add_next_placement(&mut self, week: &Week<'a>, max_shift: i32) -> bool {
        while self.next.abs() <= max_shift {
            let by = self.next;
            self.next = if by > 0 { -by } else { 1 - by };
            let Some(sets) = self.times.moved(by) else { continue };
            // An hourly job's shifts wrap around, so skip duplicates.
            if self.times.is_hourly() && self.placements.iter().any(|placement| placement.sets == sets) {
                continue;
            }
            let (placement, times) = self.placement(by, sets);
            let busy_spans = week.busy_spans(self.slot, &times, self.demand);
            self.placements.push(Placement { busy_spans, ..placement });
            return true;
        }
        false
    }

    /// The placement and start times for a shift of `by` minutes. The caller fills in the placement's busy spans.
    pub(crate) fn placement(&self, by: i32, sets: (u64, u64)) -> (Placement, Times) {
        let (minutes, hours) = sets;
        let [minute, hour] = self.fields;
        let written = |field: Field, text: &str, old: u64, new: u64| {
            if old == new { text.to_owned() } else { field.write(new, text) }
        };
        let minute = written(Field::Minute, minute, self.times.minutes, minutes);
        let hour = written(Field::Hour, hour, self.times.hours, hours);
        let has_star = minute.starts_with('*') || hour.starts_with('*');
        let times = self.times.at(minutes, hours, has_star);
        (Placement { by, sets, fields: [minute, hour], busy_spans: Vec::new() }, times)
    }
}

/// Whether a minute field can be shifted: it is a list of numbers, or a single step such as `*/15` or `10-40/10`.
fn is_movable(minute: &str) -> bool {
    !minute.contains(['*', '-']) || (minute.contains('/') && !minute.contains(','))
}

/// The work budget for generating the initial placements, in minutes of load examined.
const PLACEMENT_BUDGET: u64 = 800_000_000;

impl<'a> Week<'a> {
    /// Finds the smallest shifts that keep every minute of this week within the load limit. Each job moves by at most
    /// `max_shift` minutes, stays on its scheduled days, and keeps its order with the other jobs.
    ///
    /// [`Spread::is_proven`] reports whether the result is proven optimal, which is usual for a dozen overlapping jobs. Hundreds
    /// of jobs take a second or more, so do not call this on a UI thread.
    ///
    /// # Errors
    ///
    /// [`Refusal::TermsOutOfRange`].
    pub fn spread(&self, terms: &Terms) -> Result<Spread, Refusal> {
        let Rewrite { spread, mut files } = self.spread_files(*terms, &Order::default())?;
        // `Crontab::week` is the only public source of a week, so there is one file.
        Ok(Spread { bytes: files.pop().unwrap_or_default(), ..spread })
    }

    /// Like [`Self::spread`], for all files and with explicit order constraints.
    pub(crate) fn spread_files(&self, terms: Terms, order: &Order) -> Result<Rewrite, Refusal> {
        terms.check()?;
        let max_shift = terms.max_shift.cast_signed();
        let (mut movers, mut stays, mut still) = (Vec::new(), Vec::new(), self.load.clone());
        let (mut spots, mut still_spots) = (Vec::new(), Vec::new());
        for job in &self.jobs {
            let line = job.demand.line;
            let spot = (line, StartTime::of(self, job));
            match self.mover(job) {
                Ok(mover) => {
                    remove(&mut still, &job.busy_spans, job.demand.weight);
                    movers.push(Mover { is_named: OrderConstraints::is_named(order, line), ..mover });
                    spots.push(spot);
                }
                Err(reason) => {
                    stays.push(Stay { line, reason });
                    still_spots.push(spot);
                }
            }
        }
        let constraints = OrderConstraints::new(&spots, &still_spots, order, max_shift)?;
        // Generate as many placements as the budget allows (about half a second), and at least a few for every job.
        let cost: u64 = movers.iter().map(Mover::cost).sum();
        let reach = PLACEMENT_BUDGET / (2 * cost).max(1);
        let reach = i32::try_from(reach).unwrap_or(max_shift).clamp(1, max_shift.max(1));
        let begins = constraints.start()?;
        let mut placements = Vec::new();
        for (mover, by) in movers.iter_mut().zip(&begins) {
            while mover.next.abs() <= reach.max(by.abs())
                && mover.add_next_placement(self, max_shift.min(reach.max(by.abs())))
            {}
            placements.push(
                mover
                    .placements
                    .iter()
                    .position(|placement| placement.by == *by)
                    .ok_or(Refusal::OrderOutOfReach)?,
            );
        }
        let before = saturate_u32(self.load.iter().copied().max().unwrap_or_default());
        let floor = still.iter().copied().max().unwrap_or_default();
        let mut search = Search::new(self, max_shift, movers, constraints, still);
        let found = search.least(u64::from(terms.bound), floor, placements);
        let placements = search
            .movers
            .iter()
            .zip(&found.placements)
            .filter_map(|(it, placement)| Some((it, it.placements.get(*placement)?)));
        let written = self.rewrite(placements);
        let mut spread = Spread {
            before,
            after: saturate_u32(found.peak),
            is_reached: found.peak <= u64::from(terms.bound),
            is_proven: found.is_proven,
            stays,
            ..written.spread
        };
        let by = |line: u32| spread.moves.iter().find(|it| it.line == line).map_or(0, |it| it.by);
        let all: Vec<(u32, StartTime, i32)> = spots
            .into_iter()
            .chain(still_spots)
            .filter_map(|(line, spot)| Some((line, spot?, by(line))))
            .collect();
        (spread.swapped, spread.swaps) = swapped_pairs(&all);
        Ok(Rewrite { spread, files: written.files })
    }

    /// Prepares a job for moving, or returns why it cannot be moved.
    pub(crate) fn mover(&self, job: &Job) -> Result<Mover<'a>, Reason> {
        if job.demand.is_pinned {
            return Err(Reason::Pinned);
        }
        let slot @ Slot { crontab, entry, .. } = *self.slots.get(job.slot).ok_or(Reason::Minute)?;
        let fields = entry.minute(&crontab.bytes).zip(entry.hour(&crontab.bytes));
        let (minute, hour) = fields.filter(|(minute, _)| is_movable(minute)).ok_or(Reason::Minute)?;
        let (times, demand) = (job.times, job.demand);
        Ok(Mover {
            slot,
            fields: [minute, hour],
            times,
            is_named: false,
            demand,
            placements: Vec::new(),
            next: 0,
        })
    }

    /// The text edits that move a job to a placement: byte ranges with their replacements, in file order.
    pub(crate) fn edits(mover: &Mover, placement: &Placement) -> Vec<(Range<usize>, String)> {
        let [minute, hour] = &placement.fields;
        let Slot { crontab, entry, .. } = mover.slot;
        let mut written = match (&entry.time, entry.meaning, entry.words.first()) {
            (Some(places), ..) => {
                let written = [minute, hour].into_iter().enumerate();
                written.flat_map(|(column, text)| crontab.in_column(places, column, text)).collect()
            }
            (None, Some([_, _, day, month, weekday]), Some(word)) => {
                let second = if entry.has_seconds { "0 " } else { "" };
                vec![(word.clone(), format!("{second}{minute} {hour} {day} {month} {weekday}"))]
            }
            _ => Vec::new(),
        };
        // systemd writes the hour first.
        written.sort_by_key(|(place, _)| place.start);
        written
    }

    /// Rewrites the files with the jobs at their new placements. The caller fills in the loads and the order changes.
    pub(crate) fn rewrite<'b>(
        &self,
        placements: impl Iterator<Item = (&'b Mover<'a>, &'b Placement)>,
    ) -> Rewrite
    where
        'a: 'b,
    {
        let (mut moves, mut places) = (Vec::new(), vec![Vec::new(); self.crontabs.len()]);
        for (mover, placement) in placements.filter(|(_, placement)| placement.by != 0) {
            let written = Week::edits(mover, placement);
            let Slot { crontab, entry, .. } = mover.slot;
            let (from, to) = (crontab.schedule(entry), crontab.schedule_with(entry, &written));
            moves.push(Move { line: mover.slot.key, from, to, by: placement.by });
            places[mover.slot.file].extend(written);
        }
        let (mut files, mut mends) = (Vec::new(), Vec::new());
        for (crontab, mut places) in self.crontabs.iter().zip(places) {
            places.sort_by_key(|(place, _)| place.start);
            let (bytes, applied) = crontab.fix_text(&crontab.replaced(&places));
            files.push(bytes);
            mends.extend(applied);
        }
        let spread = Spread {
            before: 0,
            after: 0,
            is_reached: false,
            is_proven: false,
            minutes: moves.iter().map(|it| it.by.unsigned_abs()).sum(),
            moves,
            stays: Vec::new(),
            swapped: Vec::new(),
            swaps: 0,
            mends,
            bytes: Vec::new(),
        };
        Rewrite { spread, files }
    }
}
