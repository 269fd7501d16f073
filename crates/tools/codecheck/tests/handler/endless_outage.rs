//! Handlers that outlast an ordinary outage. Each is generated with a known ending, which decides its expected verdict.

use super::handler;
use super::node::Node;
use super::python::Python;
use codecheck::handler::HandlerWorld::{self, ExpiringKeys, NoKeys, Provider, SqlWallet, Wallet};
use serde_json::{Value, json};

/// The same code in Python and in JavaScript.
type Code = [&'static str; 2];

const REFUND: Code = ["api.payments.refund(body, key=id)", "await payments.refund(body, { key: id });"];
const CREDIT: Code = [
    "with api.db.transaction() as tx: tx.insert(id) and tx.add('balance:' + body['account'], body['amount'])",
    "await db.transaction(async (tx) => (await tx.insert(id)) && tx.add('balance:' + body.account, body.amount));",
];
const SECOND: Code = ["time.sleep(1)", "await new Promise((done) => setTimeout(done, 1000));"];
const NOTHING: Code = ["pass", ""];
const RAISE: Code = ["raise RuntimeError('down')", "throw new Error('down');"];
const HOLD: Code = ["return api.broker.hold('down')", "return broker.hold('down');"];

/// Repeats `work` while `condition` holds, with `pause` after each timeout. It acks, unless `ending` prevents that.
#[derive(Clone, Copy)]
struct Retry<'a> {
    world: HandlerWorld,
    work: Code,
    condition: [&'a str; 2],
    pause: Code,
    ending: Code,
}

const FIVE_HUNDRED_TRIES: Retry<'_> =
    Retry { world: Provider, work: REFUND, condition: ["tries < 500"; 2], pause: SECOND, ending: NOTHING };

struct Runtimes(Python, Node);

impl Runtimes {
    fn start() -> Self {
        Self(Python::start(), Node::start())
    }

    #[track_caller]
    fn expect(&mut self, Retry { world, work, condition, pause, ending }: Retry<'_>, expected: &str) {
        let python = format!(
            "start, tries = time.monotonic(), 0\nwhile {}:\n tries += 1\n try:\n  {}\n  break\n \
             except TimeoutError:\n  {}\nelse:\n {}\napi.broker.ack()",
            condition[0], work[0], pause[0], ending[0]
        );
        let javascript = format!(
            "let start = Date.now(), tries = 0, isDone = false;
             while (!isDone && {}) {{
               tries++;
               try {{ {} isDone = true; }} catch {{ {} }}
             }}
             if (!isDone) {{ {} }}
             await broker.ack();",
            condition[1], work[1], pause[1], ending[1]
        );
        assert_eq!(verdict(&self.0.run(world, &python)), expected, "{python}");
        assert_eq!(verdict(&json!(self.1.check(world, &handler(&javascript)))), expected, "{javascript}");
    }
}

/// The first run's violation, or else the verdict. However long the outage lasts, its run must be short enough to read.
#[track_caller]
fn verdict(report: &Value) -> &str {
    let run = &report["counterexamples"][0];
    if run["variant"] == "endless_outage" {
        assert!(run["steps"].as_array().unwrap().len() <= 24, "{run}");
    }
    run["violation"].as_str().or(report["verdict"].as_str()).unwrap()
}

#[test]
fn giving_up_after_any_count_or_deadline_loses_the_message_only_with_an_ack() {
    let mut runtimes = Runtimes::start();
    let counts =
        [1, 2, 11, 12, 13, 23, 24, 25, 41, 137, 500].map(|n| [(); 2].map(|()| format!("tries < {n}")));
    let deadlines = [1, 12, 13, 15, 60, 421, 900, 3_600, 86_400, 2_592_000].map(|seconds| {
        [format!("time.monotonic() - start < {seconds}"), format!("Date.now() - start < {seconds}_000")]
    });
    for (index, [python, javascript]) in counts.iter().chain(&deadlines).enumerate() {
        let (world, work) = [(Provider, REFUND), (Wallet, CREDIT)][index / 2 % 2];
        let pause = [SECOND, NOTHING][index % 2];
        let retry = Retry { world, work, condition: [python, javascript], pause, ending: NOTHING };
        runtimes.expect(retry, "lost");
        if index % 4 == 2 {
            runtimes.expect(Retry { ending: RAISE, ..retry }, "passed");
        }
    }
}

#[test]
fn a_hold_an_exception_or_a_limit_is_no_finding() {
    let mut runtimes = Runtimes::start();
    for ending in [HOLD, ["undefined_name", "undefinedName;"]] {
        runtimes.expect(Retry { ending, ..FIVE_HUNDRED_TRIES }, "passed");
    }
    let day = ["time.monotonic() - start < 86_400", "Date.now() - start < 86_400_000"];
    for ending in [HOLD, RAISE] {
        runtimes.expect(Retry { condition: day, ending, ..FIVE_HUNDRED_TRIES }, "passed");
    }
    runtimes.expect(Retry { condition: ["True", "true"], ..FIVE_HUNDRED_TRIES }, "passed");
}

#[test]
fn an_ack_in_the_last_delivery_loses_the_message_too() {
    let ending = ["if msg.attempt < 3: raise RuntimeError", "if (msg.attempt < 3) throw new Error();"];
    Runtimes::start().expect(Retry { ending, ..FIVE_HUNDRED_TRIES }, "lost");
}

#[test]
fn a_loop_may_also_call_the_services_that_are_up() {
    let mut runtimes = Runtimes::start();
    for pause in [
        ["api.db.get(id)", "await db.get(id);"],
        ["api.db.put(f'{id}:{tries}', api.now())", "await db.put(`${id}:${tries}`, now());"],
        ["api.sleep(2 ** tries * random.random())", "await sleep(2 ** tries * Math.random());"],
    ] {
        runtimes.expect(Retry { condition: ["tries < 300"; 2], pause, ..FIVE_HUNDRED_TRIES }, "lost");
    }
    // The row counts the tries of one delivery.
    for pause in [
        ["tries = api.db.add(str(start), 1)", "tries = await db.add(start, 1);"],
        [
            "tries = (api.db.get(str(start)) or 0) + 1; api.db.put(str(start), tries)",
            "await db.put(start, (tries = ((await db.get(start)) ?? 0) + 1));",
        ],
    ] {
        runtimes.expect(Retry { pause, ..FIVE_HUNDRED_TRIES }, "lost");
    }
}

#[test]
fn a_deadline_may_be_a_timer() {
    let mut node = Node::start();
    let retry = |condition: &str| format!("while ({condition}) try {{ {} break; }} catch {{}}", REFUND[1]);
    for statements in [
        format!(
            "let isLate; const timer = setTimeout(() => (isLate = true), 60_000); {} clearTimeout(timer);",
            retry("!isLate")
        ),
        format!("const signal = AbortSignal.timeout(60_000); {}", retry("!signal.aborted")),
        format!("const signal = AbortSignal.timeout(86_400_000); {}", retry("!signal.aborted")),
    ] {
        let report = json!(node.check(Provider, &handler(&format!("{statements} await broker.ack();"))));
        assert_eq!(verdict(&report), "lost", "{statements}");
    }
}

#[test]
fn a_lookup_that_never_answers_is_no_reason_to_pay_or_to_acknowledge() {
    let work = [
        "api.payments.find(id) or api.payments.refund(body, key=id)",
        "(await payments.find(id)) || (await payments.refund(body, { key: id }));",
    ];
    let mut runtimes = Runtimes::start();
    let retry = Retry { world: ExpiringKeys, work, ..FIVE_HUNDRED_TRIES };
    runtimes.expect(Retry { ending: REFUND, ..retry }, "duplicated");
    runtimes.expect(Retry { ending: RAISE, ..retry }, "passed");

    let lookup = "if (!(await payments.find(id))) return broker.hold('unknown');";
    let claim = "if (await db.insert(id)) { await payments.refund(body); return broker.ack(); }";
    let source = format!(
        "{claim} for (let tries = 0; tries < 100; tries++) try {{ {lookup} break; }} catch {{}} await broker.ack();"
    );
    assert_eq!(verdict(&json!(runtimes.1.check(NoKeys, &handler(&source)))), "lost");
}

#[test]
fn an_sql_handler_that_returns_after_fifteen_minutes_loses_the_credit() {
    let python = include_str!("../../exercises/inbox-sql.solution.py").replace("handle_message", "credit")
        + "import time\ndef handle_message(conn, msg):\n end = time.time() + 900\n while time.time() < end:\n  \
           try: return credit(conn, msg)\n  except Exception: time.sleep(1)\n";
    let javascript = include_str!("../../exercises/inbox-sql.solution.js").replace("handleMessage", "credit")
        + "async function handleMessage(pool, msg) {
             for (const end = Date.now() + 900_000; Date.now() < end; ) {
               try { return await credit(pool, msg); } catch { await new Promise((done) => setTimeout(done, 1000)); }
             }\n";
    let mut runtimes = Runtimes::start();
    for (endings, expected) in [(NOTHING, "lost"), (RAISE, "passed")] {
        assert_eq!(verdict(&runtimes.0.check(SqlWallet, &format!("{python} {}", endings[0]))), expected);
        let report = runtimes.1.check(SqlWallet, &format!("{javascript}{} }}", endings[1]));
        assert_eq!(verdict(&json!(report)), expected);
    }
}
