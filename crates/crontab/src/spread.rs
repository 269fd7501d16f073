//! Spreading: shifts jobs as little as possible until no minute is above a bound, and writes the crontab again.

use super::fault::{Field, Refusal};
use super::mend::Mend;
use super::occupancy::Taken;
use super::order::{Order, Pair, Spot, Ties, changed};
use super::search::Search;
use super::slot::Slot;
use super::times::Times;
use super::week::{Demand, Job, Week, remove, small};
use serde::Serialize;
use std::ops::Range;

/// How far a spread may go.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Terms {
    /// The load that no minute of the week may be above; from 1.
    pub bound: u32,
    /// By how many minutes a job may be moved at most, earlier or later: 0 to 720.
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

impl Rewrite {
    /// The result for a week of one file.
    pub(crate) fn single(mut self) -> Spread {
        Spread { bytes: self.files.pop().unwrap_or_default(), ..self.spread }
    }
}

/// Why a job is not moved, whatever it would help.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Reason {
    /// Somebody wants it to stay.
    Pinned,
    /// Its minute is neither a list of numbers nor one step: there is no one place to move it from.
    Minute,
}

/// A job that was not asked to move.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Stay {
    /// The line of its entry.
    pub line: u32,
    /// Why.
    pub reason: Reason,
}

/// A job that moves.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Move {
    /// The line of its entry.
    pub line: u32,
    /// Its schedule as it stands.
    pub from: String,
    /// Its schedule after it.
    pub to: String,
    /// By how many minutes; below 0 is earlier.
    pub by: i32,
}

/// A crontab whose jobs do not meet as they did. It answers for the week that was asked about, not for every other.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Spread {
    /// The worst load before.
    pub before: u32,
    /// The worst load after: the bound or less, or else the least that was found within reach.
    pub after: u32,
    /// No minute is above the bound.
    pub is_reached: bool,
    /// Every other way was ruled out: no lower peak can be reached where the bound is not, and none with less moving.
    pub is_proven: bool,
    /// By how many minutes jobs move, in all.
    pub minutes: u32,
    /// What moves, in the order of the lines.
    pub moves: Vec<Move>,
    /// What was not asked to.
    pub stays: Vec<Stay>,
    /// Jobs that followed each other and do no more, at most 500 pairs; none unless somebody said that they may.
    pub swapped: Vec<Pair>,
    /// How many such pairs there are.
    pub swaps: u32,
    /// What else was written anew, so that cron takes the file.
    pub mends: Vec<Mend>,
    /// The whole crontab again, as cron takes it; minutes and hours of moved jobs differ, and a nickname is spelled out.
    #[serde(skip)]
    pub bytes: Vec<u8>,
}

/// A place that a job can be moved to.
#[derive(Clone, Debug)]
pub(crate) struct Way {
    pub(crate) by: i32,
    /// Its minutes and hours.
    sets: (u64, u64),
    /// Both, written.
    fields: [String; 2],
    pub(crate) taken: Vec<Taken>,
}

/// A job that may be moved, with as many of its ways as were asked for, the nearest first.
#[derive(Clone, Debug)]
pub(crate) struct Mover<'a> {
    pub(crate) slot: Slot<'a>,
    /// Its minute and hour as they are written.
    fields: [&'a str; 2],
    pub(crate) times: Times,
    /// Somebody named a job that it follows, or that follows it.
    is_named: bool,
    pub(crate) demand: Demand,
    pub(crate) ways: Vec<Way>,
    /// The next distance to try.
    next: i32,
}

impl<'a> Mover<'a> {
    /// Another job that takes the same at the same times: which of the two moves makes no difference.
    pub(crate) fn is_twin(&self, other: &Mover) -> bool {
        let demand = Demand { line: self.demand.line, ..other.demand };
        let is_free = !self.is_named && !other.is_named;
        is_free
            && self.slot.entry.policy == other.slot.entry.policy
            && (self.fields, self.times, self.demand, self.slot.clock)
                == (other.fields, other.times, demand, other.slot.clock)
    }

