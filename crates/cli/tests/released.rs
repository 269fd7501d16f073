//! The CLI keeps every released flag, JSON key, CSV column, exit status and error code in `tests/released/api/cli.json`.

#![expect(clippy::disallowed_methods, reason = "it runs the program on files")]

use crate::check::PYTHON_COMMAND;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};
use tempfile::NamedTempFile;

const PROGRAM: &str = env!("CARGO_BIN_EXE_dlq-lab");

/// The contracts of all releases, by command line.
type Baseline = BTreeMap<String, Contract>;

/// What a script can rely on when it runs one command line.
#[derive(Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Contract {
    /// None for a command that runs on a whole folder.
    #[serde(skip_serializing_if = "Option::is_none")]
    status: Option<i32>,
    /// Distinguishes an expected error from an unknown flag, which has the same status.
    #[serde(skip_serializing_if = "Option::is_none")]
    error_code: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    csv_header: Option<String>,
    /// Each key's path, with the types other than null that its values had.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    json_keys: BTreeMap<String, BTreeSet<String>>,
}

impl Contract {
    fn add_json(&mut self, path: &str, value: &Value) {
        let kind = match value {
            Value::Null => None,
            Value::Bool(_) => Some("boolean"),
            Value::Number(_) => Some("number"),
            Value::String(_) => Some("string"),
            Value::Array(items) => {
                for item in items {
                    self.add_json(&format!("{path}[]"), item);
                }
                Some("array")
            }
            Value::Object(members) => {
                for (key, member) in members {
                    self.add_json(&format!("{path}.{key}"), member);
                }
                Some("object")
            }
        };
        self.json_keys.entry(path.to_owned()).or_default().extend(kind.map(str::to_owned));
    }

    /// How `current` breaks this contract. New keys, and new columns after the last, are compatible.
    fn breaks(&self, current: &Self) -> Vec<String> {
        let mut found = Vec::new();
        if let Some(status) = self.status.filter(|_| self.status != current.status) {
            found.push(format!("the exit status was {status} and is {:?}", current.status));
        }
        if let Some(code) = self.error_code.as_ref().filter(|_| self.error_code != current.error_code) {
            found.push(format!("the error code was {code} and is {:?}", current.error_code));
        }
        if let Some(header) = &self.csv_header {
            let now = current.csv_header.as_deref().unwrap_or_default();
            if !format!("{now},").starts_with(&format!("{header},")) {
                found.push(format!("the CSV columns were {header} and are {now}"));
            }
        }
        for (path, types) in &self.json_keys {
            match current.json_keys.get(path) {
                None => found.push(format!("the JSON key {path} is missing")),
                Some(now) if !types.is_subset(now) => {
                    found.push(format!("the JSON key {path} was {types:?} and is {now:?}"));
                }
                Some(_) => {}
            }
        }
        found
    }
}

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/released/api")
}

/// The code in the first `dlq-lab: CODE: MESSAGE`.
fn error_code(stderr: &[u8]) -> Option<String> {
    let text = String::from_utf8_lossy(stderr);
    text.lines().find_map(|line| Some(line.strip_prefix("dlq-lab: ")?.split_once(": ")?.0.to_owned()))
}

/// Runs a command line. If it ends in `FOLDER/*`, runs it on each file there and merges the JSON keys.
fn observe(program: &str, line: &str) -> Contract {
    let line = line.replace("--interpreter python3", &format!("--interpreter {PYTHON_COMMAND}"));
    let words: Vec<&str> = line.split_whitespace().collect();
    let run = |words: &[&str], file: Option<PathBuf>| {
        Command::new(program).args(words).args(file).current_dir(folder()).output().unwrap()
    };
    let mut contract = Contract::default();
    let outputs = if let Some(inputs) = words.last().and_then(|word| word.strip_suffix("/*")) {
        let files = fs::read_dir(folder().join(inputs)).unwrap();
        files.map(|file| run(&words[..words.len() - 1], Some(file.unwrap().path()))).collect()
    } else {
        let output = run(&words, None);
        contract.status = Some(output.status.code().expect("the program was ended by a signal"));
        contract.error_code = error_code(&output.stderr).filter(|_| contract.status == Some(2));
        vec![output]
    };
    for output in outputs.iter().filter(|output| !output.stdout.is_empty()) {
        let text = String::from_utf8_lossy(&output.stdout);
        if words.contains(&"--json") {
            let value = serde_json::from_str(&text).unwrap_or_else(|error| panic!("{line}: {error}"));
            contract.add_json("$", &value);
        } else if words.contains(&"--csv") {
            contract.csv_header = text.lines().next().map(str::to_owned);
        }
    }
    contract
}

