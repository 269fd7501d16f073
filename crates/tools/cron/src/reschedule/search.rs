//! A branch-and-bound search for the smallest shifts that keep the load within a limit.
//!
//! It starts from the greedy result of [`Descent`] and looks for a better one. Each job takes its nearest free placement. When
//! jobs overload a minute or break their order, the search branches: one of them either stays there or moves further.

use crate::load::occupancy::BusySpan;
use crate::load::week::{Week, add, remove};
use crate::reschedule::descent::Descent;
use crate::reschedule::order::OrderConstraints;
use crate::reschedule::spread::Mover;

/// The work budget of one search, in minutes of load examined. It takes less than half a second.
const WORK_BUDGET: u64 = 600_000_000;

/// The work budget when there are more than [`MAX_EXHAUSTIVE_JOBS`] jobs.
const REDUCED_WORK_BUDGET: u64 = WORK_BUDGET / 16;

/// Up to this many jobs, the search can usually be exhaustive.
const MAX_EXHAUSTIVE_JOBS: usize = 24;

/// The result of a search.
#[derive(Clone, Debug)]
pub(crate) struct Found {
    /// The peak load.
    pub(crate) peak: u64,
    /// For each job, the index of its chosen placement.
    pub(crate) placements: Vec<usize>,
    /// Whether the search was exhaustive, so that the result is optimal.
    pub(crate) is_proven: bool,
}

/// The outcome of a search node, in which each job is at its nearest placement that is not ruled out.
enum Node {
    /// The branch has no valid solution, its total shift is no better than the best so far, or the work budget is spent.
    Pruned,
    /// All jobs fit, with this total shift in minutes.
    Fits(u32),
    /// This job is part of an overload or an order violation, so the search branches on it.
    Conflict(usize),
}

pub(crate) struct Search<'a, 'b> {
    week: &'b Week<'a>,
    max_shift: i32,
    pub(crate) movers: Vec<Mover<'a>>,
    constraints: OrderConstraints,
    /// For each job, the previous identical job. That one never moves further than this one, which avoids searching solutions
    /// that only swap identical jobs.
    twins: Vec<Option<usize>>,
    /// For each job, whether the current branch has fixed its placement.
    is_settled: Vec<bool>,
    /// The load of the settled jobs and the jobs that cannot move.
    load: Vec<u64>,
    /// The load of all jobs, with each movable job at its index in `placed`. Updated incrementally, as summing is slow.
    together: Vec<u64>,
    placed: Vec<usize>,
    /// The number of minutes in `together` that exceed the limit.
    above: usize,
    work: u64,
}

impl<'a, 'b> Search<'a, 'b> {
    pub(crate) fn new(
        week: &'b Week<'a>,
        max_shift: i32,
        movers: Vec<Mover<'a>>,
        constraints: OrderConstraints,
        load: Vec<u64>,
    ) -> Self {
        let twin = |at: usize| {
            let (before, from) = movers.split_at(at);
            before.iter().rposition(|other| from.first().is_some_and(|mover| mover.is_twin(other)))
        };
        let twins = (0..movers.len()).map(twin).collect();
        let (is_settled, placed) = (vec![false; movers.len()], vec![0; movers.len()]);
        let together = Vec::new();
        Search {
            week,
            max_shift,
            movers,
            constraints,
            twins,
            is_settled,
            load,
            together,
            placed,
            above: 0,
            work: 0,
        }
    }

