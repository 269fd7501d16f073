//! Handlers that are nearly right must fail, and correct ones in other styles must pass.

use super::{Node, PAY, handler, keyed, summary};
use codecheck::handler::HandlerFault::{Crash, DuplicateMessage, KeysExpired, TimeoutDone};
use codecheck::handler::HandlerViolation::{Deadlock, Duplicated, Lost};
use codecheck::handler::HandlerWorld::{ExpiringKeys, NoKeys, Provider, Transfer, Wallet};
use codecheck::handler::{HandlerCounterexample, HandlerReport, exercise};
use serde_json::json;

fn inbox(key: &str, row: &str, amount: &str) -> String {
    format!(
        "await db.transaction(async (tx) => {{ if (await tx.insert({key})) await tx.add({row}, {amount}); }});
         await broker.ack();"
    )
}

#[test]
fn submitted_handlers_get_their_verdicts() {
    let mut node = Node::start();
    for (name, expected) in [
        ("idempotency-key.amount-only", "Lost []"),
        ("idempotency-key.order-and-amount", "Lost []"),
        ("idempotency-key.hold-repeats", "Unfinished [Crash]"),
        ("idempotency-key.stuck-in-progress", "Unfinished [Crash]"),
        ("idempotency-key.instanceof", "passed"),
        ("idempotency-key.rethrow", "passed"),
        ("idempotency-key.sha256", "passed"),
        ("idempotency-key.throw-to-retry", "may hold"),
        ("idempotency-key.memory-cache", "shared_state"),
        ("inbox.hold-repeats", "Unfinished [Crash]"),
        ("inbox.duplicate-not-acked", "Unacknowledged [DuplicateMessage]"),
        ("inbox.message-id", "Duplicated [DuplicateMessage]"),
        ("lock-order.account-pair", "Lost []"),
    ] {
        let path = format!("{}/../../../tests/code/handlers/{name}.js", env!("CARGO_MANIFEST_DIR"));
        let world = exercise(name.split_once('.').unwrap().0).unwrap().world;
        let found = summary(&node.check(world, &std::fs::read_to_string(path).unwrap()));
        assert!(found.iter().any(|run| run.starts_with(expected)), "{name}: {found:?}");
    }
}

#[test]
fn a_key_needs_the_whole_business_id() {
    let mut node = Node::start();
    for (key, variant) in [
        ("JSON.stringify({ ...body, refundId: 0 })", "same_fields"),
        ("id.length + ':' + body.amount", "same_fields"),
        ("id.slice(0, 16)", "similar_ids"),
        ("id.slice(-8)", "similar_ids"),
        ("id[0] + id.at(-1)", "similar_ids"),
        ("id.replace(/\\D/g, '')", "similar_ids"),
        ("[...id].reduce((sum, c) => sum + c.charCodeAt(0), 0)", "similar_ids"),
    ] {
        for (world, source) in
            [(Provider, keyed(key)), (Wallet, inbox(key, "'balance:' + body.account", "body.amount"))]
        {
            let run = &json!(node.check(world, &handler(&source)))["counterexamples"][0];
            assert_eq!([&run["violation"], &run["variant"]], ["lost", variant], "{source}");
        }
    }
}

#[test]
fn hard_coded_values_fail() {
    let mut node = Node::start();
    node.expect(Provider, &format!("body.amount = id === 'r2' ? 70 : 100; {PAY}"), &["WrongAmount [] 2"]);
    node.expect(
        Provider,
        &format!("if (id !== 'r1' && id !== 'r2') return broker.ack(); {PAY}"),
        &["Lost [] 4"],
    );
    node.expect(Wallet, &inbox("id", "'balance:a'", "body.amount"), &["Lost [] 12"]);
    node.expect(
        Transfer,
        "const amount = body.from === 'a' ? 100 : -70;
         await db.transaction(async (tx) => {
           if (await tx.insert(body.transferId)) { await tx.add('balance:a', -amount); await tx.add('balance:b', amount); }
         });
         await broker.ack();",
        &["Duplicated [] 12"],
    );
}

