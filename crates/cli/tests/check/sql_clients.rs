//! How an SQL handler leaves its connection. The `databases` stage runs the same files on `PostgreSQL`.

use super::{Project, sample};
use serde_json::{Value, json};

const HANDLERS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/databases/handlers");

#[expect(clippy::disallowed_methods, reason = "the test reads its inputs")]
fn handler(name: &str) -> String {
    std::fs::read_to_string(format!("{HANDLERS}/{name}")).unwrap()
}

fn line_of(source: &str, text: &str) -> usize {
    source.lines().position(|line| line.contains(text)).unwrap() + 1
}

fn report(file: &str, source: &str, status: i32) -> Value {
    Project::new().write(file, source).check(&[file, "--json"]).json(status)
}

#[test]
fn a_leaked_or_dirty_client_fails_at_its_line_without_other_harm() {
    let correct = handler("correct/rollback-a-duplicate.js");
    let rollback = "await client.query('ROLLBACK');";
    let (before_last, after_last) = correct.rsplit_once(rollback).unwrap();
    for (source, cause, text) in [
        (correct.replace("client.release();", ""), "client_not_released", "pool.connect()"),
        (correct.replacen(rollback, "", 1), "client_in_transaction", ".release()"),
        (format!("{before_last}{after_last}"), "client_in_transaction", ".release()"),
        (
            format!("{before_last}{after_last}").replace("release()", "release(0)"),
            "client_in_transaction",
            ".release(0)",
        ),
        (handler("wrong/never-released.js"), "client_not_released", "pool.connect()"),
        (handler("wrong/released-early.js"), "client_used_after_release", "INSERT"),
    ] {
        for run in report("a.js", &source, 1)["counterexamples"].as_array().unwrap() {
            let found = json!([run["violation"], run["cause"], run["line"], run["money"]]);
            assert_eq!(found, json!(["misused_client", cause, line_of(&source, text), null]), "{source}");
        }
    }
}

#[test]
fn a_dirty_release_fails_even_if_the_handler_later_cleans_that_connection() {
    let source = handler("wrong/no-rollback.js").replace(
        "c.release();",
        "c.release();\nconst again = await pool.connect();\nawait again.query('ROLLBACK');\nagain.release();",
    );
    assert_eq!(report("a.js", &source, 1)["counterexamples"][0]["cause"], "client_in_transaction");
}

#[test]
fn the_text_and_a_row_have_the_line_and_what_happens_to_later_messages() {
    let project = Project::new();
    project.write("a.js", &handler("wrong/never-released.js"));
    project
        .check(&["a.js"])
        .assert_prints(1, &["Line 2: This client is not released", "later messages can get none"]);
    project.check(&["a.js", "--csv"]).assert_prints(1, &[r#""breaks_invariant","misused_client","2""#]);
}

#[test]
fn a_sent_rollback_or_a_destroyed_client_is_no_failure_and_gets_no_note() {
    for name in [
        "rollback-not-awaited.js",
        "release-in-a-callback.js",
        "destroy-on-error.js",
        "error-detail.js",
        "error-detail.py",
        "with-connection.py",
        "commit-and-rollback.py",
    ] {
        let bounds = report(name, &handler(&format!("correct/{name}")), 0)["bounds"].take();
        assert_eq!(bounds.get("left_transaction"), None, "{name}");
    }
}

#[test]
fn python_that_leaves_a_transaction_passes_with_a_note() {
    let aborted = handler("correct/no-rollback.py");
    let note = report("a.py", &aborted, 0)["bounds"]["left_transaction"].take();
    assert_eq!(note, json!({ "aborted": true, "line": line_of(&aborted, "INSERT") }));

    let open =
        handler("correct/error-detail.py") + "    conn.execute(\"SELECT 1 FROM accounts WHERE id = 'a'\")\n";
    let sentence = format!(
        "Line {}: The handler can end after this statement with its transaction still open",
        line_of(&open, "SELECT")
    );
    Project::new().write("a.py", &open).check(&["a.py"]).assert_prints(0, &[&sentence, "No issues found"]);
}

#[test]
fn a_closed_cursor_has_no_row_count() {
    for (name, violation) in [("credits-twice.py", "duplicated"), ("never-credits.py", "lost")] {
        let source = handler(&format!("wrong/{name}"));
        let run = report(name, &source, 1)["counterexamples"][0].take();
        let expected = json!([violation, "rowcount_after_close", line_of(&source, ".rowcount")]);
        assert_eq!(json!([run["violation"], run["cause"], run["line"]]), expected);
    }
}

#[test]
fn a_connection_knows_one_statement_under_each_name() {
    let (project, file) = (Project::new(), sample("inbox-sql.statement-name.js"));
    let advice = "Give each statement its own name";
    project.check(&[&file]).assert_prints(2, &[advice, "'credit' was used for a different statement"]);
    let source = include_str!("../../../../tests/code/handlers/inbox-sql.statement-name.js");
    let check = |source: &str| project.write("a.js", source).check(&["a.js"]);
    check(&source.replace("throw e;", "")).assert_prints(2, &[advice, "a.js:4"]);

    let named_by_verb = source.replace("name: 'credit'", "name: text.slice(0, 6)");
    let twice = "await run('SELECT 1 FROM accounts WHERE id = $1', ['a']);".repeat(2);
    check(&named_by_verb.replace("const r =", &format!("{twice} const r ="))).assert_prints(0, &[]);

    // The pool gives the connection to the next message, unless the handler has closed it.
    let interpolated = named_by_verb.replace(
        "'INSERT INTO processed_messages VALUES ($1) ON CONFLICT DO NOTHING', [msg.id]",
        "`INSERT INTO processed_messages VALUES ('${msg.id}') ON CONFLICT DO NOTHING`",
    );
    check(&interpolated).assert_prints(2, &[advice]);
    check(&interpolated.replace("release()", "release(true)")).assert_prints(0, &[]);
}

#[test]
fn a_pass_says_that_a_worker_handles_one_message_at_a_time() {
    let run = Project::new().check(&[&sample("inbox-sql.shared-client.js")]);
    run.assert_prints(0, &["Each worker handles one message at a time"]);
}
