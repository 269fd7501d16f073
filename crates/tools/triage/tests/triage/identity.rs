//! Tests operations that failed in several queues, the `redrive.py` ledger, and evidence files as providers export them.

use serde_json::{Value, json};
use triage::{Analysis, Input, Join, Ledger, Options, Terms, analyze};

const ARN: &str = "arn:aws:sqs:eu-west-1:123456789012:";
const URL: &str = "https://sqs.eu-west-1.amazonaws.com/123456789012/";

fn options(mut changes: Value) -> Options {
    let mut terms = json!({
        "now": "2026-03-04T12:00:00Z", "operation": "body.op", "ttl": "7d", "budget": 2, "redrives": 0, "who": "on-call",
        "source": "INC-1", "dead": true, "approved": true, "fixed": true, "schema-supported": true, "unedited": true,
        "effect": "none", "created": "Attributes.SentTimestamp",
    });
    terms.as_object_mut().unwrap().append(changes.as_object_mut().unwrap());
    let mut options = Options::default();
    options.terms = Terms::parse(Input::new("terms.json", terms.to_string().as_bytes())).unwrap();
    options
}

fn sqs(id: &str, queue: &str, body: &Value) -> Value {
    let attributes =
        json!({"SentTimestamp": "1772539200000", "DeadLetterQueueSourceArn": format!("{ARN}{queue}")});
    json!({"MessageId": id, "Body": body.to_string(), "Attributes": attributes})
}

fn rabbitmq(headers: &Value) -> Value {
    json!({
        "exchange": "", "routing_key": "dead", "payload": "{}", "payload_encoding": "string",
        "properties": {"timestamp": 1_772_539_200, "headers": headers}, "dlq_lab": {"fingerprint": "f-1"},
    })
}

/// Builds a ledger with an `intent` event for each attempt's fields, followed by a `sent` event if the attempt has a `sent_id`.
fn ledger(attempts: &[Value]) -> Ledger {
    let mut lines = vec![json!({"format": "dlq-lab-redrive-ledger", "version": 1, "queue": "dlq"})];
    for (attempt, hour) in attempts.iter().zip(1..) {
        let mut event = json!({"event": "intent", "operation_id": "a", "redrive": 1, "at": format!("2026-03-02T0{hour}:00:00Z")});
        event.as_object_mut().unwrap().extend(attempt.as_object().unwrap().clone());
        lines.push(event.clone());
        event["event"] = "sent".into();
        lines.extend(attempt.get("sent_id").map(|_| event));
    }
    let text = lines.iter().map(Value::to_string).collect::<Vec<_>>().join("\n");
    Ledger::parse(Input::new("ledger", text.as_bytes())).unwrap()
}

fn run(messages: &[Value], options: &Options) -> Result<Analysis<'static>, triage::Error> {
    analyze(&[Input::new("export", json!(messages).to_string().as_bytes())], options)
        .map(Analysis::into_owned)
}

/// Each message's reason, or the error's code. Also checks that rereading a message gives the same reasons.
fn reasons(messages: &[Value], options: &Options) -> Vec<&'static str> {
    let analysis = match run(messages, options) {
        Ok(analysis) => analysis,
        Err(error) => return vec![error.code()],
    };
    let rows = analysis.rows().iter().enumerate().map(|(index, row)| {
        let gates = analysis.message(index).unwrap().verdict.gates;
        assert!(gates.iter().all(|it| row.reason(it.gate) == Some(it.reason)));
        row.deciding().map_or("redrive", |it| it.1.id())
    });
    rows.collect()
}

#[test]
fn copies_in_several_queues_pass_only_where_their_effects_are_stated_independent() {
    let body = json!({"op": "a"});
    let export = [sqs("1", "pay", &body), sqs("2", "mail", &body), sqs("3", "mail", &body)];
    for (terms, expected) in [
        (json!({}), ["independence_unknown", "independence_unknown", "second_copy"]),
        (json!({"independent-queues": false}), ["not_independent", "not_independent", "second_copy"]),
        (json!({"independent-queues": true}), ["redrive", "redrive", "second_copy"]),
        (
            json!({"rules": [{"where": {"queue": format!("{ARN}mail")}, "independent-queues": true}]}),
            ["independence_unknown", "redrive", "second_copy"],
        ),
    ] {
        assert_eq!(reasons(&export, &options(terms)), expected);
    }
}

