//! The code checker's SQL database and stand-in drivers, compared with `PostgreSQL`, psycopg and node-postgres.
//!
//! Each generated step runs on both sides. What a handler would see, and which workers wait, must be equal after each.
//! `SQL_INTERLEAVINGS` sets the number of interleavings for each driver.

mod model;
mod process;
mod random;
mod real;
mod statements;
mod steps;

use model::Model;
use random::Random;
use real::Real;
use serde_json::Value;
use std::collections::BTreeMap;
use steps::Step;

const DEFAULT_INTERLEAVINGS: u64 = 40;
const STEPS: usize = 40;
const MAX_WORKERS: usize = 3;

/// What a sample must contain. The numbers are SQLSTATEs.
const REQUIRED: [&str; 7] =
    ["waits", "resumed statements", "22003", "23505", "25P02", "57014", "commits that roll back"];

#[derive(Clone, Copy, PartialEq, Debug)]
enum Driver {
    Psycopg,
    Pg,
}

/// What each worker that finished its step saw, by worker. A worker that waits is absent.
type Results = BTreeMap<usize, Value>;

#[derive(Default, Debug)]
struct Counts(BTreeMap<String, usize>);

impl Counts {
    fn add(&mut self, name: &str) {
        *self.0.entry(name.to_owned()).or_default() += 1;
    }

    fn of(&self, name: &str) -> usize {
        self.0.get(name).copied().unwrap_or_default()
    }
}

struct Comparison {
    driver: Driver,
    real: Real,
    model: Model,
    /// The row that each waiting worker waits for.
    waiting: BTreeMap<usize, Option<statements::Row>>,
    /// The interleaving so far, for a failure's message.
    history: Vec<String>,
}

impl Comparison {
    fn interleave(&mut self, seed: u64) {
        self.history = vec![format!("{:?}, seed {seed}", self.driver)];
        let has_time = seed % 2 == 1;
        self.real.reset(has_time);
        self.model.reset();
        self.model.counts.add("interleavings");
        let mut random = Random(seed);
        let workers = random.pick(&[2, 2, MAX_WORKERS]);
        let rows = statements::rows(&mut random);
        for _ in 0..STEPS {
            let worker = random.below(workers);
            if !self.waiting.contains_key(&worker) {
                let (state, others_wait) = (&self.model.states[worker], !self.waiting.is_empty());
                let step = steps::generate(&mut random, self.driver, &rows, has_time, state, others_wait);
                self.run(worker, &step);
            } else if random.one_in(8) {
                // This also ends every deadlock.
                self.cancel(worker);
            }
        }
        while let Some(&worker) = self.waiting.keys().next() {
            self.cancel(worker);
        }
        for worker in 0..workers {
            self.run(worker, &Step::crash());
        }
        for row in rows {
            self.run(0, &Step::read(row));
        }
        self.run(0, &Step::crash());
    }

    fn run(&mut self, worker: usize, step: &Step) {
        self.history.push(format!("{worker}: {}", step.request));
        let expected = self.model.run(worker, &step.request);
        if expected.get(&worker).is_some_and(|it| it["seen"] == "refused") {
            self.model.counts.add("refused steps");
            self.history.push("   refused".to_owned());
            // A refusal ends a check, and the step may have begun a transaction.
            return self.run(worker, &Step::crash());
        }
        self.model.counts.add("steps");
        let actual = self.real.run(worker, &step.request);
        self.compare(&expected, &actual);
        if !actual.contains_key(&worker) {
            self.model.counts.add("waits");
            let has_rival = self.waiting.values().any(|row| *row == step.row);
            self.waiting.insert(worker, step.row);
            // PostgreSQL does not promise which of two statements gets a row first.
            if has_rival {
                self.cancel(worker);
            }
        }
    }

    fn cancel(&mut self, worker: usize) {
        self.history.push(format!("{worker}: times out"));
        let (expected, actual) = (self.model.time_out(worker), self.real.cancel(worker));
        self.compare(&expected, &actual);
    }

    fn compare(&mut self, expected: &Results, actual: &Results) {
        let [model, real] = [expected, actual].map(|it| serde_json::json!(it));
        assert!(model == real, "{}\n\nmodel: {model}\nreal:  {real}", self.history.join("\n"));
        self.history.push(format!("   {real}"));
        for (worker, result) in actual {
            let code = result["seen"]["code"].as_str();
            if let Some(name) = code.or((result["seen"] == "misuse").then_some("driver errors")) {
                self.model.counts.add(name);
            }
            if self.waiting.remove(worker).is_some() && code != Some("57014") {
                self.model.counts.add("resumed statements");
            }
        }
    }
}

#[expect(clippy::disallowed_methods, reason = "a variable enlarges the sample")]
fn compare(driver: Driver) {
    let interleavings =
        std::env::var("SQL_INTERLEAVINGS").map_or(DEFAULT_INTERLEAVINGS, |it| it.parse().unwrap());
    let (real, model) = (Real::start(driver), Model::start(driver));
    let mut comparison = Comparison { driver, real, model, waiting: BTreeMap::new(), history: Vec::new() };
    for seed in 0..interleavings {
        comparison.interleave(seed);
    }
    let counts = &comparison.model.counts;
    println!("{driver:?}: {counts:?}");
    for name in REQUIRED {
        assert!(counts.of(name) > 0, "the sample has no {name}");
    }
    assert!(counts.of("refused steps") * 50 < counts.of("steps"), "too many steps were refused");
}

#[test]
#[cfg_attr(not(feature = "postgres"), ignore = "needs PostgreSQL: run `cargo xtask ci databases`")]
fn the_psycopg_stand_in_agrees_with_postgres_at_every_statement() {
    compare(Driver::Psycopg);
}

#[test]
#[cfg_attr(not(feature = "postgres"), ignore = "needs PostgreSQL: run `cargo xtask ci databases`")]
fn the_pg_stand_in_agrees_with_postgres_at_every_statement() {
    compare(Driver::Pg);
}
