//! The Python runtime: the same verdicts as in JavaScript, and what is particular to Python.

use super::node::Node;
use codecheck::handler::HandlerWorld::{AgentTool, Provider, SqlWallet, Transfer, Wallet};
use codecheck::handler::{HandlerWorld, exercise};
use serde_json::{Value, json};
use std::fs::{read_dir, read_to_string};
use std::path::Path;
use std::process::{Command, Stdio};

const CRATE: &str = env!("CARGO_MANIFEST_DIR");
const INPUTS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../tests/code/handlers");
const PAY: &str = "api.payments.refund(body, key=id)\napi.broker.ack()";

/// The Python driver speaks the protocol of the Node.js one.
pub(super) struct Python(Node);

impl Python {
    pub(super) fn start() -> Self {
        let mut command = Command::new(if cfg!(windows) { "python" } else { "python3" });
        command.args(["-I", "-B", "-X", "utf8"]).arg(Path::new(CRATE).join("tests/handler/driver.py"));
        Self(Node(command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().expect("Python starts")))
    }

    pub(super) fn check(&mut self, world: HandlerWorld, source: &str) -> Value {
        json!(self.0.check(world, source))
    }

    /// Checks a handler whose statements start on line 5.
    pub(super) fn run(&mut self, world: HandlerWorld, statements: &str) -> Value {
        let source = format!(
            "import datetime, os, random, secrets, sys, time, uuid\n\
             from datetime import date; from time import time_ns; seen = []\n\
             def handler(msg, api):\n body = msg.body; id = body['refundId']\n {}",
            statements.replace('\n', "\n ")
        );
        self.check(world, &source)
    }
}

/// A report without what depends on the language: lines, the text of exceptions and hashed keys.
fn outline(report: &Value) -> Value {
    let runs = report["counterexamples"].as_array().into_iter().flatten().map(|run| {
        let calls: Vec<_> =
            run["steps"].as_array().unwrap().iter().map(|step| &step["event"]["name"]).collect();
        json!([run["violation"], run["faults"], run["money"], calls])
    });
    json!({
        "verdict": report["verdict"],
        "problem": report["problem"]["kind"],
        "bounds": report["bounds"],
        "runs": runs.collect::<Vec<_>>(),
    })
}

#[track_caller]
fn assert_parity(node: &mut Node, python: &mut Python, world: HandlerWorld, file: &Path) -> Value {
    let source = |extension| read_to_string(file.with_extension(extension)).unwrap();
    let mut reports =
        [python.check(world, &source("py")), json!(node.check(world, &source("js")))].map(|it| outline(&it));
    // After a failed BEGIN or COMMIT, psycopg sends no ROLLBACK, so its search is smaller.
    for bounds in
        reports.iter_mut().filter(|_| world == SqlWallet).filter_map(|it| it["bounds"].as_object_mut())
    {
        bounds.retain(|name, _| name != "states" && name != "replays");
    }
    let [report, in_javascript] = reports;
    assert_eq!(report, in_javascript, "{}", file.display());
    report
}

#[test]
fn starters_and_solutions_get_the_same_report_in_both_languages() {
    let (mut node, mut python) = (Node::start(), Python::start());
    for exercise in codecheck::tasks().filter_map(exercise) {
        for (kind, verdict) in [("starter", "failed"), ("solution", "passed")] {
            let file = Path::new(CRATE).join(format!("exercises/{}.{kind}.py", exercise.id));
            assert_eq!(assert_parity(&mut node, &mut python, exercise.world, &file)["verdict"], verdict);
        }
    }
}

#[test]
fn translated_handlers_get_the_same_report_in_both_languages() {
    let (mut node, mut python) = (Node::start(), Python::start());
    let files = read_dir(INPUTS).unwrap().map(|entry| entry.unwrap().path());
    let pairs: Vec<_> = files
        .filter(|file| file.extension().is_some_and(|end| end == "py") && file.with_extension("js").exists())
        .collect();
    assert!(pairs.len() >= 13, "{pairs:?}");
    for file in pairs {
        let (id, _) = file.file_name().unwrap().to_str().unwrap().split_once('.').unwrap();
        assert_parity(&mut node, &mut python, exercise(id).unwrap().world, &file);
    }
}

#[test]
fn a_failing_run_names_the_variable_that_the_code_relies_on() {
    let name = Path::new(INPUTS).join("agent-tool.in-memory.py");
    let source = |extension| read_to_string(name.with_extension(extension)).unwrap();
    let javascript = json!(Node::start().check(AgentTool, &source("js")));
    for report in [Python::start().check(AgentTool, &source("py")), javascript] {
        let runs = report["counterexamples"].as_array().expect("the tool fails");
        assert!(runs.iter().all(|run| run["cause"] == "lost_variable"), "{report}");
    }
}

#[test]
fn ordinary_python_passes() {
    let source = read_to_string(Path::new(INPUTS).join("idempotency-key.ordinary.py")).unwrap();
    let report = Python::start().check(Provider, &source);
    assert_eq!(report["verdict"], "passed", "{report}");
}

