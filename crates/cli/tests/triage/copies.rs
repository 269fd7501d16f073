//! Which messages may be copies of each other, and which of those the terms hold.

use super::Run;
use super::operation_ids::{ALL, rabbitmq, sqs, suggestion, triage};
use serde_json::{Value, json};
use tempfile::TempDir;

/// The sets that triage warns of.
pub(super) fn sets(records: impl IntoIterator<Item = Value>, operation: &str) -> String {
    let report = triage(records, &format!("{ALL} --json --operation {operation}")).json();
    let notice = report["notices"].as_array().unwrap().iter().find(|it| it["code"] == "equal_payloads");
    notice.map_or("", |it| it["subject"].as_str().unwrap()).to_owned()
}

pub(super) fn are_paired(bodies: [&Value; 2]) -> bool {
    let export = (0..2).map(|at| rabbitmq(&json!({"message_id": format!("m-{at}")}), bodies[at]));
    sets(export, "properties.message_id") == "#1 = #2"
}

pub(super) fn sns(number: usize, topic: &str, payload: &Value, attributes: &[(&str, &str)]) -> Value {
    let attributes: Value = attributes.iter().map(|(name, value)| (*name, json!({"Value": value}))).collect();
    let (id, message) = (format!("n-{number}"), payload.to_string());
    let body = json!({"Type": "Notification", "MessageId": id, "TopicArn": topic, "Message": message,
        "MessageAttributes": attributes});
    sqs(number, &body)
}

/// Runs triage in a new folder, on an export and terms. `ledger` has the intents of earlier sends.
pub(super) fn with_files(records: &[Value], line: &str, terms: &Value, ledger: &[Value]) -> (Run, TempDir) {
    let folder = tempfile::tempdir().unwrap();
    let write = |name: &str, lines: &[Value]| {
        let path = folder.path().join(name);
        std::fs::write(&path, lines.iter().map(Value::to_string).collect::<Vec<_>>().join("\n")).unwrap();
    };
    let mut events = vec![json!({"format": "dlq-lab-redrive-ledger", "version": 1})];
    for (entry, event) in ledger.iter().flat_map(|it| [(it, "intent"), (it, "sent")]) {
        let mut line = json!({"event": event, "redrive": 1, "at": "2026-03-14T12:30:00Z"});
        for key in [
            "message_id",
            "operation_id",
            "sha256",
            "payload_sha256",
            "content_sha256",
            "untraced_sha256",
            "kind",
            "key",
        ] {
            line[key] = entry[key].clone();
        }
        events.push(line);
    }
    write("export.json", records);
    write("terms.json", std::slice::from_ref(terms));
    write("ledger.jsonl", &events);
    // A rule about the side effect cannot be combined with a statement about all messages.
    let all = if terms["rules"].is_null() { ALL.to_owned() } else { ALL.replace("--effect-known", "") };
    let line = format!("{all} export.json --terms terms.json --ledger ledger.jsonl {line}");
    let run = Run::new(folder.path().to_str().unwrap(), &line, &[]);
    assert!(run.status < 2, "{}", run.stderr);
    (run, folder)
}

/// The `messages` and the `held` of the plan.
pub(super) fn plan(
    records: &[Value],
    operation: &str,
    terms: &Value,
    ledger: &[Value],
) -> (Vec<Value>, Vec<Value>) {
    let (_, folder) = with_files(records, &format!("--operation {operation} --plan plan"), terms, ledger);
    let target = folder.path().join("plan");
    let plan: Value = serde_json::from_slice(&std::fs::read(target.join("plan.json")).unwrap()).unwrap();
    let list = |name: &str| plan[name].as_array().unwrap().clone();
    (list("messages"), list("held"))
}

pub(super) fn sent(records: &[Value], operation: &str, terms: &Value, ledger: &[Value]) -> Vec<u64> {
    plan(records, operation, terms, ledger).0.iter().map(|it| it["number"].as_u64().unwrap()).collect()
}

pub(super) fn order(id: &str, second: usize) -> Value {
    json!({"order_id": id, "published_at": format!("2026-03-14T12:00:0{second}Z")})
}

#[test]
fn publishes_that_share_a_business_id_may_differ_in_per_publish_fields_at_any_depth() {
    for name in [
        "event_id",
        "messageId",
        "Request-Id",
        "correlationID",
        "timestamp",
        "sent_at",
        "occurredOn",
        "CreatedAt",
        "event_uuid",
        "timestamp_ms",
        "CreationDate",
    ] {
        let top = [1, 2].map(|it| json!({"order_id": "o-1", name: it}));
        let deep = [1, 2].map(|it| json!({"items": [{"orderId": 7, "meta": {name: {"seconds": it}}}]}));
        assert!(are_paired(top.each_ref()) && are_paired(deep.each_ref()), "{name}");
    }
    assert!(are_paired([&json!({"id": 1}), &json!({"event_id": 2, "id": 1})]));
}

