//! Generates every form of statement that the checker accepts, in varied spelling.

use super::Driver;
use super::random::Random;
use serde_json::{Value, json};

/// A table and an ID.
pub(super) type Row = (&'static str, &'static str);

const ACCOUNTS: &str = "accounts";
const MESSAGES: &str = "processed_messages";

// In a template, spaces separate the tokens, and `ID` and `AMOUNT` stand for values.
pub(super) const BEGIN: [&str; 6] = [
    "begin",
    "begin work",
    "begin transaction",
    "begin isolation level read committed",
    "start transaction",
    "start transaction isolation level read committed",
];
pub(super) const COMMIT: [&str; 5] = ["commit", "commit work", "commit transaction", "end", "end work"];
pub(super) const ROLLBACK: [&str; 4] = ["rollback", "rollback work", "abort", "abort transaction"];

// An insert's columns and its values.
const ACCOUNT_VALUES: [(&str, &str); 3] =
    [("( id , balance )", "ID , AMOUNT"), ("( balance , id )", "AMOUNT , ID"), ("", "ID , AMOUNT")];
const MESSAGE_VALUES: [(&str, &str); 5] = [
    ("( id )", "ID"),
    ("", "ID"),
    ("( id , processed_at )", "ID , now ( )"),
    ("( processed_at , id )", "current_timestamp , ID"),
    ("", "ID , now ( )"),
];

/// The rows of one interleaving. They are few, so that workers meet. Only the first exists at the start.
pub(super) fn rows(random: &mut Random) -> Vec<Row> {
    let others = [(MESSAGES, "m1"), (MESSAGES, "a"), (MESSAGES, "it's ก"), (ACCOUNTS, "b"), (ACCOUNTS, "A")];
    let mut rows = vec![(ACCOUNTS, "a")];
    rows.extend((0..random.pick(&[0, 1, 1, 1, 2])).map(|_| random.pick(&others)));
    rows
}

/// The template of a statement on one row of this table. `has_time` says whether `processed_messages` has `processed_at`.
pub(super) fn on_row(random: &mut Random, table: &str, has_time: bool) -> String {
    let has_time = has_time && table == MESSAGES;
    let list = columns(random, table, has_time);
    let lock = random.pick(&[
        "",
        "",
        "limit 1",
        "for update",
        "for update",
        "limit 1 for update",
        "for update limit 1",
    ]);
    let from = format!("from {table} where id = ID");
    let write = match random.below(if table == ACCOUNTS { 16 } else { 11 }) {
        0..=2 => return format!("select {list} {from} {lock}"),
        3 => {
            let (counted, cast) = (random.pick(&["*", "1", "id"]), random.pick(&["", "", ":: int"]));
            return format!(
                "select count ( {counted} ) {cast} {} {from} {}",
                alias(random),
                random.pick(&["", "limit 1"])
            );
        }
        4 => return format!("select exists ( select {list} {from} {lock} ) {}", alias(random)),
        5 => format!("delete {from}"),
        6..=10 => {
            let (names, values) = match (table, has_time) {
                (ACCOUNTS, _) => random.pick(&ACCOUNT_VALUES),
                (_, true) => random.pick(&MESSAGE_VALUES),
                (_, false) => random.pick(&MESSAGE_VALUES[..2]),
            };
            let conflict = random.pick(&["", "on conflict do nothing", "on conflict ( id ) do nothing"]);
            format!("insert into {table} {names} values ( {values} ) {conflict}")
        }
        _ => {
            let sum = random.pick(&["balance + AMOUNT", "balance - AMOUNT", "AMOUNT + balance", "AMOUNT"]);
            format!("update accounts set balance = {sum} where id = ID")
        }
    };
    if random.one_in(2) { format!("{write} returning {list}") } else { write }
}

/// The checker's `*` leaves out `processed_at`, which nothing can read.
fn columns(random: &mut Random, table: &str, has_time: bool) -> String {
    let names = [
        if has_time { "id" } else { "*" },
        "id",
        "1",
        "42",
        if table == ACCOUNTS { "balance" } else { "id" },
    ];
    let columns = (0..random.pick(&[1, 1, 1, 2, 3])).map(|_| match random.pick(&names) {
        "*" => "*".to_owned(),
        name => format!("{name} {}", alias(random)),
    });
    columns.collect::<Vec<_>>().join(" , ")
}

fn alias(random: &mut Random) -> &'static str {
    random.pick(&["", "", "", "", "as n", "as seen", "as \"Total\"", "as \"a-b\"", "as _x", "as class"])
}

/// Turns a template into a statement's text and its values, which are null if there are none.
pub(super) fn spell(random: &mut Random, driver: Driver, template: &str, id: &str) -> (String, Value) {
    let is_named = driver == Driver::Psycopg && random.one_in(3);
    let (mut text, mut values) = (String::new(), Vec::new());
    for token in template.split_whitespace() {
        let token = match token {
            "ID" | "AMOUNT" => {
                let (value, cast) = if token == "ID" {
                    (json!(id), random.pick(&["::text", " :: TEXT"]))
                } else {
                    (amount(random), random.pick(&["::int", "::integer", "::INT4"]))
                };
                let written = if random.one_in(4) {
                    value.as_str().map_or(value.to_string(), |it| format!("'{}'", it.replace('\'', "''")))
                } else {
                    values.push((token, value));
                    match driver {
                        Driver::Pg => format!("${}", values.len()),
                        Driver::Psycopg if is_named => format!("%({token})s"),
                        Driver::Psycopg => "%s".to_owned(),
                    }
                };
                written + if random.one_in(6) { cast } else { "" }
            }
            "id" | "balance" | "processed_at" | ACCOUNTS | MESSAGES if random.one_in(8) => {
                format!("\"{token}\"")
            }
            _ if random.one_in(2) => token.to_uppercase(),
            _ => token.to_owned(),
        };
        let can_touch =
            text.ends_with(['(', ')', ',', '=', '+']) || token.starts_with(['(', ')', ',', '=', '+']);
        if !(text.is_empty() || (can_touch && random.one_in(2))) {
            text += if random.one_in(8) { random.pick(&["\n  ", "\t", " -- note\r\n"]) } else { " " };
        }
        text += &token;
    }
    text += random.pick(&["", "", ";", " ;\n", " -- note"]);
    let values = match values {
        none if none.is_empty() => Value::Null,
        named if is_named => named.into_iter().collect(),
        listed => listed.into_iter().map(|(_, value)| value).collect(),
    };
    (text, values)
}

/// Two of the large ones overflow an `integer`.
fn amount(random: &mut Random) -> Value {
    let amount = random.pick(&[0, 1, 7, 100, -30, 40_000, i32::MAX, i32::MAX, -i32::MAX]);
    if random.one_in(6) { json!(amount.to_string()) } else { json!(amount) }
}
