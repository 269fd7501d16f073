//! Table-driven decision tests: each case has an export and, per record, the gate and reason that hold it, if any.

#![expect(clippy::disallowed_methods, reason = "the tests read their tables from files")]

use crate::pasted::{differences, table};
use crate::reading::{details, read};
use serde::Deserialize;
use serde_json::{Map, Value, json};
use sha2::{Digest as _, Sha256};
use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::path::Path;
use triage::{Detail, Ledger, Options, Policy, Said, Statement};

/// 2026-03-14T12:00:00Z.
const NOW: i64 = 1_773_489_600_000_000;

/// A test case: the inputs and the expected results.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Row {
    name: String,
    /// The export's text. A case sets exactly one of `paste`, `sample` (a file in `samples/`) and `fault` (a file in `faults/`).
    paste: Option<String>,
    sample: Option<String>,
    fault: Option<String>,
    /// Overrides of the default policy, which favors a redrive.
    #[serde(default)]
    policy: Map<String, Value>,
    /// Overrides of the default statements, which favor a redrive. Values have no author, and `null` removes a statement.
    #[serde(default)]
    says: Map<String, Value>,
    #[serde(default)]
    ledger: String,
    /// The approved body. Defaults to the record's own body; `null` means that no hash is stated.
    #[serde(default = "its_own")]
    original: Option<String>,
    /// For each record, the gate that holds it and why, or `null` if all gates pass.
    holds: Vec<Option<(String, String)>>,
    /// JSON Pointers (RFC 6901) into the first record's decision, with their expected values.
    #[serde(default)]
    decides: Map<String, Value>,
    /// Codes that must be among the first record's warnings.
    #[serde(default)]
    warns: Vec<String>,
    /// Substrings that the first record's redrive or deletion command must contain.
    #[serde(default)]
    command: Vec<String>,
    /// Codes that must be among the command's caveats.
    #[serde(default)]
    caveats: Vec<String>,
    /// The expected reason that there is no command.
    no_command: Option<String>,
    /// JSON Pointers into the first record, with their expected values.
    #[serde(default)]
    reads: Map<String, Value>,
    /// JSON Pointers into the whole `Reading`, with their expected values.
    #[serde(default)]
    reading: BTreeMap<String, Value>,
}

/// The policy and statements in the `.terms.json` file next to a `faults/` input.
#[derive(Deserialize)]
struct Terms {
    policy: Policy,
    common: Statement,
}

impl Terms {
    fn beside(fault: &str) -> Option<Terms> {
        let name = fault.rsplit_once('.')?.0;
        let text = std::fs::read(folder().join("triage/faults").join(format!("{name}.terms.json"))).ok()?;
        Some(serde_json::from_slice(&text).unwrap())
    }
}

#[expect(clippy::unnecessary_wraps, reason = "serde's default has the member's type")]
fn its_own() -> Option<String> {
    Some("its own".to_owned())
}

fn folder() -> &'static Path {
    Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../../../tests"))
}

fn rows() -> Vec<Row> {
    let files = ["decisions.json", "brokers.json", "kafka.json", "systems.json", "calls.json"];
    files.iter().flat_map(|file| table(file)).collect()
}

fn sha256(bytes: &[u8]) -> String {
    Sha256::digest(bytes).iter().fold(String::new(), |mut text, byte| {
        let _ = write!(text, "{byte:02x}");
        text
    })
}

/// The IDs of the reported cases that have an input. Each must appear in a row's name.
const CASES: &str = "A1 A3 A4 A6 A7 A9 A10 A12 A13 A15 A16 A18 A19 A21 A22 A24 A25 A27 A28 A30 B1 B3 B4 B6 B7 B9 B10 B12 B13 \
                     B15 B16 B18 B19 B21 B22 C2 C3 C5 C6 C8 C9 C11 C12 C14 D1 D3 D4 D6 D7 D9 D10 D12 D13 D15 D17 E1 E2 E4 E5 \
                     E7 E8 E10 E11 E13 E14 F1 F2 F4 F5 F7 F8 F10 F11";

#[test]
fn every_reported_case_has_a_row() {
    #[derive(Deserialize)]
    struct Named {
        name: String,
    }
    let read = |file: &str| -> Vec<Named> {
        serde_json::from_slice(&std::fs::read(folder().join("triage").join(file)).unwrap()).unwrap()
    };
    let names: Vec<String> =
        ["cases.json", "decisions.json"].iter().flat_map(|file| read(file)).map(|row| row.name).collect();
    let has_none = |case: &&str| !names.iter().any(|name| name.split(' ').any(|word| word == *case));
    assert_eq!(CASES.split_whitespace().filter(has_none).collect::<Vec<_>>(), Vec::<&str>::new());
}

fn policy(differs: &Map<String, Value>) -> Policy {
    let mut policy = json!({
        "now": NOW, "ttl_seconds": 30 * 86_400, "redrive_budget": 3, "supported": ["payment.v2"],
        "operation": "body.operation_id",
    });
    policy.as_object_mut().unwrap().extend(differs.clone());
    serde_json::from_value(policy).unwrap()
}

