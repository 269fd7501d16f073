//! Acceptance tests of `dlq-lab check`. They need Python and Node.js.

mod bad_code;
mod endless_outage;
mod explanations;
mod handlers;
mod journey;
mod judges;
mod mutants;
mod neighbors;
mod neighbors_javascript;
mod pasted;
mod sql;
mod sql_clients;
mod sql_refusals;
mod state_machines;
mod unit_tests;
mod worker_identity;

use serde_json::Value;
use std::fs;
use std::process::Command;
use tempfile::TempDir;

const PYTHON: &str = include_str!("reference.py");
const JAVASCRIPT: &str = include_str!("../../../../tests/code/lifecycle.js");
pub(crate) const PYTHON_COMMAND: &str = if cfg!(windows) { "python" } else { "python3" };
const ADAPTER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/check/adapter.py");

/// The path of a file in tests/code/handlers.
fn sample(name: &str) -> String {
    format!("{}/../../tests/code/handlers/{name}", env!("CARGO_MANIFEST_DIR"))
}

/// A learner's working directory.
struct Project(TempDir);

impl Project {
    fn new() -> Self {
        Project(TempDir::new().unwrap())
    }

    fn write(&self, name: &str, text: &str) -> &Self {
        let path = self.0.path().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
        self
    }

    fn run(&self, program: &str, arguments: &[&str]) -> Run {
        let mut command = Command::new(program);
        for name in ["DLQ_LAB_SITE", "PYTHONDONTWRITEBYTECODE", "PYTHONPYCACHEPREFIX"] {
            command.env_remove(name);
        }
        let output = command.current_dir(&self.0).args(arguments).output().unwrap();
        let [stdout, stderr] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
        Run { status: output.status.code().unwrap(), stdout, stderr }
    }

    /// Runs `dlq-lab check`, with a timeout that a busy machine does not reach.
    fn check(&self, arguments: &[&str]) -> Run {
        self.run(env!("CARGO_BIN_EXE_dlq-lab"), &[&["check", "--timeout=120"], arguments].concat())
    }
}

/// What one run of a program printed.
#[derive(Debug)]
struct Run {
    status: i32,
    stdout: String,
    stderr: String,
}

impl Run {
    #[track_caller]
    fn json(&self, status: i32) -> Value {
        self.assert_prints(status, &[]);
        serde_json::from_str(&self.stdout).unwrap()
    }

    #[track_caller]
    fn assert_prints(&self, status: i32, phrases: &[&str]) {
        let text = format!("{}{}", self.stdout, self.stderr);
        assert_eq!(self.status, status, "{text}");
        for phrase in phrases {
            assert!(text.contains(phrase), "`{phrase}` is missing from:\n{text}");
        }
    }
}

/// Inserts a line after the first that contains `anchor`, and returns the source and the new line's number.
fn insert_after(source: &str, anchor: &str, line: &str) -> (String, usize) {
    let mut lines: Vec<_> = source.lines().collect();
    let index = lines.iter().position(|line| line.contains(anchor)).unwrap() + 1;
    lines.insert(index, line);
    (lines.join("\n"), index + 1)
}