    /// Finds the smallest shifts that bring the peak down to `bound`, or else to the lowest peak found. `floor` is the peak of
    /// the jobs that cannot move, and `placements` is a starting point that satisfies the order constraints.
    pub(crate) fn least(&mut self, bound: u64, floor: u64, placements: Vec<usize>) -> Found {
        let low = bound.max(floor);
        let mut best = Descent::new(&self.movers, &self.constraints, &self.load, placements).run(low);
        let mut is_whole = true;
        // With many jobs an exhaustive search is not feasible, and the greedy result is usually close to the best.
        let work = if self.movers.len() > MAX_EXHAUSTIVE_JOBS { REDUCED_WORK_BUDGET } else { WORK_BUDGET };
        // First, search for a lower peak.
        let mut low = low;
        while low < best.peak {
            let is_first = low == bound.max(floor);
            let limit = if is_first { low } else { low + (best.peak - low - 1) / 2 };
            let budget = if is_first { work } else { work / 16 };
            let (found, is_proven) = self.within(limit, budget, u32::MAX, true);
            if let Some((placements, peak)) = found {
                best = Found { peak, placements, is_proven: false };
            } else {
                (low, is_whole) = (limit + 1, is_whole && is_proven);
            }
        }
        // Then search for a smaller total shift at that peak.
        let minutes = self.minutes(&best.placements);
        let (found, is_proven) = self.within(best.peak.max(bound), work, minutes.saturating_add(1), false);
        if let Some((placements, peak)) = found {
            best = Found { peak, placements, is_proven };
        }
        Found { is_proven: is_proven && is_whole, ..best }
    }

    /// The total shift of all jobs, in minutes.
    fn minutes(&self, placements: &[usize]) -> u32 {
        let by = |(mover, placement): (&Mover, &usize)| {
            mover.placements.get(*placement).map_or(0, |placement| placement.by.unsigned_abs())
        };
        self.movers.iter().zip(placements).map(by).sum()
    }

    /// Finds the smallest total shift below `least` that keeps the load within `limit`, or any such shift if `is_any`. Returns
    /// the placements with their peak, if found, and whether the search finished within its budget.
    fn within(
        &mut self,
        limit: u64,
        work: u64,
        mut least: u32,
        is_any: bool,
    ) -> (Option<(Vec<usize>, u64)>, bool) {
        self.work = work;
        let still = self.load.clone();
        let mut best = None;
        let mut placements = vec![0; self.movers.len()];
        self.together.clone_from(&still);
        for mover in &self.movers {
            let nearest = mover.placements.first().map_or(&[][..], |placement| &placement.busy_spans);
            add(&mut self.together, nearest, mover.demand.weight);
        }
        self.placed.clone_from(&placements);
        self.above = self.together.iter().filter(|load| **load > limit).count();
        // Each choice settles a job at its nearest placement. On backtracking, the job moves to its next one.
        let mut choices: Vec<(Vec<usize>, usize)> = Vec::new();
        loop {
            match self.node(limit, least, &mut placements) {
                Node::Conflict(job) => {
                    self.settle(job, &placements);
                    choices.push((placements.clone(), job));
                    continue;
                }
                Node::Fits(minutes) => {
                    let peak = self.together.iter().copied().max().unwrap_or_default();
                    (best, least) = (Some((placements, peak)), if is_any { 0 } else { minutes });
                }
                Node::Pruned => {}
            }
            let Some((mut before, job)) = choices.pop().filter(|_| self.work > 0) else { break };
            self.release(job, &before);
            if let Some(placement) = before.get_mut(job) {
                *placement += 1;
            }
            placements = before;
        }
        self.load = still;
        self.is_settled.fill(false);
        (best, self.work > 0)
    }

    fn settle(&mut self, job: usize, placements: &[usize]) {
        if let (Some(mover), Some(is_settled)) = (self.movers.get(job), self.is_settled.get_mut(job)) {
            *is_settled = true;
            let placement = placements.get(job).and_then(|placement| mover.placements.get(*placement));
            add(
                &mut self.load,
                placement.map_or(&[], |placement| &placement.busy_spans),
                mover.demand.weight,
            );
        }
    }

    fn release(&mut self, job: usize, placements: &[usize]) {
        if let (Some(mover), Some(is_settled)) = (self.movers.get(job), self.is_settled.get_mut(job)) {
            *is_settled = false;
            let placement = placements.get(job).and_then(|placement| mover.placements.get(*placement));
            remove(
                &mut self.load,
                placement.map_or(&[], |placement| &placement.busy_spans),
                mover.demand.weight,
            );
        }
    }

