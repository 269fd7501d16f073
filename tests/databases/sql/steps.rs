//! Generates a worker's next call to its driver, as a request for `workers.py` or `workers.js`.

use super::Driver;
use super::random::Random;
use super::statements::{BEGIN, COMMIT, ROLLBACK, Row, on_row, spell};
use serde_json::{Value, json};

pub(super) struct Step {
    pub(super) request: Value,
    pub(super) row: Option<Row>,
}

impl Step {
    /// Closes the worker's connections. Its next step has new ones.
    pub(super) fn crash() -> Self {
        Self::call("crash", Value::Null)
    }

    pub(super) fn read(row: Row) -> Self {
        let columns = if row.0 == "accounts" { "*" } else { "id" };
        let text = format!("SELECT {columns} FROM {} WHERE id = '{}'", row.0, row.1.replace('\'', "''"));
        Step { row: Some(row), ..Self::call("query", json!({ "text": text, "fetch": "all" })) }
    }

    fn call(action: &str, argument: impl Into<Value>) -> Self {
        Step { request: json!({ "action": action, "argument": argument.into() }), row: None }
    }
}

/// `state` is what the worker last reported. It makes a call that the driver rejects rare, but not impossible.
pub(super) fn generate(
    random: &mut Random,
    driver: Driver,
    rows: &[Row],
    has_time: bool,
    state: &Value,
    others_wait: bool,
) -> Step {
    let is_careful = !random.one_in(8);
    let (control, row) = (random.pick(&[&BEGIN[..], &BEGIN, &COMMIT, &COMMIT, &ROLLBACK]), random.pick(rows));
    let control = random.pick(control);
    // The low numbers end transactions, which lets the others resume.
    let bound = if others_wait && random.one_in(2) { 8 } else { 40 };
    match (driver, random.below(bound)) {
        (_, 0) => Step::crash(),
        (Driver::Psycopg, 3..) if is_careful && state["closed"] == true => Step::crash(),
        (Driver::Psycopg, 1..=6) if is_careful && state["blocks"].as_u64() > Some(0) => {
            Step::call("leave", random.pick(&["return", "return", "raise", "rollback"]))
        }
        (Driver::Psycopg, 1..=4) => Step::call("commit", Value::Null),
        (Driver::Psycopg, 5..=6) => Step::call("rollback", Value::Null),
        (Driver::Psycopg, 7) => Step::call(random.pick(&["close", "enter", "enter"]), "conn"),
        (Driver::Psycopg, 8..=9) => Step::call("autocommit", !random.one_in(3)),
        (Driver::Psycopg, 10..=20) if state["used"] != true => Step::call("enter", "transaction"),
        (Driver::Psycopg, 10) if !is_careful => Step::call("enter", "transaction"),
        (Driver::Pg, 1..=34) if state["client"].is_null() || (is_careful && state["client"] != "held") => {
            Step::call("connect", Value::Null)
        }
        (Driver::Pg, 1..=2) => Step::call("release", random.one_in(2)),
        (Driver::Pg, 3..=28) if is_careful && state["begun"] != true => {
            let begin = random.pick(&BEGIN);
            query(random, driver, begin, None)
        }
        (Driver::Psycopg, 10..=12) | (Driver::Pg, 3..=9) => query(random, driver, control, None),
        (_, number) => {
            let template = on_row(random, row.0, has_time);
            let mut step = query(random, driver, &template, Some(row));
            step.request["argument"]["client"] = (number < 35).into();
            step
        }
    }
}

fn query(random: &mut Random, driver: Driver, template: &str, row: Option<Row>) -> Step {
    let (text, values) = spell(random, driver, template, row.map_or("", |it| it.1));
    let has_rows = template.starts_with("select") || template.contains("returning");
    let argument = match driver {
        Driver::Pg => json!({ "text": text, "values": values, "client": true, "config": random.one_in(4) }),
        Driver::Psycopg => json!({
            "text": text,
            "values": values,
            "cursor": random.pick(&["none", "new", "kept"]),
            "factory": random.pick(&["tuple_row", "tuple_row", "dict_row", "namedtuple_row", "scalar_row"]),
            "fetch": (has_rows || random.one_in(10)).then(|| random.pick(&["one", "all", "each"])),
        }),
    };
    Step { row, ..Step::call("query", argument) }
}
