//! Job order: which jobs follow each other, and how far each may move without changing that order.

use crate::load::week::{Job, Week};
use crate::parse::times::Times;
use crate::refusal::Refusal;
use serde::Serialize;

/// The order constraints for spreading. By default, a job that starts soon after another is assumed to depend on it, and stays
/// after it. Jobs that start several times an hour, in the same minute or over 12 hours apart have no order, nor does an
/// hourly job with a non-hourly one.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Order {
    /// Whether jobs may change order, except for the dependencies in `after`. Spreading reports the pairs that do.
    pub(crate) is_free: bool,
    /// Declared dependencies, which apply whatever the jobs' current times are.
    pub(crate) after: Vec<After>,
}

/// A dependency: one job must start after another has finished.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct After {
    /// The line of the dependent job.
    pub(crate) line: u32,
    /// The line of the job that must finish first.
    pub(crate) after: u32,
}

/// Two jobs whose original or declared order is broken.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Pair {
    /// The line of the job that should come first.
    pub first: u32,
    /// The line of the job that should follow it.
    pub second: u32,
}

/// A job's start time in the machine's zone: one minute value, in a set of hours.
#[derive(Clone, Copy, Debug)]
pub(crate) struct StartTime {
    minute: i32,
    hours: u32,
    /// The duration of a run, in minutes.
    length: i32,
    times: Times,
}

/// The bit set of all 24 hours.
const HOURS: u32 = 0xff_ffff;

/// Starts that are more hours apart than this are unrelated, and have no order.
const MAX_GAP_HOURS: u32 = 12;

impl StartTime {
    /// Returns `None` if the job is suspended or starts several times an hour.
    pub(crate) fn of(week: &Week, job: &Job) -> Option<Self> {
        let times = job.times;
        if times.minutes.count_ones() != 1 || week.slots[job.slot].entry.policy.is_suspended {
            return None;
        }
        let minute = i64::from(times.minutes.trailing_zeros()) + week.ahead(week.slots[job.slot]);
        let hours = u32::try_from(times.hours).ok()?;
        let turn = u32::try_from(minute.div_euclid(60).rem_euclid(24)).ok()?;
        Some(StartTime {
            minute: i32::try_from(minute.rem_euclid(60)).ok()?,
            hours: rotated(hours, turn),
            length: i32::try_from(job.demand.minutes).ok()?,
            times,
        })
    }

    fn is_hourly(&self) -> bool {
        self.hours == HOURS
    }

    /// The shortest gap in minutes from a start of this job to a later start of `other`; `None` if `other` does not follow it.
    pub(crate) fn until(&self, other: &StartTime) -> Option<i32> {
        let minutes = other.minute - self.minute;
        if self.is_hourly() != other.is_hourly() {
            return None;
        }
        if self.is_hourly() {
            let gap = minutes.rem_euclid(60);
            return (gap > 0 && (gap < 30 || (gap == 30 && minutes > 0))).then_some(gap);
        }
        let is_same_day = self.times.shares_day(&other.times);
        (0..=MAX_GAP_HOURS).find_map(|hours| {
            let same_day = self.hours << hours & HOURS;
            let next_day = rotated(self.hours, hours) & !same_day;
            let meets = (same_day & other.hours != 0 && is_same_day) || next_day & other.hours != 0;
            let gap = i32::try_from(hours).ok()? * 60 + minutes;
            (meets && gap > 0).then_some(gap)
        })
    }

    /// The minutes from a start of this job to the nearest start of `other`; negative if earlier, `None` if they have no order.
    pub(crate) fn nearest(&self, other: &StartTime) -> Option<i32> {
        if self.is_hourly() && other.is_hourly() {
            return Some((other.minute - self.minute + 29).rem_euclid(60) - 29);
        }
        if self.minute == other.minute && self.hours & other.hours != 0 {
            return Some(0);
        }
        let before = other.until(self).map(|gap| -gap);
        self.until(other).into_iter().chain(before).min_by_key(|gap| gap.abs())
    }