#[test]
fn catching_everything_is_the_same_as_catching_timeouts() {
    let mut python = Python::start();
    let retry = |clause: &str| {
        format!(
            "while True:\n try:\n  api.payments.refund(body, key=id)\n  break\n {clause}\napi.broker.ack()"
        )
    };
    let expected = python.run(Provider, &retry("except TimeoutError: pass"));
    assert_eq!(expected["verdict"], "passed");
    let nested = retry("except: pass").replace("\napi.broker.ack()", "\nbreak").replace('\n', "\n  ");
    for statements in [
        retry("except: continue"),
        retry("except BaseException as error: seen.append(error)"),
        format!("while True:\n try:\n  {nested}\n except: pass\napi.broker.ack()"),
    ] {
        assert_eq!(python.run(Provider, &statements), expected, "{statements}");
    }
    let report = python.run(Provider, "try: api.payments.refund(body, key=id)\nfinally: api.broker.ack()");
    assert_eq!(report["counterexamples"][0]["violation"], "lost");
    assert_eq!(report["counterexamples"][0]["faults"], json!(["timeout_not_done"]));
}

#[test]
fn an_exception_rolls_a_transaction_back_and_causes_a_redelivery() {
    let report = Python::start().run(
        Wallet,
        "with api.db.transaction() as tx:\n if tx.insert(id):\n  \
         if msg.attempt == 1: raise KeyError('not yet')\n  tx.add('balance:a', 1)",
    );
    let run = &report["counterexamples"][0];
    assert_eq!((&run["violation"], &run["faults"]), (&json!("wrong_amount"), &json!([])), "{report}");
    let steps = run["steps"].to_string();
    assert!(steps.contains("tx.rollback") && steps.contains("KeyError: 'not yet'"), "{steps}");
}

#[test]
fn keys_from_clocks_and_randomness_differ_between_deliveries() {
    let mut python = Python::start();
    for key in [
        "api.now()",
        "api.uuid()",
        "time.time()",
        "time_ns()",
        "time.monotonic()",
        "time.strftime('%c')",
        "datetime.datetime.now()",
        "datetime.datetime.utcnow()",
        "date.today()",
        "uuid.uuid1()",
        "uuid.uuid4()",
        "random.random()",
        "random.Random().random()",
        "secrets.token_hex()",
        "secrets.randbelow(10**9)",
        "os.urandom(8).hex()",
        "hash(id)",
        "hash(frozenset(body.items()))",
        "set(body)",
        "','.join({id, body['orderId']})",
        "list({id, 'a', 'z'})[1]",
    ] {
        let report = python.run(Provider, &PAY.replace("key=id", &format!("key=id + str({key})")));
        assert_eq!(report["counterexamples"][0]["violation"], "duplicated", "{key}: {report}");
    }
}

