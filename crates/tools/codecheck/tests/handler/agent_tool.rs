//! Each mistake in an agent's tool fails for its own cause, and safe tools pass.

use super::node::Node;
use super::{PAY, handler, keyed};
use codecheck::handler::HandlerWorld::{AgentTool, Provider};
use codecheck::handler::{HandlerReport, exercise};
use serde_json::json;

fn catching(key: &str) -> String {
    format!(
        "try {{ await payments.refund(body, {{ key: {key} }}); }}
         catch (error) {{ if (!(error instanceof IdempotencyError)) throw error; }}
         await broker.ack();"
    )
}

#[test]
fn every_failing_run_has_the_true_cause() {
    let mut node = Node::start();
    let hashed = |text: &str| keyed(&format!("createHash('md5').update({text}).digest('hex')"));
    for (statements, violation, cause) in [
        ("await payments.refund(body); await broker.ack();".to_owned(), "duplicated", Some("no_key")),
        (keyed("msg.id"), "duplicated", Some("key_from_call_id")),
        (keyed("uuid()"), "duplicated", Some("key_changed")),
        (hashed("id + msg.attempt"), "duplicated", Some("key_changed")),
        (hashed("JSON.stringify(body)"), "duplicated", Some("key_from_wording")),
        (format!("await db.get(id); {}", keyed("id + body.reason")), "duplicated", Some("key_from_wording")),
        (keyed("body.orderId + body.amount"), "no_progress", Some("shared_key")),
        (catching("body.orderId + body.amount"), "lost", Some("shared_key")),
        (PAY.to_owned(), "unacknowledged", Some("arguments_changed")),
        (format!("delete body.reason; {PAY}"), "wrong_reason", None),
        (format!("body.reason = 'refund'; {PAY}"), "wrong_reason", None),
        (format!("body.reason = 'Arrived broken'; {PAY}"), "wrong_reason", None),
        (PAY.replace("await broker.ack();", ""), "no_progress", None),
        (catching("id").replace("throw error", ""), "lost", None),
    ] {
        let report = json!(node.check(AgentTool, &handler(&statements)));
        let runs = report["counterexamples"].as_array().expect(&statements);
        assert_eq!(runs[0]["violation"], violation, "{statements}");
        for run in runs.iter().filter(|run| run["violation"] == violation) {
            assert_eq!(run["cause"].as_str(), cause, "{statements}");
        }
    }
}

#[test]
fn safe_tools_pass_without_saving_their_arguments() {
    let mut node = Node::start();
    for statements in [catching("id"), format!("if (!(await payments.find(id))) {PAY}")] {
        let report = node.check(AgentTool, &handler(&statements));
        assert!(matches!(report, HandlerReport::Passed { .. }), "{statements}\n{report:#?}");
    }
}

#[test]
fn the_starter_fails_only_where_a_retry_is_reworded() {
    let (mut node, starter) = (Node::start(), exercise("agent-tool").unwrap().starter);
    assert!(matches!(node.check(Provider, starter), HandlerReport::Passed { .. }));
    let HandlerReport::Failed { counterexamples } = node.check(AgentTool, starter) else { panic!() };
    let reasons: Vec<_> = counterexamples[0].steps.iter().filter_map(|step| step.reason).collect();
    assert_eq!(reasons, ["Arrived broken", "Item was damaged"]);
}
