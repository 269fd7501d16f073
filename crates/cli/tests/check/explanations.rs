//! What the checker says about typical mistakes.

use super::{PYTHON, Project};

fn path(name: &str) -> String {
    format!("{}/../../tests/grades/{name}", env!("CARGO_MANIFEST_DIR"))
}

#[test]
fn one_wrong_gate_is_the_only_gate_marked_wrong() {
    let report = Project::new().check(&[&path("in-operator.js"), "--json"]).json(1).to_string();
    let count = |status: &str| report.matches(&format!("\"status\":\"{status}\"")).count();
    assert_eq!(["too_strict", "lets_through", "wrong_result", "not_reached"].map(count), [1, 0, 0, 6]);
}

#[test]
fn a_database_call_beside_an_open_transaction_is_named() {
    let run = Project::new().check(&[&path("inbox.db-in-transaction.py"), "--task=inbox"]);
    run.assert_prints(1, &["outside the transaction"]);
}

#[test]
fn no_format_shows_personal_data_from_an_error_or_a_call_unless_asked() {
    let project = Project::new();
    project.write("a.py", "def handler(msg, api):\n raise KeyError('no \"user\" malee@example.com')\n");
    project.write("b.js", "export async function handler() { throw new Error('no malee@example.com'); }");
    project.write("c.py", "raise ValueError('no malee@example.com')\n");
    project.write("d.py", "def handler(msg, api):\n api.db.get('malee@example.com')\n api.broker.ack()\n");
    let returning = "'INSERT INTO processed_messages (id) VALUES (%s) RETURNING id', ['malee@example.com']";
    project.write("e.py", &format!("def handle_message(conn, msg):\n conn.cursor().execute({returning})\n"));
    for input in [
        &["a.py", "--task=inbox"][..],
        &["e.py", "--task=inbox-sql"],
        &["d.py", "--task=inbox"],
        &["b.js", "--task=inbox"],
        &["a.py", "b.js", "--task=inbox", "--trust"],
        &["c.py", "--task=state-machine"],
    ] {
        let shows = |flags: &[&str]| project.check(&[input, flags].concat()).stdout.contains("malee@");
        assert!(shows(&["--json", "--no-redact"]), "{input:?}");
        assert_eq!([shows(&[]), shows(&["--csv"]), shows(&["--json"])], [false; 3], "{input:?}");
    }
}

#[test]
fn a_shared_key_is_named_with_its_line_and_both_refunds() {
    let project = Project::new();
    project.write(
        "a.py",
        "def handler(msg, api):\n api.payments.refund(msg.body, key='r1')\n api.broker.ack()\n",
    );
    let run = project.check(&["a.py", "--task=idempotency-key"]);
    run.assert_prints(1, &["Line 2: r2 shares r1’s idempotency key"]);
}

#[test]
fn advice_about_a_misnamed_option_is_translated() {
    let file = path("idempotency-key.option-name.js");
    let run = Project::new().check(&[&file, "--task=idempotency-key", "--lang=th"]);
    run.assert_prints(2, &["ด้วยชื่อ key เท่านั้น"]);
}

#[test]
fn of_equally_short_runs_the_one_that_lets_a_message_through_is_shown() {
    let project = Project::new();
    for (gate, mistake, reason) in [
        (">= TTL_TICKS", "> TTL_TICKS", "HELD:expired"),
        ("if self.record.unknown_effect:", "if False:", "HELD:unknown_effect"),
        ("not remediation_fixed or ", "", "HELD:unfixed"),
    ] {
        project.write("a.py", &PYTHON.replacen(gate, mistake, 1));
        let run = project.check(&["a.py", "--json"]).json(1)["shortest"].take();
        let last = run["steps"].as_array().unwrap().last().unwrap();
        assert_eq!([&last["expected"]["answer"], &last["actual"]["answer"]], [reason, "REDRIVEN"]);
        assert_eq!(run.to_string().contains(r#""now":12"#), reason == "HELD:expired", "{run}");
    }
}