#[test]
fn an_attempt_counts_for_its_origin_and_destination_or_else_for_every_queue() {
    let export = [sqs("1", "pay", &json!({"op": "a"}))];
    for (attempt, expected) in [
        (json!({"destination": format!("{URL}mail"), "sent_id": "x"}), "redrive"),
        (json!({"destination": format!("{URL}pay"), "sent_id": "x"}), "budget_used_up"),
        (
            json!({"destination": format!("{URL}new"), "origin": format!("{ARN}pay"), "sent_id": "x"}),
            "budget_used_up",
        ),
        (json!({"destination": "http://localhost:4566", "sent_id": "x"}), "budget_used_up"),
        (json!({"sent_id": "x"}), "budget_used_up"),
        (json!({"destination": format!("{URL}mail")}), "redrive_pending"),
        (json!({"destination": format!("{URL}pay"), "sent_id": "x", "sha256": "00"}), "ledger_other_body"),
        (json!({"destination": format!("{URL}mail"), "sent_id": "x", "sha256": "00"}), "redrive"),
    ] {
        let mut options = options(json!({"independent-queues": true, "budget": 1}));
        options.ledger = Some(ledger(std::slice::from_ref(&attempt)));
        assert_eq!(reasons(&export, &options), [expected], "{attempt}");
    }
}

#[test]
fn a_message_without_an_id_keeps_its_history_by_lineage() {
    let attempts = [
        json!({"message_id": "1", "sent_id": "2", "destination": "pay"}),
        json!({"message_id": "2", "sent_id": "3", "destination": "pay", "redrive": 2}),
    ];
    let export = ["0", "1", "2", "3"].map(|id| sqs(id, "pay", &json!({})));
    let mut options = options(json!({"idempotent-consumer": true}));
    options.ledger = Some(ledger(&attempts[..1]));
    assert_eq!(reasons(&export[..3], &options), ["redrive", "already_redriven", "redrive"]);
    let verdict = run(&export, &options).unwrap().message(2).unwrap().verdict;
    assert_eq!((verdict.label.as_deref(), verdict.redrives), (Some("a"), Some(1)));
    options.ledger = Some(ledger(&attempts));
    assert_eq!(
        reasons(&export, &options),
        ["redrive", "already_redriven", "already_redriven", "budget_used_up"]
    );
    // The redrive reset the message's timestamp, so its age must come from the ledger.
    options.terms.set("ttl", "2d").unwrap();
    assert_eq!(reasons(&export[3..], &options), ["too_old"]);
}

#[test]
fn equal_rabbitmq_messages_without_an_id_wait_only_for_an_open_intent() {
    let export = [rabbitmq(&json!({})), rabbitmq(&json!({}))];
    let mut options = options(json!({"idempotent-consumer": true, "created": null}));
    for (attempt, expected) in [
        (json!({"fingerprint": "f-1"}), "redrive_pending"),
        (json!({"fingerprint": "f-1", "sent_id": null}), "redrive"),
    ] {
        options.ledger = Some(ledger(&[attempt]));
        assert_eq!(reasons(&export, &options), [expected; 2]);
    }
}

#[test]
fn the_source_queue_is_given_only_where_it_is_certain() {
    let death = |reason, queue| json!([{"reason": reason, "queue": queue, "count": 1}]);
    let address = |address| json!({"MT-Reason": "fault", "MT-Fault-InputAddress": address});
    let redriven = |mut headers: Value| {
        (headers["x-dlq-lab-redrive-id"], headers["x-dlq-lab-queue"]) = (json!("1"), json!("work"));
        headers
    };
    for (headers, expected) in [
        (json!({"x-death": death("expired", "delay"), "x-exception-message": "e"}), None),
        (json!({"x-death": death("rejected", "a"), "NServiceBus.FailedQ": "b"}), None),
        (
            json!({"x-exception-message": "e", "x-original-exchange": "events", "x-original-routingKey": "k"}),
            None,
        ),
        (redriven(json!({"x-exception-message": "e"})), None),
        (
            redriven(json!({"x-exception-message": "e", "x-original-exchange": "dlq-lab.redrive.to.1"})),
            Some("work"),
        ),
        (redriven(json!({"NServiceBus.FailedQ": "ship"})), Some("ship")),
        (redriven(json!({"x-death": death("rejected", "ship")})), Some("ship")),
        (json!({"NServiceBus.FailedQ": "Sales"}), Some("Sales")),
        (json!({"NServiceBus.FailedQ": "Sales@host"}), None),
        (address("rabbitmq://host:5672/vhost/bills?durable=true"), Some("bills")),
        (address("rabbitmq://host/bills?bind=true&queue=other"), None),
    ] {
        let analysis = run(&[rabbitmq(&headers)], &options(json!({"created": null}))).unwrap();
        let route = analysis.message(0).unwrap().message.route(analysis.sources()[0].export.text());
        assert_eq!(route.and_then(|it| it.source).as_deref(), expected, "{headers}");
    }
}

