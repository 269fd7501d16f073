//! The cost of a claim query: how many rows it scans before it reaches rows that it can claim.

use serde::Serialize;

/// The maximum number of polls that [`visits()`] reports.
pub const MAX_POLLS: u32 = 1_000;

/// An indexing strategy: which rows the claim query scans in `due_at` order, and what the claim writes.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Index {
    /// Indexes all rows. Every claim scans past the leased rows and all finished rows.
    Due,
    /// Indexes unfinished rows. Every claim scans past the leased rows.
    Open,
    /// Indexes pending rows. A second query, with its own index, resets rows whose lease has expired.
    Pending,
    /// Indexes unfinished rows, and a claim moves `due_at` to the end of the lease. The row then sorts after the due rows and
    /// becomes due again by itself, so neither a `CLAIMED` status nor a second query is needed.
    Moved,
}

/// A backlog of timers that are all due at once, and the workers that process it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Backlog {
    /// How many timers are due.
    pub due: u32,
    /// The maximum number of timers per claim.
    pub batch: u32,
    /// The number of batches under lease at a time: one per worker, including crashed workers. A worker marks its previous batch
    /// as done before it polls.
    pub workers: u32,
}

/// The row counts of one claim query.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Visit {
    /// Rows that were claimed and are not done.
    pub leased: u32,
    /// Rows that are done.
    pub done: u32,
    /// Rows that this query claimed.
    pub taken: u32,
    /// Rows that this query scanned, including those it claimed. Dead row versions, which a database also scans until they are
    /// vacuumed, are not counted.
    pub visited: u32,
}

/// An indexing strategy, its index and `SELECT`, its claim `UPDATE`, its reclaim statements, and the cost of successive claims.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct IndexVisits(
    pub Index,
    pub [&'static str; 2],
    pub &'static str,
    pub &'static [&'static str],
    pub Vec<Visit>,
);

impl Index {
    /// Every strategy, most expensive first.
    pub const ALL: [Index; 4] = [Index::Due, Index::Open, Index::Pending, Index::Moved];

    /// The `CREATE INDEX` statement and the claim's `SELECT`.
    pub fn code(self) -> [&'static str; 2] {
        match self {
            Index::Due => ["CREATE INDEX timers_due ON timers (due_at);", ANY],
            Index::Open => ["CREATE INDEX timers_due ON timers (due_at) WHERE status <> 'DONE';", ANY],
            Index::Pending => {
                ["CREATE INDEX timers_due ON timers (due_at) WHERE status = 'PENDING';", PENDING]
            }
            Index::Moved => ["CREATE INDEX timers_due ON timers (due_at) WHERE status = 'PENDING';", PENDING],
        }
    }

    /// The claim's `UPDATE` statement.
    pub fn claim(self) -> &'static str {
        match self {
            // Uses `clock_timestamp()`, as `Variant::statements` does, because `now()` is the transaction's start time.
            Index::Moved => {
                "UPDATE timers SET due_at = clock_timestamp() + interval '2 minutes', attempts = attempts + 1 \
                 WHERE timer_id = ANY(:ids);"
            }
            _ => {
                "UPDATE timers SET status = 'CLAIMED', lease_expires_at = clock_timestamp() + interval '2 minutes', \
                 attempts = attempts + 1 WHERE timer_id = ANY(:ids);"
            }
        }
    }

    /// The extra index and the periodic query that reclaim rows whose lease has expired. Empty if the claim query reclaims them
    /// itself.
    pub fn reclaim(self) -> &'static [&'static str] {
        match self {
            Index::Pending => &[
                "CREATE INDEX IF NOT EXISTS timers_leased ON timers (lease_expires_at) WHERE status = 'CLAIMED';",
                "UPDATE timers SET status = 'PENDING' WHERE status = 'CLAIMED' AND lease_expires_at < now();",
            ],
            Index::Due | Index::Open | Index::Moved => &[],
        }
    }
}

const ANY: &str = "SELECT timer_id FROM timers WHERE due_at <= now() \
     AND (status = 'PENDING' OR status = 'CLAIMED' AND lease_expires_at < now()) \
     ORDER BY due_at LIMIT :batch FOR UPDATE SKIP LOCKED;";
const PENDING: &str = "SELECT timer_id FROM timers WHERE due_at <= now() AND status = 'PENDING' \
     ORDER BY due_at LIMIT :batch FOR UPDATE SKIP LOCKED;";

/// The row counts of successive claims until the backlog is drained, up to [`MAX_POLLS`]. Empty if nothing can be claimed.
///
/// ```
/// use schedule::timers::{Backlog, Index, visits};
/// let backlog = Backlog { due: 3_000, batch: 500, workers: 3 };
/// let visited = |index| visits(index, backlog).iter().map(|visit| visit.visited).collect::<Vec<_>>();
/// assert_eq!(visited(Index::Due), [500, 1_000, 1_500, 2_000, 2_500, 3_000]);
/// assert_eq!(visited(Index::Open), [500, 1_000, 1_500, 1_500, 1_500, 1_500]);
/// assert_eq!(visited(Index::Pending), [500; 6]);
/// assert_eq!(visited(Index::Moved), [500; 6]);
/// ```
pub fn visits(index: Index, backlog: Backlog) -> Vec<Visit> {
    let Backlog { due, batch, workers } = backlog;
    let mut claimed = 0_u32;
    let mut visits = Vec::new();
    for _ in 0..MAX_POLLS {
        let taken = batch.min(due - claimed);
        if taken == 0 || workers == 0 {
            break;
        }
        // The polling worker holds no batch.
        let leased = claimed.min(batch.saturating_mul(workers.saturating_sub(1)));
        let done = claimed - leased;
        let passed = match index {
            Index::Due => leased + done,
            Index::Open => leased,
            Index::Pending | Index::Moved => 0,
        };
        visits.push(Visit { leased, done, taken, visited: passed + taken });
        claimed += taken;
    }
    visits
}