    /// Moves each unsettled job to its nearest placement that fits with the settled jobs, and evaluates the result.
    fn node(&mut self, limit: u64, least: u32, placements: &mut [usize]) -> Node {
        let mut minutes = 0;
        for at in 0..placements.len() {
            let twin = self.twins[at].map_or(0, |twin| placements[twin]);
            if self.is_settled[at] && placements[at] < twin {
                return Node::Pruned;
            }
            placements[at] = placements[at].max(twin);
            // A placement that fits an identical job needs no second check.
            let is_known = self.is_settled[at]
                || self.twins[at].is_some_and(|other| !self.is_settled[other] && placements[at] == twin);
            let settled = |other: usize| {
                let placement = *placements.get(other).filter(|_| self.is_settled[other])?;
                Some(self.movers.get(other)?.placements.get(placement)?.by)
            };
            let (from, to) = self.constraints.window(at, settled);
            self.work = self.work.saturating_sub(self.constraints.degree(at) as u64);
            let mover = &mut self.movers[at];
            loop {
                let Some(placement) = mover.placements.get(placements[at]) else {
                    self.work = self.work.saturating_sub(mover.cost());
                    if !mover.add_next_placement(self.week, self.max_shift) {
                        return Node::Pruned;
                    }
                    continue;
                };
                let width = |it: &BusySpan| u64::from(it.to - it.from) + 8;
                let width = if is_known { 0 } else { placement.busy_spans.iter().map(width).sum() };
                self.work = self.work.saturating_sub(width + 20);
                let is_in_order = (from..=to).contains(&placement.by);
                if is_known
                    || (is_in_order && fits(&self.load, &placement.busy_spans, mover.demand.weight, limit))
                {
                    minutes += placement.by.unsigned_abs();
                    break;
                }
                placements[at] += 1;
            }
            if minutes >= least || self.work == 0 {
                return Node::Pruned;
            }
        }
        for (at, placement) in placements.iter().enumerate() {
            self.place(at, *placement, limit);
        }
        if self.above == 0 {
            return self.out_of_order(placements).map_or(Node::Fits(minutes), Node::Conflict);
        }
        let meets = |at: &usize| {
            let busy_spans = self.movers[*at]
                .placements
                .get(placements[*at])
                .map_or(&[][..], |placement| &placement.busy_spans);
            !self.is_settled[*at] && !fits(&self.together, busy_spans, 0, limit)
        };
        (0..placements.len()).find(meets).map_or(Node::Pruned, Node::Conflict)
    }

    /// The first unsettled job that violates an order constraint.
    fn out_of_order(&self, placements: &[usize]) -> Option<usize> {
        let by = |job: usize| Some(self.movers.get(job)?.placements.get(*placements.get(job)?)?.by);
        (0..placements.len()).find(|job| {
            let (from, to) = self.constraints.window(*job, by);
            !self.is_settled[*job] && !by(*job).is_some_and(|by| (from..=to).contains(&by))
        })
    }

    /// Moves a job to another placement, updating `together` and `above`.
    fn place(&mut self, job: usize, placement: usize, limit: u64) {
        let before = std::mem::replace(&mut self.placed[job], placement);
        if before == placement {
            return;
        }
        let Mover { demand, placements, .. } = &self.movers[job];
        for (placement, is_added) in [(before, false), (placement, true)] {
            for it in placements.get(placement).map_or(&[][..], |placement| &placement.busy_spans) {
                let load = u64::from(it.runs) * u64::from(demand.weight);
                for minute in self.together.iter_mut().take(it.to.into()).skip(it.from.into()) {
                    self.above -= usize::from(*minute > limit);
                    *minute = if is_added { *minute + load } else { *minute - load };
                    self.above += usize::from(*minute > limit);
                }
            }
        }
    }
}

fn fits(load: &[u64], busy_spans: &[BusySpan], weight: u32, limit: u64) -> bool {
    busy_spans.iter().all(|it| {
        let more = u64::from(it.runs) * u64::from(weight);
        load.iter().take(it.to.into()).skip(it.from.into()).all(|minute| minute + more <= limit)
    })
}