#[test]
fn the_earlier_of_the_exported_and_the_stated_retention_counts() {
    let mut message = sqs("1", "pay", &json!({"op": "a"}));
    message["dlq_lab"] = json!({"retention_ends": "2026-03-05T12:00:00Z"});
    for (retention, hours) in [(None, 24), (Some("14d"), 24), (Some("25h"), 1)] {
        let analysis =
            run(&[message.clone()], &options(json!({"fixed": false, "retention": retention}))).unwrap();
        assert_eq!(analysis.first_deletion().unwrap().seconds_left, hours * 3600);
    }
}

#[test]
fn evidence_is_read_as_providers_export_it() {
    let export = ["pay-1", "pay-2"].map(|op| sqs(&format!("m-{op}"), "pay", &json!({"op": op})));
    let read = ["redrive", "effect_happened"].as_slice();
    for (csv, expected) in [
        ("Operation_ID,Status\npay-1,open\npay-2,charged", read),
        ("charge,status,op\n,open,pay-1\nch_2,charged,pay-2", read),
        ("status,op\nopen,pay-1\ncharged,pay-2", read),
        (",op,status\n0,pay-1,open\n1,pay-2,charged", read),
        ("Report,Charges\nGenerated,2026-03-04\nop,status\npay-1,open\npay-2,charged", read),
        ("Account ID,acct_1\nop,status\npay-1,open\npay-2,charged", read),
        ("Generated,2026-03-04\n\npayment,status\npay-1,open\npay-2,charged", read),
        ("Charges, March 2026\n\npayment;status;amount\npay-1;open;1,5\npay-2;charged;2", read),
        ("Charges,,\n,,\nop,status,amount\npay-1,open,1\npay-2,charged,2", read),
        ("```csv\nop,status\npay-1,open\npay-2,charged\n```", read),
        ("op,status\n\u{1b}[1mpay-1,charged", &["bad_join_row"]),
        ("op,Status,STATUS\npay-1,open,open", &["no_such_column"]),
        ("pay-2,charged\nop,status\npay-1,open\npay-2,open", &["bad_join_header"]),
        ("at,op,status\n1,pay-1,open\n2,PAY-2,charged", &["id_case_differs"]),
        ("at,op,parent,status\n1,pay-1,pay-2,open", &["similar_row_id"; 2]),
    ] {
        let rules = [("open", "none"), ("charged", "happened")]
            .map(|(status, effect)| json!({"where": {"provider.status": status}, "effect": effect}));
        let mut options = options(json!({"effect": null, "rules": rules}));
        options.joins.push(Join::parse(Input::new("provider.csv", csv.as_bytes())).unwrap());
        assert_eq!(reasons(&export, &options), expected, "{csv}");
    }
}

#[test]
fn a_terms_file_has_version_2_only_with_a_term_that_needs_it() {
    let rule = json!({"rules": [{"where": {}, "idempotent-consumer": true}]});
    for (terms, version) in [(json!({"version": 2}), 1), (rule, 2)] {
        assert_eq!(serde_json::to_value(options(terms).terms).unwrap()["version"], version);
    }
}

#[test]
fn the_copy_that_failed_again_passes_beside_an_older_duplicate() {
    let mut options = options(json!({"created": "body.at"}));
    options.ledger =
        Some(ledger(&[json!({"message_id": "m-1", "destination": format!("{URL}work"), "sent_id": "m-3"})]));
    let copy = |id| sqs(id, "work", &json!({"op": "a", "at": "2026-03-01T00:00:00Z"}));
    assert_eq!(reasons(&[copy("m-2"), copy("m-3")], &options), ["second_copy", "redrive"]);
}