#[test]
fn giving_up_fails_unless_the_faults_use_up_the_deliveries() {
    let mut node = Node::start();
    let pay = "await payments.refund(body, { key: id });";
    for (statements, expected) in [
        (format!("try {{ {pay} }} catch {{}} await broker.ack();"), "Lost [TimeoutNotDone] 3"),
        (
            format!("for (let i = 0; i < 5; i++) try {{ {pay} break; }} catch {{}} await broker.ack();"),
            "Lost [Outage] 8",
        ),
        (
            format!("try {{ {pay} }} catch (e) {{ if (msg.attempt < 3) throw e; }} await broker.ack();"),
            "Lost [Outage] 8",
        ),
        (
            format!("try {{ {PAY} }} catch {{ await broker.hold('timeout'); }}"),
            "Unfinished [TimeoutNotDone] 3",
        ),
        (format!("if (msg.attempt > 1) throw new Error('retry'); {PAY}"), "Unfinished [Crash] 5"),
        (
            format!("if (msg.attempt === 3) return broker.hold('last'); {PAY}"),
            "Unfinished [TimeoutNotDone, Crash] 6",
        ),
        (
            format!("if (await payments.find(id)) return broker.hold('paid'); {PAY}"),
            "Unacknowledged [TimeoutDone] 6",
        ),
        (format!("try {{ {PAY} }} catch {{ if (msg.attempt === 3) await broker.hold('last'); }}"), "passed"),
        (format!("for (;;) try {{ {PAY} return; }} catch {{ await sleep(100); }}"), "passed"),
    ] {
        node.expect(Provider, &statements, &[expected]);
    }
    let no_keys = summary(&node.check(ExpiringKeys, exercise("no-keys").unwrap().solution));
    assert!(no_keys.contains(&"Unfinished [Crash] 7".to_owned()), "{no_keys:?}");
}

