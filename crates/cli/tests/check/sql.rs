//! The `inbox-sql` exercise, in both of its forms.

use super::Project;
use serde_json::{Value, json};

const CLAIM: &str = "INSERT INTO processed_messages (id) VALUES (ID) ON CONFLICT DO NOTHING";
const INSERT: &str = "INSERT INTO processed_messages (id) VALUES (ID)";
const CREDIT: &str = "UPDATE accounts SET balance = balance + AMOUNT WHERE id = ACCOUNT";

/// Handlers that send these statements, each on a line of its own from line 4.
/// A `?` before a statement returns if it has no row, a `!` returns if it has one, and a `~` ignores its error.
fn handlers(statements: &[&str]) -> [(&'static str, String); 2] {
    let mut python = "import psycopg\ndef handle_message(conn, msg):\n conn.autocommit = True\n".to_owned();
    let mut javascript =
        "import pg from 'pg';\nasync function handleMessage(pool, msg) {\nconst db = await pool.connect(); try {\n"
            .to_owned();
    for statement in statements {
        let text = statement.trim_start_matches(['?', '!', '~']);
        let fill = |values: [&str; 3]| {
            text.replace("ID", values[0]).replace("AMOUNT", values[1]).replace("ACCOUNT", values[2])
        };
        let execute =
            format!("conn.execute(f\"{}\")", fill(["'{msg.id}'", "{msg.amount}", "'{msg.account_id}'"]));
        let query = format!("db.query(`{}`)", fill(["'${msg.id}'", "${msg.amount}", "'${msg.accountId}'"]));
        let lines = match statement.as_bytes()[0] {
            b'?' => [
                format!("if not {execute}.rowcount: return"),
                format!("if (!(await {query}).rowCount) return;"),
            ],
            b'!' => {
                [format!("if {execute}.rowcount: return"), format!("if ((await {query}).rowCount) return;")]
            }
            b'~' => [
                format!("with __import__('contextlib').suppress(BaseException): {execute}"),
                format!("await {query}.catch(() => {{}});"),
            ],
            _ => [execute, format!("await {query};")],
        };
        python.extend([" ", &lines[0], "\n"]);
        javascript.extend([&lines[1], "\n"]);
    }
    [("a.py", python), ("a.js", javascript + "} finally { db.release(true); } }")]
}

fn reports(statements: &[&str], status: i32) -> [Value; 2] {
    let project = Project::new();
    handlers(statements)
        .map(|(file, source)| project.write(file, &source).check(&[file, "--json"]).json(status))
}

#[test]
fn a_claim_in_the_credits_transaction_passes() {
    for report in reports(&["BEGIN", &format!("?{CLAIM}"), CREDIT, "COMMIT"], 0) {
        assert_eq!(report["task"], "inbox-sql");
    }
}

#[test]
fn each_wrong_design_fails_in_its_own_way() {
    let (claim, seen) = (&format!("?{CLAIM}"), "!SELECT 1 FROM processed_messages WHERE id = ID FOR UPDATE");
    let designs: [(&[&str], _); 6] = [
        (&[claim, CREDIT], "lost"),
        (&["BEGIN", claim, CREDIT], "lost"),
        (&["BEGIN", CLAIM, CREDIT, "COMMIT"], "duplicated"),
        // An absent row is not locked.
        (&["BEGIN", seen, CREDIT, CLAIM, "COMMIT"], "duplicated"),
        // The duplicate raises 23505 on every delivery.
        (&["BEGIN", INSERT, CREDIT, "COMMIT"], "unacknowledged"),
        // After a timeout, COMMIT rolls back and the handler returns.
        (&["BEGIN", claim, &format!("~{CREDIT}"), "COMMIT"], "lost"),
    ];
    for (statements, violation) in designs {
        for report in reports(statements, 1) {
            assert_eq!(report["counterexamples"][0]["violation"], violation, "{statements:?}");
        }
    }
}

#[test]
fn another_statement_is_not_checked_even_if_its_error_is_caught() {
    for statement in [
        "SAVEPOINT s",
        "SET TRANSACTION ISOLATION LEVEL SERIALIZABLE",
        "BEGIN ISOLATION LEVEL REPEATABLE READ",
        "SELECT 1 FROM accounts WHERE id = 'a' FOR UPDATE SKIP LOCKED",
        "UPDATE accounts SET balance = 0",
        "DELETE FROM orders WHERE id = 'a'",
        "COMMIT; BEGIN",
    ] {
        for report in reports(&["BEGIN", &format!("?{CLAIM}"), &format!("~{statement}"), CREDIT, "COMMIT"], 2)
        {
            let error = &report["error"];
            assert_eq!(json!([error["code"], error["line"]]), json!(["unsupported_sql", 6]), "{statement}");
            let message = error["message"].as_str().unwrap();
            assert!(message.contains(statement), "{message}");
        }
    }
}

#[test]
fn another_driver_call_or_a_missing_value_is_not_checked() {
    let python = |body| format!("def handle_message(conn, msg):\n try: {body}\n except BaseException: pass");
    let javascript =
        |body| format!("async function handleMessage(pool, msg) {{\ntry {{ await {body}; }} catch {{}} }}");
    let project = Project::new();
    for (file, source, code) in [
        ("a.py", python("conn.pipeline()"), "unsupported_sql"),
        ("a.py", python("conn.isolation_level = 4"), "unsupported_sql"),
        ("a.py", python("conn.execute('DELETE FROM accounts WHERE id = $1', [msg.id])"), "sql_parameters"),
        ("a.js", javascript("pool.end()"), "unsupported_sql"),
        ("a.js", javascript("pool.query('BEGIN')"), "unsupported_sql"),
        (
            "a.js",
            javascript("pool.query('DELETE FROM accounts WHERE id = $1', [msg.account_id])"),
            "sql_parameters",
        ),
    ] {
        let error = project.write(file, &source).check(&[file, "--json"]).json(2)["error"].take();
        assert_eq!(json!([error["code"], error["line"]]), json!([code, 2]), "{source}");
    }
}

#[test]
fn a_trace_has_the_handlers_own_statements() {
    let project = Project::new();
    for (file, source) in handlers(&["begin", &format!("?{CLAIM}"), CREDIT]) {
        let credit =
            "UPDATE accounts SET balance = balance + 100 WHERE id = 'a'  →  {\"rowCount\":1}  (line 6)";
        project
            .write(file, &source)
            .check(&[file])
            .assert_prints(1, &["begin  (line 4)", credit, "Rolled back"]);
    }
}

#[test]
fn a_trace_shows_rows_as_the_code_got_them() {
    let statements = ["SELECT count(*) FROM processed_messages WHERE id = ID"];
    let [python, javascript] = reports(&statements, 1);
    let result = |report: &Value| report["counterexamples"][0]["steps"][1]["event"]["result"].clone();
    assert_eq!(result(&python), "[[0]]");
    assert_eq!(result(&javascript), r#"[{"count":"0"}]"#);
}

#[test]
fn a_balance_is_named_by_its_account_in_text_and_by_its_row_in_json() {
    let project = Project::new();
    project.check(&["--init=python", "--task=inbox-sql"]);
    project.check(&["inbox-sql.py"]).assert_prints(1, &["Total for account a: expected 100, actual 200."]);
    let report = project.check(&["inbox-sql.py", "--json"]).json(1);
    assert_eq!(report["counterexamples"][0]["money"]["subject"], "balance:a");
}
