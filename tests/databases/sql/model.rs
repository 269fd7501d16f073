//! The checker's side: workers that use a stand-in driver, whose calls go to the model of the database.

use super::process::Process;
use super::{Counts, Driver, MAX_WORKERS, Results};
use codecheck::handler::Connections;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::path::Path;

pub(super) struct Model {
    workers: Process,
    database: Connections,
    /// The call of each worker that waits.
    blocked: BTreeMap<usize, Value>,
    /// What each worker last reported about its driver's objects.
    pub(super) states: [Value; MAX_WORKERS],
    pub(super) counts: Counts,
}

impl Model {
    pub(super) fn start(driver: Driver) -> Self {
        let runtime = Path::new(env!("CARGO_MANIFEST_DIR")).join("../crates/tools/codecheck/runtime");
        Model {
            workers: Process::start(driver, "stand-in", &runtime),
            database: Connections::default(),
            blocked: BTreeMap::new(),
            states: Default::default(),
            counts: Counts::default(),
        }
    }

    pub(super) fn reset(&mut self) {
        self.database = Connections::default();
    }

    pub(super) fn run(&mut self, worker: usize, request: &Value) -> Results {
        if request["action"] == "crash" {
            self.database.close(worker);
        }
        self.workers.send(worker, request);
        self.settle(worker)
    }

    pub(super) fn time_out(&mut self, worker: usize) -> Results {
        let call = self.blocked[&worker].clone();
        assert!(self.answer(worker, call, true));
        self.settle(worker)
    }

    /// Serves a worker until it finishes its step or waits, and then each worker that can resume.
    fn settle(&mut self, worker: usize) -> Results {
        let (mut results, mut running) = (Results::new(), Some(worker));
        while let Some(worker) = running {
            let (sender, message) = self.workers.receive();
            assert_eq!(sender, worker, "{message}");
            if message.get("op").is_none() {
                self.states[worker] = message["state"].clone();
                results.insert(worker, message);
            } else if self.answer(worker, message, false) {
                continue;
            }
            running = self
                .blocked
                .clone()
                .into_iter()
                .find_map(|(it, call)| self.answer(it, call, false).then_some(it));
        }
        results
    }

    /// Sends a call's outcome to its worker. Returns `false` instead if the call has to wait.
    fn answer(&mut self, worker: usize, call: Value, times_out: bool) -> bool {
        let outcome: Value =
            serde_json::from_str(&self.database.send(worker, &call.to_string(), times_out)).unwrap();
        if outcome == "waiting" {
            self.blocked.insert(worker, call);
            return false;
        }
        self.blocked.remove(&worker);
        self.counts.add(if outcome == "refused" { "refused statements" } else { "statements" });
        if outcome[2]["command"] == "ROLLBACK" && call["key"].to_string().to_lowercase().contains("commit") {
            self.counts.add("commits that roll back");
        }
        self.workers.send(worker, &json!({ "response": outcome[2] }));
        true
    }
}