#[test]
fn any_other_field_counts_and_a_business_id_is_needed() {
    let bodies: [fn(u8) -> Value; 11] = [
        |it| json!({"order_id": "o-1", "event_date": it}),
        |it| json!({"order_id": "o-1", "created": {"line_id": it}}),
        |it| json!({"order_id": "o-1", "starts_at": it}),
        |it| json!({"order_id": "o-1", "send_at": it}),
        |it| json!({"order_id": "o-1", "parent_event_id": it}),
        |it| json!({"order_id": "o-1", "id": it}),
        |it| json!({"order_id": "o-1", "uuid": it}),
        |it| json!({"order_id": "o-1", "idempotency_key": it}),
        |it| json!({"type": "heartbeat", "timestamp": it}),
        |it| json!({"event_id": it, "amount": 5}),
        |it| json!({"event_id": it, "paid": 5, "valid": true, "order_id": null}),
    ];
    for body in bodies {
        assert!(!are_paired([&body(1), &body(2)]), "{}", body(1));
    }
}

#[test]
fn a_known_envelope_is_unwrapped_in_any_broker() {
    let envelopes: [fn(u8, &Value) -> Value; 7] = [
        |it, data| json!({"specversion": "1.0", "id": it, "time": it, "traceid": it, "type": "paid", "data": data}),
        |it, data| json!({"messageId": it, "conversationId": it, "messageType": ["urn:message:Paid"], "message": data, "host": {"processId": it}}),
        |it, data| json!({"uuid": it, "displayName": "Charge", "job": "call", "data": {"command": format!("O:1:{}", data["order_id"])}}),
        |it, data| json!({"actor_name": "charge", "message_id": it, "message_timestamp": it, "kwargs": data}),
        |it, data| json!({"job_class": "Charge", "job_id": it, "enqueued_at": it, "arguments": [data]}),
        |it, data| json!({"id": it, "time": it, "source": "shop", "detail-type": "Paid", "detail": data}),
        |it, data| {
            let event = json!({"specversion": "1.0", "id": it, "data": data.to_string()});
            json!({"MessageId": it, "Signature": it, "Message": event.to_string()})
        },
    ];
    for wrap in envelopes {
        let first = wrap(1, &order("o-1", 1));
        assert!(are_paired([&first, &wrap(2, &order("o-1", 2))]), "{first}");
        assert!(!are_paired([&first, &wrap(2, &order("o-2", 1))]), "{first}");
    }
}

#[test]
fn two_kinds_with_one_body_are_no_copies() {
    let body = json!({"order_id": "o-1"});
    let topics = ["paid", "refunded"];
    let terms = json!({"one-per-payload": true});
    let by_topic = [0, 1].map(|at| sns(at, topics[at], &body, &[]));
    assert_eq!(sent(&by_topic, "Body.MessageId", &terms, &[]), [1, 2]);
    let paid = plan(&by_topic[..1], "Body.MessageId", &terms, &[]).0;
    assert_eq!(sent(&by_topic[1..], "Body.MessageId", &terms, &paid), [1]);
    for (name, expected) in [
        ("event_type", ""),
        ("type", ""),
        ("__TypeId__", ""),
        ("error_type", "#1 = #2"),
        ("content-type", "#1 = #2"),
    ] {
        let export = [0, 1].map(|at| sns(at, "orders", &body, &[(name, topics[at])]));
        assert_eq!(sets(export, "Body.MessageId"), expected, "{name}");
    }
    // The default exchange's routing key is only the queue's name.
    for (exchange, expected) in [("orders", ""), ("", "#1 = #2")] {
        let export = [0, 1].map(|at| {
            let death = json!({"queue": "work", "reason": "rejected", "exchange": exchange, "routing-keys": [topics[at]]});
            rabbitmq(&json!({"message_id": at, "headers": {"x-death": [death]}}), &body)
        });
        assert_eq!(sets(export, "properties.message_id"), expected);
    }
}

