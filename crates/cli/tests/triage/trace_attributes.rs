//! Each publish has its own trace context, so `traceparent` and `tracestate` do not tell two messages apart.

use super::Run;
use super::copies::{are_paired, order, plan, sent};
use super::operation_ids::sqs;
use serde_json::{Value, json};

const ID: &str = "body.Records[0].Sns.MessageId";

/// The content hash, and the name for `not-copies`, that release `ebef5562` gave to `lambda(_, 0, TRACE)`.
const RELEASED_HASH: &str = "59f1e7ae7cb6444370a238f50398cf8e974f3be6a986334a34585161f28f6798";
const RELEASED_NAME: &str = "37798dbadf8496bb";
const TRACE: &[(&str, &str)] = &[("traceparent", "t-1")];

fn notification(number: usize, second: usize, attributes: &[(&str, &str)]) -> Value {
    let typed =
        |(name, value): &(&str, &str)| ((*name).to_owned(), json!({"Type": "String", "Value": value}));
    let attributes: Value = attributes.iter().map(typed).collect();
    let message = order("o-1", second).to_string();
    json!({"MessageId": format!("n-{number}"), "Message": message, "MessageAttributes": attributes})
}

fn lambda(number: usize, second: usize, attributes: &[(&str, &str)]) -> Value {
    sqs(number, &json!({"Records": [{"Sns": notification(number, second, attributes)}]}))
}

#[test]
fn hold_copies_sees_the_copy_in_a_lambda_dlq() {
    let report = Run::new("holds", "lambda-trace.json --terms lambda-trace.terms.json --json", &[]).json();
    let causes: Vec<_> = report["letters"].as_array().unwrap().iter().map(|it| &it["cause"]).collect();
    assert_eq!(causes, ["redrive", "redrive", "redrive", "duplicate"]);
}

#[test]
fn only_the_trace_attributes_do_not_count() {
    let terms = json!({"hold-copies": true});
    let cases: [(&[_], &[_], &[u64]); 5] = [
        (TRACE, &[("traceparent", "t-2"), ("tracestate", "a=1")], &[1]),
        (TRACE, &[], &[1]),
        (
            &[("step", "capture"), ("TraceParent", "t-1")],
            &[("step", "capture"), ("TraceParent", "t-2")],
            &[1],
        ),
        (
            &[("step", "capture"), ("traceparent", "t-1")],
            &[("step", "refund"), ("traceparent", "t-2")],
            &[1, 2],
        ),
        (&[("step", "refund"), ("traceparent", "t-1")], TRACE, &[1, 2]),
    ];
    for (first, second, expected) in cases {
        let export = [lambda(0, 0, first), lambda(1, 1, second)];
        assert_eq!(sent(&export, ID, &terms, &[]), expected, "{first:?} {second:?}");
        let earlier = plan(&export[..1], ID, &terms, &[]).0;
        assert_eq!(
            sent(&export[1..], ID, &terms, &earlier).len() + 1,
            expected.len(),
            "{first:?} {second:?}"
        );
    }
}

#[test]
fn they_count_in_no_envelope_but_do_in_a_payload() {
    let mut untraced = notification(1, 1, &[]);
    untraced.as_object_mut().unwrap().remove("MessageAttributes");
    assert!(are_paired([&notification(0, 0, TRACE), &untraced]));
    let jobs =
        [0, 1].map(|it| json!({"job_class": "Charge", "job_id": it, "traceparent": it, "arguments": [7]}));
    assert!(are_paired(jobs.each_ref()));
    let payloads = [0, 1].map(|it| json!({"order_id": "o-1", "traceparent": it}));
    assert!(!are_paired(payloads.each_ref()));
}

#[test]
fn a_released_ledger_entry_holds_the_same_copy() {
    let terms = json!({"hold-copies": true});
    let entry = json!({"operation_id": "n-0", "content_sha256": RELEASED_HASH});
    assert!(sent(&[lambda(1, 1, TRACE)], ID, &terms, &[entry]).is_empty());
    assert_eq!(plan(&[lambda(0, 0, TRACE)], ID, &terms, &[]).0[0]["content_sha256"], RELEASED_HASH);
}

#[test]
fn a_released_name_releases_the_same_messages() {
    let terms = json!({"hold-copies": true, "not-copies": RELEASED_NAME});
    let other = [("traceparent", "t-2")];
    let export = [lambda(0, 0, TRACE), lambda(1, 1, &other), lambda(2, 2, TRACE), lambda(3, 3, &other)];
    assert_eq!(sent(&export, ID, &terms, &[]), [1, 2, 3]);
}

#[test]
fn a_released_answer_does_not_release_a_conflict() {
    let terms = json!({"hold-copies": true});
    // Both have the ID `n-0`.
    let with_one_id = |second: &[(&str, &str)]| {
        let mut export = vec![lambda(0, 0, TRACE), lambda(0, 1, second)];
        export[1]["MessageId"] = "m-1".into();
        export
    };
    assert_eq!(sent(&with_one_id(TRACE), ID, &terms, &[]), [1]);
    let mut export = with_one_id(&[("traceparent", "t-2")]);
    assert!(sent(&export, ID, &terms, &[]).is_empty());
    export.push(lambda(2, 2, TRACE));
    assert!(sent(&export, ID, &terms, &[]).is_empty());
}
