//! The order of jobs: which of them follow each other, and how far each may move before that changes.

use super::fault::Refusal;
use super::times::Times;
use super::week::{Job, Week};
use serde::Serialize;

/// What a spread has to know of the order of jobs. By default a job that starts after another one needs it, and stays
/// behind it; jobs that start several times an hour, or at the same minute, have no order.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Order {
    /// No job needs another one but those that are named here: their order may change, and is told.
    pub is_free: bool,
    /// Jobs that start when another one has ended, however they stand in the crontab.
    pub after: Vec<After>,
}

/// A job that starts when another one has ended.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct After {
    /// The line of its entry.
    pub line: u32,
    /// The line of the other.
    pub after: u32,
}

/// Two jobs that followed each other, and do no more.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Pair {
    /// The line of the job that started first.
    pub first: u32,
    /// The line of the one that followed it.
    pub second: u32,
}

/// When a job starts by the clock of the machine: at one minute of some hours.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Spot {
    minute: i32,
    hours: u32,
    /// How long it runs.
    length: i32,
    times: Times,
}

/// Hours of a day as bits.
const HOURS: u32 = 0xff_ffff;

/// Hours between two starts from which on they belong to different nights.
const FAR: u32 = 12;

impl Spot {
    /// None where it is suspended or starts several times an hour.
    pub(crate) fn of(week: &Week, job: &Job) -> Option<Self> {
        let times = job.times;
        if times.minutes.count_ones() != 1 || week.slots[job.slot].entry.policy.is_suspended {
            return None;
        }
        let minute = i64::from(times.minutes.trailing_zeros()) + week.ahead(week.slots[job.slot]);
        let hours = u32::try_from(times.hours).ok()?;
        let turn = u32::try_from(minute.div_euclid(60).rem_euclid(24)).ok()?;
        Some(Spot {
            minute: i32::try_from(minute.rem_euclid(60)).ok()?,
            hours: turned(hours, turn),
            length: i32::try_from(job.demand.minutes).ok()?,
            times,
        })
    }

    fn is_hourly(&self) -> bool {
        self.hours == HOURS
    }

    /// The fewest minutes from a start of this job to one of another that follows it.
    pub(crate) fn until(&self, other: &Spot) -> Option<i32> {
        let minutes = other.minute - self.minute;
        if self.is_hourly() != other.is_hourly() {
            return None;
        }
        if self.is_hourly() {
            let gap = minutes.rem_euclid(60);
            return (gap > 0 && (gap < 30 || (gap == 30 && minutes > 0))).then_some(gap);
        }
        let is_same_day = self.times.shares_day(&other.times);
        (0..=FAR).find_map(|hours| {
            let same_day = self.hours << hours & HOURS;
            let next_day = turned(self.hours, hours) & !same_day;
            let meets = (same_day & other.hours != 0 && is_same_day) || next_day & other.hours != 0;
            let gap = i32::try_from(hours).ok()? * 60 + minutes;
            (meets && gap > 0).then_some(gap)
        })
    }

    /// The minutes from the nearest start of this job to one of another, before or after it.
    pub(crate) fn nearest(&self, other: &Spot) -> Option<i32> {
        if self.is_hourly() && other.is_hourly() {
            return Some((other.minute - self.minute + 29).rem_euclid(60) - 29);
        }
        if self.minute == other.minute && self.hours & other.hours != 0 {
            return Some(0);
        }
        let before = other.until(self).map(|gap| -gap);
        self.until(other).into_iter().chain(before).min_by_key(|gap| gap.abs())
    }

    /// By how many minutes more than its follower it may move, when that follows so many minutes later.
    pub(crate) fn room(&self, gap: i32) -> i32 {
        // What runs on when the next one starts still starts before it.
        if gap >= self.length { gap - self.length } else { gap - 1 }
    }
}

/// The most pairs that are named.
const MOST_PAIRS: usize = 500;

/// Whose order changed: each job with its spot and its move.
pub(crate) fn changed(all: &[(u32, Spot, i32)]) -> (Vec<Pair>, u32) {
    parted(all, &Order::default(), None)
}