#[test]
fn a_missing_kind_matches_a_known_one_and_never_joins_two() {
    let export = |kinds: &[&str]| -> Vec<_> {
        let publish = |(at, kind)| sns(at, "orders", &order("o-1", at), &[("event_type", kind)]);
        kinds.iter().copied().enumerate().map(publish).collect()
    };
    let terms = json!({"hold-copies": true});
    assert_eq!(sent(&export(&["", "paid"]), "Body.MessageId", &terms, &[]), [1]);
    assert_eq!(sent(&export(&["", "paid", "refunded"]), "Body.MessageId", &terms, &[]), [2, 3]);
}

#[test]
fn a_key_is_suggested_first_and_its_copies_are_no_conflict_once_they_are_held() {
    for name in ["idempotency_key", "X-Idempotency-Key"] {
        let export = [(0, "k-1"), (1, "k-1"), (2, "k-2")]
            .map(|(at, key)| sns(at, "orders", &order("o-1", at), &[(name, key)]));
        let path = format!("Body.MessageAttributes.{name}.Value");
        assert_eq!(suggestion(export.clone()), path);
        assert_eq!(sets(export.clone(), &path), "#1 = #2");
        assert_eq!(sent(&export, &path, &json!({}), &[]), [3]);
        assert_eq!(sent(&export, &path, &json!({"hold-copies": true}), &[]), [1, 3]);
    }
}

#[test]
fn a_key_in_the_body_is_suggested_first_with_any_prefix() {
    let export = (0..3).map(|at| sqs(at, &json!({"event_id": at, "payment_idempotency_key": at})));
    assert_eq!(suggestion(export), "body.payment_idempotency_key");
}

#[test]
fn a_message_with_a_key_is_compared_with_sends_that_had_none() {
    let (path, terms) = ("Body.MessageAttributes.idempotency_key.Value", json!({"hold-copies": true}));
    let keyed = |at, key| [sns(at, "orders", &order("o-1", at), &[("idempotency_key", key)])];
    let unkeyed = [sns(0, "orders", &order("o-1", 0), &[])];
    let earlier = plan(&unkeyed, "Body.MessageId", &json!({}), &[]).0;
    assert!(sent(&keyed(1, "k-1"), path, &terms, &earlier).is_empty());
    let earlier = plan(&keyed(1, "k-1"), path, &json!({}), &[]).0;
    assert_eq!(sent(&keyed(2, "k-2"), path, &terms, &earlier), [1]);
    assert_eq!(plan(&keyed(2, "k-1"), path, &terms, &earlier).1[0]["cause"], "already_redriven");
    // A copy without the key is held, although its consumer is stated to be idempotent.
    let terms = json!({"hold-copies": true, "idempotent-consumer": true});
    assert!(sent(&unkeyed, path, &terms, &earlier).is_empty());
    assert_eq!(sent(&[unkeyed, keyed(1, "k-1")].concat(), path, &terms, &[]), [2]);
}

#[test]
fn released_terms_and_ledger_entries_match_only_an_identical_payload() {
    let export = [0, 1, 2].map(|at| sns(at, "orders", &order("o-1", at / 2), &[]));
    assert_eq!(sent(&export, "Body.MessageId", &json!({"one-per-payload": true}), &[]), [1]);
    assert_eq!(
        sent(&export, "Body.MessageId", &json!({"one-per-payload": true, "hold-copies": false}), &[]),
        [1, 3]
    );
    let mut older = plan(&export[..1], "Body.MessageId", &json!({}), &[]).0;
    for key in ["content_sha256", "kind"] {
        older[0].as_object_mut().unwrap().remove(key).unwrap();
    }
    let terms = json!({"hold-copies": true});
    assert!(sent(&export[1..2], "Body.MessageId", &terms, &older).is_empty());
    assert_eq!(sent(&export[2..], "Body.MessageId", &terms, &older), [1]);
    // The entry recognizes the second of these, which is a copy of the first.
    assert!(sent(&[export[2].clone(), export[1].clone()], "Body.MessageId", &terms, &older).is_empty());
}

#[test]
fn a_lambda_event_has_one_payload_hash_whatever_its_operation_id() {
    let notification = json!({"MessageId": "n-1", "Message": order("o-1", 0).to_string()});
    let mut record = sqs(0, &json!({"Records": [{"Sns": notification}]}));
    record["MessageAttributes"] = json!({"event_id": {"DataType": "String", "StringValue": "e-1"}});
    let hash =
        |path| plan(std::slice::from_ref(&record), path, &json!({}), &[]).0[0]["payload_sha256"].clone();
    let own = hash("body.Records[0].Sns.MessageId");
    assert_eq!((own.is_string(), &own), (true, &hash("MessageAttributes.event_id.StringValue")));
}
