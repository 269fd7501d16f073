//! `incident.md` is meant for a ticket, so it has no error's text, email address or token.

use super::Run;
use super::operation_ids::ALL;
use proptest::prelude::*;
use serde_json::{Value, json};
use std::fs;

/// A failed message of one of six systems. Its body has `id` as `operation_id`.
fn record(system: usize, number: usize, id: &str, kind: &str, error: &str) -> Value {
    let body = json!({"operation_id": id, "type": kind, "by_user": {id: number}}).to_string();
    match system {
        0 => {
            let attribute = |value: &str| json!({"DataType": "String", "StringValue": value});
            let attributes = json!({
                "RequestID": attribute("r-1"), "ErrorCode": attribute("200"), "ErrorMessage": attribute(error),
            });
            json!({"MessageId": format!("{number}-{id}"), "Body": body, "MessageAttributes": attributes})
        }
        1 => {
            let headers = json!({
                "x-exception-message": error, "x-exception-stacktrace": format!("{error}\n\tat Shop.charge"),
                "x-original-exchange": "shop", "x-original-routingKey": kind,
            });
            json!({"properties": {"headers": headers}, "payload": body, "payload_encoding": "string"})
        }
        2 => json!({
            "class": kind, "jid": format!("j{number}"), "queue": "default", "args": [id], "retry_count": 25,
            "error_class": "Net::ReadTimeout", "error_message": error, "failed_at": 1_773_480_000,
        }),
        3 => json!({
            "id": number, "uuid": format!("u-{number}"), "connection": "redis", "queue": kind, "payload": body,
            "exception": error, "failed_at": "2026-03-14 11:00:00",
        }),
        4 => json!({
            "messageId": format!("m-{number}"), "body": body, "deliveryCount": 10,
            "deadLetterReason": format!("Refused: {error}"), "deadLetterErrorDescription": error,
        }),
        _ => json!({"messages": [
            {"role": "assistant", "tool_calls": [
                {"id": format!("c{number}"), "type": "function", "function": {"name": "charge", "arguments": body}},
            ]},
            {"role": "tool", "tool_call_id": format!("c{number}"), "content": format!("Error: {error}")},
        ]}),
    }
}

/// Triages the records with a rule for each group and one that matches nothing, and returns `incident.md`.
fn note(records: &[Value], flags: &str, unmatched_error: &str) -> String {
    let folder = tempfile::tempdir().unwrap();
    let lines: Vec<_> = records.iter().map(Value::to_string).collect();
    fs::write(folder.path().join("export.json"), lines.join("\n")).unwrap();
    let statements = ALL.replace("--effect-known", "");
    let run = |more: &str| {
        Run::new(folder.path().to_str().unwrap(), &format!("export.json {statements} {flags} {more}"), &[])
    };
    let report = run("--json").json();
    let groups = report["groups"].as_array().unwrap().iter().map(|group| group["selector"].clone());
    let has_values = |it: &Value| it.as_object().is_some_and(|paths| paths.values().any(|it| !it.is_null()));
    let selectors = groups.filter(has_values).chain([json!({"error": unmatched_error})]);
    let rules: Vec<_> = selectors.map(|it| json!({"where": it, "effect": "none"})).collect();
    fs::write(folder.path().join("terms.json"), json!({"rules": rules}).to_string()).unwrap();
    let run = run("--terms terms.json --plan plan");
    fs::read_to_string(folder.path().join("plan/incident.md")).expect(&run.stderr)
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 60, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn no_planted_secret_is_in_the_note(
        system in 0..6_usize,
        count in 1..5_usize,
        secret in "[g-z]{10}[!-~]{0,8}",
        wording in prop::sample::select(vec!["{}", "{} was refused", "TimeoutError: Cookie {}", "401 for {}: no", "ไม่ผ่าน {}"]),
        user in "[a-z]{8}",
        token in "(sk_live_|ghp_|xoxb-)[A-Za-z0-9]{24}",
        by in prop::sample::select(vec![
            "", "--by error", "--by error_pattern", "--by error_class", "--by operation_id", "--by body_shape",
            "--by MessageAttributes.ErrorMessage", "--by properties.headers.x-exception-stacktrace",
        ]),
        language in "en|th",
    ) {
        let error = wording.replace("{}", &secret);
        let message = |number| {
            let (id, kind) = (format!("signup:{user}{number}@example.com"), format!("sync {token}"));
            record(system, number, &id, &kind, &error)
        };
        let records: Vec<_> = (0..count).map(message).collect();
        let flags = format!("--operation body.operation_id {by} --lang {language}");
        let note = note(&records, &flags, &format!("{error} again"));
        for planted in [&secret[..10], &user, &token[token.len() - 24..]] {
            prop_assert!(!note.contains(planted), "`{planted}` is in:\n{note}");
        }
    }
}

#[test]
fn the_note_keeps_classes_and_ordinary_ids_and_tells_groups_of_one_class_apart() {
    let errors = ["the card service is down", "the card service is down", "a bad currency"];
    let records: Vec<_> =
        (0..3).map(|at| record(2, at, &format!("op-{at}"), "ChargeJob", errors[at])).collect();
    let shared = note(&records, "", "other");
    for phrase in ["`Net::ReadTimeout…` (as in message 1)", "`Net::ReadTimeout…` (as in message 3)", "`j2`"]
    {
        assert!(shared.contains(phrase), "`{phrase}` is missing from:\n{shared}");
    }
    assert!(!shared.contains("currency"), "{shared}");
    assert!(note(&records, "--no-redact", "other").contains("Net::ReadTimeout: a bad currency"));
}

#[test]
fn an_error_of_one_word_is_left_out_by_either_path_to_its_attribute() {
    let records = [record(0, 0, "op-0", "charge", "hunter2")];
    for path in ["MessageAttributes.ErrorMessage", "MessageAttributes.ErrorMessage.StringValue"] {
        let shared = note(&records, &format!("--by {path}"), "other");
        assert!(!shared.contains("hunter2"), "{shared}");
    }
}
