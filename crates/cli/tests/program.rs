//! End-to-end tests of the executable: exports of five systems, use in scripts, and invalid input.

#![expect(clippy::disallowed_methods, reason = "it runs the program on files")]

use std::io::Write as _;
use std::path::PathBuf;
use std::process::{Command, Output, Stdio};

const TERMS: &str = r#"{"now": "2026-03-14T12:00:00Z", "operation": "body.operation_id", "ttl": "30d", "budget": 1, "who": "Malee",
    "source": "OPS-1", "dead": true, "approved": true, "fixed": true, "schema_supported": true, "effect_known": true, "redrives": 0}"#;

fn sample(name: &str) -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../../tests/triage/samples").join(name)
}

/// Runs the program in an empty folder, with `input` as its standard input.
fn dlq_lab(words: &[&str], input: &[u8]) -> (Output, String) {
    let mut program = Command::new(env!("CARGO_BIN_EXE_dlq-lab"))
        .args(words)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    // If the program reads a file instead, it may already have exited.
    let _ = program.stdin.take().unwrap().write_all(input);
    let output = program.wait_with_output().unwrap();
    let text = String::from_utf8_lossy(&output.stdout).into_owned();
    (output, text)
}

fn written(name: &str, text: &str) -> String {
    let file = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(name);
    std::fs::write(&file, text).unwrap();
    file.display().to_string()
}

#[test]
fn exports_of_five_systems_are_decided_with_one_file_of_terms() {
    let terms = written("terms.json", TERMS);
    for (file, system, decided) in [
        ("sqs-1-standard.json", "Amazon SQS", "REDRIVE"),
        ("nats-2-stream-msg-get.json", "NATS JetStream", "HOLD"),
        ("kafka-connect-1-kcat.jsonl", "Apache Kafka", "HOLD"),
        ("sidekiq-1-dead-v8.json", "Sidekiq", "HOLD"),
        ("activemq-1-classic-browse.json", "Apache ActiveMQ", "HOLD"),
    ] {
        let (output, text) =
            dlq_lab(&["triage", &sample(file).display().to_string(), "--terms", &terms], b"");
        assert!(output.stderr.is_empty(), "{file}: {}", String::from_utf8_lossy(&output.stderr));
        assert!(text.starts_with(system) && text.contains(decided), "{file}: {text}");
        assert_eq!(output.status.code(), Some(i32::from(decided == "HOLD")), "{file}: {text}");
    }
}

#[test]
fn the_exact_bytes_and_the_command_come_out_of_a_pipe() {
    let (terms, export) =
        (written("of-a-pipe.json", TERMS), std::fs::read(sample("sqs-1-standard.json")).unwrap());
    let (output, body) = dlq_lab(&["triage", "--body", "--terms", &terms], &export);
    assert_eq!(output.status.code(), Some(0));
    assert_eq!(
        body,
        r#"{"operation_id":"pay-7f31","schema":"payment.v2","account":9007199254740993,"amount":"120.50"}"#
    );
    let (_, command) = dlq_lab(&["triage", "-", "--command", "--terms", &terms], &export);
    assert!(command.contains("aws sqs send-message") && command.contains(" body.bin >"), "{command}");
    // A flag on the command line takes precedence over the terms file.
    let (held, json) = dlq_lab(&["triage", "--json", "--approved=no", "--terms", &terms], &export);
    let known: serde_json::Value = serde_json::from_str(&json).unwrap();
    assert_eq!(known["letters"][0]["decided"], "HOLD:approval_required");
    assert_eq!(held.status.code(), Some(1));
    let (_, csv) = dlq_lab(&["triage", "--csv", "--terms", &terms], &export);
    assert_eq!(csv.lines().nth(1).unwrap().split(',').nth(4), Some("\"REDRIVE\""), "{csv}");
    let (_, note) = dlq_lab(&["triage", "--markdown", "--lang", "th", "--terms", &terms], &export);
    assert!(
        note.starts_with("# REDRIVE\n") && note.contains("`Malee`") && note.contains("การอนุมัติ"),
        "{note}"
    );
}

#[test]
fn errors_report_their_code_and_next_step() {
    for (words, input, code) in [
        (&["triage", "--aproved"][..], "", "no_such_option"),
        (&["triage", "--approved"], "", "needs_who"),
        (&["triage", "--ttl", "10"], "", "not_a_duration"),
        (&["triage", "no-such-file.json"], "", "cannot_read"),
        (&["triage"], "", "refused"),
        (&["triage"], "Messages:\n- Body: x\n  ReceiptHandle: y\n", "--output json"),
        (&["letter"], "", "no_such_command"),
        (&[], "", "no_command"),
        (&["cron", "--zone", "Bangkok"], "", "no_such_zone"),
        (&["cron", "--takes", "1=2000"], "0 2 * * * a\n", "demand_out_of_range"),
        (&["config"], "a shopping list\n", "(not_recognized)\n --> <stdin>:1\n  |\n1 | a shopping list"),
        (&["config", "--answer", "has_dlq"], "", "bad_answer"),
        (&["config", "--look", "3"], "", "not_a_duration"),
    ] {
        let (output, text) = dlq_lab(words, input.as_bytes());
        let complaint = String::from_utf8(output.stderr).unwrap();
        assert!(complaint.starts_with("dlq-lab: ") && complaint.contains(code), "{words:?}: {complaint}");
        assert_eq!((output.status.code(), text.as_str()), (Some(2), ""), "{words:?}");
    }
}