/// The jobs that are to follow each other and do no more, each with its spot and its move: at most 500 pairs, and how many
/// there are. Only those of one job, where it is named.
pub(crate) fn parted(all: &[(u32, Spot, i32)], order: &Order, of: Option<u32>) -> (Vec<Pair>, u32) {
    let (mut pairs, mut count) = (Vec::new(), 0);
    let mut add = |first: u32, second: u32| {
        count += 1;
        if pairs.len() < MOST_PAIRS {
            pairs.push(Pair { first, second });
        }
    };
    let is_asked = |line: u32| of.is_none_or(|asked| asked == line);
    let is_named = |line: u32| order.after.iter().any(|after| after.line == line);
    let leaders = if order.is_free { &[] } else { all };
    let place = of.map(|line| all.iter().position(|(other, ..)| *other == line));
    for (first, spot, by) in leaders.iter().filter(|(line, ..)| !is_named(*line)) {
        // Of one job only the pairs that it is in: all others may follow it, and it may follow each of them.
        let followers = match place {
            Some(Some(at)) if !is_asked(*first) => &all[at..=at],
            Some(None) => &[],
            _ => all,
        };
        for (second, follower, other) in followers {
            if spot.until(follower).is_some_and(|gap| by - other > spot.room(gap)) {
                add(*first, *second);
            }
        }
    }
    for after in order.after.iter().filter(|after| is_asked(after.after) || is_asked(after.line)) {
        let job = |line: u32| all.iter().find(|(other, ..)| *other == line);
        let Some(((_, leader, by), (_, follower, other))) = job(after.after).zip(job(after.line)) else {
            continue;
        };
        if leader.nearest(follower).is_some_and(|gap| by - other > gap - leader.length) {
            add(after.after, after.line);
        }
    }
    (pairs, count)
}

fn turned(hours: u32, by: u32) -> u32 {
    (hours << by | hours >> (24 - by)) & HOURS
}

/// The jobs in the order of a day, and how many of them have a place in it.
fn sequence(spots: &[(u32, Option<Spot>)]) -> (Vec<usize>, usize) {
    let start = |spot: &Option<Spot>| {
        let spot = (*spot).filter(|spot| !spot.is_hourly() && spot.hours != 0)?;
        Some((spot.hours.trailing_zeros(), spot.minute))
    };
    let starts = || spots.iter().filter_map(|(_, spot)| start(spot));
    let quietest =
        (0..24).min_by_key(|hour| starts().filter(|(other, _)| other == hour).count()).unwrap_or_default();
    let mut all: Vec<usize> = (0..spots.len()).collect();
    all.sort_by_key(|job| {
        let start = spots.get(*job).and_then(|(_, spot)| start(spot));
        start.map_or((u32::MAX, 0), |(hour, minute)| ((hour + 24 - quietest) % 24, minute))
    });
    (all, starts().count())
}

/// How far jobs may move beyond each other.
#[derive(Clone, Debug, Default)]
pub(crate) struct Ties {
    /// Of each job the others that follow it, with its room: it moves later by at most so many minutes more.
    followers: Vec<Vec<(u32, i32)>>,
    /// The same from the other side.
    leaders: Vec<Vec<(u32, i32)>>,
    /// How far it may move at all, because of jobs that stay.
    ranges: Vec<(i32, i32)>,
    /// The jobs as they follow each other through a day that begins in its quietest hour; those that start in every hour,
    /// or several times in one, come last.
    pub(crate) sequence: Vec<usize>,
    /// How many of them do not.
    pub(crate) daily: usize,
}

