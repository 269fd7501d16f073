//! The handler check's verdicts on real JavaScript. The expected verdicts are model-labelled.

#![expect(clippy::disallowed_methods, reason = "the inputs are files")]

mod agent_tool;
mod endless_outage;
mod grading;
mod hints;
mod node;
mod python;

use codecheck::handler::HandlerWorld::{NoKeys, Provider, Transfer, Wallet};
use codecheck::handler::{EXERCISES, HandlerCheck, HandlerReport, HandlerWorld, exercise};
use node::Node;
use serde_json::json;

const PAY: &str = "await payments.refund(body, { key: id }); await broker.ack();";

/// A handler whose statements start on line 3.
fn handler(statements: &str) -> String {
    format!(
        "async function handler(msg, {{ db, payments, broker, uuid, now, sleep }}) {{
           const {{ body }} = msg, id = body.refundId;
           {statements}
         }}"
    )
}

fn keyed(key: &str) -> String {
    format!("await payments.refund(body, {{ key: {key} }}); await broker.ack();")
}

/// The verdict, or each counterexample's violation, faults and length.
fn summary(report: &HandlerReport) -> Vec<String> {
    match report {
        HandlerReport::Passed { held: None, .. } => vec!["passed".into()],
        HandlerReport::Passed { .. } => vec!["may hold".into()],
        HandlerReport::Failed { counterexamples } => counterexamples
            .iter()
            .map(|run| format!("{:?} {:?} {}", run.violation, run.faults, run.steps.len()))
            .collect(),
        HandlerReport::CouldNotCheck { problem, .. } => vec![json!(problem)["kind"].as_str().unwrap().into()],
    }
}

impl Node {
    #[track_caller]
    fn expect(&mut self, world: HandlerWorld, statements: &str, expected: &[&str]) {
        let found = summary(&self.check(world, &handler(statements)));
        assert!(
            expected.iter().all(|&line| found.iter().any(|found| found == line)),
            "{statements}\n{found:#?}"
        );
    }
}

#[test]
fn broken_handlers_get_a_shortest_run_for_each_kind_of_fault() {
    let mut node = Node::start();
    node.expect(
        Provider,
        "await broker.ack(); await payments.refund(body);",
        &["Lost [TimeoutDone] 2", "Lost [Crash] 3", "Duplicated [VisibilityTimeoutExpired] 7"],
    );
    node.expect(
        Provider,
        "await payments.refund(body); await broker.ack();",
        &["Duplicated [TimeoutDone] 4"],
    );
    node.expect(Provider, "if (!(await db.get(id))) { await payments.refund(body); await db.put(id, true); } await broker.ack();", &["Duplicated [TimeoutDone] 6", "Duplicated [VisibilityTimeoutExpired] 7"]);
    node.expect(
        Wallet,
        "if (await db.insert(id, true)) await db.add('balance:' + body.account, body.amount); await broker.ack();",
        &["Lost [TimeoutDone] 5"],
    );
    node.expect(
        Wallet,
        "await db.transaction(async (tx) => {
           if (!(await tx.get(id))) { await tx.add('balance:' + body.account, body.amount); await tx.put(id, true); }
         });
         await broker.ack();",
        &["Duplicated [VisibilityTimeoutExpired] 13"],
    );
    node.expect(
        Provider,
        "await db.transaction(async (tx) => { if (await tx.insert(id, true)) await payments.refund(body); });
         await broker.ack();",
        &["Duplicated [TimeoutNotDone] 9"],
    );
    node.expect(Provider, &keyed("uuid()"), &["Duplicated [TimeoutDone] 4"]);
    node.expect(Provider, &keyed("msg.id"), &["Duplicated [DuplicateMessage] 5"]);
    node.expect(
        Provider,
        "if (!(await payments.find(id))) await payments.refund(body); await broker.ack();",
        &["Duplicated [LatePayment] 7"],
    );
    node.expect(
        Provider,
        "payments.refund(body, { key: id }); await broker.ack();",
        &["Lost [TimeoutNotDone] 3"],
    );
    node.expect(Provider, &keyed("body.orderId"), &["Lost [] 6"]);
    node.expect(Provider, "await broker.hold('unsure');", &["NoProgress [] 2"]);
    node.expect(Provider, "", &["NoProgress [] 4"]);
}