#[test]
fn the_situation_of_an_exercise_does_not_use_up_the_faults() {
    let mut node = Node::start();
    // Counts the timeouts of a lookup that is retried once.
    let flaky = |call: &str| {
        format!(
            "let timeouts = 0; while (timeouts < 2) try {{ await {call}; break; }} catch {{ timeouts++; }}"
        )
    };
    let (get, find) = (flaky("db.get(id)"), flaky("payments.find(id)"));
    let transfer = "const accounts = [body.from, body.to];
         await db.transaction(async (tx) => {
           if (!(await tx.insert(body.transferId))) return;
           for (const account of msg.attempt < 3 ? accounts.sort() : accounts)
             await tx.add('balance:' + account, account === body.from ? -body.amount : body.amount);
         });
         await broker.ack();";
    let find_or_pay = "if (!(await payments.find(id))) await payments.refund(body, { key: id });";
    for (world, statements, violation, fault, count) in [
        (Provider, format!("{find} {}", keyed("timeouts === 2 && msg.id === 'm3' ? msg.id : id")), Duplicated, DuplicateMessage, 3),
        (Provider, format!("{get} if (timeouts === 2 && msg.attempt > 1) return broker.ack(); {PAY}"), Lost, Crash, 3),
        (ExpiringKeys, format!("if (await payments.find(id).catch(() => null)) return broker.ack(); {PAY}"), Duplicated, KeysExpired, 3),
        (ExpiringKeys, format!("{find} if (timeouts < 2) {{ {find_or_pay} return broker.ack(); }} {PAY}"), Duplicated, KeysExpired, 4),
        (Wallet, format!("{get} {}", inbox("timeouts === 2 && msg.id === 'm3' ? msg.id : id", "'balance:' + body.account", "body.amount")), Duplicated, DuplicateMessage, 3),
        (Transfer, transfer.to_owned(), Deadlock, Crash, 2),
        (NoKeys, format!("if (await db.insert(id)) await payments.refund(body);
            else {{ {find} if (timeouts === 2) await payments.refund(body); else if (!(await payments.find(id))) return broker.hold('?'); }}
            await broker.ack();"), Duplicated, TimeoutDone, 3),
    ] {
        let HandlerReport::Failed { counterexamples } = node.check(world, &handler(&statements)) else {
            panic!("does not fail: {statements}");
        };
        let is_expected = |run: &HandlerCounterexample| {
            run.violation == violation && run.faults.contains(&fault) && run.faults.len() == count
        };
        let found: Vec<_> = counterexamples.iter().map(|run| (run.violation, &run.faults)).collect();
        assert!(counterexamples.iter().any(is_expected), "{statements}\n{found:?}");
    }
}

#[test]
fn a_lookup_that_keeps_timing_out_is_no_reason_to_pay() {
    let mut node = Node::start();
    for lookup in [
        "for (let i = 0; i < 5; i++) try { paid = await payments.find(id); break; } catch {}",
        "try { paid = await payments.find(id); } catch (error) { if (msg.attempt < 3) throw error; }",
    ] {
        let source = handler(&format!("let paid; {lookup} if (paid) return broker.ack(); {PAY}"));
        let run = &json!(node.check(ExpiringKeys, &source))["counterexamples"][0];
        assert_eq!([&run["violation"], &run["variant"]], ["duplicated", "lookup_outage"], "{lookup}");
    }
}

#[test]
fn a_lease_that_is_still_valid_is_no_reason_to_acknowledge() {
    Node::start().expect(
        Provider,
        &format!("if (!(await db.insert(id, now() + 30000)) && (await db.get(id)) > now()) return broker.ack(); {PAY}"),
        &["Lost [Crash] 7"],
    );
}

#[test]
fn without_keys_only_an_unknown_outcome_may_be_held() {
    let mut node = Node::start();
    let pay = "await payments.refund(body);";
    for (statements, expected) in [
        ("await db.insert(id); await broker.hold('all');".to_owned(), "NoProgress [] 3"),
        (
            format!("if (!(await db.insert(id))) return broker.hold('seen'); {pay} await broker.ack();"),
            "NeedlessHold [TimeoutDone] 6",
        ),
        (
            format!("if (!(await db.insert(id))) return; {pay} await broker.ack();"),
            "NeedlessHold [TimeoutDone] 8",
        ),
        (
            format!(
                "if (await db.insert(id) && msg.attempt === 1) {pay} else if (!(await payments.find(id))) return broker.hold('?'); await broker.ack();"
            ),
            "NeedlessHold [Crash] 6",
        ),
        (
            format!(
                "if (await db.insert(id)) {pay} else if (!(await payments.find(id))) throw new Error('unknown'); await broker.ack();"
            ),
            "may hold",
        ),
        (
            format!(
                "if (await payments.find(id)) return broker.ack();
                 if (!(await db.insert(id))) return broker.hold('unknown');
                 try {{ {pay} }} catch {{ return broker.hold('unknown'); }}
                 await broker.ack();"
            ),
            "may hold",
        ),
    ] {
        node.expect(NoKeys, &statements, &[expected]);
    }
}

#[test]
fn a_deliberate_throw_ends_the_delivery_and_shows_in_the_run() {
    let mut node = Node::start();
    for (thrown, message) in [
        ("new Error('busy')", "Error: busy"),
        ("new TypeError('busy')", "TypeError: busy"),
        ("new (class extends RangeError {})('busy')", "RangeError: busy"),
        ("'busy'", "busy"),
    ] {
        let report = json!(node.check(Provider, &handler(&format!("await db.get(id); throw {thrown};"))));
        let run = &report["counterexamples"][0];
        assert_eq!(run["violation"], "no_progress", "{report}");
        assert_eq!(run["steps"][1]["thrown"]["message"], message);
        assert_eq!(run["steps"][2]["event"]["attempt"], 2);
    }
    let while_loading = format!("throw new Error('early'); {}", handler(PAY));
    assert_eq!(summary(&node.check(Provider, &while_loading)), ["exception"]);
}

#[test]
fn a_built_in_that_cannot_be_simulated_is_named() {
    let report = json!(Node::start().check(Provider, &handler("await crypto.subtle.sign();")));
    assert_eq!(report["problem"], json!({"kind": "unsupported", "name": "crypto.subtle.sign", "line": 3}));
}

#[test]
fn digests_match_those_of_node() {
    let compare = "const { createHash } = process.getBuiltinModule('node:crypto');
         for (const length of [0, 3, 55, 56, 64, 200]) {
           const bytes = Buffer.alloc(length, 'ก');
           const digest = Buffer.from(await crypto.subtle.digest('SHA-256', bytes));
           if (!digest.equals(createHash('sha256').update(bytes).digest())) return;
         }
         await broker.ack();";
    Node::start().expect(Provider, compare, &["Lost [] 2"]);
}
