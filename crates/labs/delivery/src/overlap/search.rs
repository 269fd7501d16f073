//! The two-worker column of the matrix: a breadth-first search of every interleaving.

use super::{A, B, Overlap, Race, Worker};
use crate::delivery::Delivery;
use crate::matrix::{Run, VERDICTS};
use crate::strategy::Strategy;
use machine::{Machine as _, Played};

/// The shortest interleaving to each verdict that two workers with one message can reach, the worst first.
///
/// ```
/// use delivery::{Strategy, Verdict, overlap_runs};
/// let worst = |name| overlap_runs(&Strategy::named(name).unwrap())[0].verdict;
/// assert_eq!(worst("apply-then-record"), Verdict::Doubled);
/// assert_eq!(worst("one-transaction"), Verdict::Exact);
/// ```
pub fn overlap_runs(strategy: &Strategy) -> Vec<Run> {
    let lab = Overlap(Delivery { strategy: strategy.clone() });
    let mut shortest: [Option<Vec<Worker>>; VERDICTS.len()] = Default::default();
    // This search does not use `machine::Check`, because two workers do not fit into its 64-bit states.
    let mut seen = Vec::new();
    let mut frontier = vec![(lab.initial(), Vec::new())];
    while !frontier.is_empty() {
        for (race, path) in std::mem::take(&mut frontier) {
            let verdict = lab.verdict(&race);
            if let Some(rank) = VERDICTS.iter().position(|it| *it == verdict).filter(|_| race.has_overlapped)
            {
                shortest[rank].get_or_insert_with(|| path.clone());
            }
            // The worker that did not just move goes first, so that of equally short runs the alternating one is shown.
            for worker in if path.last() == Some(&A) { [B, A] } else { [A, B] } {
                let (next, _) = lab.step(&race, &worker, &mut |()| ());
                let key = key(&next);
                if let Err(place) = seen.binary_search(&key) {
                    seen.insert(place, key);
                    frontier.push((next, [&path[..], &[worker]].concat()));
                }
            }
        }
    }
    let run = |(verdict, path): (_, Option<Vec<Worker>>)| {
        let path = path?;
        Some(Run { verdict, length: path.len(), link: Played::of::<Overlap>(strategy.clone(), path).link })
    };
    VERDICTS.into_iter().zip(shortest).filter_map(run).collect()
}

fn key(race: &Race) -> ([(u64, u8); 2], bool) {
    let of = |worker| (race.seen_by(worker).pack(), race.processes[worker].extra_payments);
    ([of(A), of(B)], race.has_overlapped)
}
