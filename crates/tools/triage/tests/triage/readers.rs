//! Tests that the parsers handle each system's output, and that read errors identify the kind of input.

#![expect(clippy::disallowed_methods, reason = "the tests read sample files")]

use crate::reading::command_if_passed;
use serde_json::{Value, json};
use triage::{Export, Loss, Message, NoCommand, ReadErrorCode, System, WarningCode};

/// 2026-03-14T09:00:00Z, in microseconds.
const CREATED: i64 = 1_773_478_800_000_000;

fn text(file: &str) -> String {
    std::fs::read_to_string(format!("{}/../../../tests/triage/{file}", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

fn messages(text: &str) -> Vec<Message> {
    Export::open(text.as_bytes(), None).unwrap().messages().map(Result::unwrap).collect()
}

fn sample(name: &str) -> Message {
    messages(&text(&format!("{name}.json"))).remove(0)
}

/// A sample with one top-level field replaced.
fn changed(name: &str, field: &str, value: Value) -> Message {
    let mut record: Value = serde_json::from_str(&text(&format!("{name}.json"))).unwrap();
    record[field] = value;
    messages(&record.to_string()).remove(0)
}

fn warns(message: &Message, code: WarningCode) -> bool {
    message.warnings.iter().any(|it| it.code == code)
}

fn command(message: &Message) -> Result<String, NoCommand> {
    command_if_passed(message).map(|it| it.command)
}

fn camel_case(value: Value) -> Value {
    let Value::Object(members) = value else { return value };
    members.into_iter().map(|(key, it)| (key[..1].to_lowercase() + &key[1..], camel_case(it))).collect()
}

#[test]
fn service_bus_is_read_from_both_dotnet_sdks_in_either_case() {
    for name in ["message", "received"] {
        let pascal = text(&format!("regressions/service-bus-{name}.json"));
        let camel = camel_case(serde_json::from_str(&pascal).unwrap()).to_string();
        for export in [pascal, camel] {
            let message = messages(&export).remove(0);
            assert_eq!(message.system, System::AzureServiceBus);
            assert!(message.body().unwrap().is_exact && !warns(&message, WarningCode::NotATime));
            assert!(
                message.operations.iter().any(|it| it.path == "body.operation_id" && it.value == "sub-31")
            );
            assert_eq!(message.broker_id.unwrap().value, "41095346599755001");
            assert_eq!(message.clocks.created.unwrap().micros_since_epoch, CREATED);
            assert_eq!(message.failure.class.unwrap().value, "MaxDeliveryCountExceeded");
            assert_eq!((message.attempts[0].value, &*message.schemas[0].value), (10, "Renewed"));
        }
    }
}

#[test]
fn a_service_bus_body_is_never_guessed() {
    let received = |body| changed("regressions/service-bus-received", "Body", body);
    for body in [json!({}), json!({"Length": 2, "IsEmpty": false, "MediaType": null}), Value::Null] {
        let message = received(body);
        assert!(message.body().is_none() && warns(&message, WarningCode::BodyNotSerialized));
    }
    for body in [json!("e30="), json!("{}"), json!({"$type": "System.Byte[]", "$value": "e30="})] {
        assert_eq!(received(body).body().unwrap().text(), Some("{}"));
    }
    assert!(received(json!("eyJvc...")).body().is_none());
    let cut = changed("regressions/service-bus-message", "Body", json!([123, 125]));
    assert_eq!(cut.body().unwrap().loss, Some(Loss::LengthDiffers));
    let projected = messages(r#"{"MessageId":"m","Body":"ping","DeadLetterReason":"x"}"#);
    assert_eq!(projected[0].body().unwrap().loss, Some(Loss::TextOrBase64));
}

#[test]
fn bullmq_jobs_that_succeeded_on_a_retry_are_not_dead() {
    let export = text("regressions/bullmq-outcomes.jsonl");
    let dead = |export: &str| messages(export).iter().map(|it| it.put_aside.is_some()).collect::<Vec<_>>();
    assert_eq!(dead(&export), [[false; 6].as_slice(), &[true; 4]].concat());
    let parsed = export.lines().nth(1).unwrap();
    assert_eq!(dead(&parsed.replacen('{', r#"{"state":"failed","#, 1)), [true]);
    assert_eq!(dead(&parsed.replace(r#""attempts":3"#, r#""attempts":2,"stackTraceLimit":1"#)), [false]);
}

#[test]
fn interrupted_and_cancelled_jobs_have_a_warning() {
    for message in [
        sample("regressions/good-job-interrupted"),
        sample("redrives/solid-queue-finished"),
        changed("regressions/river-rescued", "metadata", json!({})),
        changed("regressions/river-rescued", "errors", json!([])),
        changed("samples/rq-1-failed", "exc_info", json!("Work-horse terminated unexpectedly")),
        changed("exports/bullmq-job-json", "stalledCounter", json!(1)),
    ] {
        assert!(warns(&message, WarningCode::ConsumerMayHaveRun), "{message:?}");
    }
    assert!(!warns(&sample("redrives/solid-queue-join"), WarningCode::ConsumerMayHaveRun));
    for message in
        [sample("redrives/river-cancelled"), changed("samples/rq-1-failed", "status", json!("canceled"))]
    {
        assert!(warns(&message, WarningCode::JobCancelled) && message.put_aside.is_none());
    }
}

#[test]
fn a_job_deadline_is_its_expiry() {
    assert_eq!(sample("regressions/laravel-retry-until").expires_at.unwrap().source, "payload.retryUntil");
    for (max_age, expected) in
        [(json!(60), Some(60_000)), (json!(60.0), Some(60_000)), (json!(0), None), (json!(i64::MAX), None)]
    {
        let message = changed("samples/dramatiq-1-message", "options", json!({"max_age": max_age}));
        let created = message.clocks.created.unwrap().micros_since_epoch;
        assert_eq!(message.expires_at.map(|it| it.micros_since_epoch - created), expected);
    }
}

#[test]
fn a_later_solid_queue_timestamp_makes_no_job_younger() {
    let created =
        |field| changed("redrives/solid-queue-join", field, json!("2026-03-14T11:00:00Z")).clocks.created;
    assert_eq!(created("updated_at"), None);
    assert_eq!(created("created_at").unwrap().micros_since_epoch, CREATED);
}

#[test]
fn symfony_counts_retries_and_names_the_transport() {
    let message = changed("regressions/symfony-retry-count", "queue_name", json!("failed_mail"));
    assert_eq!((message.attempts[0].value, message.redrives.evidence.len()), (3, 0));
    assert!(command(&message).unwrap().ends_with("retry 43 --force --transport=failed_mail"));
    let retried = text("regressions/symfony-retry-count.json").replace(":2,", ":0,");
    assert_eq!(messages(&retried)[0].redrives.evidence.len(), 1);
}

#[test]
fn rq_has_a_command_once_the_id_is_known() {
    let hash = sample("samples/rq-1-failed");
    assert_eq!(hash.schemas[0].value, "shop.charge");
    assert!(warns(&hash, WarningCode::JobIdMissing));
    assert_eq!(command(&hash), Err(NoCommand::NameMissing));
    let job = changed("samples/rq-1-failed", "key", json!("rq:job:--all"));
    assert!(command(&job).unwrap().contains("--queue=billing -- --all"));
}

#[test]
fn dashboard_and_client_output_is_read() {
    let [shown, row] = ["regressions/good-job-dashboard", "regressions/good-job-canonical-hash"].map(sample);
    let body = |message: &Message| serde_json::from_slice::<Value>(&message.body().unwrap().bytes).unwrap();
    assert_eq!((body(&shown), command(&shown)), (body(&row), command(&row)));
    assert_eq!(shown.put_aside.unwrap(), "_good_job.finished_at");

    let go = sample("regressions/pubsub-go-message");
    assert_eq!((go.system, go.attempts[0].value, body(&go)), (System::PubSub, 6, json!({})));
    assert_eq!(go.broker_id.unwrap().value, "9001");

    let advisory = text("regressions/nats-sub-output.txt");
    let found = messages(&format!("09:00:00 Subscribing on $JS.EVENT.>\n{advisory}\n{advisory}^C"));
    let found: Vec<_> = found.iter().map(|it| (it.system, it.place.line)).collect();
    assert_eq!(found, [(System::Nats, 3), (System::Nats, 6)]);
}

#[test]
fn read_errors_identify_the_kind_of_input() {
    let refusal = |text: &str, system| {
        Export::open(text.as_bytes(), system).unwrap().messages().finish().unwrap_err().code
    };
    for log in [
        &*text("regressions/sidekiq-journal-line.txt").repeat(2),
        "worker-1 | 2026-03-14T09:00:01Z failed",
        "W, [2026-03-14T09:00:01 #41] WARN -- : failed",
        "level=error msg=failed",
    ] {
        for system in [None, Some(System::Sidekiq)] {
            assert_eq!(refusal(log, system), ReadErrorCode::LogLine, "{log}");
        }
    }
    assert_eq!(refusal("[#1] Received on \"orders\"\nhello", None), ReadErrorCode::NatsText);
    for system in System::all().filter(|system| *system != System::Kafka) {
        assert_eq!(refusal(r#"{"x":1}"#, Some(system)), ReadErrorCode::SystemMismatch, "{system}");
    }
}

#[test]
fn service_bus_dates_from_older_serializers_are_read() {
    for date in ["/Date(1773478800000)/", "/Date(1773478800000+0700)/", "/Date(1773478800000-0500)/"] {
        let export = json!({"EnqueuedTimeUtc": date, "ExpiresAtUtc": "/Date(253402300799999)/", "DeliveryCount": 1, "Body": "{}"});
        let message = messages(&export.to_string()).remove(0);
        assert_eq!(message.warnings, []);
        assert_eq!(message.clocks.created.unwrap().micros_since_epoch, CREATED);
    }
}

#[test]
fn a_body_that_the_service_bus_sdk_parsed_has_a_warning() {
    for (body, is_parsed) in
        [(json!("a"), true), (json!({}), true), (json!({"type": "Buffer", "data": [97]}), false)]
    {
        let message = messages(&json!({"deadLetterReason": "x", "body": body}).to_string()).remove(0);
        assert_eq!(warns(&message, WarningCode::BodyParsed), is_parsed);
        assert_eq!(message.body().unwrap().is_exact, !is_parsed);
    }
}

#[test]
fn responses_of_java_python_and_dotnet_clients_are_read() {
    for (list, record, system) in [
        ("messages", json!({"messageId": "1", "receiptHandle": "r", "body": "{}"}), System::Sqs),
        (
            "received_messages",
            json!({"message": {"message_id": "1", "attributes": {}, "data": "e30="}}),
            System::PubSub,
        ),
        (
            "$values",
            json!({"DeadLetterReason": "x", "ApplicationProperties": {}, "Body": "e30="}),
            System::AzureServiceBus,
        ),
    ] {
        let message = messages(&json!({list: [record]}).to_string()).remove(0);
        assert_eq!((message.system, message.body().unwrap().text()), (system, Some("{}")));
    }
}
