//! A failing run has a hint only if the code makes that mistake.

use super::node::Node;
use super::{handler, keyed};
use codecheck::handler::HandlerWorld::{Provider, Wallet};
use codecheck::handler::{HandlerCounterexample, HandlerFault, HandlerReport, HandlerWorld, exercise};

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
