//! The real side: workers that use the real driver on `PostgreSQL`.

use super::process::Process;
use super::{Driver, Results};
use crate::limit::{MAX_POLLS, until};
use crate::postgres::{Client, Server};
use serde_json::Value;
use std::collections::BTreeSet;
use std::time::Duration;

/// The test ends each deadlock itself, because the server's choice of a victim depends on timing.
const SETUP: &str = "
    CREATE TABLE accounts (id text PRIMARY KEY, balance integer NOT NULL);
    ALTER ROLE lab SET deadlock_timeout = '1h';
    ALTER ROLE lab SET lock_timeout = 0;
    PREPARE active AS SELECT application_name, cardinality(pg_blocking_pids(pid)) > 0 FROM pg_stat_activity
        WHERE state = 'active' AND application_name ~ '^[0-9]$' ORDER BY 1;";

const RESET: &str = "SET client_min_messages = error; DROP TABLE IF EXISTS processed_messages; DELETE FROM accounts; INSERT INTO accounts VALUES ('a', 0);";

pub(super) struct Real {
    /// Each worker's connections have its number as their `application_name`.
    workers: Process,
    /// The workers whose step has not finished.
    busy: BTreeSet<usize>,
    admin: Client,
    _server: Server,
}

impl Real {
    pub(super) fn start(driver: Driver) -> Self {
        let server = Server::start_or_fail();
        let mut admin = server.connect();
        admin.ask(SETUP);
        let workers = Process::start(driver, "real", server.socket_folder());
        Real { workers, busy: BTreeSet::new(), admin, _server: server }
    }

    pub(super) fn reset(&mut self, has_time: bool) {
        let time = if has_time { ", processed_at timestamptz" } else { "" };
        self.admin.ask(&format!("{RESET} CREATE TABLE processed_messages (id text PRIMARY KEY{time});"));
    }

    pub(super) fn run(&mut self, worker: usize, request: &Value) -> Results {
        self.workers.send(worker, request);
        self.busy.insert(worker);
        self.settle(Results::new())
    }

    /// Cancels a waiting statement, as `statement_timeout` would.
    pub(super) fn cancel(&mut self, worker: usize) -> Results {
        self.admin.ask(&format!(
            "SELECT pg_cancel_backend(pid) FROM pg_stat_activity
             WHERE application_name = '{worker}' AND state = 'active';"
        ));
        let mut results = Results::new();
        while !results.contains_key(&worker) {
            let (finished, result) = self.workers.receive();
            let reworded = result.to_string().replace("due to user request", "due to statement timeout");
            results.insert(finished, serde_json::from_str(&reworded).unwrap());
        }
        self.settle(results)
    }

    /// Collects results until every busy worker waits for a lock, and no other statement is running.
    fn settle(&mut self, mut results: Results) -> Results {
        until("every worker has finished or waits", MAX_POLLS, || {
            results.extend(self.workers.poll(Duration::from_millis(2)));
            self.busy.retain(|worker| !results.contains_key(worker));
            let blocked = self.busy.iter().map(|worker| format!("{worker}|t"));
            (self.busy.is_empty() || blocked.eq(self.admin.ask("EXECUTE active;"))).then_some(())
        });
        results
    }
}
