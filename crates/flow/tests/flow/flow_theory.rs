//! The simulation beside what is known without one: waits of M/M/c, the share that uses up its tries, every run of a tiny log.

use flow::{Chance, Figures, Parameter, Purpose, Settings, Simulation, TinyAction, TinyLog, exponential};
use machine::{Bounds, Check, Ended, Progress};

#[test]
fn the_table_is_the_logarithm() {
    // A draw without a leading zero, of a mean that shows every digit of the table.
    let unit = f64::from(1 << 24);
    for step in 0..256_u32 {
        let exact = -(1.0 - f64::from(step) / 512.0).ln();
        let time = number(exponential(1 << 24, 1 << 63 | u64::from(step) << 24));
        assert!((time / unit - exact).abs() <= 0.51 / unit, "{step}");
        // In between, a straight line is near enough.
        let exact = -(1.0 - (f64::from(step) + 0.5) / 512.0).ln();
        let time = number(exponential(1 << 24, 1 << 63 | u64::from(step) << 24 | 1 << 23));
        assert!((time / unit - exact).abs() <= 3e-6, "{step}");
    }
}

#[test]
fn an_exponential_time_has_the_distribution_of_one() {
    let chance = Chance::new(1, Purpose::Service);
    let (count, mean) = (1_000_000_u32, 1 << 20);
    let times: Vec<u64> = (0..u64::from(count)).map(|n| exponential(mean, chance.draw(n))).collect();
    let sum: u64 = times.iter().sum();
    // Six standard deviations of the mean of a million.
    assert!(sum.abs_diff(u64::from(count) * mean) < 6 * 1000 * mean);
    for quarters in 1..=16_u32 {
        let time = u64::from(quarters) * mean / 4;
        let longer = times.iter().filter(|it| **it > time).count();
        let expected = (-f64::from(quarters) / 4.0).exp() * f64::from(count);
        let off = number(longer as u64) - expected;
        assert!(off.abs() < 6.0 * expected.sqrt(), "{quarters}: {longer} {expected}");
    }
}

fn run(settings: &Settings, seed: u32) -> Figures {
    let mut run = Simulation::new(settings, seed, &[]).unwrap();
    while !run.go_on(1_000_000) {}
    run.figures()
}

/// The mean of some runs, and how far from it the truth may lie: three and a half standard errors, for ten runs one in two hundred.
fn mean(runs: &[f64]) -> (f64, f64) {
    let count = f64::from(u32::try_from(runs.len()).unwrap());
    let mean = runs.iter().sum::<f64>() / count;
    let variance = runs.iter().map(|it| (it - mean).powi(2)).sum::<f64>() / (count - 1.0);
    (mean, 3.7 * (variance / count).sqrt())
}

fn number(count: u64) -> f64 {
    f64::from(u32::try_from(count).unwrap())
}

/// The probability that a message waits, of `servers` at a load (Erlang's C formula).
fn erlang_c(servers: u32, load: f64) -> f64 {
    let offered = load * f64::from(servers);
    // Erlang's B by its recursion, which does not overflow.
    let blocked = (1..=servers)
        .fold(1.0, |blocked, server| offered * blocked / (f64::from(server) + offered * blocked));
    blocked / (1.0 - load * (1.0 - blocked))
}

/// How long one server is watched, in milliseconds: so long that a wrong model would be noticed, as the last of these tests shows.
const LONG: u32 = 10_000_000;

