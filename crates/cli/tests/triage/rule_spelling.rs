//! A rule that would hold a message, but for case or surrounding spaces, stops the plan.

use super::Run;
use super::copies::with_files;
use super::operation_ids::sqs;
use serde_json::{Value, json};

/// The numbers of the planned messages, or `None` if no plan was written; and all that was printed.
fn triage(bodies: &[Value], rules: &Value, flags: &str) -> (Option<Vec<u64>>, String) {
    let with_id = |(at, body): (usize, &Value)| {
        let mut fields = json!({"op": format!("op-{at}"), "type": "charge"});
        fields.as_object_mut().unwrap().extend(body.as_object().unwrap().clone());
        sqs(at, &fields)
    };
    let export: Vec<_> = bodies.iter().enumerate().map(with_id).collect();
    let mut all = vec![json!({"where": {"type": "charge"}, "effect": "none"})];
    all.extend(rules.as_array().unwrap().clone());
    let (run, folder) =
        with_files(&export, &format!("--operation body.op --plan plan {flags}"), &json!({"rules": all}), &[]);
    let planned = std::fs::read(folder.path().join("plan/plan.json")).ok().map(|bytes| {
        let plan: Value = serde_json::from_slice(&bytes).unwrap();
        plan["messages"].as_array().unwrap().iter().map(|it| it["number"].as_u64().unwrap()).collect()
    });
    (planned, run.stdout + &run.stderr)
}

fn statuses(values: &[&str]) -> Vec<Value> {
    values.iter().map(|it| json!({"status": it})).collect()
}

fn holds(path: &str, value: &str) -> Value {
    json!({"where": {path: value}, "effect": "happened"})
}

#[test]
fn a_report_with_another_spelling_gets_no_plan_until_the_path_is_expected() {
    let folder = tempfile::tempdir().unwrap();
    let line = "export.json --terms terms.json --join provider.csv";
    let run = Run::new("holds/rule-case", &format!("{line} --plan"), &[folder.path()]);
    run.assert_prints(1, &["0 can be redriven", "--expect-unmatched provider.status"]);
    let phrases = ["No plan was written", "\"Charged\"", "\"charged\"", "provider.status"];
    assert!(phrases.iter().all(|it| run.stderr.contains(it)), "{}", run.stderr);
    assert!(!folder.path().join("plan.json").exists());

    let released = format!("{line} --expect-unmatched provider.status --plan");
    Run::new("holds/rule-case", &released, &[folder.path()]).assert_prints(0, &["2 can be redriven"]);
}

#[test]
fn case_and_spaces_on_either_side_are_found_although_the_rule_matches_another_message() {
    for (in_rule, in_message) in [
        ("Charged", "charged"),
        ("charged", "CHARGED"),
        ("charged ", "charged"),
        ("charged", "\u{a0}Charged\t"),
        ("Débité", "DÉBITÉ"),
    ] {
        let (planned, output) =
            triage(&statuses(&[in_rule, "failed", in_message]), &json!([holds("body.status", in_rule)]), "");
        assert_eq!(planned, None, "{output}");
        assert!(output.contains(&format!("\"{in_rule}\"")), "{output}");
    }
}

#[test]
fn every_statement_that_holds_counts_and_so_do_lists_and_several_conditions() {
    let bodies = [json!({"status": "charged", "bank": "scb"})];
    for rule in [
        json!({"where": {"body.status": "Charged"}, "fixed": false}),
        json!({"where": {"body.status": "Charged"}, "effect": "unknown"}),
        json!({"where": {"body.status": "Charged"}, "redrives": 1}),
        json!({"where": {"body.status": ["Pending", "Charged"]}, "effect": "happened"}),
        json!({"where": {"body.status": "Charged", "body.bank": "SCB", "type": "charge"}, "effect": "happened"}),
    ] {
        assert_eq!(triage(&bodies, &json!([rule]), "").0, None, "{rule}");
    }
}

#[test]
fn a_held_copy_with_the_other_spelling_stops_its_original() {
    let mut export = [0, 1].map(|at| sqs(at, &json!({"op": "op-1"})));
    export[1]["MessageAttributes"] = json!({"outcome": {"DataType": "String", "StringValue": "charged"}});
    let rules = [json!({"where": {}, "effect": "none"}), holds("MessageAttributes.outcome", "Charged")];
    let run = with_files(&export, "--operation body.op", &json!({"rules": rules}), &[]).0;
    run.assert_prints(1, &["0 can be redriven", "\"Charged\""]);
}

#[test]
fn nothing_is_refused_unless_the_rule_would_hold_a_message_that_is_sent() {
    let bodies = [json!({"status": "charged", "bank": "scb"}), json!({"status": "failed", "bank": "ktb"})];
    let charged = holds("body.status", "Charged");
    for (rules, flags, expected) in [
        (json!([{"where": {"body.status": "Charged"}, "fixed": true}]), "", vec![1, 2]),
        (json!([{"where": {"body.status": "Charged"}, "redrives": 1}]), "--budget 2", vec![1, 2]),
        (
            json!([{"where": {"body.status": "Charged", "body.bank": "ktb"}, "effect": "happened"}]),
            "",
            vec![1, 2],
        ),
        (json!([holds("body.status", "char ged")]), "", vec![1, 2]),
        (json!([charged, {"where": {"body.status": "charged"}, "effect": "none"}]), "", vec![1, 2]),
        (json!([charged, {"where": {"body.bank": "scb"}, "fixed": false}]), "", vec![2]),
    ] {
        let (planned, output) = triage(&bodies, &rules, flags);
        assert_eq!(planned, Some(expected), "{rules} {output}");
    }
}

#[test]
fn ids_that_differ_in_case_are_different() {
    let bodies =
        [json!({"op": "ab", "order_id": "ab", "userId": "ab", "idempotency_key": "ab", "valid": "ab"})];
    for path in ["operation_id", "body.op", "body.order_id", "body.userId", "body.idempotency_key"] {
        assert_eq!(triage(&bodies, &json!([holds(path, "AB")]), "").0, Some(vec![1]), "{path}");
    }
    for path in ["message_id", "MessageId"] {
        assert_eq!(triage(&bodies, &json!([holds(path, "M-0")]), "").0, Some(vec![1]), "{path}");
    }
    assert_eq!(triage(&bodies, &json!([holds("body.valid", "AB")]), "").0, None);
}

#[test]
fn both_spellings_are_redacted() {
    for (name, value) in
        [("password", "hunter2"), ("authorization", "swordfish"), ("contact", "malee@example.com")]
    {
        let rules = json!([holds(&format!("body.{name}"), &value.to_uppercase())]);
        for flags in ["", "--markdown", "--lang th"] {
            let (planned, output) = triage(&[json!({name: value})], &rules, flags);
            assert_eq!(planned, None, "{output}");
            assert!(!output.to_lowercase().contains(value), "{output}");
        }
        assert!(triage(&[json!({name: value})], &rules, "--no-redact").1.contains(&format!("\"{value}\"")));
    }
}
