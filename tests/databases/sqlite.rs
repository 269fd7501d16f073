//! Runs the timer queries on `SQLite`: one database file, one connection per worker, and times as whole minutes.

use crate::timers_database::Database;
use rusqlite::{Connection, types::ValueRef};
use schedule::timers::WORKERS;
use std::path::{Path, PathBuf};

pub(crate) struct Sqlite {
    folder: PathBuf,
    admin: Connection,
    workers: [Connection; WORKERS],
}

impl Sqlite {
    pub(crate) fn new(name: &str) -> Self {
        let folder = std::env::temp_dir().join(format!("timers-{}-{name}", std::process::id()));
        std::fs::create_dir_all(&folder).unwrap();
        Sqlite { admin: open(&folder), workers: std::array::from_fn(|_| open(&folder)), folder }
    }
}

impl Drop for Sqlite {
    fn drop(&mut self) {
        // A failure only leaves a small file in the temporary folder.
        let _ = std::fs::remove_dir_all(&self.folder);
    }
}

fn open(folder: &Path) -> Connection {
    let connection = Connection::open(folder.join("timers")).unwrap();
    // The tests do not simulate power loss, so writes need not be synced to disk.
    connection.pragma_update(None, "synchronous", "off").unwrap();
    connection
}

/// Translates a `PostgreSQL` query for `SQLite`, which has one lock for the whole file, taken when the transaction begins.
fn dialect(query: &str) -> String {
    [
        ("BEGIN;", "BEGIN IMMEDIATE;"),
        (" FOR UPDATE SKIP LOCKED", ""),
        (" FOR UPDATE", ""),
        ("= ANY('{", "IN ("),
        ("}')", ")"),
        ("interval '", ""),
        (" minutes'", ""),
        ("now()", "(SELECT tick FROM clock)"),
        ("clock_timestamp()", "(SELECT tick FROM clock)"),
    ]
    .into_iter()
    .fold(query.to_owned(), |query, (theirs, ours)| query.replace(theirs, ours))
}

fn ask(connection: &Connection, query: &str) -> Vec<String> {
    let mut statement =
        connection.prepare(&dialect(query)).unwrap_or_else(|fault| panic!("{query}: {fault}"));
    let columns = statement.column_count();
    let mut rows = statement.query([]).unwrap();
    let mut found = Vec::new();
    while let Some(row) = rows.next().unwrap_or_else(|fault| panic!("{query}: {fault}")) {
        let text = |at| match row.get_ref(at).unwrap() {
            ValueRef::Integer(number) => number.to_string(),
            ValueRef::Text(text) => String::from_utf8(text.to_vec()).unwrap(),
            other => panic!("{query}: {other:?}"),
        };
        found.push((0..columns).map(text).collect::<Vec<_>>().join("|"));
    }
    found
}

impl Database for Sqlite {
    const LOCKS_ROWS: bool = false;

    fn reset(&mut self, schema: &[String]) {
        let tables = ["timers", "effects", "dead_letters", "clock"];
        let dropped = tables.map(|table| format!("DROP TABLE IF EXISTS {table};"));
        let clock = "CREATE TABLE clock (tick integer); INSERT INTO clock VALUES (0);";
        self.admin.execute_batch(&(dropped.concat() + clock + &schema.concat())).unwrap();
    }

    fn tick(tick: u8) -> String {
        tick.to_string()
    }

    fn tick_of(column: &str) -> String {
        column.into()
    }

    fn query_admin(&mut self, query: &str) -> Vec<String> {
        ask(&self.admin, query)
    }

    fn ask(&mut self, worker: usize, query: &str) -> Vec<String> {
        ask(&self.workers[worker], query)
    }

    fn query_blocks(&mut self, _: usize, query: &str) -> bool {
        unreachable!("nobody waits for a row here: {query}")
    }

    fn answer(&mut self, worker: usize) -> Vec<String> {
        unreachable!("worker {worker} never waited")
    }

    fn crash(&mut self, worker: usize) {
        // Replacing the connection closes the old one, which rolls back any open transaction.
        self.workers[worker] = open(&self.folder);
    }
}
