//! Which field triage suggests as the operation ID, and when it warns that the ID cannot show duplicates.

use super::Run;
use serde_json::{Value, json};

pub(super) const ALL: &str = "--dead --approved --fixed --schema-supported --effect-known --unedited --ttl 9999d --budget 1 --redrives 0 \
                   --created 2026-03-14T12:00:00Z --now 2026-03-14T13:00:00Z --who on-call --source INC-1";

pub(super) fn triage(records: impl IntoIterator<Item = Value>, line: &str) -> Run {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("export.json");
    std::fs::write(&path, records.into_iter().map(|it| it.to_string()).collect::<Vec<_>>().join("\n"))
        .unwrap();
    Run::new("", line, &[&path])
}

pub(super) fn suggestion(records: impl IntoIterator<Item = Value>) -> Value {
    triage(records, "--json").json()["likely_operation_path"].clone()
}

pub(super) fn sqs(number: usize, body: &Value) -> Value {
    let attributes = json!({"DeadLetterQueueSourceArn": "arn:aws:sqs:eu-west-1:123456789012:orders"});
    json!({"MessageId": format!("m-{number}"), "Body": body.to_string(), "Attributes": attributes})
}

pub(super) fn rabbitmq(properties: &Value, body: &Value) -> Value {
    json!({"properties": properties, "payload": body.to_string(), "payload_encoding": "string"})
}

fn kafka(keys: usize) -> impl Iterator<Item = Value> {
    (0..6).map(move |number| {
        let (key, payload) = (format!("customer-{}", number % keys), json!({"total": number}).to_string());
        json!({"topic": "orders.DLT", "partition": 0, "offset": number, "ts": 1, "key": key, "payload": payload})
    })
}

#[test]
fn a_field_that_different_messages_share_is_not_suggested() {
    assert_eq!([2, 5, 6].map(|keys| suggestion(kafka(keys))), [Value::Null, Value::Null, json!("key")]);
    let orders = |name: &'static str| (0..6).map(move |at| sqs(at, &json!({name: at % 2, "order_id": at})));
    assert_eq!(suggestion(orders("correlation_id")), "body.order_id");
    assert_eq!(suggestion(orders("idempotency_key")), "body.idempotency_key");
}

#[test]
fn a_field_that_few_messages_have_is_not_suggested() {
    let test_event =
        json!({"Service": "Amazon S3", "Event": "s3:TestEvent", "RequestId": "5582815E1AEA5ADF"});
    for position in [0, 14] {
        let mut bodies: Vec<_> =
            (0..14).map(|at| json!({"Records": [{"s3": {"object": {"key": at}}}]})).collect();
        bodies.insert(position, test_event.clone());
        assert_eq!(suggestion(bodies.iter().enumerate().map(|(at, body)| sqs(at, body))), Value::Null);
    }
}

#[test]
fn equal_payloads_under_a_per_publish_id_are_listed_and_sent_once() {
    type Publish = fn(usize, &Value) -> Value;
    let envelopes: [(&str, Publish); 4] = [
        ("Body.MessageId", |at, order| {
            let (id, message) = (format!("n-{at}"), order.to_string());
            sqs(
                at,
                &json!({"Type": "Notification", "MessageId": id, "TopicArn": "orders", "Message": message}),
            )
        }),
        ("body.id", |at, order| {
            sqs(at, &json!({"id": at, "source": "shop", "detail-type": "Placed", "detail": order}))
        }),
        ("properties.message_id", |at, order| rabbitmq(&json!({"message_id": format!("m-{at}")}), order)),
        ("properties.correlation_id", |at, order| {
            rabbitmq(&json!({"correlation_id": format!("c-{at}")}), order)
        }),
    ];
    for (path, publish) in envelopes {
        let export = |orders: [u8; 3]| (0..3).map(move |at| publish(at, &json!({"order": orders[at]})));
        let (line, warning) = (format!("{ALL} --operation {path}"), "equal payloads: #1 = #3.");
        triage(export([1, 2, 1]), &line).assert_prints(1, &["2 can be redriven", warning]);
        triage(export([1, 2, 1]), "").assert_prints(1, &[path, warning]);
        assert!(!triage(export([1, 2, 3]), &line).stdout.contains("equal payloads"), "{path}");
    }
}

