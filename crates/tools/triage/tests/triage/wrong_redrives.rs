//! Tests that statements cannot override an export's evidence, and that redrive commands name the right job and report failure.

#![expect(clippy::disallowed_methods, reason = "it reads fixtures and runs a shell")]

use crate::reading::details;
use serde_json::{Value, json};
use std::process::Command;
use triage::{Detail, Ledger, NoCommand, Options, Policy, Reason, Verdict};

const NOW: i64 = 1_773_489_600_000_000;
const TODAY: &str = "2026-03-14T09:00:00Z";
const OLD: &str = "2026-03-01T09:00:00Z";

fn fixture(name: &str) -> Value {
    let path = format!("{}/../../../tests/triage/redrives/{name}.json", env!("CARGO_MANIFEST_DIR"));
    serde_json::from_slice(&std::fs::read(path).unwrap()).unwrap()
}

fn with(mut row: Value, changes: &Value) -> Value {
    row.as_object_mut().unwrap().extend(changes.as_object().unwrap().clone());
    row
}

/// Analyzes an export with every fact stated in favor of a redrive.
fn analyzed(export: &str, ledger: &str) -> Vec<Detail> {
    let said = |value: Value| json!({"value": value, "who": "on-call", "source": "INC-1", "when": NOW});
    let mut stated = json!({"created": said(NOW.into()), "redrives": said(0.into())});
    for fact in ["dead", "approved", "fixed", "schema_supported", "effect_known"] {
        stated[fact] = said(true.into());
    }
    let mut options = Options::default();
    options.statement = serde_json::from_value(stated).unwrap();
    options.policy = Policy {
        now: NOW,
        ttl_seconds: Some(3 * 86_400),
        redrive_budget: Some(1),
        operation: Some("body.operation_id".into()),
        ..Policy::default()
    };
    options.ledger = Some(Ledger::read(ledger).0);
    details(export.as_bytes(), &options)
}

fn decisions(export: &Value, ledger: &str) -> Vec<Verdict> {
    analyzed(&export.to_string(), ledger).into_iter().map(|it| it.verdict).collect()
}

/// For each message, the reason of the first of gates 1 to 5 that it does not pass, if any. The statements cover those gates.
fn holds(export: &Value) -> Vec<Option<Reason>> {
    let first =
        |it: &Verdict| it.gates[..5].iter().find(|gate| gate.passes != Some(true)).map(|gate| gate.reason);
    decisions(export, "").iter().map(first).collect()
}

#[test]
fn finished_cancelled_and_live_jobs_are_held() {
    for (dead, changes) in [
        (
            with(fixture("dead-but-succeeded"), &json!({"StateName": "Failed"})),
            json!([{"StateName": "Succeeded"}, {"StateName": "Deleted"}, {"StateName": "Processing"}]),
        ),
        (
            with(fixture("river-cancelled"), &json!({"state": "discarded"})),
            json!([{"state": "cancelled"}, {"state": "completed"}]),
        ),
        (
            with(fixture("solid-queue-finished"), &json!({"finished_at": null})),
            json!([{"finished_at": TODAY}, {"error": null}]),
        ),
        (
            json!({"worker": "W", "max_attempts": 1, "errors": [], "args": {}}),
            json!([{"state": "cancelled"}, {"state": "completed"}, {"cancelled_at": TODAY}]),
        ),
        (
            json!({"data": "x", "origin": "q", "description": "f()", "enqueued_at": TODAY, "status": "failed"}),
            json!([{"status": "finished"}, {"status": "canceled"}, {"status": "stopped"}]),
        ),
        (
            json!({"Retried": 1, "MaxRetry": 1, "LastErr": "e", "Payload": "e30=", "State": 5}),
            json!([{"State": 6}, {"CompletedAt": TODAY}]),
        ),
        (
            json!({"failedReason": "e", "atm": "2", "data": "{}", "returnvalue": "null"}),
            json!([{"returnvalue": "7"}, {"state": "completed"}]),
        ),
        (
            json!({"serialized_params": {}, "finished_at": TODAY, "error": "E: e"}),
            json!([{"error": null}, {"finished_at": null}, {"error": "GoodJob::Job::DiscardJobError: no"}]),
        ),
        (
            json!({"handler": "x", "run_at": TODAY, "attempts": 1, "failed_at": TODAY}),
            json!([{"failed_at": null}]),
        ),
        (
            json!({"requestContext": {"condition": "RetriesExhausted", "functionArn": "f"}, "requestPayload": {}}),
            json!([{"requestContext": {"condition": "Success", "functionArn": "f"}}]),
        ),
        (
            json!({"Headers": {"NServiceBus.MessageId": "m"}, "Body": "e30="}),
            json!([{"Headers": {"NServiceBus.MessageId": "m", "NServiceBus.ProcessingEnded": TODAY}}]),
        ),
    ] {
        assert_eq!(holds(&dead), [None], "{dead}");
        for change in changes.as_array().unwrap() {
            assert_eq!(holds(&with(dead.clone(), change)), [Some(Reason::NotDead)], "{dead} {change}");
        }
    }
}

