//! Checks the redrive commands against recorded runs on real servers: the command that ran, and the message that arrived.

#![expect(clippy::disallowed_methods, reason = "the tests read their tables from files")]

use crate::reading::{command_if_passed, read};
use regex_lite::{Regex, escape};
use serde::{Deserialize, Serialize};
use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use triage::Part;

/// A dead letter that passes every gate.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Case {
    name: String,
    /// The server that a script starts for this message.
    server: String,
    paste: String,
}

/// A redrive command and its inputs, for the scripts to run.
#[derive(Serialize)]
struct Run {
    name: String,
    server: String,
    command: String,
    /// The queue or topic whose consumer failed.
    queue: String,
    /// The exported message, for systems that retry a job in place.
    paste: String,
    /// The contents of the body file.
    body: Vec<u8>,
    /// The SHA-256 of the body, as the UI shows it.
    sha256: String,
}

/// The recorded result of running a command.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Arrival {
    name: String,
    command: String,
    /// Names and versions of the server and of the tools.
    programs: String,
    /// The queue in which the message arrived.
    queue: String,
    /// SHA-256 of the bytes that a consumer received.
    sha256: String,
    /// The metadata that the consumer received with the body.
    along: serde_json::Value,
}

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../tests/triage/commands")
}

fn table<T: for<'de> Deserialize<'de>>(file: &str) -> Vec<T> {
    let text = std::fs::read(folder().join(file)).unwrap();
    serde_json::from_slice(&text).unwrap_or_else(|error| panic!("{file}: {error}"))
}

fn runs() -> Vec<Run> {
    let run = |Case { name, server, paste }: Case| {
        let reading = read(paste.as_bytes(), None);
        let record = &reading.records[0];
        let command = command_if_passed(record).unwrap_or_else(|reason| panic!("{name}: {reason:?}"));
        let body = record.to_send().unwrap();
        let sha256 = body.digest().or(body.span_digest()).unwrap();
        let place = |part| record.source.iter().find(|origin| origin.part == part);
        let queue = place(Part::Queue).or(place(Part::Topic)).unwrap().value.clone();
        Run { name, server, command: command.command, queue, paste, body: body.bytes.clone(), sha256 }
    };
    table("letters.json").into_iter().map(run).collect()
}

/// Whether a command is the recorded one. Only a word that was recorded in single quotes may differ, by `shlex`'s quoting.
fn is_same_command(recorded: &str, printed: &str) -> bool {
    let single_quoted = Regex::new(r"'[^']*'(\\''[^']*')*").unwrap();
    let mut pattern = String::new();
    let mut end = 0;
    for word in single_quoted.find_iter(recorded) {
        let value = shlex::split(word.as_str()).unwrap().concat();
        let spellings = [word.as_str(), &shlex::try_quote(&value).unwrap()].map(escape).join("|");
        write!(pattern, "{}({spellings})", escape(&recorded[end..word.start()])).unwrap();
        end = word.end();
    }
    Regex::new(&format!("^{pattern}{}$", escape(&recorded[end..]))).unwrap().is_match(printed)
}

#[test]
fn a_recording_does_not_stand_for_a_command_that_a_shell_reads_differently() {
    assert!(is_same_command("send 'a' '$b'", "send a '$b'"));
    for other in ["send a $b", "send a \"$b\"", "send b '$b'", "send a '$b' c"] {
        assert!(!is_same_command("send 'a' '$b'", other), "{other}");
    }
}

#[test]
fn every_command_delivered_the_body_and_its_metadata() {
    let arrivals: Vec<Arrival> = table("arrivals.json");
    let mut wrong = String::new();
    for run in runs() {
        let Some(arrival) = arrivals.iter().find(|arrival| arrival.name == run.name) else {
            writeln!(wrong, "{}: never run", run.name).unwrap();
            continue;
        };
        assert!(!arrival.programs.is_empty() && !arrival.queue.is_empty(), "{}", run.name);
        if !is_same_command(&arrival.command, &run.command) {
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
    // With four partitions, the Java producer maps this key to partition 0. kcat's default partitioner picks another.
    assert_eq!(along("a producer in Java takes")["partition"], 0);
    // Jobs are moved, not copied. BullMQ keeps the attempt count (`atm`), which reveals the redrive if the job fails again.
    assert_eq!((&along("dead set")["dead"], &along("BullMQ")["failed"]), (&0.into(), &0.into()));
    assert_eq!(along("BullMQ")["atm"], "3");
    assert_eq!((&along("Laravel")["failed"], &along("Symfony")["failed"]), (&0.into(), &0.into()));
    assert!(wrong.is_empty(), "\n{wrong}Run the scripts of tests/triage/commands again.\n");
}

/// Writes the scripts' input to the file named by `COMMANDS`: `cargo test -p triage --test triage commands:: -- --ignored`.
#[test]
#[ignore = "writes a file for the scripts of tests/triage/commands"]
fn write_commands_file() {
    let file = std::env::var("COMMANDS").unwrap_or_else(|_| panic!("COMMANDS names no file"));
    std::fs::write(folder().join(file), serde_json::to_vec(&runs()).unwrap()).unwrap();
}
