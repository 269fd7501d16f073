//! What differs within a group, and which values a report hides.

use super::Run;
use serde_json::{Value, json};
use std::fs;
use tempfile::TempDir;

/// Triages one SQS message for each body, with more files beside the export.
fn triage(bodies: impl IntoIterator<Item = Value>, flags: &str, files: &[(&str, Value)]) -> Run {
    let folder = TempDir::new().unwrap();
    let record = |(number, body): (usize, Value)| {
        let body = body.as_str().map_or_else(|| body.to_string(), str::to_owned);
        json!({"MessageId": format!("m-{number}"), "Body": body, "Attributes": {"SentTimestamp": "1773489600000"}}).to_string()
    };
    fs::write(
        folder.path().join("export.json"),
        bodies.into_iter().enumerate().map(record).collect::<Vec<_>>().join("\n"),
    )
    .unwrap();
    for (name, lines) in files {
        let lines = lines.as_array().unwrap().iter().map(|it| it.to_string() + "\n");
        fs::write(folder.path().join(name), lines.collect::<String>()).unwrap();
    }
    Run::new(folder.path().to_str().unwrap(), &format!("export.json {flags}"), &[])
}

#[test]
fn one_message_in_a_thousand_is_listed_wherever_it_is() {
    for position in [0, 500, 999] {
        let body = |at| json!({"id": at, "job": {"steps": [{"name": if at == position { "charge" } else { "refresh" }}]}});
        let lines = ["body.job.steps[0].name: refresh (999), charge (1)", "numbers differ in: body.id"];
        triage((0..1000).map(body), "", &[]).assert_prints(1, &lines);
    }
}

#[test]
fn a_rare_shape_is_listed_although_its_values_all_differ() {
    let body = |at: i32| if at < 30 { json!({"id": at, "card": at}) } else { json!({"id": at, "key": at}) };
    triage((0..100).map(body), "", &[]).assert_prints(1, &["body_shape: + key (70); + card (30)"]);
}

#[test]
fn what_was_not_compared_is_named() {
    let bodies = [json!("<charge/>"), json!({"items": vec![0; 21]})];
    triage(bodies, "", &[]).assert_prints(1, &["not JSON, and were not compared: 1", "20 items of a list"]);
}

#[test]
fn a_note_has_the_paths_and_counts_but_not_the_values() {
    let run = triage(["Malee", "Malee", "Anan"].map(|name| json!({"name": name})), "--markdown", &[]);
    run.assert_prints(1, &["`body.name`: 2 + 1"]);
    assert!(!run.stdout.contains("Malee"));
}

#[test]
fn no_report_shows_the_value_of_a_field_that_is_named_like_a_secret() {
    let body = |it: &str| json!({"password": it, "api_key": {"live": it}, "envelope": json!({"Authorization": it}).to_string()});
    for flags in ["", "--by body.password", "--by body.api_key.live", "--by body.envelope.Authorization"] {
        for format in ["", "--markdown"] {
            let report = |more| {
                triage(["hunter2", "swordfish"].map(body), &format!("{flags} {format} {more}"), &[]).stdout
            };
            let text = report("");
            assert!(!text.contains("hunter2") && !text.contains("swordfish"), "{text}");
            assert!(flags.is_empty() || report("--no-redact").contains("hunter2"));
        }
    }
}

#[test]
fn a_sample_hides_a_secret_in_a_serialized_php_object() {
    for command in [r#"O:3:"Job":1:{s:8:"password";s:7:"hunter2";}"#, r#"s:20:"{"token": "hunter2"}";"#] {
        let text =
            triage([json!({"id": 1, "command": command}), json!({"id": 2, "command": command})], "", &[])
                .stdout;
        assert!(text.contains("[secret hidden]") && !text.contains("hunter2"), "{text}");
    }
}

#[test]
fn a_body_that_was_sent_under_another_id_is_held_until_a_rule_names_it() {
    let body = json!({"order_id": "o-1", "event_id": "e-1"});
    let event = |event| {
        let sha256 = canonical::BodyHash::of(&body.to_string()).to_string();
        json!({"event": event, "operation_id": "o-1", "redrive": 1, "at": "2026-03-14T12:01:00Z", "sha256": sha256})
    };
    let ledger = json!([{"format": "dlq-lab-redrive-ledger", "version": 1}, event("intent"), event("sent")]);
    let flags = "--ledger ledger.jsonl --terms terms.json --operation body.event_id --now 2026-03-14T13:00:00Z --ttl 1d --budget 1 \
                 --redrives 0 --dead --approved --fixed --schema-supported --effect-known --unedited --who on-call --source INC-1";
    let with_rule = |selector: Value| {
        let terms = json!([{"rules": [{"where": selector, "redrives": 0}]}]);
        triage([body.clone()], flags, &[("ledger.jsonl", ledger.clone()), ("terms.json", terms)])
    };
    with_rule(json!({"body.order_id": "o-1"})).assert_prints(1, &["under another operation ID"]);
    with_rule(json!({"operation_id": "e-1"})).assert_prints(0, &["1 can be redriven"]);
}
