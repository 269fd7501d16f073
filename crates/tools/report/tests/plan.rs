//! The files of a redrive plan, and the script's ledger and headers as inputs of the next triage.

#![cfg(feature = "triage")]

use report::triage::plan;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use triage::{Input, Ledger, Options, analyze};

const HEADER: &str = r#"{"format":"dlq-lab-redrive-ledger","version":1,"queue":"orders-dlq"}"#;
const ARN: &str = "arn:aws:sqs:eu-west-1:123456789012:orders";

fn options() -> Options {
    let terms = json!({
        "now": "2026-03-14T12:00:00Z", "operation": "body.operation_id", "created": "body.created_at", "ttl": "3d",
        "budget": 1, "redrives": 0, "who": "on-call", "source": "INC-1", "dead": true, "approved": true,
        "fixed": true, "schema_supported": true, "effect": "none", "unedited": true,
    });
    serde_json::from_value(json!({ "terms": terms })).unwrap()
}

fn body(operation: &str) -> String {
    format!("{{ \"operation_id\": {}, \"created_at\": \"2026-03-14T09:00:00Z\" }}\r\n", json!(operation))
}

fn sqs(id: &str, body: &str) -> Value {
    json!({ "MessageId": id, "Body": body, "Attributes": { "DeadLetterQueueSourceArn": ARN } })
}

fn rabbitmq(operation: &str, reason: &str) -> Value {
    let death = json!({ "queue": "orders", "reason": reason, "count": 1, "time": 1_773_486_000 });
    json!({ "payload": body(operation), "payload_encoding": "string", "properties": { "headers": { "x-death": [death] } } })
}

/// The parsed `plan.json`, and every file by its path.
fn plan_of(records: &[Value], options: &Options) -> (Value, BTreeMap<String, String>) {
    let export = json!(records).to_string();
    let analysis = analyze(&[Input::new("export.json", export.as_bytes())], options).unwrap();
    let mut files = Vec::new();
    let summary = plan::write(&analysis, &report::Options::default(), &mut |path, bytes| {
        files.push((path.to_owned(), String::from_utf8(bytes.to_vec()).unwrap()));
        Ok(())
    })
    .unwrap();
    assert_eq!(summary.scripted + summary.manual + summary.held, records.len());
    let (last, manifest) = files.last().unwrap();
    assert_eq!(last, "plan.json");
    (serde_json::from_str(manifest).unwrap(), files.into_iter().collect())
}

fn column(list: &Value, key: &str) -> Value {
    list.as_array().unwrap().iter().map(|it| it[key].clone()).collect()
}

fn ledger_text(operation: &str, events: &[&str]) -> String {
    let line = |event| {
        format!(
            r#"{{"event":"{event}","operation_id":"{operation}","redrive":1,"at":"2026-03-14T11:00:00.000Z"}}"#
        )
    };
    [HEADER.to_owned()].into_iter().chain(events.iter().map(line)).map(|line| line + "\n").collect()
}

fn ledger(text: &str) -> Result<Ledger, triage::Error> {
    Ledger::parse(Input::new("ledger.jsonl", text.as_bytes()))
}

#[test]
fn a_plan_has_exact_bodies_and_ids_under_generated_names() {
    let body = body("../user@example.com");
    let (plan, files) = plan_of(&[sqs("../m-1", &body), sqs("m-2", &body), json!(7)], &options());
    assert_eq!(
        files.keys().collect::<Vec<_>>(),
        [".gitignore", "bodies/000001.bin", "incident.md", "plan.json", "redrive.py"]
    );
    assert_eq!(files["bodies/000001.bin"], body);
    assert_eq!(files["redrive.py"], plan::SCRIPT);
    assert!(!files["incident.md"].contains("user@example.com"));
    let sha256 = "1f9d5c92115fa3080b8ad8d7d739420c183054b9b97c9c52bd62c578a768d5c5";
    // The hash of `{}`, a line break and the key, since the body has only that key and a per-publish time.
    let content = "dfdec8a1429d8adcf3d9d7c872b6e336e8381fe40abadfb2e0b14718f3f4d962";
    let expected = json!({
        "format": "dlq-lab-redrive-plan", "version": 4, "created_at": "2026-03-14T12:00:00Z",
        "messages": [{
            "number": 1, "broker": "sqs", "message_id": "../m-1", "operation_id": "../user@example.com", "sha256": sha256,
            "body": "bodies/000001.bin", "source": ARN, "deadline": "2026-03-17T09:00:00Z", "redrives": 0,
            "fingerprint": null, "size": files["bodies/000001.bin"].len(),
            "content_sha256": content, "key": "../user@example.com", "hold_copies": true,
        }],
        "held": [
            {
                "number": 2, "message_id": "m-2", "operation_id": "../user@example.com", "sha256": sha256,
                "source": "arn:aws:sqs:eu-west-1:123456789012:orders", "fingerprint": null, "cause": "duplicate",
                "unanswered": false,
            },
            {
                "number": 3, "message_id": null, "operation_id": null, "sha256": null, "source": null,
                "fingerprint": null, "cause": "unreadable", "unanswered": false,
            },
        ],
    });
    assert_eq!(plan, expected);
}