#[test]
fn correct_handlers_pass() {
    let mut node = Node::start();
    node.expect(Provider, PAY, &["passed"]);
    node.expect(Wallet, "await db.transaction(async (tx) => { if (await tx.insert(id)) await tx.add('balance:' + body.account, body.amount); });
         await broker.ack();", &["passed"]);
    node.expect(NoKeys, "if (await db.insert(id, { done: false })) { await payments.refund(body); await db.put(id, { done: true }); }
         else if (!(await db.get(id)).done && !(await payments.find(id))) return broker.hold('unknown');
         await broker.ack();", &["may hold"]);
    node.expect(Provider, "await db.get('config'); await db.get(body.orderId); await db.insert(id, 'started'); await db.get(id);
         for (let attempt = 1; ; attempt++) {
           try { await payments.refund(body, { key: id }); break; } catch (error) { if (attempt === 3) throw error; }
         }
         await payments.find(id);
         await db.transaction(async (tx) => { await tx.put(id, 'done'); await tx.put('audit:' + id, true); });
         await db.get(id); await broker.ack();", &["passed"]);
}

#[test]
fn keys_from_clocks_and_randomness_differ_between_deliveries() {
    let mut node = Node::start();
    for key in [
        "Math.floor(Date.now() / 60000)",
        "globalThis.Date()",
        "new Date().getFullYear()",
        "new Intl.DateTimeFormat().format()",
        "now()",
        "performance.now()",
        "Math.random()",
        "crypto.randomUUID()",
        "crypto.getRandomValues(new Uint32Array(1))",
    ] {
        node.expect(Provider, &keyed(&format!("id + {key}")), &["Duplicated [TimeoutDone] 4"]);
    }
}

#[test]
fn timers_are_calls() {
    let mut node = Node::start();
    node.expect(
        Provider,
        &format!("await new Promise((done) => setTimeout(done, 5000)); {PAY}"),
        &["passed"],
    );
    node.expect(
        Provider,
        &format!(
            "const beat = setInterval(() => {{}}, 9); try {{ {PAY} }} finally {{ clearInterval(beat); }}"
        ),
        &["passed"],
    );
    node.expect(
        Provider,
        "await Promise.race([payments.refund(body, { key: id }), sleep(100)]); await broker.ack();",
        &["Lost [SlowCall, Crash] 4"],
    );
}

#[test]
fn amounts_and_locks_are_checked() {
    let mut node = Node::start();
    node.expect(Provider, "await payments.refund({ ...body, amount: 1 });", &["WrongAmount [] 2"]);
    node.expect(Wallet, PAY, &["WrongAmount [] 2"]);
    node.expect(
        Transfer,
        "await db.add('balance:' + body.to, body.amount); await broker.ack();",
        &["WrongAmount [] 3"],
    );
    node.expect(
        Wallet,
        "await db.put('balance:a', (await db.get('balance:a')) + body.amount); await broker.ack();",
        &["Lost [] 8"],
    );
    node.expect(
        Wallet,
        "await db.transaction(async (tx) => { await tx.put(id, 1); await db.put(id, 2); });",
        &["Deadlock [] 4"],
    );
}

#[test]
fn code_outside_the_model_never_passes() {
    let mut node = Node::start();
    for (statements, problem) in [
        ("await new Promise(() => {});", "foreign_promise"),
        ("new Promise(setImmediate).then(() => payments.refund(body));", "foreign_promise"),
        ("while (!(await db.get('ready'))) await sleep(10);", "too_many_calls"),
        ("await db.get(String(process.hrtime.bigint()));", "nondeterministic"),
        ("if (globalThis.seen) return broker.ack(); globalThis.seen = true;", "shared_state"),
        ("if (seen.has(id)) return broker.ack(); seen.add(id);", "shared_state"),
        ("const second = ++count === 2; await db.get(id); if (second) return broker.ack();", "shared_state"),
    ] {
        let source =
            format!("const seen = new Set(); let count = 0; {}", handler(&format!("{statements} {PAY}")));
        assert_eq!(summary(&node.check(Provider, &source)), [problem], "{statements}");
    }
    assert_eq!(summary(&node.check(Provider, "")), ["no_handler"]);
}

#[test]
fn an_exception_names_its_line() {
    let mut node = Node::start();
    for (statements, message) in [
        ("try { await db.get(id); } catch {\n retry(); }", "retry is not defined"),
        ("try {\n await payments.refund(body, { key: msg.refundId }); } catch {}", "got undefined"),
        ("try {\n body.a.b; } catch (cause) { throw new Error('failed', { cause }); }", "TypeError"),
        ("\n JSON.parse('{');", "SyntaxError"),
        ("[id].forEach(async () => {\n audit(); });", "audit is not defined"),
        ("\n await payments.refund(body, id);", "must be { key }"),
        ("await db.put(id, 'text');\n await db.add(id, 1);", "integer"),
    ] {
        let problem = &json!(node.check(Provider, &handler(&format!("{statements} {PAY}"))))["problem"];
        assert_eq!(problem["line"], 4, "{problem}");
        assert!(problem["message"].as_str().unwrap().contains(message), "{problem}");
    }
}

#[test]
fn each_starter_fails_and_each_solution_passes() {
    let mut node = Node::start();
    let lessons = [
        "Lost [Crash] 3",
        "Duplicated [VisibilityTimeoutExpired] 7",
        "Duplicated [TimeoutDone, KeysExpired] 5",
        "Duplicated [VisibilityTimeoutExpired] 13",
        "Deadlock [] 10",
        "Duplicated [LatePayment] 7",
    ];
    let situations = [
        Some("crash_or_duplicate"),
        Some("crash_or_duplicate"),
        Some("duplicate_and_expiry"),
        Some("second_worker"),
        None,
        Some("payment_timeout"),
    ];
    for (index, (exercise, lesson)) in EXERCISES.iter().zip(lessons).enumerate() {
        let found = summary(&node.check(exercise.world, exercise.starter));
        assert!(found.iter().any(|run| run == lesson), "{}: {found:?}", exercise.id);
        let report = json!(node.check(exercise.world, exercise.solution));
        let scopes = match situations[index] {
            Some(_) => json!([{"messages": 2, "faults": 1}, {"messages": 1, "faults": 2}]),
            None => json!([{"messages": 2, "faults": 2}]),
        };
        assert_eq!(report["bounds"]["scopes"], scopes, "{report}");
        assert_eq!(report["bounds"]["situation"].as_str(), situations[index]);
        // From the third exercise on, no earlier solution is enough.
        for earlier in EXERCISES[..index].iter().filter(|_| index >= 2) {
            assert_ne!(
                json!(node.check(exercise.world, earlier.solution))["verdict"],
                "passed",
                "{}",
                exercise.id
            );
        }
    }
}

#[test]
fn steps_carry_lines_and_amounts() {
    let report = json!(Node::start().check(Provider, exercise("idempotency-key").unwrap().starter));
    let run = &report["counterexamples"][0];
    assert_eq!(run["money"], json!({"subject": "r1", "expected": 100, "actual": "200"}));
    assert_eq!(
        run["steps"][2],
        json!({
            "worker": 0, "service": "payments", "fault": "timeout_done", "thrown": null,
            "event": {"kind": "call", "name": "payments.refund", "args": "r1, 100", "result": null, "line": 5},
            "money": [{"subject": "r1", "expected": 100, "actual": "100"}],
        })
    );
}

#[test]
fn malformed_replies_end_the_check() {
    for reply in [
        "",
        "hello",
        "{}\n{}",
        r#"{"calls":[],"pending":[0],"lines":[]}"#,
        r#"{"calls":[{"op":"ack"}],"pending":[0],"lines":[]}"#,
        r#"{"calls":[{"op":"put","key":"k","value":"]"}],"pending":[0],"lines":[1]}"#,
    ] {
        let mut check = HandlerCheck::new(Provider);
        assert_eq!(check.requests().lines().count(), 1);
        check.reply(reply.as_bytes());
        assert_eq!(summary(check.report().unwrap()), ["invalid_reply"], "{reply}");
    }
}

#[test]
fn a_run_marks_a_database_call_that_bypasses_the_open_transaction() {
    let mut node = Node::start();
    let credit = "await tx.add(`balance:${body.account}`, body.amount);";
    for (statements, expected) in [
        (format!("await db.transaction(async (tx) => {{ if (await db.insert(id)) {credit} }});"), Some(2)),
        (format!("if (await db.insert(id)) await db.transaction(async (tx) => {{ {credit} }});"), None),
    ] {
        let report = node.check(Wallet, &handler(&format!("{statements} await broker.ack();")));
        let HandlerReport::Failed { counterexamples } = report else { panic!("{statements}") };
        assert_eq!(counterexamples[0].outside_transaction, expected, "{statements}");
    }
}
