//! Card charges in a folder, with the terms and the provider's report that a test gives them.

use super::Run;
use super::operation_ids::{ALL, sqs};
use serde_json::{Value, json};
use tempfile::TempDir;

pub(super) struct Charges(TempDir);

impl Charges {
    /// One message for each operation ID.
    pub(super) fn new(ids: &[&str]) -> Self {
        let body = |id| json!({"operation_id": id, "type": "card.charge"});
        let lines: Vec<_> = ids.iter().enumerate().map(|(at, id)| sqs(at, &body(id)).to_string()).collect();
        Charges(tempfile::tempdir().unwrap())
            .with_file("export.json", lines.join("\n"))
            .with_terms(&json!({}))
    }

    pub(super) fn with_file(self, name: &str, bytes: impl AsRef<[u8]>) -> Self {
        std::fs::write(self.0.path().join(name), bytes).unwrap();
        self
    }

    pub(super) fn with_report(self, bytes: impl AsRef<[u8]>) -> Self {
        self.with_file("provider.csv", bytes)
    }

    pub(super) fn with_terms(self, terms: &Value) -> Self {
        self.with_file("terms.json", terms.to_string())
    }

    /// Each rule has one condition, as a path, its value and the effect.
    pub(super) fn with_rules(self, rules: &[[&str; 3]]) -> Self {
        let rule = |[path, value, effect]: &[&str; 3]| json!({"where": {*path: value}, "effect": effect});
        self.with_terms(&json!({"rules": rules.iter().map(rule).collect::<Vec<_>>()}))
    }

    /// Runs triage with every statement but the one about the side effect, and with the report if there is one.
    pub(super) fn run(&self, flags: &str) -> Run {
        self.run_without_operation(&format!("--operation body.operation_id {flags}"))
    }

    pub(super) fn run_without_operation(&self, flags: &str) -> Run {
        let statements = ALL.replace("--effect-known", "");
        let join = if self.0.path().join("provider.csv").exists() { "--join provider.csv" } else { "" };
        let line = format!("export.json --terms terms.json {statements} {join} {flags}");
        Run::new(self.0.path().to_str().unwrap(), &line, &[])
    }

    /// A file that a run has written.
    pub(super) fn read(&self, name: &str) -> String {
        std::fs::read_to_string(self.0.path().join(name)).unwrap()
    }
}

/// For each message, the reason of the gate that holds it, or `sent`. The run has `--json`.
#[track_caller]
pub(super) fn reasons(run: &Run) -> Vec<String> {
    let reason = |message: &Value| {
        let gates = message["decision"]["gates"].as_array().unwrap();
        let stopped = gates.iter().find(|gate| gate["verdict"] == "stopped");
        stopped.map_or("sent", |gate| gate["why"].as_str().unwrap()).to_owned()
    };
    run.json()["letters"].as_array().unwrap().iter().map(reason).collect()
}
