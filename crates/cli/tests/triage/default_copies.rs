//! What triage does with possible copies when no term answers for them.

use super::copies::{plan, sent, with_files};
use super::operation_ids::sqs;
use serde_json::{Value, json};

fn two_publishes() -> [Value; 2] {
    [0, 1].map(|at| sqs(at, &json!({"event_id": format!("e-{at}"), "order_id": "o-1"})))
}

#[test]
fn one_of_two_possible_copies_is_sent_unless_the_term_is_false() {
    let export = two_publishes();
    assert_eq!(sent(&export, "body.event_id", &json!({}), &[]), [1]);
    assert_eq!(sent(&export, "body.event_id", &json!({"hold-copies": true}), &[]), [1]);
    assert_eq!(sent(&export, "body.event_id", &json!({"hold-copies": false}), &[]), [1, 2]);
}

#[test]
fn the_report_names_the_statement_that_releases_them() {
    let run = with_files(&two_publishes(), "--operation body.event_id", &json!({}), &[]).0;
    run.assert_prints(1, &["may be a copy", "#1 = #2", "\"hold-copies\": false"]);
}

#[test]
fn a_possible_copy_of_a_sent_message_is_held_and_the_report_says_how_to_release_it() {
    let [first, second] = two_publishes();
    let ledger = plan(&[first], "body.event_id", &json!({}), &[]).0;
    let export = [second];
    let run = with_files(&export, "--operation body.event_id", &json!({}), &ledger).0;
    run.assert_prints(1, &["may be a copy", "\"hold-copies\": false"]);
    assert_eq!(sent(&export, "body.event_id", &json!({"hold-copies": false}), &ledger), [1]);
}

#[test]
fn a_plan_has_the_lowest_version_that_expresses_it() {
    let version = |terms: Value| {
        let (_, folder) = with_files(&two_publishes(), "--operation body.event_id --plan plan", &terms, &[]);
        let plan = std::fs::read(folder.path().join("plan/plan.json")).unwrap();
        serde_json::from_slice::<Value>(&plan).unwrap()["version"].clone()
    };
    assert_eq!(version(json!({"hold-copies": false})), 1);
    assert_eq!(version(json!({"hold-copies": false, "independent-queues": true})), 2);
    assert_eq!(version(json!({})), 4);
}

#[test]
fn a_conflict_stays_a_conflict() {
    let export = [0, 1].map(|at| sqs(at, &json!({"order_id": "o-1", "sent_at": at})));
    let (messages, held) = plan(&export, "body.order_id", &json!({}), &[]);
    assert!(messages.is_empty() && held.iter().all(|it| it["cause"] == "conflict"), "{held:?}");
    assert_eq!(sent(&export, "body.order_id", &json!({"hold-copies": true}), &[]), [1]);
}

#[test]
fn a_field_that_is_not_named_as_a_key_is_suggested_with_its_condition() {
    const CONDITION: &str = "only if one operation cannot be published twice";
    let advice = |name: &str| {
        let export = [0, 1].map(|at| sqs(at, &json!({name: format!("x-{at}"), "order_number": 7})));
        with_files(&export, "", &json!({}), &[]).0.stdout
    };
    assert!(advice("event_id").contains(CONDITION));
    let with_key = advice("idempotency_key");
    assert!(
        with_key.contains("--operation body.idempotency_key") && !with_key.contains(CONDITION),
        "{with_key}"
    );
}

fn payment(number: usize, action: &str) -> Value {
    let mut record = sqs(number, &json!({"operation_id": "pay-1"}));
    record["MessageAttributes"] = json!({"action": {"DataType": "String", "StringValue": action}});
    record
}

#[test]
fn only_the_message_that_the_ledger_has_is_called_already_redriven() {
    let capture = payment(0, "capture");
    let ledger = plan(std::slice::from_ref(&capture), "body.operation_id", &json!({}), &[]).0;
    let held = |record: Value| plan(&[record], "body.operation_id", &json!({}), &ledger).1.remove(0);
    assert_eq!(held(payment(1, "refund"))["may_be_copy"], true);
    let leftover = held(capture);
    assert_eq!([&leftover["cause"], &leftover["may_be_copy"]], [&json!("already_redriven"), &Value::Null]);

    let text =
        with_files(&[payment(1, "refund")], "--operation body.operation_id", &json!({}), &ledger).0.stdout;
    assert!(text.contains("may be a copy") && !text.contains("lready redriven"), "{text}");
}

#[test]
fn one_order_number_of_two_tenants_only_may_be_a_copy() {
    let export = |tenants: [&str; 2]| {
        [0, 1].map(|at| {
            let mut record = sqs(at, &json!({"order_id": 1001}));
            record["Attributes"]["MessageGroupId"] = tenants[at].into();
            record
        })
    };
    let held = |tenants| plan(&export(tenants), "body.order_id", &json!({}), &[]).1.remove(0);
    assert_eq!(held(["north", "south"])["may_be_copy"], true);
    assert_eq!(held(["north", "north"])["may_be_copy"], Value::Null);
}
