//! Inputs that were redriven although they should be held, or held with no way forward. They are in `tests/triage/holds`.

use super::Run;
use serde_json::Value;

const ALL: &str = "--terms all.terms.json";
const ALL_OP: &str = "--terms all.terms.json --operation body.op";

fn triage(line: &str) -> Run {
    Run::new("holds", line, &[])
}

/// The reason of each message's first hold, or `redrive`.
#[track_caller]
fn reasons(line: &str) -> Vec<String> {
    let report = triage(&format!("{line} --json")).json();
    let reason = |message: &Value| {
        let gates = message["decision"]["gates"].as_array().unwrap();
        gates
            .iter()
            .find(|it| it["holds"] != true)
            .map_or("redrive", |it| it["why"].as_str().unwrap())
            .to_owned()
    };
    report["letters"].as_array().unwrap().iter().map(reason).collect()
}

/// The run, and the text of a file of its plan if that was written.
fn plan(line: &str, file: &str) -> (Run, Option<String>) {
    let directory = tempfile::tempdir().unwrap();
    let run = Run::new("holds", &format!("{line} --plan"), &[directory.path()]);
    (run, std::fs::read_to_string(directory.path().join(file)).ok())
}

fn manifest(line: &str) -> Value {
    serde_json::from_str(&plan(line, "plan.json").1.unwrap()).unwrap()
}

#[test]
fn an_operation_that_went_to_another_queue_needs_independent_effects() {
    let line = "fanout-left.json --terms ledger.terms.json --ledger fanout.ledger.jsonl";
    triage(line).assert_prints(1, &["Open questions", "--independent-queues"]);
    triage(&format!("{line} --independent-queues=no")).assert_prints(1, &["Archive all but one copy"]);
    let plan = manifest(&format!("{line} --independent-queues"));
    assert_eq!(plan["version"], 4);
    assert_eq!(plan["messages"][0]["independent_queues"], true);
    assert_eq!(plan["messages"][0]["redrives"], 0);
}

#[test]
fn each_message_is_planned_for_its_own_source_queue() {
    for file in ["two-origins.json", "expired-origins.json"] {
        let plan = manifest(&format!("{file} {ALL_OP}"));
        assert_eq!([0, 1].map(|at| &plan["messages"][at]["source"]), ["invoices", "emails"], "{file}");
        assert_eq!(plan["version"], 4);
    }
    let plan = manifest(&format!("masstransit.json {ALL} --operation properties.message_id"));
    assert_eq!(["broker", "source"].map(|key| &plan["messages"][0][key]), ["rabbitmq", "bills"]);
}

#[test]
fn a_row_whose_id_differs_in_case_is_an_error_beside_an_exact_one() {
    triage("pay.json --terms case.terms.json --join case.csv")
        .assert_prints(2, &["id_case_differs", "case.csv:3"]);
}

#[test]
fn a_no_on_the_command_line_beats_every_rule() {
    for (flag, reason) in [("approved", "not_approved"), ("fixed", "not_fixed")] {
        assert_eq!(reasons(&format!("pay.json --terms approve.terms.json --{flag}=no")), [reason; 3]);
    }
    assert_eq!(
        reasons("pay.json --terms done.terms.json --join done.csv --effect-known=no"),
        ["effect_happened", "effect_happened", "effect_not_known"]
    );
}

#[test]
fn the_id_column_is_found_by_its_values() {
    let line = "pay.json --terms done.terms.json --join done.csv";
    assert_eq!(reasons(line), ["effect_happened", "effect_happened", "redrive"]);
    triage(line).assert_prints(1, &["matched by the column done.op"]);
}

#[test]
fn a_file_or_path_that_matches_nothing_stops_the_plan_until_it_is_expected() {
    for (line, name) in [
        ("pay.json --terms typo.terms.json", "body.typ"),
        ("pay.json --terms done.terms.json --join other/done.csv", "done.csv"),
    ] {
        let (run, written) = plan(line, "plan.json");
        run.assert_prints(
            1,
            &["0 can be redriven", "No plan was written", &format!("--expect-unmatched {name}")],
        );
        assert_eq!(written, None);
        assert_eq!(reasons(&format!("{line} --expect-unmatched other")), ["unmatched_input"; 3]);
        let (run, note) = plan(&format!("{line} --expect-unmatched {name}"), "incident.md");
        run.assert_prints(0, &["3 to redrive"]);
        assert!(note.unwrap().contains(&format!("expect-unmatched={name}")));
    }
    triage("pay.json --expect-unmatched body.typ").assert_prints(2, &["needs_who"]);
}

#[test]
fn a_file_that_is_read_by_the_wrong_column_still_holds_the_messages_that_it_lists() {
    let line = "pay.json --terms done.terms.json --join done.csv --id-column done.charge_id";
    let held = reasons(&format!("{line} --expect-unmatched done.csv"));
    assert_eq!(held, ["similar_row_id", "similar_row_id", "redrive"]);
}

#[test]
fn a_us_date_is_evidence_of_age() {
    assert_eq!(reasons(&format!("us-date.json {ALL_OP}")), ["older_by_its_body"]);
    assert_eq!(reasons(&format!("us-date.json {ALL_OP} --created body.created_at")), ["too_old"]);
    assert_eq!(reasons(&format!("us-sent.json {ALL_OP} --created 2026-03-03T00:00:00Z")), ["too_old"]);
}