#[test]
fn waits_are_those_of_erlang() {
    // By hand: one server waits with the probability of its load; two at half load with a third.
    assert!((erlang_c(1, 0.7) - 0.7).abs() < 1e-12 && (erlang_c(2, 0.5) - 1.0 / 3.0).abs() < 1e-12);
    for (servers, percent) in [(1, 50), (1, 80), (2, 70), (8, 80), (8, 90), (40, 90)] {
        let load = f64::from(percent) / 100.0;
        // A hundred milliseconds each, so that a rate a minute is six times servers times hundredths of load.
        let settings = Settings::usual()
            .with(Parameter::Service, 100_000)
            .with(Parameter::ServiceShape, 1)
            .with(Parameter::Workers, servers)
            .with(Parameter::Rate, 6 * servers * percent)
            .with(Parameter::Length, LONG / servers.min(8));
        let runs: Vec<Figures> = (1..=10).map(|seed| run(&settings, seed)).collect();
        let waited: Vec<f64> =
            runs.iter().map(|it| number(it.waits.longer_than(0)) / number(it.waits.total())).collect();
        let waits: Vec<f64> = runs.iter().map(|it| number(it.waits.mean())).collect();
        let expected = erlang_c(servers, load);
        let (share, off) = mean(&waited);
        assert!(
            (share - expected).abs() < off + 1e-4,
            "{servers} at {percent} %: {share} ± {off}, not {expected}"
        );
        // The mean wait is that probability times the mean service over what is free of the servers.
        let expected = expected * 100_000.0 / (f64::from(servers) * (1.0 - load));
        let (wait, off) = mean(&waits);
        assert!(
            (wait - expected).abs() < off + 2.0,
            "{servers} at {percent} %: {wait} ± {off} µs, not {expected}"
        );
    }
}

#[test]
fn the_share_of_dead_letters_is_that_of_failing_each_time() {
    for (percent, budget) in [(50, 1), (50, 3), (30, 4), (20, 5)] {
        let settings = Settings::usual()
            .with(Parameter::Rate, 60_000)
            .with(Parameter::Length, 120_000)
            .with(Parameter::Workers, 400)
            .with(Parameter::Fail, percent * 10_000)
            .with(Parameter::Budget, budget)
            .with(Parameter::Wait, 100);
        let died: Vec<f64> = (1..=10)
            .map(|seed| run(&settings, seed))
            .map(|it| number(it.census.dead) / number(it.census.done + it.census.dead))
            .collect();
        let expected = (f64::from(percent) / 100.0).powi(budget.try_into().unwrap());
        let (share, off) = mean(&died);
        assert!(
            (share - expected).abs() < off,
            "{percent} % in {budget} tries: {share} ± {off}, not {expected}"
        );
    }
}

#[test]
fn a_wrong_model_would_be_noticed() {
    // Fixed services wait half as long as random ones: outside every interval above.
    let settings = Settings::usual()
        .with(Parameter::Service, 100_000)
        .with(Parameter::Workers, 1)
        .with(Parameter::Rate, 480)
        .with(Parameter::Length, LONG);
    let waits: Vec<f64> = (1..=10).map(|seed| number(run(&settings, seed).waits.mean())).collect();
    let (wait, off) = mean(&waits);
    let (exponential, fixed) = (400_000.0, 200_000.0);
    assert!((wait - fixed).abs() < off + 100.0, "{wait} ± {off}");
    assert!((wait - exponential).abs() > 10.0 * off, "{wait} ± {off}");
}

fn every_run(may_grow: bool) -> Check<TinyLog> {
    let mut check = Check::new(TinyLog { may_grow }, Bounds::default());
    assert_eq!(check.run(u64::MAX), Ended::Done);
    check
}

#[test]
fn no_order_within_a_key_is_broken_while_n_stands_still() {
    let check = every_run(false);
    assert_eq!(check.first(TinyLog::ORDER_BROKEN), None);
    // Of n messages in some order each partition has handled its first few: 1 + 4 + 14 + 44 states.
    let Progress { states, steps, depth, .. } = check.progress();
    assert_eq!((states, steps, depth), (63, 100, 6));
}

#[test]
fn another_n_breaks_it_and_the_shortest_run_is_found() {
    let check = every_run(true);
    let path = check.path(check.first(TinyLog::ORDER_BROKEN).unwrap());
    let path: Vec<TinyAction> = path.into_iter().map(TinyLog::action).collect();
    let expected = [TinyAction::Produce(1), TinyAction::Grow, TinyAction::Produce(1), TinyAction::Handle(2)];
    assert_eq!(path, expected);
    let Progress { states, steps, depth, .. } = check.progress();
    assert_eq!((states, steps, depth), (219, 407, 7));
}