    /// The slack: how many minutes this job may move toward a follower that starts `gap` minutes after it.
    pub(crate) fn slack(&self, gap: i32) -> i32 {
        // If the two already overlap, this job only has to keep starting first.
        if gap >= self.length { gap - self.length } else { gap - 1 }
    }
}

/// The maximum number of pairs that are listed.
const MAX_PAIRS: usize = 500;

/// The pairs whose original order the shifts break, and their count. `all` has each job's line, start time and shift.
pub(crate) fn swapped_pairs(all: &[(u32, StartTime, i32)]) -> (Vec<Pair>, u32) {
    broken_pairs(all, &Order::default(), None)
}

/// The pairs that violate `order`: at most 500, and the total count. `all` has each job's line, start time and shift.
/// If `of` is set, only the pairs that include that line are returned.
pub(crate) fn broken_pairs(
    all: &[(u32, StartTime, i32)],
    order: &Order,
    of: Option<u32>,
) -> (Vec<Pair>, u32) {
    let (mut pairs, mut count) = (Vec::new(), 0);
    let mut add = |first: u32, second: u32| {
        count += 1;
        if pairs.len() < MAX_PAIRS {
            pairs.push(Pair { first, second });
        }
    };
    let is_asked = |line: u32| of.is_none_or(|asked| asked == line);
    let is_named = |line: u32| order.after.iter().any(|after| after.line == line);
    let leaders = if order.is_free { &[] } else { all };
    let place = of.map(|line| all.iter().position(|(other, ..)| *other == line));
    for (first, spot, by) in leaders.iter().filter(|(line, ..)| !is_named(*line)) {
        // For a single job, check only its own pairs: all its followers, and it as a follower of each other job.
        let followers = match place {
            Some(Some(at)) if !is_asked(*first) => &all[at..=at],
            Some(None) => &[],
            _ => all,
        };
        for (second, follower, other) in followers {
            if spot.until(follower).is_some_and(|gap| by - other > spot.slack(gap)) {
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

fn rotated(hours: u32, by: u32) -> u32 {
    (hours << by | hours >> (24 - by)) & HOURS
}

/// The job indices in order of first start, over a day that begins at the hour with the fewest starts, and the number of jobs
/// that start less often than hourly, which come first.
fn sequence(spots: &[(u32, Option<StartTime>)]) -> (Vec<usize>, usize) {
    let start = |spot: &Option<StartTime>| {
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

/// The limits on each job's shift that keep the jobs in order.
#[derive(Clone, Debug, Default)]
pub(crate) struct OrderConstraints {
    /// For each job, its followers with the slack: the job's shift may exceed the follower's by at most that many minutes.
    followers: Vec<Vec<(u32, i32)>>,
    /// The inverse of `followers`: for each job, the jobs that it follows.
    leaders: Vec<Vec<(u32, i32)>>,
    /// Each job's minimum and maximum shift, given the shift limit and the jobs that cannot move.
    ranges: Vec<(i32, i32)>,
    /// The jobs in start order, over a day that begins at the hour with the fewest starts. Jobs that start in every hour, or
    /// several times an hour, come last.
    pub(crate) sequence: Vec<usize>,
    /// The number of jobs at the front of `sequence` that start less often than hourly.
    pub(crate) daily: usize,
}

impl OrderConstraints {
    /// `spots` has the start times of the movable jobs, and `still` those of the jobs that cannot move.
    pub(crate) fn new(
        spots: &[(u32, Option<StartTime>)],
        still: &[(u32, Option<StartTime>)],
        order: &Order,
        max_shift: i32,
    ) -> Result<Self, Refusal> {
        let count = spots.len();
        let (sequence, daily) = sequence(spots);
        let mut constraints = OrderConstraints {
            followers: vec![Vec::new(); count],
            leaders: vec![Vec::new(); count],
            ranges: vec![(-max_shift, max_shift); count],
            sequence,
            daily,
        };
        let all: Vec<(u32, Option<StartTime>)> = spots.iter().chain(still).copied().collect();
        let is_named = |line: u32| order.after.iter().any(|after| after.line == line);
        for (first, (line, spot)) in all.iter().enumerate() {
            // A job with a declared dependency may move past the jobs that originally followed it.
            let Some(spot) = spot.filter(|_| !order.is_free && !is_named(*line)) else { continue };
            for (second, (_, follower)) in all.iter().enumerate() {
                let Some(gap) = follower.and_then(|follower| spot.until(&follower)) else { continue };
                constraints.add_constraint(first, second, spot.slack(gap), max_shift);
                if spot.is_hourly() {
                    // The follower must not reach this job's start in the next hour either.
                    constraints.add_constraint(second, first, 59 - gap, max_shift);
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
            let slack = leader.nearest(&follower).ok_or(Refusal::NoOrder)? - leader.length;
            if first >= count && second >= count && slack < 0 {
                return Err(Refusal::OrderOutOfReach);
            }
            constraints.add_constraint(first, second, slack, i32::MAX / 2);
        }
        Ok(constraints)
    }

    /// Adds the constraint that the shift of `first` exceeds the shift of `second` by at most `slack` minutes.
    fn add_constraint(&mut self, first: usize, second: usize, slack: i32, max_shift: i32) {
        let count = self.ranges.len();
        let number = |job: usize| u32::try_from(job).unwrap_or(u32::MAX);
        if slack >= 2 * max_shift {
            return;
        }
        match (first < count, second < count) {
            (true, true) => {
                self.followers[first].push((number(second), slack));
                self.leaders[second].push((number(first), slack));
            }
            (true, false) => self.ranges[first].1 = self.ranges[first].1.min(slack),
            (false, true) => self.ranges[second].0 = self.ranges[second].0.max(-slack),
            (false, false) => {}
        }
    }

    /// The minimum and maximum shift that keep `job` in order. `by` returns another job's shift, or `None` to ignore that job.
    pub(crate) fn window(&self, job: usize, by: impl Fn(usize) -> Option<i32>) -> (i32, i32) {
        let (mut from, mut to) = self.ranges[job];
        for (other, slack) in &self.followers[job] {
            to = by(*other as usize).map_or(to, |by| to.min(by + slack));
        }
        for (other, slack) in &self.leaders[job] {
            from = by(*other as usize).map_or(from, |by| from.max(by - slack));
        }
        (from, to)
    }

    /// The number of constraints between `job` and other movable jobs.
    pub(crate) fn degree(&self, job: usize) -> usize {
        self.followers[job].len() + self.leaders[job].len()
    }

    /// Whether the job on `line` is part of a declared dependency.
    pub(crate) fn is_named(order: &Order, line: u32) -> bool {
        order.after.iter().any(|after| after.line == line || after.after == line)
    }

    /// Initial shifts that satisfy every constraint. All are 0 unless a declared dependency is not yet met.
    pub(crate) fn start(&self) -> Result<Vec<i32>, Refusal> {
        // Compute each job's latest possible shift. Then delay jobs only as much as needed, capped at that latest shift.
        let mut latest: Vec<i32> = self.ranges.iter().map(|(_, to)| *to).collect();
        self.settle(
            &mut latest,
            |constraints, moves, job| constraints.window(job, |other| moves.get(other).copied()).1,
            i32::min,
        )?;
        let mut moves = vec![0; latest.len()];
        self.settle(
            &mut moves,
            |constraints, moves, job| constraints.window(job, |other| moves.get(other).copied()).0,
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

    /// Applies `limit` to each shift until none changes. Fails if that does not converge, as with a dependency cycle.
    fn settle(
        &self,
        moves: &mut [i32],
        limit: impl Fn(&OrderConstraints, &[i32], usize) -> i32,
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
