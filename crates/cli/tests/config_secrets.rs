//! No report of the config checker has a password from a line that it quotes, and a patch keeps it.

use crate::cron_projects::project;
use std::process::Command;

const APP: &str = r#"from celery import Celery
app = Celery("shop", broker="redis://me:hunter2@host:6379/0", task_acks_late=True)
"#;

const QUEUE: &str = r#"resource "aws_sqs_queue" "mail" {
  message_retention_seconds = 600 # amqp://me:hunter2@host
}
"#;

fn config(flags: &str) -> String {
    let directory = project(&[("app.py", APP), ("main.tf", QUEUE)]);
    let mut command = Command::new(env!("CARGO_BIN_EXE_dlq-lab"));
    command.current_dir(&directory).args(["config", "."]).args(flags.split_whitespace());
    let output = command.output().unwrap();
    String::from_utf8([output.stdout, output.stderr].concat()).unwrap()
}

#[test]
fn every_format_is_redacted_unless_the_user_opts_out() {
    for format in ["text", "json", "csv", "markdown", "sarif", "github"] {
        let text = config(&format!("--verbose --format {format}"));
        assert!(text.contains("worker_lost_acked") && !text.contains("hunter2"), "{text}");
    }
    for format in ["text", "json", "csv", "markdown"] {
        assert!(config(&format!("--verbose --format {format} --no-redact")).contains("me:hunter2@host"));
    }
}

#[test]
fn a_patch_the_edits_and_the_fingerprints_stay_exact() {
    assert!(config("--diff --unsafe-fixes").contains("me:hunter2@host"));
    let exact = config("--json --no-redact");
    assert_eq!(config("--json"), exact.replace("me:hunter2@", "[secret hidden]@"));
}