#[test]
fn a_success_that_starts_with_the_word_error_is_held() {
    assert_eq!(reasons(&format!("error-word.json {ALL_OP} --created 2026-03-03T00:00:00Z")), ["has_result"]);
}

#[test]
fn the_first_deletion_of_a_held_message_is_reported() {
    let line = format!("pay.json {ALL_OP} --fixed=no --retention 4d --now 2026-03-05T10:00:00Z");
    for format in ["text", "markdown", "csv"] {
        triage(&format!("{line} --format {format}")).assert_prints(1, &["in 2 h, at 2026-03-05T12:00:00Z"]);
    }
    assert_eq!(triage(&format!("{line} --json")).json()["first_deletion"]["seconds_left"], 7200);
}

#[test]
fn an_idempotent_consumer_needs_no_operation_id() {
    let line = format!("no-id.json {ALL} --operation MessageId");
    triage(&line).assert_prints(1, &["--idempotent-consumer"]);
    let plan = manifest(&format!("{line} --idempotent-consumer"));
    assert_eq!(plan["version"], 2);
    assert_eq!(plan["messages"][1]["operation_id"], "message:00000000-0000-4000-8000-000000000001");
    assert_eq!(plan["messages"][1]["idempotent_consumer"], true);
    assert_eq!(plan["messages"][1]["broker"], "sqs");
    assert_eq!(reasons(&format!("{line} --idempotent-consumer --fixed=no")), ["not_fixed"; 2]);
    // The same export twice has each message twice.
    assert_eq!(
        reasons(&format!("./no-id.json {line} --idempotent-consumer"))[1..3],
        ["redrive", "second_copy"]
    );
}

#[test]
fn the_operation_id_can_be_at_any_path_that_a_redrive_keeps() {
    for (path, reason) in [
        ("MessageAttributes.order_id", "redrive"),
        ("MessageAttributes['order_id'].StringValue", "redrive"),
        ("MD5OfBody", "redrive"),
        ("message_id", "id_changes_on_redrive"),
    ] {
        assert_eq!(reasons(&format!("attribute-id.json {ALL} --operation {path}")), [reason; 2], "{path}");
    }
    assert_eq!(
        reasons(&format!("pointer.json {ALL} --operation Attributes.SentTimestamp")),
        ["id_changes_on_redrive"]
    );
    assert_eq!(reasons(&format!("pay.json {ALL} --operation body['op']")), ["redrive"; 3]);
}

#[test]
fn a_selected_creation_time_outweighs_a_nested_entity() {
    assert_eq!(reasons(&format!("entity-date.json {ALL_OP}")), ["older_by_its_body"]);
    let created = "--created Attributes.SentTimestamp";
    let plan = manifest(&format!("entity-date.json {ALL_OP} {created}"));
    assert_eq!(plan["messages"][0]["deadline"], "2026-03-08T12:00:00Z");
    assert_eq!(reasons(&format!("us-date.json {ALL_OP} {created}")), ["older_by_its_body"]);
}

#[test]
fn a_blocked_fifo_group_names_the_message_to_archive() {
    let line = "fifo.json --terms fifo.terms.json";
    for format in ["text", "markdown"] {
        triage(&format!("{line} --format {format}")).assert_prints(1, &["archive PLAN --message 1 "]);
    }
    let blocked = &triage(&format!("{line} --json")).json()["blocked_groups"];
    assert_eq!(*blocked, serde_json::json!([{"group": "g", "held": [1], "blocked": [2]}]));
    assert_eq!(manifest(line)["held"][0]["cause"], "not_fixed");
}

#[test]
fn a_message_that_came_back_within_a_second_uses_its_budget() {
    let line = "failed-again.json --terms ledger.terms.json --ledger failed-again.ledger.jsonl";
    assert_eq!(manifest(line)["messages"][0]["redrives"], 1);
    for options in ["", "--operation body.missing --idempotent-consumer"] {
        assert_eq!(reasons(&format!("{line} --budget 1 {options}")), ["budget_used_up"]);
    }
}

#[test]
fn an_s3_pointer_is_sent_unchanged() {
    let (run, body) =
        plan(&format!("pointer.json {ALL} --operation MessageAttributes.operation_id"), "bodies/000001.bin");
    run.assert_prints(0, &["pointer to an S3 object"]);
    assert!(body.unwrap().starts_with("[\"software.amazon.payloadoffloading.PayloadS3Pointer\", "));
}

#[test]
fn the_next_step_fits_the_system() {
    let (_, commands) =
        plan(&format!("lambda.json {ALL_OP} --created Attributes.SentTimestamp"), "commands.md");
    assert!(commands.unwrap().contains("aws lambda invoke"));
    plan(&format!("sns.json {ALL_OP}"), "plan.json").0.assert_prints(0, &["--queue DLQ_URL"]);
    let report = triage(&format!("fifo.json {ALL} --json")).json();
    assert_eq!(report["likely_operation_path"], "body.op");
}

#[test]
fn the_dead_letter_time_is_offered_and_recorded_as_such() {
    triage(&format!("no-time.json {ALL_OP}")).assert_prints(1, &["--created dead_letter_time"]);
    let line = format!("no-time.json {ALL_OP} --created dead_letter_time");
    triage(&format!("{line} --markdown")).assert_prints(0, &["so it may be older", "`dead_letter_time`"]);
    assert_eq!(reasons(&format!("{line} --ttl 1d")), ["too_old"]);
}
