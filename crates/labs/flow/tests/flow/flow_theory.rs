//! Checks the simulation against theory (M/M/c waiting times, the share of dead letters), and model-checks a tiny log.

use flow::{Figures, Parameter, Settings, Simulation, TinyAction, TinyLog};
use machine::rng::{Chance, Purpose, exponential};
use machine::{Bounds, Check, Ended, Progress};

#[test]
fn the_lookup_table_matches_the_logarithm() {
    // Use draws without a leading zero, and a mean large enough to expose every bit of the lookup table.
    let unit = f64::from(1 << 24);
    for step in 0..256_u32 {
        let exact = -(1.0 - f64::from(step) / 512.0).ln();
        let time = number(exponential(1 << 24, 1 << 63 | u64::from(step) << 24));
        assert!((time / unit - exact).abs() <= 0.51 / unit, "{step}");
        // Linear interpolation between two entries is accurate enough.
        let exact = -(1.0 - (f64::from(step) + 0.5) / 512.0).ln();
        let time = number(exponential(1 << 24, 1 << 63 | u64::from(step) << 24 | 1 << 23));
        assert!((time / unit - exact).abs() <= 3e-6, "{step}");
    }
}

#[test]
fn samples_follow_the_exponential_distribution() {
    let chance = Chance::new(1, Purpose::Service);
    let (count, mean) = (1_000_000_u32, 1 << 20);
    let times: Vec<u64> = (0..u64::from(count)).map(|n| exponential(mean, chance.draw(n))).collect();
    let sum: u64 = times.iter().sum();
    // Allow six standard errors of the mean of a million samples.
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

/// The mean of the runs and its margin of error: 3.7 standard errors, a 99.5% confidence interval for ten runs.
fn mean(runs: &[f64]) -> (f64, f64) {
    let count = f64::from(u32::try_from(runs.len()).unwrap());
    let mean = runs.iter().sum::<f64>() / count;
    let variance = runs.iter().map(|it| (it - mean).powi(2)).sum::<f64>() / (count - 1.0);
    (mean, 3.7 * (variance / count).sqrt())
}

fn number(count: u64) -> f64 {
    f64::from(u32::try_from(count).unwrap())
}

/// The probability that a message has to wait, with `servers` servers at utilization `load` (the Erlang C formula).
fn erlang_c(servers: u32, load: f64) -> f64 {
    let offered = load * f64::from(servers);
    // Compute Erlang B by its recurrence, which does not overflow.
    let blocked = (1..=servers)
        .fold(1.0, |blocked, server| offered * blocked / (f64::from(server) + offered * blocked));
    blocked / (1.0 - load * (1.0 - blocked))
}

/// The run length for one server, in milliseconds. `detects_a_wrong_service_time_model` shows that it is long enough.
const LONG: u32 = 10_000_000;

#[test]
fn waiting_times_match_erlang_c() {
    // Known values: with one server the probability equals the load, and with two at half load it is 1/3.
    assert!((erlang_c(1, 0.7) - 0.7).abs() < 1e-12 && (erlang_c(2, 0.5) - 1.0 / 3.0).abs() < 1e-12);
    for (servers, percent) in [(1, 50), (1, 80), (2, 70), (8, 80), (8, 90), (40, 90)] {
        let load = f64::from(percent) / 100.0;
        // With a 100 ms service time, the rate per minute is 6 × servers × load in percent.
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
        // Mean wait = probability of waiting × mean service time / (servers × (1 − load)).
        let expected = expected * 100_000.0 / (f64::from(servers) * (1.0 - load));
        let (wait, off) = mean(&waits);
        assert!(
            (wait - expected).abs() < off + 2.0,
            "{servers} at {percent} %: {wait} ± {off} µs, not {expected}"
        );
    }
}

#[test]
fn the_dlq_share_equals_the_probability_that_every_attempt_fails() {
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
fn detects_a_wrong_service_time_model() {
    // A fixed service time halves the mean wait of an exponential one, which is far outside the margin of error.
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

fn model_check(may_grow: bool) -> Check<TinyLog> {
    let mut check = Check::new(TinyLog { may_grow }, Bounds::default());
    assert_eq!(check.run(u64::MAX), Ended::Done);
    check
}

#[test]
fn no_interleaving_breaks_key_order_with_fixed_partitions() {
    let check = model_check(false);
    assert_eq!(check.first(TinyLog::ORDER_BROKEN), None);
    // With 0 to 3 messages produced, each partition has processed some prefix of its own: 1 + 4 + 14 + 44 states.
    let Progress { states, steps, depth, .. } = check.progress();
    assert_eq!((states, steps, depth), (63, 100, 6));
}

#[test]
fn finds_the_shortest_reordering_after_adding_a_partition() {
    let check = model_check(true);
    let path = check.path(check.first(TinyLog::ORDER_BROKEN).unwrap());
    let path: Vec<TinyAction> = path.into_iter().map(TinyLog::action).collect();
    let expected = [TinyAction::Produce(1), TinyAction::Grow, TinyAction::Produce(1), TinyAction::Handle(2)];
    assert_eq!(path, expected);
    let Progress { states, steps, depth, .. } = check.progress();
    assert_eq!((states, steps, depth), (219, 407, 7));
}