impl Ties {
    /// `spots` are those of the jobs that may move, and of those that stay.
    pub(crate) fn new(
        spots: &[(u32, Option<Spot>)],
        still: &[(u32, Option<Spot>)],
        order: &Order,
        most: i32,
    ) -> Result<Self, Refusal> {
        let count = spots.len();
        let (sequence, daily) = sequence(spots);
        let mut ties = Ties {
            followers: vec![Vec::new(); count],
            leaders: vec![Vec::new(); count],
            ranges: vec![(-most, most); count],
            sequence,
            daily,
        };
        let all: Vec<(u32, Option<Spot>)> = spots.iter().chain(still).copied().collect();
        let is_named = |line: u32| order.after.iter().any(|after| after.line == line);
        for (first, (line, spot)) in all.iter().enumerate() {
            // A job that somebody put behind another one holds up none that came after it.
            let Some(spot) = spot.filter(|_| !order.is_free && !is_named(*line)) else { continue };
            for (second, (_, follower)) in all.iter().enumerate() {
                let Some(gap) = follower.and_then(|follower| spot.until(&follower)) else { continue };
                ties.tie(first, second, spot.room(gap), most);
                if spot.is_hourly() {
                    // It does not reach the next start either.
                    ties.tie(second, first, 59 - gap, most);
                }
            }
        }
        for after in &order.after {
            let place = |line: u32| {
                let at = all.iter().position(|(other, _)| *other == line)?;
                Some((at, all.get(at)?.1?))
            };
            let (second, follower) = place(after.line).ok_or(Refusal::NoOrder)?;
            let (first, leader) =
                place(after.after).filter(|(at, _)| *at != second).ok_or(Refusal::NoOrder)?;
            let room = leader.nearest(&follower).ok_or(Refusal::NoOrder)? - leader.length;
            if first >= count && second >= count && room < 0 {
                return Err(Refusal::OrderOutOfReach);
            }
            ties.tie(first, second, room, i32::MAX / 2);
        }
        Ok(ties)
    }

    /// The first moves later by at most so many minutes more than the second.
    fn tie(&mut self, first: usize, second: usize, room: i32, most: i32) {
        let count = self.ranges.len();
        let number = |job: usize| u32::try_from(job).unwrap_or(u32::MAX);
        if room >= 2 * most {
            return;
        }
        match (first < count, second < count) {
            (true, true) => {
                self.followers[first].push((number(second), room));
                self.leaders[second].push((number(first), room));
            }
            (true, false) => self.ranges[first].1 = self.ranges[first].1.min(room),
            (false, true) => self.ranges[second].0 = self.ranges[second].0.max(-room),
            (false, false) => {}
        }
    }

    /// Between which moves a job keeps its order with others that are moved so.
    pub(crate) fn window(&self, job: usize, by: impl Fn(usize) -> Option<i32>) -> (i32, i32) {
        let (mut from, mut to) = self.ranges[job];
        for (other, room) in &self.followers[job] {
            to = by(*other as usize).map_or(to, |by| to.min(by + room));
        }
        for (other, room) in &self.leaders[job] {
            from = by(*other as usize).map_or(from, |by| from.max(by - room));
        }
        (from, to)
    }

    /// How many others it is tied to.
    pub(crate) fn degree(&self, job: usize) -> usize {
        self.followers[job].len() + self.leaders[job].len()
    }

    /// Whether somebody named a place for it that no job like it has.
    pub(crate) fn is_named(order: &Order, line: u32) -> bool {
        order.after.iter().any(|after| after.line == line || after.after == line)
    }

    /// The least moves that keep the order; all are 0 unless somebody named jobs that do not follow each other yet.
    pub(crate) fn start(&self) -> Result<Vec<i32>, Refusal> {
        // The latest moves of all; then later moves alone, as few as needed, and none beyond the latest.
        let mut latest: Vec<i32> = self.ranges.iter().map(|(_, to)| *to).collect();
        self.settle(
            &mut latest,
            |ties, moves, job| ties.window(job, |other| moves.get(other).copied()).1,
            i32::min,
        )?;
        let mut moves = vec![0; latest.len()];
        self.settle(
            &mut moves,
            |ties, moves, job| ties.window(job, |other| moves.get(other).copied()).0,
            i32::max,
        )?;
        for ((by, latest), (from, _)) in moves.iter_mut().zip(latest).zip(&self.ranges) {
            *by = latest.min(*by);
            if *by < *from {
                return Err(Refusal::OrderOutOfReach);
            }
        }
        Ok(moves)
    }

    /// Moves each job to its limit until all keep to theirs; a circle never ends.
    fn settle(
        &self,
        moves: &mut [i32],
        limit: impl Fn(&Ties, &[i32], usize) -> i32,
        nearer: impl Fn(i32, i32) -> i32,
    ) -> Result<(), Refusal> {
        for _ in 0..=moves.len() {
            let mut is_changed = false;
            for job in 0..moves.len() {
                let by = nearer(moves[job], limit(self, moves, job));
                is_changed |= by != moves[job];
                moves[job] = by;
            }
            if !is_changed {
                return Ok(());
            }
        }
        Err(Refusal::OrderOutOfReach)
    }
}
