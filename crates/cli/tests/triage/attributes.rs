//! Two messages with one ID and body can be a capture and its refund, which only an attribute tells apart.

use super::copies::{plan, sent, sns, with_files};
use super::operation_ids::{rabbitmq, sqs};
use serde_json::{Value, json};

const ORDER_ID: &str = "body.order_id";

fn payment() -> Value {
    json!({"order_id": "o-1", "amount": 500})
}

fn notifications(actions: &[&str]) -> Vec<Value> {
    actions.iter().enumerate().map(|(at, it)| sns(at, "pay", &payment(), &[("action", it)])).collect()
}

fn with_attribute(number: usize, name: &str, value: &str) -> Value {
    let mut record = sqs(number, &payment());
    record["MessageAttributes"] = json!({name: {"DataType": "String", "StringValue": value}});
    record
}

fn with_subject(number: usize, subject: &str) -> Value {
    let mut record = sns(number, "pay", &payment(), &[]);
    let mut envelope: Value = serde_json::from_str(record["Body"].as_str().unwrap()).unwrap();
    envelope["Subject"] = subject.into();
    record["Body"] = envelope.to_string().into();
    record
}

fn report(export: &[Value], flags: &str, terms: &Value) -> String {
    with_files(export, &format!("--operation {ORDER_ID} {flags}"), terms, &[]).0.stdout
}

/// Whether each held message is marked as a possible copy. The first message is sent, and the others are held as duplicates.
#[track_caller]
fn marks(export: &[Value]) -> Vec<bool> {
    let (messages, held) = plan(export, ORDER_ID, &json!({}), &[]);
    assert_eq!((messages.len(), &messages[0]["number"]), (1, &json!(1)));
    assert!(held.iter().all(|it| it["cause"] == "duplicate"), "{held:?}");
    held.iter().map(|it| it["may_be_copy"] == true).collect()
}

#[test]
fn a_group_lists_the_attributes_of_sns_and_a_rule_can_select_by_them() {
    let export = notifications(&["capture", "capture", "refund"]);
    let text = report(&export, "", &json!({}));
    assert!(text.contains("Body.MessageAttributes.action.Value: capture (2), refund (1)"), "{text}");

    let rules = json!([{"where": {"Body.MessageAttributes.action.Value": "refund"}, "effect": "none"}]);
    let terms = json!({"hold-copies": false, "rules": rules});
    assert_eq!(sent(&export, "Body.MessageId", &terms, &[]), [3]);
}

#[test]
fn a_refund_with_its_captures_id_and_body_is_held_but_not_called_a_duplicate() {
    let export = notifications(&["capture", "refund"]);
    for format in ["", "--markdown", "--csv", "--markdown --message 2"] {
        let text = report(&export, format, &json!({}));
        assert!(text.contains("may be a copy") && !text.contains("would duplicate"), "{text}");
    }
    assert_eq!(marks(&export), [true]);
}

#[test]
fn whatever_the_producer_set_beside_the_body_can_tell_them_apart() {
    let actions = ["capture", "refund"];
    let exports = [
        [0, 1].map(|at| with_attribute(at, "action", actions[at])),
        [0, 1].map(|at| with_attribute(at, "country", ["TH", "SG"][at])),
        [0, 1].map(|at| rabbitmq(&json!({"headers": {"action": actions[at]}}), &payment())),
        [0, 1].map(|at| rabbitmq(&json!({"type": actions[at]}), &payment())),
        [0, 1].map(|at| sns(at, actions[at], &payment(), &[])),
        [0, 1].map(|at| with_subject(at, actions[at])),
        [0, 1].map(|at| sns(at, "pay", &payment(), &[("traceparent", ["00-a", "00-b"][at])])),
        [sns(0, "pay", &payment(), &[]), sns(1, "pay", &payment(), &[("action", "refund")])],
    ];
    for export in exports {
        assert_eq!(marks(&export), [true], "{}", export[1]);
    }
}

#[test]
fn a_message_that_differs_only_in_what_a_publish_or_a_failure_sets_is_still_a_duplicate() {
    let exports = [
        [0, 1].map(|at| sns(at, "pay", &payment(), &[("action", "capture")])),
        [0, 1].map(|at| with_attribute(at, "ErrorMessage", ["timeout", "reset"][at])),
        [0, 1].map(|at| {
            rabbitmq(&json!({"message_id": format!("m-{at}"), "timestamp": 1_773_489_600 + at}), &payment())
        }),
        [0, 1].map(|at| {
            rabbitmq(&json!({"headers": {"x-request-id": at, "x-delivery-count": at}}), &payment())
        }),
    ];
    for export in exports {
        assert_eq!(marks(&export), [false], "{}", export[1]);
    }
    // The third is the refund again.
    assert_eq!(marks(&notifications(&["capture", "refund", "refund", "capture"])), [true, false, false]);
}

#[test]
fn the_captures_side_effect_is_not_called_the_refunds() {
    let rule =
        |action, effect| json!({"where": {"Body.MessageAttributes.action.Value": action}, "effect": effect});
    let terms = json!({"rules": [rule("capture", "happened"), rule("refund", "none")]});
    let csv = report(&notifications(&["capture", "refund"]), "--csv", &terms);
    let refund = csv.lines().nth(2).unwrap();
    assert!(refund.contains("copy_took_effect") && refund.contains("may be a copy"), "{csv}");
}
