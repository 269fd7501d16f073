//! Runs generated incidents through `dlq-lab redrive`, and compares what it sends with each incident's hidden truth.

mod random;
mod payments;
mod messages;
mod statuses;
mod report;
mod saving;
mod incident;
mod operator;
mod script;
mod host;
mod judge;

use incident::Incident;
use judge::Verdict;
use std::num::NonZero;
use std::thread;

const INCIDENTS: u64 = 1_000;

fn run(seed: u64) -> Verdict {
    let incident = Incident::generate(seed);
    judge::judge(&incident, &host::redrive(&incident))
}

/// The verdict of each seed, in order.
fn run_all() -> Vec<Verdict> {
    let threads = thread::available_parallelism().map_or(1, NonZero::get);
    let seeds: Vec<u64> = (0..INCIDENTS).collect();
    thread::scope(|scope| {
        let workers: Vec<_> = seeds
            .chunks(seeds.len().div_ceil(threads))
            .map(|seeds| scope.spawn(|| seeds.iter().copied().map(run).collect::<Vec<_>>()))
            .collect();
        workers.into_iter().flat_map(|it| it.join().unwrap()).collect()
    })
}

#[test]
fn a_thousand_incidents_charge_nobody_twice_and_redrive_what_was_not_charged() {
    let verdicts = run_all();
    let (summary, example) = (judge::summary(&verdicts), judge::smallest_failure(&verdicts));
    println!("{summary}");
    assert!(example.is_none(), "{summary}\nThe smallest failure:\n{}", example.unwrap_or_default());

    let total = |count: fn(&Verdict) -> usize| verdicts.iter().map(count).sum::<usize>();
    assert!(total(|it| it.planned) * 10 >= total(|it| it.shown) * 9, "too many are held:\n{summary}");
    // A command that showed nothing would pass the check above.
    assert!(total(|it| it.shown) * 3 >= total(|it| it.safe) * 2, "too few are shown:\n{summary}");
}
