//! The CLI keeps the flags, JSON keys, CSV columns and exit statuses of every release in `tests/released/api`.

#![expect(clippy::disallowed_methods, reason = "it runs the program on files")]

use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

/// What a script can rely on when it runs one command line.
#[derive(Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Contract {
    /// None for a command that runs on a whole folder.
    #[serde(skip_serializing_if = "Option::is_none")]
    status: Option<i32>,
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

fn entries(folder: &Path) -> impl Iterator<Item = PathBuf> + use<> {
    fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path())
}

/// Runs a command line. If it ends in `FOLDER/*`, runs it on each file there and merges the JSON keys.
fn observe(program: &str, line: &str) -> Contract {
    let words: Vec<&str> = line.split_whitespace().collect();
    let run = |words: &[&str], file: Option<PathBuf>| {
        Command::new(program).args(words).args(file).current_dir(folder()).output().unwrap()
    };
    let mut contract = Contract::default();
    let outputs = if let Some(inputs) = words.last().and_then(|word| word.strip_suffix("/*")) {
        entries(&folder().join(inputs)).map(|file| run(&words[..words.len() - 1], Some(file))).collect()
    } else {
        let output = run(&words, None);
        contract.status = Some(output.status.code().expect("the program was ended by a signal"));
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

/// Writes the baseline of a new release, from `DLQ_LAB_RECORD_PROGRAM` if that is set.
fn record(release: &str, program: &str) {
    let program = env::var("DLQ_LAB_RECORD_PROGRAM").unwrap_or_else(|_| program.to_owned());
    let commands = fs::read_to_string(folder().join("commands.txt")).unwrap();
    let lines = commands.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    let contracts: BTreeMap<_, _> = lines.map(|line| (line, observe(&program, line))).collect();
    let file = fs::File::create_new(folder().join(release).join("cli.json"));
    serde_json::to_writer_pretty(file.expect("a release is recorded once"), &contracts).unwrap();
}

#[test]
fn the_cli_keeps_the_contract_of_every_release() {
    let program = env!("CARGO_BIN_EXE_dlq-lab");
    if let Ok(release) = env::var("DLQ_LAB_RECORD_RELEASE") {
        record(&release, program);
    }
    let releases: Vec<_> =
        entries(&folder()).filter(|path| path.is_dir() && !path.ends_with("inputs")).collect();
    assert!(!releases.is_empty());
    let mut found = Vec::new();
    // Releases share most of their command lines.
    let mut observed = BTreeMap::new();
    for release in releases {
        let text = fs::read_to_string(release.join("cli.json")).unwrap();
        for (line, contract) in serde_json::from_str::<BTreeMap<String, Contract>>(&text).unwrap() {
            let breaks =
                contract.breaks(observed.entry(line.clone()).or_insert_with(|| observe(program, &line)));
            found.extend(breaks.iter().map(|what| format!("dlq-lab {line}: {what}")));
        }
    }
    assert!(found.is_empty(), "Restore these; see docs/compatibility.md.\n{}", found.join("\n"));
}

#[test]
fn the_code_download_of_171afe9c_names_its_task_and_passes() {
    let mut check = Command::new(env!("CARGO_BIN_EXE_dlq-lab"));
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
