//! Counts how many runs reach each verdict.

use super::matrix::World;
use super::verdict::{MAX_ACTIONS, Verdict};
use machine::Model as _;
use serde::Serialize;

/// The number of runs that reach each verdict. A run is followed until its verdict is known.
///
/// Each interleaving is a separate run, so two active workers inflate the counts. Compare proportions, or zero with nonzero,
/// rather than the absolute counts of two variants.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Tally {
    /// Runs that completed with each side effect happening once.
    pub done_once: u32,
    /// Runs that were fully compensated.
    pub compensated: u32,
    /// Runs that cannot finish without a manual fix.
    pub stuck: u32,
    /// Runs that ended neither complete nor fully compensated.
    pub half_done: u32,
    /// Runs with a duplicate side effect.
    pub doubled: u32,
}

impl Tally {
    fn count(&mut self, verdict: Verdict) -> Option<&mut u32> {
        match verdict {
            Verdict::Running => None,
            Verdict::DoneOnce => Some(&mut self.done_once),
            Verdict::Compensated => Some(&mut self.compensated),
            Verdict::Stuck => Some(&mut self.stuck),
            Verdict::HalfDone => Some(&mut self.half_done),
            Verdict::Doubled => Some(&mut self.doubled),
        }
    }
}

/// Counts runs breadth-first, tracking how many runs of the current length lead to each state.
pub(super) fn tally(world: &World) -> Tally {
    let mut tally = Tally::default();
    let mut here = vec![(world.pack(&world.initial()), 1_u32)];
    for _ in 0..MAX_ACTIONS {
        let mut then: Vec<(u64, u32)> = Vec::new();
        for (state, runs) in here {
            world.steps(&world.unpack(state), |_, next| {
                if let Some(count) = tally.count(world.lab.verdict(&world.unpack(next.to))) {
                    *count = count.saturating_add(runs);
                    return;
                }
                match then.binary_search_by_key(&next.to, |(state, _)| *state) {
                    Ok(at) => then[at].1 = then[at].1.saturating_add(runs),
                    Err(at) => then.insert(at, (next.to, runs)),
                }
            });
        }
        here = then;
    }
    tally
}