#[test]
fn a_dead_copy_of_a_completed_operation_is_held() {
    let jobs =
        ["discarded", "completed"].map(|state| with(fixture("river-cancelled"), &json!({"state": state})));
    assert_eq!(holds(&json!(jobs)), [Some(Reason::SecondCopy), Some(Reason::NotDead)]);
}

#[test]
fn a_stated_creation_time_cannot_make_a_message_younger() {
    assert_eq!(holds(&fixture("created-makes-old-young")), [Some(Reason::OlderByItsBody)]);
    let job = |changes| with(json!({"jid": "b4", "class": "C", "args": []}), &changes);
    assert_eq!(holds(&job(json!({"args": [{"created_at": OLD}]}))), [Some(Reason::OlderByItsBody)]);
    assert_eq!(holds(&job(json!({"failed_at": OLD}))), [Some(Reason::TooOld)]);
    assert_eq!(holds(&job(json!({"enqueued_at": OLD}))), [Some(Reason::TooOld)]);
    assert_eq!(holds(&job(json!({"args": [{"time": 30}]}))), [None]);
}

#[test]
fn an_unreadable_ledger_holds_every_message() {
    let export = fixture("rabbit-failed-publish");
    assert_eq!(decisions(&export, "other,1")[0].gates[7].passes, Some(true));
    assert_eq!(decisions(&export, "ord-5,once")[0].gates[7].passes, None);
}

#[test]
fn a_rejected_call_is_held() {
    let run = fixture("openai-agents-rejected-state");
    let rejected = Some(Reason::NotApproved);
    assert_eq!(holds(&run), [rejected]);
    assert_eq!(holds(&json!([with(run.clone(), &json!({"context": {}})), run])), [rejected]);
    for (decision, expected) in [
        (json!({"rejected": ["call_1"]}), rejected),
        (json!({"rejected": true}), rejected),
        (json!({"default_decision": false}), rejected),
        (json!({"rejected": ["call_2"]}), None),
    ] {
        for context in [
            json!({"approvals": {"refund": decision}}),
            json!({"function_tool_approvals": [{"tool_key": "refund", "decision": decision}]}),
        ] {
            assert_eq!(holds(&with(run.clone(), &json!({"context": context}))), [expected], "{context}");
        }
    }
}