#[test]
fn only_the_selected_message_is_planned() {
    let mut options = options();
    options.terms.set("message", "2").unwrap();
    let (plan, _) = plan_of(&[sqs("m-1", &body("a")), sqs("m-2", &body("b"))], &options);
    assert_eq!(column(&plan["messages"], "message_id"), json!(["m-2"]));
}

#[test]
fn an_sns_notification_is_sent_with_its_envelope() {
    let envelope =
        json!({ "Type": "Notification", "TopicArn": "t", "MessageId": "sns-1", "Message": body("a") })
            .to_string();
    let (plan, files) = plan_of(&[sqs("m-1", &envelope)], &options());
    assert_eq!(files["bodies/000001.bin"], envelope);
    assert_eq!(["broker", "message_id"].map(|key| &plan["messages"][0][key]), ["sqs", "m-1"]);
}

#[test]
fn rabbitmq_messages_go_back_to_the_queue_that_rejected_them() {
    let mut celery = rabbitmq("c", "rejected");
    for (name, value) in [("task", "shop.charge"), ("id", "task-1"), ("lang", "py")] {
        celery["properties"]["headers"][name] = value.into();
    }
    let (plan, _) = plan_of(&[rabbitmq("a", "rejected"), rabbitmq("b", "expired"), celery], &options());
    assert_eq!(column(&plan["messages"], "broker"), json!(["rabbitmq", "rabbitmq", "rabbitmq"]));
    assert_eq!(column(&plan["messages"], "source"), json!(["orders", "orders", "orders"]));
    assert_eq!(column(&plan["messages"], "message_id"), json!([null, null, null]));
}

#[test]
fn other_systems_get_their_own_command_and_a_ledger_row() {
    let kafka = json!({
        "topic": "orders.DLT", "partition": 0, "offset": 1, "key": "k", "payload": body("a,\"b"),
        "headers": ["kafka_dlt-original-topic", "orders"],
    });
    let (plan, files) = plan_of(&[kafka], &options());
    assert_eq!(column(&plan["messages"], "broker"), json!([null]));
    let commands = &files["commands.md"];
    for expected in ["kcat", " bodies/000001.bin", "2026-03-17T09:00:00Z"] {
        assert!(commands.contains(expected), "{commands}");
    }
    let row = commands.lines().skip_while(|line| *line != "```csv").nth(1).unwrap();
    assert_eq!(ledger(row).unwrap().of("a,\"b").unwrap().redrives, 1);
}

#[test]
fn a_message_with_the_redrive_header_is_held_without_a_ledger() {
    let mut redriven = rabbitmq("a", "rejected");
    redriven["properties"]["headers"]["x-dlq-lab-redrive-id"] = "1f".into();
    let (plan, _) = plan_of(&[redriven, rabbitmq("b", "rejected")], &options());
    assert_eq!(column(&plan["messages"], "operation_id"), json!(["b"]));
}

