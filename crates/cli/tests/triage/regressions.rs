//! Exports that are easy to misread, with every statement in favor of a redrive. Expected results are model-labelled.

use super::Run;
use serde_json::Value;

const MAY_HAVE_RUN: &str = "may have caused a side effect";

/// A later `--operation` replaces this one.
fn triage(line: &str) -> Run {
    Run::new("regressions", &format!("--terms terms.json --operation body.operation_id {line}"), &[])
}

fn message(line: &str) -> Value {
    triage(&format!("{line} --json")).json()["letters"][0].take()
}

#[test]
fn an_operation_in_the_ledger_is_held_as_already_redriven() {
    for name in ["ledger-quoted-id", "ledger-id-with-hash", "ledger-hit-told-as-age"] {
        triage(&format!("{name}.json")).assert_prints(0, &["REDRIVE"]);
        assert_eq!(
            message(&format!("{name}.json --ledger {name}.ledger"))["cause"],
            "already_redriven",
            "{name}"
        );
    }
    for format in ["text", "csv", "markdown"] {
        triage(&format!(
            "ledger-hit-told-as-age.json --ledger ledger-hit-told-as-age.ledger --format {format}"
        ))
        .assert_prints(1, &["a copy of a message that was redriven"]);
    }
}

#[test]
fn a_second_ledger_is_not_ignored() {
    triage("ledger-quoted-id.json --ledger ledger-quoted-id.ledger --ledger ledger-id-with-hash.ledger")
        .assert_prints(2, &["takes one file"]);
}

#[test]
fn a_statement_does_not_override_the_export() {
    for (line, gate) in [
        ("created-makes-old-young.json --created 2026-03-14T09:00:00Z", "age"),
        ("dead-but-succeeded.json --operation Id", "quarantined"),
        ("solid-queue-finished.json --operation arguments.job_id", "quarantined"),
        ("river-cancelled.json", "quarantined"),
    ] {
        assert_eq!(
            message(&format!("../redrives/{line} --dead --unedited"))["decision"]["stopped"],
            gate,
            "{line}"
        );
    }
    triage("../redrives/river-cancelled.json").assert_prints(1, &["cancelled on purpose"]);
}

#[test]
fn a_job_is_retried_by_its_own_id_with_or_without_its_hash() {
    for (line, hash, command) in [
        (
            "sidekiq-canonical-hash.json --operation jid --dead",
            "bf4ab4c726484c4d61513a6feb423b00041531bb73d77ac59a2cc34d36e623a1",
            "Sidekiq::DeadSet",
        ),
        (
            "good-job-canonical-hash.json --operation serialized_params.job_id",
            "6463460767ef3a15ca02d936f2820082180861a1083b057b9adea8fcf5e76016",
            "retry_job",
        ),
        (
            "../redrives/solid-queue-join.json --operation arguments.job_id",
            "fd22d206b22cf5a3f4664d755ff97b6616beac2a48982b91b6cee9fc964bfb55",
            "job_id: '5120'",
        ),
    ] {
        triage(&format!("{line} --command")).assert_prints(0, &[command]);
        triage(&format!("{line} --command --original {hash}")).assert_prints(0, &[command]);
    }
}

#[test]
fn a_rabbitmq_publish_needs_a_verified_body_and_checks_the_routing() {
    let line = "../redrives/rabbit-failed-publish.json --dead";
    triage(line).assert_prints(1, &["--unedited"]);
    triage(&format!("{line} --unedited=no")).assert_prints(1, &["Gate 7"]);
    for basis in ["--unedited", "--original fdab0731fea5bf7c3cbc60aae8c02502c61fd51ecc14c046f5c745f23f28b17c"]
    {
        triage(&format!("{line} {basis} --command")).assert_prints(0, &["routed", "%2F"]);
    }
}

#[test]
fn an_interrupted_job_may_have_run() {
    for file in ["good-job-interrupted.json", "river-rescued.json"] {
        assert!(message(file)["record"]["warnings"].to_string().contains("consumer_may_have_run"), "{file}");
    }
}

#[test]
fn the_move_to_a_symfony_failure_transport_does_not_reset_the_retries() {
    assert_eq!(message("symfony-retry-count.json")["record"]["attempts"][0]["value"], 3);
}

#[test]
fn a_laravel_job_past_its_deadline_is_held() {
    triage("laravel-retry-until.json --operation uuid --unedited --markdown")
        .assert_prints(1, &["retryUntil"]);
}

#[test]
fn control_characters_are_shown_as_text() {
    for format in ["text", "csv", "markdown"] {
        let run = triage(&format!("colour-codes-in-note.json --format {format}"));
        run.assert_prints(0, &[r"\u{1b}[31mbuild-2"]);
        assert!(!run.stdout.contains('\u{1b}'), "{format}");
    }
}

#[test]
fn every_output_has_warnings_and_unreadable_records() {
    for (output, warning, unreadable) in [
        ("", MAY_HAVE_RUN, "line 2"),
        ("--markdown", MAY_HAVE_RUN, "line 2"),
        ("--command", MAY_HAVE_RUN, "line 2"),
        ("--csv", "consumer_may_have_run", r#""2","","","HOLD:unreadable""#),
        ("--json", "consumer_may_have_run", r#""line": 2"#),
    ] {
        triage(&format!("warning-only-in-json.json --operation uuid {output}")).assert_prints(0, &[warning]);
        triage(&format!("csv-drops-broken-line.txt {output}")).assert_prints(1, &[unreadable]);
    }
}

#[test]
fn reports_show_the_error_message() {
    for output in ["", "--markdown --no-redact"] {
        let run = |files: &str| Run::new("regressions", &format!("{files} {output}"), &[]);
        run("note-error-is-200.json").assert_prints(1, &["Task timed out after"]);
        run("note-error-unknown.json").assert_prints(1, &["carrier answered 503"]);
        run("note-error-is-200.json note-error-unknown.json")
            .assert_prints(1, &["Task timed out", "carrier answered"]);
    }
}

#[test]
fn the_output_of_dashboards_and_clients_is_read() {
    for (line, system) in [
        ("good-job-dashboard.json --system good_job", "good_job"),
        ("nats-sub-output.txt", "nats"),
        ("pubsub-go-message.json", "pubsub"),
    ] {
        assert_eq!(message(line)["record"]["format"], system);
    }
}

#[test]
fn a_journal_line_is_reported_as_a_log_entry() {
    let run = triage("sidekiq-journal-line.txt");
    assert_ne!(run.status, 0);
    assert!((run.stdout + &run.stderr).contains("log entry"));
}

#[test]
fn a_refusal_does_not_ask_for_the_system_that_was_selected() {
    triage("terms.json --system sqs").assert_prints(2, &["Try automatic detection (--system turns it off)"]);
}

#[test]
fn every_output_reports_evidence_that_matches_nothing() {
    for (output, notice) in [
        ("", "No row"),
        ("--markdown", "No row"),
        ("--csv", "No row"),
        ("--body", "No row"),
        ("--json", "unmatched_join"),
    ] {
        let line = format!("ledger-quoted-id.json --join ../incident/provider.csv {output}");
        triage(&line).assert_prints(1, &["provider.csv"]);
        triage(&format!("{line} --expect-unmatched provider.csv")).assert_prints(0, &[notice]);
    }
}
