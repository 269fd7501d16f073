//! The search for the smallest shifts under a bound.
//!
//! It begins with the spread that [`Descent`] finds at once, and looks for a better one: each job takes its nearest free
//! place, and where two jobs want the same minute, or one passes another that it follows, both answers are tried.

use super::descent::Descent;
use super::occupancy::Taken;
use super::order::Ties;
use super::spread::Mover;
use super::week::{Week, add, remove};

/// Minutes that a search for the least moves may look at: less than half a second.
const WORK: u64 = 600_000_000;

/// The same where there are more than [`MANY`] jobs.
const LOOK: u64 = WORK / 16;

/// So many jobs can mostly be tried in every way.
const MANY: usize = 24;

/// What a search came to.
#[derive(Clone, Debug)]
pub(crate) struct Found {
    /// The worst load.
    pub(crate) peak: u64,
    /// Of each job which of its ways it goes.
    pub(crate) ways: Vec<usize>,
    /// Nothing was left untried.
    pub(crate) is_proven: bool,
}

/// What is known of a node: of each job the nearest way that is not ruled out.
enum Node {
    /// Some job has no way left, or the moves are no fewer than those that are known.
    Dead,
    /// All of them fit together.
    Fits(u32),
    /// They do not: this one is part of it.
    Meets(usize),
}

pub(crate) struct Search<'a, 'b> {
    week: &'b Week<'a>,
    most: i32,
    pub(crate) movers: Vec<Mover<'a>>,
    ties: Ties,
    /// Of each job the one before it that is the same. It moves no further than this one, so that no two answers differ
    /// by names alone.
    twins: Vec<Option<usize>>,
    /// Of each job whether its way is settled.
    is_settled: Vec<bool>,
    /// What the settled jobs and those that stay take.
    load: Vec<u64>,
    /// The same with every other job where `placed` has it, kept up to date because a whole week is long to add up.
    together: Vec<u64>,
    placed: Vec<usize>,
    /// How many minutes of it are above the limit.
    above: usize,
    work: u64,
}

impl<'a, 'b> Search<'a, 'b> {
    pub(crate) fn new(
        week: &'b Week<'a>,
        most: i32,
        movers: Vec<Mover<'a>>,
        ties: Ties,
        load: Vec<u64>,
    ) -> Self {
        let twin = |at: usize| {
            let (before, from) = movers.split_at(at);
            before.iter().rposition(|other| from.first().is_some_and(|mover| mover.is_twin(other)))
        };
        let twins = (0..movers.len()).map(twin).collect();
        let (is_settled, placed) = (vec![false; movers.len()], vec![0; movers.len()]);
        let together = Vec::new();
        Search { week, most, movers, ties, twins, is_settled, load, together, placed, above: 0, work: 0 }
    }

    /// The least moves that bring the worst load to `bound`, or else to the least above it that is found; what cannot be
    /// moved has a load of `floor`. Every job begins at one of its ways that keep the order.
    pub(crate) fn least(&mut self, bound: u64, floor: u64, ways: Vec<usize>) -> Found {
        let low = bound.max(floor);
        let mut best = Descent::new(&self.movers, &self.ties, &self.load, ways).run(low);
        let mut is_whole = true;
        // Of many jobs not all ways can be tried: what is known is then nearly the best.
        let work = if self.movers.len() > MANY { LOOK } else { WORK };
        // Is there a way to a lower load?
        let mut low = low;
        while low < best.peak {
            let is_first = low == bound.max(floor);
            let limit = if is_first { low } else { low + (best.peak - low - 1) / 2 };
            let look = if is_first { work } else { work / 16 };
            let (found, is_proven) = self.within(limit, look, u32::MAX, true);
            if let Some((ways, peak)) = found {
                best = Found { peak, ways, is_proven: false };
            } else {
                (low, is_whole) = (limit + 1, is_whole && is_proven);
            }
        }
        // And one that moves less?
        let minutes = self.minutes(&best.ways);
        let (found, is_proven) = self.within(best.peak.max(bound), work, minutes.saturating_add(1), false);
        if let Some((ways, peak)) = found {
            best = Found { peak, ways, is_proven };
        }
        Found { is_proven: is_proven && is_whole, ..best }
    }

    /// By how many minutes jobs move, in all.
    fn minutes(&self, ways: &[usize]) -> u32 {
        let by = |(mover, way): (&Mover, &usize)| mover.ways.get(*way).map_or(0, |way| way.by.unsigned_abs());
        self.movers.iter().zip(ways).map(by).sum()
    }

