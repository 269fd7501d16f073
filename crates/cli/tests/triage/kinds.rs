//! Groups and their differences show kinds of messages, and not IDs.

use super::Run;
use serde_json::{Value, json};
use std::fs;
use tempfile::TempDir;

fn triage(records: impl Iterator<Item = Value>, flags: &str, rules: &[Value]) -> Run {
    let folder = TempDir::new().unwrap();
    fs::write(folder.path().join("export.json"), records.collect::<Value>().to_string()).unwrap();
    let terms = json!({"who": "on-call", "source": "INC-1", "rules": rules});
    fs::write(folder.path().join("terms.json"), terms.to_string()).unwrap();
    Run::new(folder.path().to_str().unwrap(), &format!("export.json --terms terms.json {flags}"), &[])
}

fn message(key: &str, error: &str, body: &Value) -> Value {
    let death =
        json!({"queue": "jobs", "reason": "rejected", "count": 1, "exchange": "app", "routing-keys": [key]});
    let headers = json!({"x-death": [death], "x-exception-message": error});
    json!({"exchange": "", "routing_key": "dlq", "properties": {"headers": headers}, "payload": body.to_string(), "payload_encoding": "string"})
}

fn job(body: &Value) -> Value {
    message("jobs", "failed", body)
}

fn failure(error: &str) -> Value {
    message("jobs", error, &json!({}))
}

fn of_groups(run: &Run, field: &str) -> Vec<Value> {
    run.json()["groups"].as_array().unwrap().iter().map(|it| it[field].clone()).collect()
}

#[test]
fn the_ids_and_times_of_s3_events_are_named_in_one_line() {
    let event = |at: u32| {
        let ids =
            json!({"x-amz-request-id": format!("KZ{at}QWM7TRYPXHV"), "x-amz-id-2": format!("FMy{at}/Ig+q=")});
        let object =
            json!({"key": format!("in/{at:032x}.jpg"), "size": 900 + at, "eTag": format!("{at:032x}")});
        let time = format!("2026-03-14T12:00:{at:02}.250Z");
        job(&json!({"Records": [{"eventTime": time, "responseElements": ids, "s3": {"object": object}}]}))
    };
    let text = triage((0..15).map(event), "", &[]).stdout;
    let line = text.lines().find(|it| it.contains("Only IDs, times or numbers")).unwrap();
    assert_eq!((line.matches("body.Records[0]").count(), text.contains("(1)")), (6, false), "{text}");
}

#[test]
fn one_class_among_many_is_listed_however_long_its_name() {
    for prefix in [String::new(), "Application.".repeat(6)] {
        let class = |at| if at == 20 { format!("{prefix}ChargeCard") } else { format!("{prefix}Job{at}") };
        let jobs = (0..210).map(|at| job(&json!({"displayName": class(at % 21)})));
        triage(jobs, "", &[]).assert_prints(1, &["ChargeCard (10)"]);
    }
}

#[test]
fn routing_keys_are_listed_as_patterns() {
    for (owner, count) in [("account", 10), ("warehouse", 600)] {
        let key = |at| format!("{owner}.{at}.{}", if at % 5 == 0 { "ChargeCard" } else { "refresh" });
        let line = format!("{owner}.*.refresh ({}), {owner}.*.ChargeCard ({})", count / 5 * 4, count / 5);
        triage((0..count).map(|at| message(&key(at), "failed", &json!({}))), "", &[])
            .assert_prints(1, &[&line]);
    }
}

#[test]
fn errors_that_differ_in_a_duration_are_one_group_and_saved_terms_keep_their_meaning() {
    let records = || (0..90).map(|at| failure(&format!("timeout after {}ms", 30_000 + at % 9)));
    triage(records(), "", &[]).assert_prints(1, &["90 messages: error=timeout after *ms"]);
    let rule = json!({"where": {"error": "timeout after 30000ms"}, "fixed": true});
    let fixed = of_groups(&triage(records(), "--json --by error", &[rule]), "fixed");
    assert_eq!((fixed.len(), fixed.iter().filter(|it| **it == true).count()), (9, 1));
}

#[test]
fn errors_with_different_codes_stay_apart_and_a_groups_rule_selects_no_other() {
    for (codes, each) in [(2, 1), (5, 1), (2, 600), (15, 3)] {
        let records =
            || (0..codes * each).map(|at| failure(&format!("Got {} after {at}ms", 402 + at % codes)));
        let run = triage(records(), "--json", &[]);
        assert_eq!(of_groups(&run, "count"), vec![each; codes]);
        let rules: Vec<_> = (of_groups(&run, "selector").iter().zip(0..))
            .map(|(selector, at)| json!({"where": selector, "fixed": at == 0}))
            .collect();
        let expected: Vec<_> = (0..codes).map(|at| at == 0).collect();
        assert_eq!(of_groups(&triage(records(), "--json", &rules), "fixed"), expected);
    }
}

#[test]
fn a_rule_that_lists_hundreds_of_errors_is_not_printed() {
    let run = triage((0..600).map(|at| failure(&format!("Got {} after {at}ms", 402 + at % 2))), "", &[]);
    run.assert_prints(1, &["too long to print: 2"]);
    assert!(!run.stdout.contains("599ms"));
}

#[test]
fn a_pattern_does_not_reveal_what_is_redacted() {
    let address = |at| format!("malee.user.{at}@example.com");
    let record =
        |at| message("jobs", &address(at % 2), &json!({"to": if at < 3 { address(at) } else { "-".into() }}));
    let text = triage((0..4).map(record), "", &[]).stdout;
    assert!(text.contains("body.to") && !text.contains("malee"), "{text}");
}
