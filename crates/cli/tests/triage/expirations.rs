//! A RabbitMQ message whose `expiration` has passed is sent only if it is stated to be still wanted.

use super::charges::reasons;
use super::operation_ids::{ALL, rabbitmq, triage};
use serde_json::{Value, json};

/// One minute before the time of the decision, 2026-03-14T13:00:00Z.
const A_MINUTE_AGO: u64 = 1_773_493_140;

const HELD: &str = "expiration_passed";

fn death(queue: &str, reason: &str, expiration: Option<&str>) -> Value {
    let mut entry = json!({"queue": queue, "reason": reason, "count": 1, "time": A_MINUTE_AGO});
    if let Some(expiration) = expiration {
        entry["original-expiration"] = json!(expiration);
    }
    entry
}

fn message(headers: &Value) -> Value {
    rabbitmq(&json!({"headers": headers}), &json!({"operation_id": "op-1"}))
}

fn died(reason: &str, expiration: &str) -> Value {
    message(&json!({"x-death": [death("orders", reason, Some(expiration))]}))
}

fn reason(record: Value, flags: &str) -> String {
    reasons(&triage([record], &format!("{ALL} --operation body.operation_id --json {flags}"))).remove(0)
}

fn deadline(record: Value, flags: &str) -> Value {
    let folder = tempfile::tempdir().unwrap();
    let line = format!("{ALL} --operation body.operation_id {flags} --plan {}", folder.path().display());
    triage([record], &line).assert_prints(0, &[]);
    let plan = std::fs::read(folder.path().join("plan.json")).unwrap();
    serde_json::from_slice::<Value>(&plan).unwrap()["messages"][0]["deadline"].clone()
}

#[test]
fn an_expired_message_has_lapsed_and_another_lapses_that_long_after_it_died() {
    assert_eq!(reason(died("expired", "86400000"), ""), HELD);
    for cause in ["rejected", "maxlen", "delivery_limit"] {
        assert_eq!(reason(died(cause, "60000"), ""), HELD);
        assert_eq!(reason(died(cause, "60001"), ""), "sent");
    }
}

#[test]
fn an_expiration_or_a_time_that_cannot_be_read_counts_as_passed() {
    for expiration in ["soon", "-1", ""] {
        assert_eq!(reason(died("rejected", expiration), ""), HELD, "{expiration}");
    }
    let with_time = |time: Value| {
        let mut entry = death("orders", "rejected", Some("120000"));
        entry["time"] = time;
        reason(message(&json!({"x-death": [entry]})), "")
    };
    assert_eq!(with_time(Value::Null), HELD);
    assert_eq!(with_time(json!({"!": "timestamp", "value": A_MINUTE_AGO})), "sent");
}

#[test]
fn a_delay_or_a_ttl_of_the_queue_is_no_expiration() {
    let delay = death("orders.delay", "expired", Some("2000"));
    for headers in [
        json!({"x-death": [death("orders", "rejected", None), delay]}),
        json!({"x-death": [delay, death("orders", "rejected", None)]}),
        json!({"x-death": [delay], "x-exception-message": "timeout"}),
        json!({"x-death": [death("orders", "expired", None)]}),
    ] {
        assert_eq!(reason(message(&headers), ""), "sent", "{headers}");
    }
}

#[test]
fn the_report_names_the_statement_that_releases_it() {
    let line = format!("{ALL} --operation body.operation_id");
    triage([died("expired", "2000")], &line).assert_prints(1, &["Open questions", "  --wanted-after-expiry"]);
    assert_eq!(reason(died("expired", "2000"), "--wanted-after-expiry"), "sent");
    assert_eq!(reason(died("expired", "2000"), "--wanted-after-expiry=no"), "producer_expired");
    triage([died("expired", "2000")], "--wanted-after-expiry").assert_prints(2, &["needs_who"]);
}

#[test]
fn the_statement_lifts_neither_the_ttl_nor_a_frameworks_own_expiry() {
    assert_eq!(reason(died("expired", "2000"), "--wanted-after-expiry --ttl 1h"), "too_old");
    let deaths = [death("celery", "expired", Some("2000"))];
    let task = json!({"task": "charge", "id": "t-1", "lang": "py", "expires": "2026-03-14T12:59:00Z", "x-death": deaths});
    assert_eq!(reason(message(&task), "--wanted-after-expiry"), "producer_expired");
}

#[test]
fn the_plan_ends_at_the_expiration_unless_the_message_is_wanted_after_it() {
    assert_eq!(deadline(died("rejected", "120000"), "--ttl 1d"), "2026-03-14T13:01:00Z");
    assert_eq!(deadline(died("rejected", "18446744073709551615"), "--ttl 1d"), "2026-03-15T12:00:00Z");
    for record in [died("rejected", "120000"), died("expired", "2000")] {
        assert_eq!(deadline(record, "--ttl 1d --wanted-after-expiry"), "2026-03-15T12:00:00Z");
    }
}