    /// What finding a way costs, in minutes that are looked at: every start of the week is counted anew.
    pub(crate) fn cost(&self) -> u64 {
        5_000 + 1_000 * u64::from(self.times.minutes.count_ones() * self.times.hours.count_ones())
    }

    /// Finds its next way, later before earlier; whether there is one.
    pub(crate) fn look(&mut self, week: &Week<'a>, most: i32) -> bool {
        while self.next.abs() <= most {
            let by = self.next;
            self.next = if by > 0 { -by } else { 1 - by };
            let Some(sets) = self.times.moved(by) else { continue };
            // A job that starts in every hour comes back to where it was.
            if self.times.is_hourly() && self.ways.iter().any(|way| way.sets == sets) {
                continue;
            }
            let (way, times) = self.way(by, sets);
            let taken = week.taken(self.slot, &times, self.demand);
            self.ways.push(Way { taken, ..way });
            return true;
        }
        false
    }

    /// A place so many minutes away, with its times; what it takes there is still to be counted.
    pub(crate) fn way(&self, by: i32, sets: (u64, u64)) -> (Way, Times) {
        let (minutes, hours) = sets;
        let [minute, hour] = self.fields;
        let written = |field: Field, text: &str, old: u64, new: u64| {
            if old == new { text.to_owned() } else { field.write(new, text) }
        };
        let minute = written(Field::Minute, minute, self.times.minutes, minutes);
        let hour = written(Field::Hour, hour, self.times.hours, hours);
        let has_star = minute.starts_with('*') || hour.starts_with('*');
        let times = self.times.at(minutes, hours, has_star);
        (Way { by, sets, fields: [minute, hour], taken: Vec::new() }, times)
    }
}

/// Whether a minute is a list of numbers, or one step through the hour or a part of it.
fn is_movable(minute: &str) -> bool {
    !minute.contains(['*', '-']) || (minute.contains('/') && !minute.contains(','))
}

/// Minutes that may be looked at to find places.
const LOOKS: u64 = 800_000_000;

impl<'a> Week<'a> {
    /// Moves each job by the least that brings every minute of this week to the bound. All that is moved stays within
    /// `max_shift` minutes, and within its days where its entry names some; a job that follows another one still does.
    ///
    /// The least is proven where [`Spread::is_proven`] says so, which is usual for a dozen jobs that meet. Hundreds of jobs
    /// take a second or more: ask for it where nobody waits.
    ///
    /// # Errors
    ///
    /// [`Refusal::TermsOutOfRange`].
    pub fn spread(&self, terms: &Terms) -> Result<Spread, Refusal> {
        self.spread_in_order(terms, &Order::default())
    }

    /// The same where somebody knows more of the order of the jobs.
    ///
    /// ```
    /// use crontab::{After, Clocks, Crontab, Order, Terms};
    /// let crontab = Crontab::read(b"0 2 * * * delete\n0 2 * * * backup\n", false).unwrap();
    /// let week = crontab.week(20_541, &Clocks::default(), &[]).unwrap();
    /// let order = Order { is_free: false, after: vec![After { line: 1, after: 2 }] };
    /// let spread = week.spread_in_order(&Terms::default(), &order).unwrap();
    /// assert_eq!(spread.bytes, b"0 2 * * * delete\n59 1 * * * backup\n");
    /// ```
    ///
    /// # Errors
    ///
    /// [`Refusal::TermsOutOfRange`], [`Refusal::NoOrder`], [`Refusal::OrderOutOfReach`].
    pub fn spread_in_order(&self, terms: &Terms, order: &Order) -> Result<Spread, Refusal> {
        self.spread_files(*terms, order).map(Rewrite::single)
    }