#[test]
fn only_a_failed_send_is_planned_again() {
    for (events, redrives, is_pending) in [
        (&["intent"][..], 1, true),
        (&["intent", "sent"], 1, false),
        (&["intent", "sent", "deleted"], 1, false),
        (&["intent", "failed"], 0, false),
        (&["intent", "failed", "intent"], 1, true),
        // Sorted in a spreadsheet.
        (&["intent", "intent", "failed"], 1, true),
        (&["sent", "intent", "intent", "failed"], 1, true),
    ] {
        let ledger = ledger(&ledger_text("a", events)).unwrap();
        assert_eq!(
            (ledger.of("a").unwrap().redrives, ledger.is_pending("a")),
            (redrives, is_pending),
            "{events:?}"
        );
        let mut options = options();
        options.terms.set("budget", "5").unwrap();
        options.ledger = Some(ledger);
        let (plan, _) = plan_of(&[sqs("m-1", &body("a"))], &options);
        assert_eq!(plan["messages"] == json!([]), redrives > 0, "{events:?}");
    }
}

/// Opens `text` as CSV with one delimiter, and saves it with another and an empty column.
fn saved_by_spreadsheet(text: &str, opened: u8, saved: u8) -> String {
    let mut reader = csv::ReaderBuilder::new()
        .delimiter(opened)
        .has_headers(false)
        .flexible(true)
        .from_reader(text.as_bytes());
    let mut writer = csv::WriterBuilder::new().delimiter(saved).flexible(true).from_writer(Vec::new());
    for row in reader.records() {
        writer.write_record(row.unwrap().iter().chain([""])).unwrap();
    }
    format!("\u{feff}{}", String::from_utf8(writer.into_inner().unwrap()).unwrap())
}

#[test]
fn a_ledger_saved_by_a_spreadsheet_reads_the_same_or_is_refused() {
    let text = ledger_text("007", &["intent", "sent"]) + &ledger_text("คืนเงิน:1", &["intent"]);
    for [opened, saved] in [*b",,", *b",;", *b",\t", *b";;", *b"\t,"] {
        for line_end in ["\n", "\r\n", "\r"] {
            let saved = saved_by_spreadsheet(&text, opened, saved).replace('\n', line_end);
            assert_eq!(ledger(saved.trim_end()).unwrap(), ledger(&text).unwrap(), "{saved}");
        }
    }
    let split_id = saved_by_spreadsheet(&ledger_text("a,007,b", &["intent"]), b',', b',');
    assert_eq!(ledger(&split_id).unwrap_err().line(), Some(2));
}

#[test]
fn an_interrupted_write_leaves_the_intent_open() {
    let (before, after) = (ledger_text("ก", &["intent"]), ledger_text("ก", &["intent", "failed"]));
    for length in before.len()..after.len() - 1 {
        assert!(
            Ledger::parse(Input::new("", &after.as_bytes()[..length])).unwrap().is_pending("ก"),
            "{length}"
        );
    }
}

#[test]
fn a_damaged_or_newer_ledger_is_refused_at_its_line() {
    let text = ledger_text("a", &["intent", "sent"]);
    for (text, code, line) in [
        (text.replace("\"version\":1", "\"version\":2"), "ledger_version", 1),
        (text.replace(HEADER, ""), "bad_ledger_event", 2),
        (text.replace("sent", "queued"), "bad_ledger_event", 3),
        (text.replace("Z\"}", ""), "bad_ledger_event", 2),
        (text.clone() + "b,1", "bad_ledger_event", 4),
    ] {
        let error = ledger(&text).unwrap_err();
        assert_eq!((error.code(), error.line()), (code, Some(line)), "{text}");
        assert!(report::triage::error(&error, report::Language::En).contains("ledger"));
        assert_eq!(Ledger::read(&text).1[0].line, line);
    }
}

#[test]
fn ledgers_are_distinguished_from_evidence_and_exports() {
    for text in [HEADER, "operation_id,redrives\na,1", "# INC-1\npay-7,1,2026-03-14T11:30:00Z"] {
        assert!(Ledger::detect(text.as_bytes()), "{text}");
    }
    let export = sqs("m-1", r#"{"event":"sent","operation_id":"a","redrive":1}"#).to_string();
    for text in ["", "operation_id,status\na,1", "operation_id,count\na,1", &export] {
        assert!(!Ledger::detect(text.as_bytes()), "{text}");
    }
}
