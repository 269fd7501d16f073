//! Acceptance tests of `dlq-lab config`.

#![expect(clippy::disallowed_methods, reason = "it runs the program on files")]

mod answers;
mod assumptions;
mod ci;
mod deliveries;
mod dlq_limits;
mod findings;
mod fixes;
mod interrupted_fix;
mod jobs;
mod limits;
mod losses;
mod parameter_files;
mod permissions;
mod projects;
mod reports;
mod requeues;
mod spelling;
mod stages;
mod terragrunt;
mod test_files;
mod unread;
mod variable_files;
mod walk;

use serde_json::Value;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use tempfile::TempDir;

/// A queue with one error, `no_letters`.
const NO_DLQ: &str = r#"resource "aws_sqs_queue" "mail" {
  visibility_timeout_seconds = 60
}
"#;

/// A queue without findings.
const CLEAN: &str = r#"resource "aws_sqs_queue" "invoices" {
  visibility_timeout_seconds = 60
  redrive_policy = jsonencode({ deadLetterTargetArn = aws_sqs_queue.dlq.arn, maxReceiveCount = 5 })
}
resource "aws_sqs_queue" "dlq" { message_retention_seconds = 1209600 }"#;

/// A consumer of [`CLEAN`] that outlasts its visibility timeout.
const SLOW_CONSUMER: &str = include_str!("../../../../tests/config/findings/06-split-module/functions.tf");

/// A temporary Git repository.
struct Repository(TempDir);

impl Repository {
    fn new(files: &[(&str, &str)]) -> Self {
        let repository = Repository(TempDir::new().unwrap());
        repository.git(&["init", "--quiet"]);
        for (name, text) in files {
            repository.write(name, text);
        }
        repository
    }

    fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    fn write(&self, name: &str, contents: impl AsRef<[u8]>) {
        fs::create_dir_all(self.path(name).parent().unwrap()).unwrap();
        fs::write(self.path(name), contents).unwrap();
    }

    fn read(&self, name: &str) -> Vec<u8> {
        fs::read(self.path(name)).unwrap()
    }

    /// Runs Git without the user's config, or the variables that a Git hook inherits.
    fn git(&self, arguments: &[&str]) {
        let mut git = Command::new("git");
        git.env_clear().env("PATH", std::env::var_os("PATH").unwrap());
        let output = git.args(arguments).current_dir(&self.0).output().unwrap();
        assert!(output.status.success(), "{output:?}");
    }

    fn run(&self, line: &str) -> Run {
        Run::new(self.0.path(), line)
    }

    /// Asserts that the check of the whole repository is incomplete, and so fails only with `--strict`.
    #[track_caller]
    fn assert_incomplete(&self, phrases: &[&str]) {
        self.run(".").assert_prints(0, &[&["The check is incomplete"], phrases].concat());
        self.run(". --strict").assert_prints(1, &[]);
    }
}

/// What one run of the program printed.
struct Run {
    status: i32,
    stdout: Vec<u8>,
    /// Standard output, then standard error.
    text: String,
}

impl Run {
    fn new(directory: &Path, line: &str) -> Self {
        Run::with_arguments(directory, &line.split_whitespace().collect::<Vec<_>>())
    }

    fn with_arguments(directory: &Path, arguments: &[&str]) -> Self {
        let mut command = Command::new(env!("CARGO_BIN_EXE_dlq-lab"));
        let output = command.current_dir(directory).arg("config").args(arguments).output().unwrap();
        let text = [&output.stdout, &output.stderr].map(|it| String::from_utf8_lossy(it)).concat();
        Run { status: output.status.code().unwrap(), stdout: output.stdout, text }
    }

    #[track_caller]
    fn json(&self) -> Value {
        serde_json::from_slice(&self.stdout).expect(&self.text)
    }

    #[track_caller]
    fn assert_prints(&self, status: i32, phrases: &[&str]) {
        assert_eq!(self.status, status, "{}", self.text);
        for phrase in phrases {
            assert!(self.text.contains(phrase), "`{phrase}` is missing from:\n{}", self.text);
        }
    }
}

fn checkout(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(path)
}

/// Every file and project in `tests/config`.
fn test_inputs() -> Vec<PathBuf> {
    let list = |directory: String| fs::read_dir(checkout(&directory)).unwrap().map(|it| it.unwrap().path());
    let is_case = |path: &PathBuf| {
        let name = path.file_name().unwrap().to_str().unwrap();
        name.starts_with(|it: char| it.is_ascii_digit()) && !name.ends_with(".case.json")
    };
    let groups = ["advice", "aws", "brokers", "cases", "certainty", "findings", "terraform"];
    let grouped = groups.into_iter().flat_map(|it| list(format!("tests/config/{it}")));
    let mut inputs: Vec<_> = list("tests/config".to_owned()).filter(is_case).chain(grouped).collect();
    inputs.sort();
    inputs
}

#[test]
fn the_guide_shows_real_output() {
    let guide = fs::read_to_string(checkout("docs/config.md")).unwrap();
    let block =
        |start| guide.split_once(start).unwrap().1.split_once("```").unwrap().0.split_once('\n').unwrap();
    let (line, output) = block("$ dlq-lab config ");
    assert_eq!(Repository::new(&[block("```hcl file=")]).run(line).text, output);
}