    /// The least moves with no load above a limit, fewer than `least`, or the first that are found; the worst load after
    /// them, and whether every other way was ruled out.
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
        let mut ways = vec![0; self.movers.len()];
        self.together.clone_from(&still);
        for mover in &self.movers {
            let nearest = mover.ways.first().map_or(&[][..], |way| &way.taken);
            add(&mut self.together, nearest, mover.demand.weight);
        }
        self.placed.clone_from(&ways);
        self.above = self.together.iter().filter(|load| **load > limit).count();
        // Each choice settles a job on its nearest way; when that is done with, the job goes further.
        let mut choices: Vec<(Vec<usize>, usize)> = Vec::new();
        loop {
            match self.node(limit, least, &mut ways) {
                Node::Meets(job) => {
                    self.settle(job, &ways);
                    choices.push((ways.clone(), job));
                    continue;
                }
                Node::Fits(minutes) => {
                    let peak = self.together.iter().copied().max().unwrap_or_default();
                    (best, least) = (Some((ways, peak)), if is_any { 0 } else { minutes });
                }
                Node::Dead => {}
            }
            let Some((mut before, job)) = choices.pop().filter(|_| self.work > 0) else { break };
            self.release(job, &before);
            if let Some(way) = before.get_mut(job) {
                *way += 1;
            }
            ways = before;
        }
        self.load = still;
        self.is_settled.fill(false);
        (best, self.work > 0)
    }

    fn settle(&mut self, job: usize, ways: &[usize]) {
        if let (Some(mover), Some(is_settled)) = (self.movers.get(job), self.is_settled.get_mut(job)) {
            *is_settled = true;
            let way = ways.get(job).and_then(|way| mover.ways.get(*way));
            add(&mut self.load, way.map_or(&[], |way| &way.taken), mover.demand.weight);
        }
    }

    fn release(&mut self, job: usize, ways: &[usize]) {
        if let (Some(mover), Some(is_settled)) = (self.movers.get(job), self.is_settled.get_mut(job)) {
            *is_settled = false;
            let way = ways.get(job).and_then(|way| mover.ways.get(*way));
            remove(&mut self.load, way.map_or(&[], |way| &way.taken), mover.demand.weight);
        }
    }

    /// Moves every job that is not settled to the nearest way that fits with those that are.
    fn node(&mut self, limit: u64, least: u32, ways: &mut [usize]) -> Node {
        let mut minutes = 0;
        for at in 0..ways.len() {
            let twin = self.twins[at].map_or(0, |twin| ways[twin]);
            if self.is_settled[at] && ways[at] < twin {
                return Node::Dead;
            }
            ways[at] = ways[at].max(twin);
            // What fits for one fits for the other.
            let is_known = self.is_settled[at]
                || self.twins[at].is_some_and(|other| !self.is_settled[other] && ways[at] == twin);
            let settled = |other: usize| {
                let way = *ways.get(other).filter(|_| self.is_settled[other])?;
                Some(self.movers.get(other)?.ways.get(way)?.by)
            };
            let (from, to) = self.ties.window(at, settled);
            self.work = self.work.saturating_sub(self.ties.degree(at) as u64);
            let mover = &mut self.movers[at];
            loop {
                let Some(way) = mover.ways.get(ways[at]) else {
                    self.work = self.work.saturating_sub(mover.cost());
                    if !mover.look(self.week, self.most) {
                        return Node::Dead;
                    }
                    continue;
                };
                let width = |it: &Taken| u64::from(it.to - it.from) + 8;
                let width = if is_known { 0 } else { way.taken.iter().map(width).sum() };
                self.work = self.work.saturating_sub(width + 20);
                let is_in_order = (from..=to).contains(&way.by);
                if is_known || (is_in_order && fits(&self.load, &way.taken, mover.demand.weight, limit)) {
                    minutes += way.by.unsigned_abs();
                    break;
                }
                ways[at] += 1;
            }
            if minutes >= least || self.work == 0 {
                return Node::Dead;
            }
        }
        for (at, way) in ways.iter().enumerate() {
            self.place(at, *way, limit);
        }
        if self.above == 0 {
            return self.out_of_order(ways).map_or(Node::Fits(minutes), Node::Meets);
        }
        let meets = |at: &usize| {
            let taken = self.movers[*at].ways.get(ways[*at]).map_or(&[][..], |way| &way.taken);
            !self.is_settled[*at] && !fits(&self.together, taken, 0, limit)
        };
        (0..ways.len()).find(meets).map_or(Node::Dead, Node::Meets)
    }

    /// A job that is not settled and has passed another one.
    fn out_of_order(&self, ways: &[usize]) -> Option<usize> {
        let by = |job: usize| Some(self.movers.get(job)?.ways.get(*ways.get(job)?)?.by);
        (0..ways.len()).find(|job| {
            let (from, to) = self.ties.window(*job, by);
            !self.is_settled[*job] && !by(*job).is_some_and(|by| (from..=to).contains(&by))
        })
    }

    /// Puts a job elsewhere in the load of all.
    fn place(&mut self, job: usize, way: usize, limit: u64) {
        let before = std::mem::replace(&mut self.placed[job], way);
        if before == way {
            return;
        }
        let Mover { demand, ways, .. } = &self.movers[job];
        for (way, is_added) in [(before, false), (way, true)] {
            for it in ways.get(way).map_or(&[][..], |way| &way.taken) {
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

fn fits(load: &[u64], taken: &[Taken], weight: u32, limit: u64) -> bool {
    taken.iter().all(|it| {
        let more = u64::from(it.runs) * u64::from(weight);
        load.iter().take(it.to.into()).skip(it.from.into()).all(|minute| minute + more <= limit)
    })
}
