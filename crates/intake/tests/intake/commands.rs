//! The commands that send a dead letter again, held against what arrived when each was run against the real program.

#![expect(clippy::disallowed_methods, reason = "the tables are read where they stand")]

use intake::{Decision, Part, read, resend};
use serde::{Deserialize, Serialize};
use std::fmt::Write as _;
use std::path::{Path, PathBuf};

/// A dead letter that passes every gate.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Letter {
    name: String,
    /// The program that a script starts and sends it to.
    server: String,
    paste: String,
}

/// What is run, and the bytes that lie in its file.
#[derive(Serialize)]
struct Run {
    name: String,
    server: String,
    command: String,
    /// The queue or topic whose consumer failed.
    queue: String,
    /// The letter, for a system that tries it again where it lies.
    paste: String,
    /// The file's bytes.
    body: Vec<u8>,
    /// SHA-256 of the body, as the page shows it.
    sha256: String,
}

/// What a run was seen to do.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Arrival {
    name: String,
    command: String,
    /// Names and versions of the server and of the tools.
    programs: String,
    /// The queue in which it was found.
    queue: String,
    /// SHA-256 of the bytes that a consumer received.
    sha256: String,
    /// What else the consumer received.
    along: serde_json::Value,
}

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/intake/commands")
}

fn table<T: for<'de> Deserialize<'de>>(file: &str) -> Vec<T> {
    let text = std::fs::read(folder().join(file)).unwrap();
    serde_json::from_slice(&text).unwrap_or_else(|error| panic!("{file}: {error}"))
}

fn runs() -> Vec<Run> {
    let passes = Decision {
        gates: Vec::new(),
        stopped: None,
        reason: None,
        operation: None,
        age_seconds: None,
        redrives: None,
        redrives_after: None,
        redrive_budget: None,
        deletion: None,
        waiting: 0,
    };
    let run = |Letter { name, server, paste }: Letter| {
        let reading = read(paste.as_bytes(), None);
        let record = &reading.records[0];
        let command =
            resend(record, &passes, "body.bin").unwrap_or_else(|reason| panic!("{name}: {reason:?}"));
        let body = record.to_send().unwrap();
        let sha256 = body.sha256.clone().or(body.span_sha256.clone()).unwrap();
        let place = |part| record.source.iter().find(|origin| origin.part == part);
        let queue = place(Part::Queue).or(place(Part::Topic)).unwrap().value.clone();
        Run { name, server, command: command.command, queue, paste, body: body.bytes.clone(), sha256 }
    };
    table("letters.json").into_iter().map(run).collect()
}

#[test]
fn every_command_was_run_and_brought_the_bytes_and_what_belongs_to_them() {
    let arrivals: Vec<Arrival> = table("arrivals.json");
    let mut wrong = String::new();
    for run in runs() {
        let Some(arrival) = arrivals.iter().find(|arrival| arrival.name == run.name) else {
            writeln!(wrong, "{}: never run", run.name).unwrap();
            continue;
        };
        assert!(!arrival.programs.is_empty() && !arrival.queue.is_empty(), "{}", run.name);
        if arrival.command != run.command {
            writeln!(wrong, "{}: another command was run\n{}\n{}", run.name, arrival.command, run.command)
                .unwrap();
        }
        if arrival.sha256 != run.sha256 {
            writeln!(wrong, "{}: other bytes arrived", run.name).unwrap();
        }
    }
    let along = |name: &str| &arrivals.iter().find(|it| it.name.contains(name)).unwrap().along;
    let who = r#"O'Neil "x" \(1+1) $(id) `id`"#;
    assert_eq!(along("attributes with quotes").pointer("/attributes/who/StringValue").unwrap(), who);
    assert_eq!(along("looks like an option")["group"], "-a1");
    assert_eq!(along("looks like a file")["group"], "file:///etc/hostname");
    let properties = along("headers with every digit");
    assert_eq!(properties["headers"]["tenant"].to_string(), "9007199254740993");
    assert_eq!((&properties["type"], &properties["message_id"]), (&"Shop.Paid, Shop".into(), &"m-1".into()));
    assert!(properties.get("expiration").is_none() && properties["headers"].get("x-death").is_none());
    let producers = along("the producer's headers");
    assert_eq!(producers["headers"], serde_json::json!(["tenant", "a 'b'=c"]));
    assert_eq!((&producers["key"], &producers["partition"]), (&"loan-77".into(), &2.into()));
    // Of four partitions a producer in Java takes this one for the key; kcat by itself takes another.
    assert_eq!(along("a producer in Java takes")["partition"], 0);
    // A job is moved, not copied; the next death of one of BullMQ is told by the count that it keeps.
    assert_eq!((&along("dead set")["dead"], &along("BullMQ")["failed"]), (&0.into(), &0.into()));
    assert_eq!(along("BullMQ")["atm"], "3");
    assert_eq!((&along("Laravel")["failed"], &along("Symfony")["failed"]), (&0.into(), &0.into()));
    assert!(wrong.is_empty(), "\n{wrong}Run the scripts of tests/intake/commands again.\n");
}

/// What the scripts run: `cargo test -p intake --test intake commands:: -- --ignored` writes it to the file that `COMMANDS` names.
#[test]
#[ignore = "writes a file for the scripts of tests/intake/commands"]
fn the_commands_as_a_file() {
    let file = std::env::var("COMMANDS").unwrap_or_else(|_| panic!("COMMANDS names no file"));
    std::fs::write(folder().join(file), serde_json::to_vec(&runs()).unwrap()).unwrap();
}