#[test]
fn a_call_is_held_when_an_identical_one_succeeded() {
    let both = [Some(Reason::LaterOneDone), Some(Reason::HasResult)];
    let changed = |at: usize, name: &str, value: &str| {
        let mut items = fixture("openai-agents-repeat-items");
        items[at][name] = value.into();
        holds(&items)
    };
    assert_eq!(holds(&fixture("openai-agents-repeat-items")), both);
    assert_eq!(changed(3, "arguments", r#"{"amount_cents":4900,"order_id":"A-1042"}"#), both);
    assert_eq!(changed(4, "output", "Refunded. The receipt email timed out."), both);
    assert_eq!(changed(3, "arguments", r#"{"order_id":"B-7"}"#)[0], None);
    assert_eq!(changed(3, "name", "lookup")[0], None);
    assert_eq!(changed(4, "output", "Error: card closed")[0], None);
    assert_eq!(changed(4, "output", "Tool execution was not approved.")[1], Some(Reason::NotApproved));
    let call = |id| json!({"type": "tool_use", "id": id, "name": "refund", "input": {"n": 1}});
    let result = json!({"type": "tool_result", "tool_use_id": "b", "content": "paid"});
    assert_eq!(holds(&json!([call("a"), call("b"), result])), both);
    assert_eq!(holds(&json!([call("b"), result, call("c")]))[1], Some(Reason::SecondCopy));
    assert_eq!(
        holds(&fixture("langgraph-paidagain-state")),
        [Some(Reason::HasResult), Some(Reason::SecondCopy)]
    );
}

#[test]
fn a_cancelled_mcp_call_is_held_unless_it_only_timed_out() {
    let call = |id| json!({"jsonrpc": "2.0", "id": id, "method": "tools/call", "params": {"name": "refund", "arguments": {}}});
    let cancel =
        |reason| json!({"method": "notifications/cancelled", "params": {"requestId": 1, "reason": reason}});
    let result = json!({"jsonrpc": "2.0", "id": 2, "result": {"content": []}});
    assert_eq!(holds(&json!([call(1), cancel("User requested cancellation")])), [Some(Reason::NotDead)]);
    assert_eq!(holds(&json!([call(1), cancel("Request timed out")])), [None]);
    assert_eq!(
        holds(&json!([call(1), cancel("Request timed out"), call(2), result]))[0],
        Some(Reason::LaterOneDone)
    );
}

fn command(export: &str) -> Result<String, NoCommand> {
    let Detail { message, mut verdict, .. } = analyzed(export, "").remove(0);
    verdict.stopped = None;
    message.resend(&verdict, "body.bin").map(|it| it.command)
}

#[test]
fn a_command_names_the_exported_job() {
    let joined = fixture("solid-queue-join");
    assert_eq!(
        command(&joined.to_string()).unwrap(),
        "SolidQueue::FailedExecution.find_by!(job_id: '5120').retry"
    );
    let bare = with(joined, &json!({"job_id": null})).to_string();
    assert!(
        command(&bare).unwrap().starts_with("SolidQueue::Job.find_by!(id: '7', active_job_id: '5d0c7a52-")
    );
    assert_eq!(command(&bare.replacen('{', "{\"id\":5120,", 1)), Err(NoCommand::NameMissing));
}

/// Whether a command exits 0 when shell functions replace its tools.
fn succeeds(export: &Value, setup: &str) -> bool {
    let folder = concat!(env!("CARGO_TARGET_TMPDIR"), "/redrive-commands");
    std::fs::create_dir_all(folder).unwrap();
    let script = format!("{setup}\n{}", command(&export.to_string()).unwrap());
    Command::new("sh").args(["-c", &script]).current_dir(folder).output().unwrap().status.success()
}

#[test]
#[cfg_attr(windows, ignore = "the command is for a POSIX shell")]
fn the_rabbitmq_command_fails_unless_the_body_was_routed() {
    let export = fixture("rabbit-failed-publish");
    let run =
        |body: &str, curl: &str| succeeds(&export, &format!("{body}; curl() {{ cat >/dev/null; {curl}; }}"));
    assert!(run("echo x >body.bin", r#"echo '{"routed":true}'"#), "this test needs jq");
    assert!(!run("echo x >body.bin", r#"echo '{"routed":false}'"#));
    assert!(!run("echo x >body.bin", "return 22"));
    assert!(!run("rm body.bin", r#"echo '{"routed":true}'"#));
}

#[test]
#[cfg_attr(windows, ignore = "the command is for a POSIX shell")]
fn the_laravel_command_fails_when_the_job_is_missing() {
    let export = json!({"id": 5, "connection": "c", "queue": "q", "payload": "{}", "exception": "E", "failed_at": TODAY});
    assert!(succeeds(&export, "php() { echo '5 DONE'; }"));
    assert!(!succeeds(&export, "php() { echo 'Unable to find failed job with ID [5].'; }"));
    assert!(!succeeds(&export, "php() { return 1; }"));
}
