//! A spread that is found at once: each job goes where it adds least to what is too much, until none finds a better place.

use super::occupancy::Taken;
use super::order::Ties;
use super::search::Found;
use super::spread::{Mover, Way};
use super::week::{add, remove};

/// Minutes that a descent may look at.
const WORK: u64 = 400_000_000;

/// How often every job is asked under one limit.
const ROUNDS: usize = 12;

/// Jobs and their present places, with the load of all.
pub(crate) struct Descent<'a, 'b> {
    movers: &'b [Mover<'a>],
    ties: &'b Ties,
    load: Vec<u64>,
    ways: Vec<usize>,
    work: u64,
}

impl<'a, 'b> Descent<'a, 'b> {
    /// Begins with every job at one of its ways; `load` is that of the jobs that stay.
    pub(crate) fn new(movers: &'b [Mover<'a>], ties: &'b Ties, load: &[u64], ways: Vec<usize>) -> Self {
        let mut descent = Descent { movers, ties, load: load.to_vec(), ways, work: WORK };
        (0..movers.len()).for_each(|job| descent.change(job, true));
        descent
    }

    /// The lowest worst load down to `low` that it comes to, then the nearest places that keep it.
    pub(crate) fn run(mut self, low: u64) -> Found {
        self.rounds(low);
        let mut best = (self.peak(), self.ways.clone());
        while best.0 > low && self.work > 0 {
            self.rounds(best.0 - 1);
            if self.peak() >= best.0 {
                self.restore(&best.1);
                // Jobs that keep their order stand in each other's way: all of them make room together. What stays where it is
                // may still be too much.
                if !self.line_up(best.0 - 1) || self.peak() >= best.0 {
                    break;
                }
            }
            best = (self.peak(), self.ways.clone());
        }
        self.restore(&best.1);
        self.rounds(best.0.max(low));
        Found { peak: self.peak(), ways: self.ways, is_proven: false }
    }

    fn restore(&mut self, ways: &[usize]) {
        for (job, way) in ways.iter().enumerate() {
            self.change(job, false);
            self.ways[job] = *way;
            self.change(job, true);
        }
    }

    /// Puts the jobs of a day behind each other, each as early as a limit lets it; false where one finds no place.
    fn line_up(&mut self, limit: u64) -> bool {
        let ties = self.ties;
        let (daily, others) = ties.sequence.split_at(ties.daily);
        for job in daily {
            self.change(*job, false);
        }
        let mut is_placed = vec![false; self.ways.len()];
        for job in others {
            is_placed[*job] = true;
        }
        for (at, job) in daily.iter().enumerate() {
            let by = |other: usize| {
                Some(self.movers[other].ways.get(self.ways[other])?.by).filter(|_| is_placed[other])
            };
            let (from, to) = ties.window(*job, by);
            let mover = &self.movers[*job];
            let fits = |way: &&Way| {
                (from..=to).contains(&way.by) && self.cost(&way.taken, mover.demand.weight, limit, 0) == 0
            };
            let width: usize = mover.ways.iter().map(|way| way.taken.len() * 8).sum();
            let earliest = mover.ways.iter().filter(fits).min_by_key(|way| way.by).map(|way| way.by);
            let found = earliest.and_then(|by| mover.ways.iter().position(|way| way.by == by));
            self.work = self.work.saturating_sub(width as u64);
            let Some(way) = found else {
                daily.iter().skip(at).for_each(|job| self.change(*job, true));
                return false;
            };
            self.ways[*job] = way;
            is_placed[*job] = true;
            self.change(*job, true);
        }
        true
    }

    fn peak(&self) -> u64 {
        self.load.iter().copied().max().unwrap_or_default()
    }

    fn change(&mut self, job: usize, is_added: bool) {
        let Mover { demand, ways, .. } = &self.movers[job];
        let taken = ways.get(self.ways[job]).map_or(&[][..], |way| &way.taken);
        if is_added {
            add(&mut self.load, taken, demand.weight);
        } else {
            remove(&mut self.load, taken, demand.weight);
        }
    }

    /// Asks every job until none moves.
    fn rounds(&mut self, limit: u64) {
        for _ in 0..ROUNDS {
            let mut is_moved = false;
            // The last of those that start together makes room first.
            for job in self.ties.sequence.iter().rev() {
                is_moved |= self.place(*job, limit);
            }
            if !is_moved || self.work == 0 {
                return;
            }
        }
    }

    /// Moves a job to where it adds least above a limit, the nearest of equals; whether that is elsewhere.
    fn place(&mut self, job: usize, limit: u64) -> bool {
        self.change(job, false);
        let mover = &self.movers[job];
        let by = |other: usize| Some(self.movers.get(other)?.ways.get(*self.ways.get(other)?)?.by);
        let (from, to) = self.ties.window(job, by);
        self.work = self.work.saturating_sub(self.ties.degree(job) as u64 + 20);
        let present = self.ways[job];
        let mut best = (self.cost(&mover.ways[present].taken, mover.demand.weight, limit, u64::MAX), present);
        for (at, way) in mover.ways.iter().enumerate() {
            if best.0 == 0 && at >= best.1 {
                break;
            }
            if (from..=to).contains(&way.by) {
                let cost = self.cost(&way.taken, mover.demand.weight, limit, best.0);
                if cost < best.0 || (cost == best.0 && at < best.1) {
                    best = (cost, at);
                }
                let width: u64 = way.taken.iter().map(|it| u64::from(it.to - it.from) + 4).sum();
                self.work = self.work.saturating_sub(width);
            }
        }
        self.ways[job] = best.1;
        self.change(job, true);
        best.1 != present
    }

    /// What a job adds to the squares of all that is above the limit; beyond `enough` it is not counted to the end.
    fn cost(&self, taken: &[Taken], weight: u32, limit: u64, enough: u64) -> u64 {
        let mut cost = 0_u64;
        for it in taken {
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