fn statement(differs: &Map<String, Value>) -> Statement {
    let mut says =
        json!({"dead": true, "approved": true, "fixed": true, "effect_known": true, "redrives": 0});
    says.as_object_mut().unwrap().extend(differs.clone());
    let says = says.as_object().unwrap().iter().filter(|(_, value)| !value.is_null());
    let said = says.map(|(fact, value)| {
        (fact.clone(), json!({"value": value, "who": "on call", "source": "TICKET-1", "when": NOW}))
    });
    serde_json::from_value(Value::Object(said.collect())).unwrap()
}

/// States each message's approved body: this text, its own body, or nothing. A hash in `options` takes precedence.
fn state_originals(bytes: &[u8], original: Option<&str>, options: &mut Options) {
    if options.statement.original_sha256.is_some() {
        return;
    }
    for (index, Detail { message, .. }) in (0..).zip(details(bytes, options)) {
        let hash = match original {
            None => None,
            Some("its own") => message.body().map(|body| sha256(&body.bytes)),
            Some(text) => Some(sha256(text.as_bytes())),
        };
        let said =
            |value| Said { value, who: "on call".to_owned(), source: "TICKET-1".to_owned(), when: NOW };
        options
            .overrides
            .push((index, Statement { original_sha256: hash.map(said), ..Statement::default() }));
    }
}

#[test]
fn every_case_has_its_expected_decision() {
    let mut wrong = String::new();
    for row in rows() {
        let Row { name, paste, sample, ledger, original, holds, decides, warns, command, caveats, .. } = row;
        let file = |folder_of: &str, file: &str| std::fs::read(folder().join(folder_of).join(file)).unwrap();
        let bytes = match (paste, sample, &row.fault) {
            (Some(text), None, None) => text.into_bytes(),
            (None, Some(name), None) => file("triage/samples", &name),
            (None, None, Some(name)) => file("triage/faults", name),
            _ => panic!("{name}: a paste, a sample or a fault"),
        };
        let reading = read(&bytes, None);
        wrong.push_str(&differences(&name, &serde_json::to_value(&reading).unwrap(), &row.reading));
        let terms = row.fault.as_deref().and_then(Terms::beside);
        let (ledger, bad) = Ledger::read(&ledger);
        assert!(bad.is_empty(), "{name}");
        let mut options = Options::default();
        options.policy = terms.as_ref().map_or_else(|| policy(&row.policy), |terms| terms.policy.clone());
        options.statement = terms.map_or_else(|| statement(&row.says), |terms| terms.common);
        options.ledger = Some(ledger);
        state_originals(&bytes, original.as_deref(), &mut options);
        let mut found = Vec::new();
        for (at, Detail { message: record, verdict: decision, .. }) in
            details(&bytes, &options).iter().enumerate()
        {
            let actual = serde_json::to_value(decision).unwrap();
            let stop = actual["gates"].as_array().unwrap().iter().find(|it| it["verdict"] == "stopped");
            found.push(
                stop.map(|it| {
                    (it["gate"].as_str().unwrap().to_owned(), it["why"].as_str().unwrap().to_owned())
                }),
            );
            if at > 0 {
                continue;
            }
            for (place, value) in &decides {
                let there = actual.pointer(place).unwrap_or(&Value::Null);
                if there != value {
                    writeln!(wrong, "{name} {place}: expected {value}, found {there}").unwrap();
                }
            }
            let again = record.resend(decision, "body.bin");
            let reason = again.as_ref().err().map(|reason| serde_json::to_value(reason).unwrap());
            if let Some(expected) = &row.no_command
                && reason.as_ref().and_then(Value::as_str) != Some(expected)
            {
                writeln!(wrong, "{name}: expected {expected}, found {again:?}").unwrap();
            }
            let again = serde_json::to_value(again.ok()).unwrap();
            for part in &command {
                let texts = [&again["command"], &again["deletion"]];
                if !texts.iter().any(|text| text.as_str().is_some_and(|text| text.contains(part))) {
                    writeln!(wrong, "{name}: no {part} in {again}").unwrap();
                }
            }
            let record = serde_json::to_value(record).unwrap();
            for (place, value) in &row.reads {
                let there = record.pointer(place).unwrap_or(&Value::Null);
                if there != value {
                    writeln!(wrong, "{name} {place}: expected {value}, found {there}").unwrap();
                }
            }
            let lists = [(&warns, &record["warnings"], "code"), (&caveats, &again["caveats"], "")];
            for (codes, list, member) in lists {
                let list = list.as_array().map_or_default(Vec::as_slice);
                let has = |code: &str| {
                    list.iter().any(|it| if member.is_empty() { it == code } else { it[member] == code })
                };
                for code in codes.iter().filter(|code| !has(code)) {
                    writeln!(wrong, "{name}: no {code}").unwrap();
                }
            }
        }
        if found != holds {
            writeln!(wrong, "{name}: expected {holds:?}, found {found:?} {:?}", reading.refusal).unwrap();
        }
    }
    assert!(wrong.is_empty(), "\n{wrong}");
}

#[test]
fn a_truncated_regression_input_is_parsed_or_rejected() {
    let entries = std::fs::read_dir(folder().join("triage/faults")).unwrap();
    for path in entries.map(|entry| entry.unwrap().path()).filter(|path| path.is_file()) {
        let bytes = std::fs::read(&path).unwrap();
        for end in 0..bytes.len() {
            let reading = read(&bytes[..end], None);
            assert_eq!(reading.records.is_empty(), reading.refusal.is_some(), "{} to {end}", path.display());
        }
    }
}
