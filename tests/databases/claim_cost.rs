//! What a claim visits in a real table, read from the plan that ran, and what it takes back.

use crate::limit::{MAX_STEPS, until};
use crate::postgres::Postgres;
use crate::timers_database::Database as _;
use schedule::timers::{Backlog, Index};

const TABLE: &str =
    "CREATE TABLE timers (timer_id bigint PRIMARY KEY, due_at timestamptz, status text DEFAULT 'PENDING',
    lease_expires_at timestamptz, attempts int DEFAULT 0);";

/// So few rows would be read whole; the index is what a large table is read by.
const BY_INDEX: &str = "SET enable_seqscan = off; SET enable_bitmapscan = off; SET enable_sort = off;";

/// Makes a table of timers that are all due; the query of the claim.
fn fill(postgres: &mut Postgres, index: Index, backlog: Backlog) -> String {
    let [create, select] = index.code();
    let rows = format!(
        "INSERT INTO timers (timer_id, due_at) SELECT it, now() - it * interval '1 second'
         FROM generate_series(1, {}) it; ANALYZE timers;",
        backlog.due
    );
    postgres.begin(&[TABLE.into(), create.into(), rows, BY_INDEX.into()]);
    select.replace(":batch", &backlog.batch.to_string())
}

/// Claims what the query finds; the list of it, none where that is nothing.
fn claim(postgres: &mut Postgres, index: Index, select: &str) -> Option<String> {
    let ids = postgres.look(select);
    let list = format!("'{{{}}}'", ids.join(","));
    postgres.look(&index.claim().replace(":ids", &list));
    Some(list).filter(|_| !ids.is_empty())
}

/// How many rows each claim visits until all are taken: those that it was given, and those that it passed.
pub(crate) fn visited(postgres: &mut Postgres, index: Index, backlog: Backlog) -> Vec<u32> {
    let select = fill(postgres, index, backlog);
    let (mut out, mut visited) = (Vec::new(), Vec::new());
    until("every timer is claimed", MAX_STEPS, || {
        // Who polls has marked its last batch.
        if out.len() >= backlog.workers as usize {
            let last: String = out.remove(0);
            postgres.look(&format!("UPDATE timers SET status = 'DONE' WHERE timer_id = ANY({last});"));
        }
        let plan = postgres.look(&format!("EXPLAIN (ANALYZE, COSTS OFF, TIMING OFF, SUMMARY OFF) {select}"));
        let Some(claimed) = claim(postgres, index, &select) else { return Some(()) };
        visited.push(rows_of_scan(&plan));
        out.push(claimed);
        None
    });
    visited
}

/// The rows that an index scan gave, and those that its condition turned away.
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

/// Of ten timers whose worker has died, how many are claimed again: while their lease runs, and after it.
pub(crate) fn taken_back(postgres: &mut Postgres, index: Index) -> [usize; 2] {
    let select = fill(postgres, index, Backlog { due: 10, batch: 10, workers: 1 });
    claim(postgres, index, &select).unwrap();
    [0, 3].map(|ticks| {
        postgres.look(&format!("UPDATE clock SET tick = tick + {ticks};"));
        for query in index.reclaim() {
            postgres.look(query);
        }
        postgres.look(&select).len()
    })
}
