//! A failing run has a hint only if the code makes that mistake.

use super::node::Node;
use super::{handler, keyed};
use codecheck::handler::HandlerWorld::{AgentTool, ExpiringKeys, Provider, Wallet};
use codecheck::handler::{HandlerCounterexample, HandlerFault, HandlerReport, HandlerWorld, exercise};
use serde_json::json;

fn runs(node: &mut Node, world: HandlerWorld, statements: &str) -> Vec<HandlerCounterexample> {
    let report = node.check(world, &handler(statements));
    let HandlerReport::Failed { counterexamples } = report else { panic!("{statements}") };
    counterexamples
}

fn inbox(skip_if: &str) -> String {
    format!(
        "await db.transaction(async (tx) => {{
           if ({skip_if}) return;
           await tx.add('balance:' + body.account, body.amount);
         }});
         await broker.ack();"
    )
}

#[test]
fn the_broker_id_is_blamed_only_if_it_is_a_key() {
    let mut node = Node::start();
    let lookup_on_retry = format!("if (msg.attempt === 1 || !(await payments.find(id))) {}", keyed("id"));
    for (world, statements, expected) in [
        (Provider, keyed("'refund:' + msg.id"), true),
        (Wallet, inbox("!(await tx.insert(msg.id))"), true),
        (Provider, keyed("uuid()"), false),
        (exercise("key-expiry").unwrap().world, lookup_on_retry, false),
    ] {
        let runs = runs(&mut node, world, &statements);
        assert!(runs.iter().any(|run| run.faults.contains(&HandlerFault::DuplicateMessage)));
        assert_eq!(runs.iter().any(|run| run.keyed_by_broker_id), expected, "{statements}");
    }
}

#[test]
fn a_missing_await_is_named_by_its_line() {
    let mut node = Node::start();
    let race = "await Promise.race([sleep(9), payments.refund(body, { key: id })]); await broker.ack();";
    for (world, statements, expected) in [
        (Wallet, inbox("!tx.insert(id, true)"), Some(4)),
        (Wallet, inbox("tx.get(id)"), Some(4)),
        (Provider, keyed("id").replacen("await", "", 1), Some(3)),
        (Wallet, inbox("await tx.get(id)"), None),
        (Wallet, inbox("(await Promise.all([tx.get(id), tx.get('other')]))[0]"), None),
        (Provider, race.to_owned(), None),
    ] {
        assert_eq!(runs(&mut node, world, &statements)[0].unawaited_line, expected, "{statements}");
    }
}

#[test]
fn a_shared_key_is_named_with_its_call() {
    let mut node = Node::start();
    for world in [Provider, ExpiringKeys, AgentTool] {
        for key in ["'r1'", "body.orderId"] {
            let run = json!(runs(&mut node, world, &format!("\n{}", keyed(key)))[0]);
            assert_eq!([&run["cause"], &run["line"]], [&json!("shared_key"), &json!(4)], "{run}");
            let shared = &run["shared_key"];
            assert_eq!([&shared["refund"], &shared["owner"]], ["r2", "r1"], "{run}");
            let call = &run["steps"][usize::try_from(shared["step"].as_u64().unwrap()).unwrap()]["event"];
            assert_eq!(call["name"], "payments.refund");
            assert!(call["args"].as_str().unwrap().starts_with("r2, "), "{run}");
        }
    }
}

#[test]
fn a_refund_that_is_lost_in_another_way_has_no_shared_key() {
    let mut node = Node::start();
    for statements in [
        "await broker.ack(); await payments.refund(body, { key: id });".to_owned(),
        "if (await db.insert('r1')) await payments.refund(body, { key: 'r1' }); await broker.ack();"
            .to_owned(),
        "await payments.refund(body); await broker.ack();".to_owned(),
        keyed("uuid()"),
    ] {
        for run in runs(&mut node, Provider, &statements) {
            assert_eq!((run.cause, json!(run).get("shared_key")), (None, None), "{statements}");
        }
    }
}