#[test]
fn a_notification_in_a_lambda_event_is_compared_by_its_message() {
    let export = [r#"{"order":1}"#, r#"{"order":2}"#, r#"{"order": 1}"#].into_iter().enumerate();
    let export = export.map(|(at, message)| {
        let notification = json!({"MessageId": format!("n-{at}"), "Message": message});
        let attributes = json!({"RequestID": {"StringValue": "r"}, "ErrorCode": {"StringValue": "200"}});
        let event = json!({"Records": [{"EventSource": "aws:sns", "Sns": notification}]});
        json!({"MessageId": format!("m-{at}"), "Body": event.to_string(), "MessageAttributes": attributes})
    });
    triage(export, &format!("{ALL} --operation body.Records[0].Sns.MessageId"))
        .assert_prints(1, &["2 can be redriven", "equal payloads: #1 = #3."]);
}

type Headers = fn(&str, &str) -> Value;

/// Kafka's tools print headers as a map, as one list of names and values, or as a list of pairs.
const HEADER_FORMS: [(&str, Headers); 3] = [
    ("headers.NAME", |name, id| json!({name: id})),
    ("headers[1]", |name, id| json!([name, id])),
    ("headers[0].value", |name, id| json!([{"key": name, "value": id}])),
];

fn kafka_order(offset: usize, headers: &Value, order: usize) -> Value {
    let payload = json!({"order": order}).to_string();
    json!({"topic": "orders.DLT", "partition": 0, "offset": offset, "ts": 1, "headers": headers, "payload": payload})
}

#[test]
fn a_header_is_a_per_publish_id_by_its_name_in_every_form() {
    for (path, headers) in HEADER_FORMS {
        for (name, is_per_publish) in
            [("event_id", true), ("message_id", true), ("idempotency_key", false), ("order_id", false)]
        {
            let export = (0..3).map(|at| kafka_order(at, &headers(name, &format!("id-{at}")), at % 2));
            let run = triage(export, &format!("{ALL} --operation {}", path.replace("NAME", name)));
            assert_eq!(run.stdout.contains("equal payloads: #1 = #3."), is_per_publish, "{path} {name}");
        }
    }
}

#[test]
fn a_shared_header_is_suggested_only_if_it_is_named_as_a_key_in_every_form() {
    for (path, headers) in HEADER_FORMS {
        let export = |name| (0..4).map(move |at| kafka_order(at, &headers(name, "same"), at));
        assert_eq!(suggestion(export("idempotency_key")), path.replace("NAME", "idempotency_key"));
        assert_eq!(suggestion(export("request_id")), Value::Null, "{path}");
    }
}

#[test]
fn events_of_another_source_or_type_are_not_equal() {
    let events = [("shop", "Placed"), ("shop", "Paid"), ("billing", "Paid")].into_iter().enumerate();
    let events = events.map(|(at, (source, kind))| {
        sqs(at, &json!({"id": at, "source": source, "detail-type": kind, "detail": {}}))
    });
    let run = triage(events, &format!("{ALL} --operation body.id"));
    assert_eq!((run.status, run.stdout.contains("equal payloads")), (0, false));
}

#[test]
fn json_payloads_are_compared_by_value_and_others_by_their_bytes() {
    for (payloads, is_equal) in [
        ([r#"{"a":1,"b":{"c":2,"d":3}}"#, "{\"b\": {\"d\": 3, \"c\": 2},\r\n \"a\": 1}\n"], true),
        ([r#"{"name":"ก/"}"#, r#"{"name":"\u0e01\/"}"#], true),
        (["ship 1 23", "ship 1 23"], true),
        (["ship 1 23", "ship 12 3"], false),
        ([r#"{"order":9007199254740992}"#, r#"{"order":9007199254740993}"#], false),
        ([r#"{"order":"a b"}"#, r#"{"order":"ab"}"#], false),
        (["[1,2]", "[2,1]"], false),
    ] {
        let sns = |at: usize| {
            let (id, message) = (format!("n-{at}"), payloads[at]);
            sqs(at, &json!({"Type": "Notification", "MessageId": id, "TopicArn": "t", "Message": message}))
        };
        let amqp = |at: usize| {
            let properties = json!({"message_id": format!("m-{at}")});
            json!({"properties": properties, "payload": payloads[at], "payload_encoding": "string"})
        };
        for (path, export) in
            [("Body.MessageId", [0, 1].map(sns)), ("properties.message_id", [0, 1].map(amqp))]
        {
            let run = triage(export, &format!("{ALL} --operation {path}"));
            assert_eq!(
                (run.status, run.stdout.contains("equal payloads")),
                (i32::from(is_equal), is_equal),
                "{path} {payloads:?}"
            );
        }
    }
}