#[test]
fn a_lock_order_from_a_set_or_a_hash_deadlocks() {
    let mut python = Python::start();
    let source = read_to_string(Path::new(INPUTS).join("lock-order.set-order.py")).unwrap();
    let mut check = |order: &str| {
        let order = order.replace("PAIR", r#"(b["from"], b["to"])"#);
        python.check(Transfer, &source.replace(r#"{b["from"], b["to"]}"#, &order))
    };
    for order in [
        "{*PAIR}",
        "set(PAIR)",
        "list(frozenset(PAIR))",
        "{name for name in PAIR}",
        "set().union(PAIR).copy()",
        "dict.fromkeys(set(PAIR))",
        "dict.fromkeys(PAIR).keys() | []",
        "__import__('copy').deepcopy(set(PAIR))",
        "[(left := set(PAIR)).pop(), left.pop()]",
        "sorted(set(PAIR), key=len)",
        "sorted(PAIR, key=hash)",
    ] {
        let report = check(order);
        assert_eq!(report["counterexamples"][0]["violation"], "deadlock", "{order}: {report}");
    }
    assert_eq!(check("sorted(set(PAIR))")["verdict"], "passed");
}

#[test]
fn a_set_is_otherwise_unchanged() {
    let report = Python::start().run(
        Provider,
        "import pickle\nitems: set[int] | None = {1}\nalias = items\nitems |= {2}\n\
         assert alias == {1, 2} == pickle.loads(pickle.dumps(items)) and type(items - {1}) is set\n\
         assert isinstance({}.keys().__or__([]), set) and not isinstance(frozenset(), set)\n\
         assert {frozenset([1]): 5 - 2}[frozenset({1})] == 3\n\
         api.broker.hold(f'{set()} {items & {1}} {frozenset([2])}')",
    );
    assert!(report.to_string().contains("set() {1} frozenset({2})"), "{report}");
}

#[test]
fn sleeping_advances_every_clock() {
    let report = Python::start().run(
        Provider,
        "start, day = api.now(), datetime.datetime.now(datetime.UTC)\ntime.sleep(3600); api.sleep(500)\n\
         api.broker.hold(f'{api.now() - start} {datetime.datetime.now(datetime.UTC) - day}')",
    );
    assert!(report.to_string().contains("3600500 1:00:00.500000"), "{report}");
}

#[test]
fn code_outside_the_model_never_passes() {
    let mut python = Python::start();
    for (statements, problem) in [
        ("while not api.db.get('ready'):\n try: time.sleep(1)\n except: pass", "too_many_calls"),
        ("os.count = getattr(os, 'count', 0) + 1; api.db.get(os.count)", "nondeterministic"),
        ("if id in seen: return api.broker.ack()\nseen.append(id)", "shared_state"),
        ("seen.append(api); api = seen[0]", "shared_state"),
    ] {
        let report = python.run(Provider, &format!("{statements}\n{PAY}"));
        assert_eq!(report["problem"]["kind"], problem, "{statements}");
    }
    assert_eq!(python.check(Provider, "")["problem"]["kind"], "no_handler");
}

#[test]
fn a_mistake_names_its_line_and_what_to_write() {
    let mut python = Python::start();
    for (statements, message) in [
        ("try: api.db.get(id)\nexcept TimeoutError: retry()", "NameError: name 'retry' is not defined"),
        ("try:\n audit()\nexcept Exception: raise RuntimeError('again')", "NameError"),
        (
            "try:\n body['x']\nexcept Exception as error: raise RuntimeError('again') from error",
            "KeyError: 'x'",
        ),
        ("try:\n api.payments.refund(body, key=body.get('id'))\nexcept: pass", "got None"),
        ("\nint('ten')", "ValueError"),
        ("\nraise 'busy'", "must derive from BaseException"),
        ("\nsys.exit()", "Write return"),
        ("\nbody['refund_id']", r#"Write ["refundId"]"#),
        ("\nbody.refundId", r#"Write ["refundId"]"#),
        ("\nmsg['body']", "write msg.body"),
        ("\napi.ack()", "It has db, payments, broker"),
        ("\nbroker.ack()", "Write api.broker"),
        ("\napi.db.put(id, true)", "Write True"),
        ("\napi.db.get(id).then(print)", "not a promise"),
        ("\napi.payments.refund(body, {'key': id})", "write api.payments.refund(msg.body, key=...)"),
        ("\napi.payments.refund(id)", "such as msg.body"),
        ("\napi.db.transaction(lambda tx: None)", "write with api.db.transaction() as tx:"),
        ("with api.db.transaction() as tx: pass\ntx.get(id)", "only inside its block"),
        ("with api.db.transaction() as tx:\n tx.commit()", "commits when it ends"),
        ("\napi.db.put(id, {1})", "a row holds only"),
        ("\napi.db.add(id, 0.5)", "32-bit integer, got 0.5"),
        ("api.db.put(id, 'text')\napi.db.add(id, 1)", "to hold a 32-bit integer"),
    ] {
        let problem = &python.run(Provider, &format!("{statements}\n{PAY}"))["problem"];
        assert_eq!(problem["line"], 6, "{statements}: {problem}");
        assert!(problem["message"].as_str().unwrap().contains(message), "{problem}");
    }
    for (source, message) in [
        ("\nasync def handler(msg, api): await api.broker.ack()", "remove every async and await"),
        ("\ndef handler(msg, api): yield api.broker.ack()", "remove yield"),
        ("\ndef handler(msg, db, broker): pass", "write def handler(msg, api):"),
        ("\nraise RuntimeError('no configuration')", "no configuration"),
    ] {
        let problem = &python.check(Provider, source)["problem"];
        assert_eq!(problem["line"], 2, "{source}: {problem}");
        assert!(problem["message"].as_str().unwrap().contains(message), "{problem}");
    }
}

#[test]
fn cleanup_code_does_not_replace_the_exception_of_a_host() {
    let mut python = Python::start();
    for statements in ["with api.db.transaction(): raise Stop", "try: raise Stop\nfinally: api.broker.ack()"]
    {
        assert_eq!(python.run(Provider, statements)["problem"]["message"], "stopped by the host");
    }
}

#[test]
fn the_run_to_an_error_ends_with_the_throw_in_both_languages() {
    let (mut node, mut python) = (Node::start(), Python::start());
    for (report, step, error) in [
        (python.run(Provider, "\nmissing()"), 0, "NameError"),
        (python.run(Provider, "api.db.get(id)\nbody['nope']"), 1, "KeyError"),
        (python.run(Provider, "api.db.get(id)\napi.db.add(id, 'one')"), 1, "TypeError"),
        (
            json!(node.check(Provider, &super::handler("await db.get(id);\n\n\nmissing();"))),
            1,
            "ReferenceError",
        ),
    ] {
        let (last, earlier) = report["steps"].as_array().unwrap().split_last().unwrap();
        assert_eq!((earlier.len(), &last["thrown"]["line"]), (step, &json!(6)), "{report}");
        assert!(last["thrown"]["message"].as_str().unwrap().starts_with(error), "{report}");
        assert!(earlier.iter().all(|step| step["thrown"].is_null()), "{report}");
    }
}
