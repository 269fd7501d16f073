//! Generates a variant's `PostgreSQL` statements.

use super::lab::Timers;
use super::table::State;
use super::variant::{Claim, First, Variant};
use super::worker::{Next, WORKERS};
use serde::Serialize;

/// The query for a dashboard metric: the number of claimed rows whose lease has expired. If it stays above 0, no worker is
/// reclaiming them.
pub const DASHBOARD: &str =
    "SELECT count(*) FROM timers WHERE status = 'CLAIMED' AND lease_expires_at < now();";

/// A SQL statement, and which workers run it next.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Line {
    /// The SQL text. `:ids` is the list of locked timers, and `:id` is one of them.
    pub code: String,
    /// The worker operation that the statement belongs to.
    pub of: Next,
    /// For each worker, whether it runs this statement next.
    pub is_next: [bool; WORKERS],
}

impl Variant {
    /// The statements that create the tables and the index.
    pub fn schema(&self) -> Vec<String> {
        let lease = if self.claim == Claim::Status { "" } else { "lease_expires_at timestamptz, " };
        let unique = if self.is_unique { ", UNIQUE (timer_id)" } else { "" };
        let mut schema = vec![
            format!(
                "CREATE TABLE timers (timer_id bigint PRIMARY KEY, due_at timestamptz NOT NULL, \
                 status text NOT NULL DEFAULT 'PENDING', {lease}attempts int NOT NULL DEFAULT 0);"
            ),
            "CREATE INDEX timers_due ON timers (due_at);".into(),
            format!("CREATE TABLE effects (timer_id bigint NOT NULL{unique});"),
        ];
        if self.cap.is_some() {
            schema.push("CREATE TABLE dead_letters (timer_id bigint PRIMARY KEY);".into());
        }
        schema
    }

    /// The statements of one worker operation; empty if the operation does not query the database.
    ///
    /// ```
    /// use schedule::timers::{Next, variants};
    /// let [naive, course, fixed, ..] = variants().map(|variant| variant.statements(Next::Poll).swap_remove(1));
    /// assert!(naive.contains("AND status = 'PENDING' ORDER BY"));
    /// assert!(course.contains("AND status = 'PENDING' AND (lease_expires_at IS NULL OR lease_expires_at < now())"));
    /// assert!(fixed.contains("AND (status = 'PENDING' OR status = 'CLAIMED' AND lease_expires_at < now())"));
    /// ```
    pub fn statements(&self, of: Next) -> Vec<String> {
        match of {
            Next::Poll => vec!["BEGIN;".into(), self.select()],
            Next::Claim => self.update(),
            Next::Work if self.is_unique => {
                vec!["INSERT INTO effects (timer_id) VALUES (:id) ON CONFLICT DO NOTHING;".into()]
            }
            Next::Work => vec!["INSERT INTO effects (timer_id) VALUES (:id);".into()],
            Next::Mark => vec!["UPDATE timers SET status = 'DONE' WHERE timer_id = :id;".into()],
            Next::Wait | Next::Return => Vec::new(),
        }
    }

    fn select(&self) -> String {
        let free = match self.claim {
            Claim::Status => "status = 'PENDING'",
            Claim::LeaseOfPending => {
                "status = 'PENDING' AND (lease_expires_at IS NULL OR lease_expires_at < now())"
            }
            Claim::Lease => "(status = 'PENDING' OR status = 'CLAIMED' AND lease_expires_at < now())",
        };
        let skip = if self.skips_locked { " SKIP LOCKED" } else { "" };
        format!(
            "SELECT timer_id FROM timers WHERE due_at <= now() AND {free} \
             ORDER BY due_at LIMIT {} FOR UPDATE{skip};",
            self.batch
        )
    }

    fn update(&self) -> Vec<String> {
        let mut lines = Vec::new();
        let mut alive = "";
        if let Some(cap) = self.cap {
            let spent = format!("WHERE timer_id = ANY(:ids) AND attempts >= {cap};");
            lines.push(format!("INSERT INTO dead_letters SELECT timer_id FROM timers {spent}"));
            lines.push(format!("UPDATE timers SET status = 'DEAD' {spent}"));
            alive = " AND status <> 'DEAD'";
        }
        let lease = match self.claim {
            Claim::Status => String::new(),
            // `now()` is the transaction's start time, so after a wait for locks, a lease based on it would be too short.
            _ => format!("lease_expires_at = clock_timestamp() + interval '{} minutes', ", self.lease),
        };
        lines.push(format!(
            "UPDATE timers SET status = 'CLAIMED', {lease}attempts = attempts + 1 \
             WHERE timer_id = ANY(:ids){alive};"
        ));
        lines.push("COMMIT;".into());
        lines
    }
}

impl Timers {
    /// The statements in execution order, each marked with the workers that run it next.
    pub fn lines(&self, state: &State) -> Vec<Line> {
        let moves = match self.variant.first {
            First::Work => [Next::Poll, Next::Claim, Next::Work, Next::Mark],
            First::Mark => [Next::Poll, Next::Claim, Next::Mark, Next::Work],
        };
        let lines = |of| {
            // A blocked worker is shown at the poll query that it is waiting on.
            let is_at = |next| next == of || (of == Next::Poll && next == Next::Wait);
            let is_next = state.workers.map(|worker| is_at(worker.next));
            self.variant.statements(of).into_iter().map(move |code| Line { code, of, is_next })
        };
        moves.into_iter().flat_map(lines).collect()
    }
}