/// Runs the baseline's commands. Returns their current contracts, or how those break the baseline.
fn check(program: &str, baseline: &Path) -> Result<Baseline, String> {
    let released: Baseline = serde_json::from_str(&fs::read_to_string(baseline).unwrap()).unwrap();
    assert!(!released.is_empty(), "{} is empty; restore it from git", baseline.display());
    let (mut current, mut found) = (Baseline::new(), Vec::new());
    for (line, contract) in released {
        let now = observe(program, &line);
        found.extend(contract.breaks(&now).iter().map(|what| format!("dlq-lab {line}: {what}")));
        current.insert(line, now);
    }
    if found.is_empty() { Ok(current) } else { Err(found.join("\n")) }
}

/// Adds new commands and outputs to the baseline. Nothing is lost, because contracts that pass the check contain it.
fn record(program: &str, baseline: &Path, commands: &str) -> Result<(), String> {
    let mut contracts = check(program, baseline)?;
    for line in commands.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        contracts.entry(line.to_owned()).or_insert_with(|| observe(program, line));
    }
    let lines: Vec<_> = contracts
        .iter()
        .map(|(line, contract)| format!("{}: {}", json!(line), serde_json::to_string(contract).unwrap()))
        .collect();
    fs::write(baseline, format!("{{\n{}\n}}\n", lines.join(",\n"))).unwrap();
    Ok(())
}

/// With `DLQ_LAB_RECORD_RELEASE`, also records this build, or the executable at `DLQ_LAB_RECORD_PROGRAM`.
#[test]
fn the_cli_keeps_the_contract_of_every_release() {
    let baseline = folder().join("cli.json");
    let result = if env::var_os("DLQ_LAB_RECORD_RELEASE").is_some() {
        let program = env::var("DLQ_LAB_RECORD_PROGRAM").unwrap_or_else(|_| PROGRAM.to_owned());
        record(&program, &baseline, &fs::read_to_string(folder().join("commands.txt")).unwrap())
    } else {
        check(PROGRAM, &baseline).map(drop)
    };
    if let Err(breaks) = result {
        panic!("Restore these; see docs/compatibility.md.\n{breaks}");
    }
}

fn temporary_baseline(contracts: &Value) -> NamedTempFile {
    let file = NamedTempFile::new().unwrap();
    fs::write(&file, contracts.to_string()).unwrap();
    file
}

#[test]
fn recording_only_adds_to_the_baseline() {
    let file = temporary_baseline(&json!({ "--version": { "status": 0 }, "redrive": { "status": 2 } }));
    record(PROGRAM, file.path(), "# A comment\n\n--help\nredrive\n").unwrap();
    let expected = r#"{
"--help": {"status":0},
"--version": {"status":0},
"redrive": {"status":2,"error_code":"no_queue"}
}
"#;
    assert_eq!(fs::read_to_string(&file).unwrap(), expected);
}

#[test]
fn recording_refuses_to_overwrite_a_broken_contract() {
    let line = "config inputs/clean.tf --json";
    let contracts = json!({ line: { "json_keys": { "$.removed": ["string"] } } });
    let file = temporary_baseline(&contracts);
    let breaks = record(PROGRAM, file.path(), line).unwrap_err();
    assert_eq!(breaks, format!("dlq-lab {line}: the JSON key $.removed is missing"));
    assert_eq!(fs::read_to_string(&file).unwrap(), contracts.to_string());
}

#[test]
fn a_removed_flag_is_reported_when_the_exit_status_is_the_same() {
    let line = "redrive orders-dlq --endpoint-url http://127.0.0.1:9";
    let breaks = observe(PROGRAM, line).breaks(&observe(PROGRAM, &format!("{line} --removed")));
    assert_eq!(breaks, [r#"the error code was no_terminal and is Some("no_such_option")"#]);
}

#[test]
fn the_code_download_of_171afe9c_names_its_task_and_passes() {
    let mut check = Command::new(PROGRAM);
    check.args(["check", "../171afe9c/download.py", "--json", "--timeout", "60"]).current_dir(folder());
    let report: Value = serde_json::from_slice(&check.output().unwrap().stdout).unwrap();
    assert_eq!([&report["task"], &report["verdict"]], ["inbox", "passes"]);
}

#[test]
fn breaks_are_reported_and_additions_are_not() {
    let contract = |status, header: &str, json| {
        let mut contract =
            Contract { status: Some(status), csv_header: Some(header.to_owned()), ..Contract::default() };
        contract.add_json("$", &serde_json::from_str(json).unwrap());
        contract
    };
    let json = r#"[{"a": 1, "b": null}]"#;
    let released = contract(1, "a,b", json);
    assert!(released.breaks(&contract(1, "a,b,c", r#"[{"a": 2, "b": "x", "c": 3}]"#)).is_empty());
    for (current, expected) in [
        (contract(2, "a,b", json), "exit status"),
        (contract(1, "b,a", json), "CSV columns"),
        (contract(1, "a,bc", json), "CSV columns"),
        (contract(1, "a,b", r#"[{"a": 1, "c": null}]"#), "$[].b is missing"),
        (contract(1, "a,b", r#"[{"a": "1", "b": null}]"#), "$[].a was"),
    ] {
        assert!(released.breaks(&current).concat().contains(expected), "{expected}");
    }
}
