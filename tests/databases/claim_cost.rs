//! Measures on `PostgreSQL` how many rows a claim query visits, from its executed plan, and whether it reclaims expired leases.

use crate::limit::{MAX_STEPS, until};
use crate::postgres::Postgres;
use crate::timers_database::Database as _;
use schedule::timers::{Backlog, Index};

const TABLE: &str =
    "CREATE TABLE timers (timer_id bigint PRIMARY KEY, due_at timestamptz, status text DEFAULT 'PENDING',
    lease_expires_at timestamptz, attempts int DEFAULT 0);";

/// Forces an index scan, as on a large table. With so few rows, the planner would choose a sequential scan.
const FORCE_INDEX_SCAN: &str =
    "SET enable_seqscan = off; SET enable_bitmapscan = off; SET enable_sort = off;";

/// Creates a table of timers that are all due, and returns the claim's `SELECT`.
fn fill(postgres: &mut Postgres, index: Index, backlog: Backlog) -> String {
    let [create, select] = index.code();
    let rows = format!(
        "INSERT INTO timers (timer_id, due_at) SELECT it, now() - it * interval '1 second'
         FROM generate_series(1, {}) it; ANALYZE timers;",
        backlog.due
    );
    postgres.reset(&[TABLE.into(), create.into(), rows, FORCE_INDEX_SCAN.into()]);
    select.replace(":batch", &backlog.batch.to_string())
}

/// Claims the timers that `select` finds. Returns their IDs as an SQL array, or `None` if there are none.
fn claim(postgres: &mut Postgres, index: Index, select: &str) -> Option<String> {
    let ids = postgres.query_admin(select);
    let list = format!("'{{{}}}'", ids.join(","));
    postgres.query_admin(&index.claim().replace(":ids", &list));
    (!ids.is_empty()).then_some(list)
}

/// The number of rows that each claim visits (returned plus filtered out), until every timer is claimed.
pub(crate) fn visited(postgres: &mut Postgres, index: Index, backlog: Backlog) -> Vec<u32> {
    let select = fill(postgres, index, backlog);
    let (mut out, mut visited) = (Vec::new(), Vec::new());
    until("every timer is claimed", MAX_STEPS, || {
        // A worker marks its previous batch DONE before it polls again.
        if out.len() >= backlog.workers as usize {
            let last: String = out.remove(0);
            postgres.query_admin(&format!("UPDATE timers SET status = 'DONE' WHERE timer_id = ANY({last});"));
        }
        let plan =
            postgres.query_admin(&format!("EXPLAIN (ANALYZE, COSTS OFF, TIMING OFF, SUMMARY OFF) {select}"));
        let Some(claimed) = claim(postgres, index, &select) else { return Some(()) };
        visited.push(rows_of_scan(&plan));
        out.push(claimed);
        None
    });
    visited
}

/// The number of rows that the plan's index scan returned, plus those that its filter removed.
fn rows_of_scan(plan: &[String]) -> u32 {
    let after = |mark: &str| {
        let text = plan.iter().find_map(|line| line.split_once(mark))?.1;
        let digits: String = text.chars().take_while(char::is_ascii_digit).collect();
        digits.parse::<u32>().ok()
    };
    let scan = plan.iter().position(|line| line.contains("Index Scan using timers_due"));
    let given = scan.and_then(|at| plan[at].split_once("rows=")).map(|(_, rows)| rows);
    let given = given.and_then(|rows| rows.split([' ', '.']).next()?.parse::<u32>().ok());
    given.unwrap_or_else(|| panic!("{plan:#?}")) + after("Rows Removed by Filter: ").unwrap_or(0)
}

/// How many of a crashed worker's ten timers can be claimed again: during their lease, and after it expires.
pub(crate) fn reclaimed(postgres: &mut Postgres, index: Index) -> [usize; 2] {
    let select = fill(postgres, index, Backlog { due: 10, batch: 10, workers: 1 });
    claim(postgres, index, &select).unwrap();
    [0, 3].map(|ticks| {
        postgres.query_admin(&format!("UPDATE clock SET tick = tick + {ticks};"));
        for query in index.reclaim() {
            postgres.query_admin(query);
        }
        postgres.query_admin(&select).len()
    })
}