#[test]
fn overlapping_cron_jobs_are_reported_and_spread() {
    let jobs = "0 2 * * * /usr/bin/backup\n0 2 * * * /usr/bin/report\n61 * * * * broken\n";
    let week = ["--zone", "Asia/Bangkok", "--week", "2026-03-14"];
    let (output, text) = dlq_lab(&[&["cron"], &week[..]].concat(), jobs.as_bytes());
    assert!(text.contains("2026-03-09: Monday 02:00, 2 at once") && text.contains("<stdin>:3:1"), "{text}");
    assert_eq!(output.status.code(), Some(1));
    let good = jobs.rsplit_once("61").unwrap().0;
    let (output, spread) = dlq_lab(&[&["cron", "--spread"], &week[..]].concat(), good.as_bytes());
    assert_eq!((output.status.code(), spread.lines().count()), (Some(0), 2));
    let (_, after) = dlq_lab(&[&["cron", "--bound", "1"], &week[..]].concat(), spread.as_bytes());
    assert!(after.contains("1 at once"), "{after}");
    // The change to daylight saving time skips this hour in Europe.
    let berlin = ["cron", "--zone", "Europe/Berlin", "--week", "2026-03-29"];
    assert!(dlq_lab(&berlin, b"30 2 * * * night\n").1.contains("right after the jump"));
}

#[test]
fn a_crontab_that_cron_ignores_is_never_called_healthy() {
    for (jobs, ignored, finding) in [
        ("0 2 * * * a", "Debian cron ignores the whole file", "The last line does not end with a newline"),
        ("0 2 * * * a\r0 3 * * * b\r", "cronie ignores the whole file", "CR line endings"),
        ("0 2 * * * a\r\n", "", "Windows line endings"),
    ] {
        for form in [&["cron"][..], &["cron", "--markdown"]] {
            let (output, text) = dlq_lab(form, jobs.as_bytes());
            assert!(text.contains("<stdin>:1:") || text.contains("line 1: "), "{text}");
            assert!(text.contains(ignored) && text.contains(finding), "{text}");
            assert_eq!(output.status.code(), Some(1));
        }
        let (_, spread) = dlq_lab(&["cron", "--spread"], jobs.as_bytes());
        assert!(spread.ends_with('\n') && !spread.contains('\r'), "{spread:?}");
        assert_eq!(dlq_lab(&["cron"], spread.as_bytes()).0.status.code(), Some(0));
    }
}

/// A queue with a one-minute visibility timeout, whose consumer may run for five minutes.
const SETTINGS: &str = "\
resource \"aws_sqs_queue\" \"mail\" {
  visibility_timeout_seconds = 60
  redrive_policy             = jsonencode({ deadLetterTargetArn = aws_sqs_queue.dlq.arn, maxReceiveCount = 5 })
}
resource \"aws_sqs_queue\" \"dlq\" {
  message_retention_seconds = 1209600
}
resource \"aws_lambda_function\" \"mail\" {
  timeout = 300
}
resource \"aws_lambda_event_source_mapping\" \"mail\" {
  event_source_arn = aws_sqs_queue.mail.arn
  function_name    = aws_lambda_function.mail.arn
  batch_size       = 1
}
";

#[test]
fn config_reports_the_duplicate_threshold_and_its_fix() {
    let (output, text) = dlq_lab(&["config"], SETTINGS.as_bytes());
    assert_eq!(output.status.code(), Some(1), "{text}");
    assert!(text.contains("note: If the handler runs longer than 60 seconds"), "{text}");
    assert!(text.contains(":2 @@\n  -   visibility_timeout_seconds = 60\n"), "{text}");
    let (_, json) = dlq_lab(&["config", "--json"], SETTINGS.as_bytes());
    let report: serde_json::Value = serde_json::from_str(&json).unwrap();
    let findings = report["queues"][0]["diagnostics"].as_array().unwrap();
    let new = |code: &str| {
        findings.iter().find(|it| it["rule"] == code).unwrap()["fix"]["changes"][0]["after"].as_str().unwrap()
    };
    // Applying the fix removes the finding.
    let fixed = SETTINGS.replace("  visibility_timeout_seconds = 60", new("deploy_refused"));
    let (_, text) = dlq_lab(&["config"], fixed.as_bytes());
    assert!(!text.contains("If the handler runs longer"), "{text}");
    let (_, csv) = dlq_lab(&["config", "--csv"], SETTINGS.as_bytes());
    assert!(csv.starts_with("\"queue\",\"harm\"") && csv.contains("\"deploy_refused\""), "{csv}");
    let (_, thai) = dlq_lab(&["config", "--markdown", "--lang", "th"], SETTINGS.as_bytes());
    assert!(thai.contains("ประมวลผลซ้ำ"), "{thai}");
}