    /// Spreads the jobs of all files.
    pub(crate) fn spread_files(&self, terms: Terms, order: &Order) -> Result<Rewrite, Refusal> {
        terms.check()?;
        let most = terms.max_shift.cast_signed();
        let (mut movers, mut stays, mut still) = (Vec::new(), Vec::new(), self.load.clone());
        let (mut spots, mut still_spots) = (Vec::new(), Vec::new());
        for job in &self.jobs {
            let line = job.demand.line;
            let spot = (line, Spot::of(self, job));
            match self.mover(job) {
                Ok(mover) => {
                    remove(&mut still, &job.taken, job.demand.weight);
                    movers.push(Mover { is_named: Ties::is_named(order, line), ..mover });
                    spots.push(spot);
                }
                Err(reason) => {
                    stays.push(Stay { line, reason });
                    still_spots.push(spot);
                }
            }
        }
        let ties = Ties::new(&spots, &still_spots, order, most)?;
        // As many places as can be looked at in half a second; every job has some.
        let cost: u64 = movers.iter().map(Mover::cost).sum();
        let reach = LOOKS / (2 * cost).max(1);
        let reach = i32::try_from(reach).unwrap_or(most).clamp(1, most.max(1));
        let begins = ties.start()?;
        let mut ways = Vec::new();
        for (mover, by) in movers.iter_mut().zip(&begins) {
            while mover.next.abs() <= reach.max(by.abs()) && mover.look(self, most.min(reach.max(by.abs()))) {
            }
            ways.push(mover.ways.iter().position(|way| way.by == *by).ok_or(Refusal::OrderOutOfReach)?);
        }
        let before = small(self.load.iter().copied().max().unwrap_or_default());
        let floor = still.iter().copied().max().unwrap_or_default();
        let mut search = Search::new(self, most, movers, ties, still);
        let found = search.least(u64::from(terms.bound), floor, ways);
        let ways =
            search.movers.iter().zip(&found.ways).filter_map(|(it, way)| Some((it, it.ways.get(*way)?)));
        let written = self.written(ways);
        let mut spread = Spread {
            before,
            after: small(found.peak),
            is_reached: found.peak <= u64::from(terms.bound),
            is_proven: found.is_proven,
            stays,
            ..written.spread
        };
        let by = |line: u32| spread.moves.iter().find(|it| it.line == line).map_or(0, |it| it.by);
        let all: Vec<(u32, Spot, i32)> = spots
            .into_iter()
            .chain(still_spots)
            .filter_map(|(line, spot)| Some((line, spot?, by(line))))
            .collect();
        (spread.swapped, spread.swaps) = changed(&all);
        Ok(Rewrite { spread, files: written.files })
    }

    /// A job that may be moved; the reason where none of its places is another.
    pub(crate) fn mover(&self, job: &Job) -> Result<Mover<'a>, Reason> {
        if job.demand.is_pinned {
            return Err(Reason::Pinned);
        }
        let slot @ Slot { crontab, entry, .. } = *self.slots.get(job.slot).ok_or(Reason::Minute)?;
        let fields = entry.minute(&crontab.bytes).zip(entry.hour(&crontab.bytes));
        let (minute, hour) = fields.filter(|(minute, _)| is_movable(minute)).ok_or(Reason::Minute)?;
        let (times, demand) = (job.times, job.demand);
        Ok(Mover { slot, fields: [minute, hour], times, is_named: false, demand, ways: Vec::new(), next: 0 })
    }

    /// The places of a text that change where jobs go these ways, in order of the jobs, and how far they go.
    pub(crate) fn places(mover: &Mover, way: &Way) -> Vec<(Range<usize>, String)> {
        let [minute, hour] = &way.fields;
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

    /// The crontab again, with jobs at other places, in the order of its lines.
    pub(crate) fn written<'b>(&self, ways: impl Iterator<Item = (&'b Mover<'a>, &'b Way)>) -> Rewrite
    where
        'a: 'b,
    {
        let (mut moves, mut places) = (Vec::new(), vec![Vec::new(); self.crontabs.len()]);
        for (mover, way) in ways.filter(|(_, way)| way.by != 0) {
            let written = Week::places(mover, way);
            let Slot { crontab, entry, .. } = mover.slot;
            let (from, to) = (crontab.schedule(entry), crontab.schedule_with(entry, &written));
            moves.push(Move { line: mover.slot.key, from, to, by: way.by });
            places[mover.slot.file].extend(written);
        }
        let (mut files, mut mends) = (Vec::new(), Vec::new());
        for (crontab, mut places) in self.crontabs.iter().zip(places) {
            places.sort_by_key(|(place, _)| place.start);
            let (bytes, applied) = crontab.mended_text(&crontab.replaced(&places));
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
