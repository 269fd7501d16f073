//! A fast greedy spread: moves each job to where it adds the least overload, until no job can improve.

use crate::load::occupancy::BusySpan;
use crate::load::week::{add, remove};
use crate::reschedule::order::OrderConstraints;
use crate::reschedule::search::Found;
use crate::reschedule::spread::{Mover, Placement};

/// The work budget of one descent, in minutes of load examined.
const WORK_BUDGET: u64 = 400_000_000;

/// The maximum number of passes over all jobs for one load limit.
const MAX_ROUNDS: usize = 12;

/// The state of the greedy search: each job's current placement, and the total load.
pub(crate) struct Descent<'a, 'b> {
    movers: &'b [Mover<'a>],
    constraints: &'b OrderConstraints,
    load: Vec<u64>,
    placements: Vec<usize>,
    work: u64,
}

impl<'a, 'b> Descent<'a, 'b> {
    /// Starts with each job at its index in `placements`. `load` is the load of the jobs that cannot move.
    pub(crate) fn new(
        movers: &'b [Mover<'a>],
        constraints: &'b OrderConstraints,
        load: &[u64],
        placements: Vec<usize>,
    ) -> Self {
        let mut descent = Descent { movers, constraints, load: load.to_vec(), placements, work: WORK_BUDGET };
        (0..movers.len()).for_each(|job| descent.change(job, true));
        descent
    }

    /// Greedily lowers the peak, but not below `low`, then reduces the shifts without exceeding that peak or `low`.
    pub(crate) fn run(mut self, low: u64) -> Found {
        self.rounds(low);
        let mut best = (self.peak(), self.placements.clone());
        while best.0 > low && self.work > 0 {
            self.rounds(best.0 - 1);
            if self.peak() >= best.0 {
                self.restore(&best.1);
                // Order constraints can block every single move, so reposition the jobs together. The jobs that this does
                // not move may still exceed the limit.
                if !self.line_up(best.0 - 1) || self.peak() >= best.0 {
                    break;
                }
            }
            best = (self.peak(), self.placements.clone());
        }
        self.restore(&best.1);
        self.rounds(best.0.max(low));
        Found { peak: self.peak(), placements: self.placements, is_proven: false }
    }

    fn restore(&mut self, placements: &[usize]) {
        for (job, placement) in placements.iter().enumerate() {
            self.change(job, false);
            self.placements[job] = *placement;
            self.change(job, true);
        }
    }

    /// Places the non-hourly jobs in order, each as early as `limit` allows. Returns false if one does not fit.
    fn line_up(&mut self, limit: u64) -> bool {
        let constraints = self.constraints;
        let (daily, others) = constraints.sequence.split_at(constraints.daily);
        for job in daily {
            self.change(*job, false);
        }
        let mut is_placed = vec![false; self.placements.len()];
        for job in others {
            is_placed[*job] = true;
        }
        for (at, job) in daily.iter().enumerate() {
            let by = |other: usize| {
                is_placed[other].then_some(self.movers[other].placements.get(self.placements[other])?.by)
            };
            let (from, to) = constraints.window(*job, by);
            let mover = &self.movers[*job];
            let fits = |placement: &&Placement| {
                (from..=to).contains(&placement.by)
                    && self.cost(&placement.busy_spans, mover.demand.weight, limit, 0) == 0
            };
            let width: usize = mover.placements.iter().map(|placement| placement.busy_spans.len() * 8).sum();
            let earliest = mover
                .placements
                .iter()
                .filter(fits)
                .min_by_key(|placement| placement.by)
                .map(|placement| placement.by);
            let found =
                earliest.and_then(|by| mover.placements.iter().position(|placement| placement.by == by));
            self.work = self.work.saturating_sub(width as u64);
            let Some(placement) = found else {
                daily.iter().skip(at).for_each(|job| self.change(*job, true));
                return false;
            };
            self.placements[*job] = placement;
            is_placed[*job] = true;
            self.change(*job, true);
        }
        true
    }

    fn peak(&self) -> u64 {
        self.load.iter().copied().max().unwrap_or_default()
    }

    fn change(&mut self, job: usize, is_added: bool) {
        let Mover { demand, placements, .. } = &self.movers[job];
        let busy_spans =
            placements.get(self.placements[job]).map_or(&[][..], |placement| &placement.busy_spans);
        if is_added {
            add(&mut self.load, busy_spans, demand.weight);
        } else {
            remove(&mut self.load, busy_spans, demand.weight);
        }
    }

    /// Repositions every job in turn, until none moves or the passes or the work budget run out.
    fn rounds(&mut self, limit: u64) {
        for _ in 0..MAX_ROUNDS {
            let mut is_moved = false;
            // In reverse order, so that among jobs that start together the last one moves first.
            for job in self.constraints.sequence.iter().rev() {
                is_moved |= self.place(*job, limit);
            }
            if !is_moved || self.work == 0 {
                return;
            }
        }
    }

    /// Moves a job to where it adds the least load above `limit`, preferring the smallest shift. Returns whether it moved.
    fn place(&mut self, job: usize, limit: u64) -> bool {
        self.change(job, false);
        let mover = &self.movers[job];
        let by =
            |other: usize| Some(self.movers.get(other)?.placements.get(*self.placements.get(other)?)?.by);
        let (from, to) = self.constraints.window(job, by);
        self.work = self.work.saturating_sub(self.constraints.degree(job) as u64 + 20);
        let present = self.placements[job];
        let mut best =
            (self.cost(&mover.placements[present].busy_spans, mover.demand.weight, limit, u64::MAX), present);
        for (at, placement) in mover.placements.iter().enumerate() {
            if best.0 == 0 && at >= best.1 {
                break;
            }
            if (from..=to).contains(&placement.by) {
                let cost = self.cost(&placement.busy_spans, mover.demand.weight, limit, best.0);
                if cost < best.0 || (cost == best.0 && at < best.1) {
                    best = (cost, at);
                }
                let width: u64 = placement.busy_spans.iter().map(|it| u64::from(it.to - it.from) + 4).sum();
                self.work = self.work.saturating_sub(width);
            }
        }
        self.placements[job] = best.1;
        self.change(job, true);
        best.1 != present
    }

    /// How much a job increases the sum of the squared excess over `limit`. Stops early once the cost exceeds `enough`.
    fn cost(&self, busy_spans: &[BusySpan], weight: u32, limit: u64, enough: u64) -> u64 {
        let mut cost = 0_u64;
        for it in busy_spans {
            let more = u64::from(it.runs) * u64::from(weight);
            for load in self.load.iter().take(it.to.into()).skip(it.from.into()) {
                let (before, after) = (load.saturating_sub(limit), (load + more).saturating_sub(limit));
                cost += after * after - before * before;
            }
            if cost > enough {
                return cost;
            }
        }
        cost
    }
}
