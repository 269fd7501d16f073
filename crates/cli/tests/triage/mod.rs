//! Acceptance tests of `dlq-lab triage`.

#![expect(clippy::disallowed_methods, reason = "it runs the program on files")]

mod agent_runs;
mod attributes;
mod charges;
mod copies;
mod default_copies;
mod differences;
mod expirations;
mod holds;
mod incident;
mod kinds;
mod ledger;
mod list_items;
mod note_columns;
mod note_secrets;
mod operation_ids;
mod page_sentences;
#[cfg(unix)]
mod plan_folder;
mod possible_copies;
mod regressions;
mod rule_spelling;
mod saved_files;
mod sent_ids;
mod several_keys;
#[cfg(unix)]
mod shared_topics;
mod trace_attributes;
mod unread_rows;

use serde_json::Value;
use std::path::{Path, PathBuf};
use std::process::Command;

/// What one run of the program printed.
struct Run {
    status: i32,
    stdout: String,
    stderr: String,
}

impl Run {
    /// Runs `dlq-lab triage` in a folder of fixtures. `paths` are appended to the words of `line`.
    fn new(folder: &str, line: &str, paths: &[&Path]) -> Self {
        let mut command = Command::new(env!("CARGO_BIN_EXE_dlq-lab"));
        command.current_dir(fixture(folder)).arg("triage").args(line.split_whitespace()).args(paths);
        let output = command.output().unwrap();
        let [stdout, stderr] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
        Run { status: output.status.code().unwrap(), stdout, stderr }
    }

    #[track_caller]
    fn json(&self) -> Value {
        assert!(self.status < 2, "{}", self.stderr);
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

fn fixture(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/triage").join(path)
}
