//! A refusal in the SQL exercise says what to change, and no real driver is loaded.

use super::{Project, sample};
use serde_json::json;

const PYTHON: &str = "def handle_message(conn, msg):\n    ";
const JAVASCRIPT: &str = "async function handleMessage(pool, msg) {\n";

/// A project in which the real drivers seem to be installed. Loading one ends the check with another error.
fn with_installed_drivers() -> Project {
    let project = Project::new();
    for package in ["node_modules/pg", "node_modules/pg-pool", "psycopg", "psycopg2", "psycopg_pool"] {
        project.write(&format!("{package}/index.js"), "process.exit(9);");
        project.write(&format!("{package}/__init__.py"), "import os\nos._exit(9)\n");
    }
    project
}

#[track_caller]
fn assert_refused(project: &Project, file: &str, source: &str, advice: &str) {
    let error = project.write(file, source).check(&[file, "--json"]).json(2)["error"].take();
    assert_eq!(json!([error["code"], error["line"]]), json!(["unsupported_sql", 2]), "{source}");
    assert!(error["message"].as_str().unwrap().contains(advice), "{source}\n{error}");
}

#[test]
fn a_part_of_psycopg_that_is_not_simulated_gets_its_own_advice() {
    let project = Project::new();
    for (body, advice) in [
        ("conn.execute('BEGIN'); conn.transaction().__enter__()", "Move the earlier statement inside it"),
        (
            "conn.cursor().fetchmany()",
            "“cursor.fetchmany”. Remove it, or use one of these: execute | rowcount",
        ),
        ("conn.cursor(cursor_factory=None)", "the argument in “conn.cursor(cursor_factory=…)”. Remove it."),
        ("conn.isolation_level = 4", "You can set autocommit"),
        ("import psycopg; psycopg.connect('')", "use the connection or pool that your function gets"),
        ("import psycopg.types.json", "“psycopg.types”. Remove it, or use one of these: errors | rows"),
        (
            "conn.execute('DELETE FROM account')",
            "“account” in “DELETE FROM account”. In its place, it accepts: processed_messages | accounts",
        ),
        (
            "conn.execute(\"DELETE FROM accounts WHERE id = 'a'\"); conn.execute(\"INSERT INTO accounts VALUES ('a', 1)\")",
            "Remove the DELETE",
        ),
    ] {
        assert_refused(&project, "a.py", &format!("{PYTHON}{body}"), advice);
    }
}

#[test]
fn a_part_of_node_postgres_that_is_not_simulated_gets_its_own_advice() {
    let project = Project::new();
    for (body, advice) in [
        ("await pool.query('BEGIN');", "Take a client with pool.connect()"),
        ("pool.connect(() => {});", "Remove the callback"),
        ("pool.tx();", "“pool.tx”. Remove it, or use one of these: connect | query"),
        ("new (require('pg').Pool)();", "Remove “new Pool()”"),
        ("for (;;) await pool.connect();", "Release each client"),
    ] {
        assert_refused(&project, "a.js", &format!("{JAVASCRIPT}{body}\n}}"), advice);
    }
}

#[test]
fn another_driver_gets_the_same_advice_whether_or_not_it_is_installed() {
    for project in [Project::new(), with_installed_drivers()] {
        for import in
            ["import psycopg2", "from psycopg2.extras import Json", "from psycopg_pool import ConnectionPool"]
        {
            assert_refused(
                &project,
                "a.py",
                &format!("\n{import}\n{PYTHON}pass"),
                "This exercise uses psycopg 3",
            );
        }
        for import in ["import Pool from 'pg-pool';", "import 'pg/lib/index.js';", "require('pg-pool');"] {
            assert_refused(
                &project,
                "a.js",
                &format!("\n{import}\n{JAVASCRIPT}}}"),
                "This exercise uses node-postgres",
            );
        }
        assert_refused(
            &project,
            "a.js",
            &format!("\nimport {{ types }} from 'pg';\n{JAVASCRIPT}}}"),
            "“pg.types”",
        );
    }
}

#[test]
fn a_neighboring_file_gets_the_stand_in_too() {
    let project = with_installed_drivers();
    project.write("errors.cjs", "exports.FromRequire = require('pg').DatabaseError;");
    project.write("errors.mjs", "export { DatabaseError as FromImport } from 'pg';");
    let imports = "import pg from 'pg'; import { FromRequire } from './errors.cjs'; import { FromImport } from './errors.mjs';";
    let body = "if (FromRequire === pg.DatabaseError && FromImport === pg.DatabaseError) pool.end();";
    assert_refused(&project, "a.js", &format!("{imports}\n{}{body} }}", JAVASCRIPT.trim_end()), "“pool.end”");
    project.write("database.py", "import psycopg2\n");
    assert_refused(
        &project,
        "a.py",
        &format!("\nimport database\n{PYTHON}pass"),
        "This exercise uses psycopg 3",
    );
}

#[test]
fn code_for_another_program_is_told_what_its_function_gets() {
    let project = Project::new();
    project
        .write("a.py", &format!("{PYTHON}msg['id']"))
        .write("a.js", &format!("{JAVASCRIPT}msg.body.id; }}"));
    project.check(&["a.py"]).assert_prints(2, &["`msg.account_id`", "`accounts (id, balance)`"]);
    project.check(&["a.js"]).assert_prints(2, &["`msg.accountId`", "`accounts (id, balance)`"]);
}

#[test]
fn a_placeholder_in_quotes_is_told_to_lose_them() {
    let project = Project::new();
    let file = sample("inbox-sql.quoted-placeholder.py");
    project.check(&[&file]).assert_prints(2, &["sql_parameters: Remove the quotes around %s in"]);
    project.check(&[&file, "--lang=th"]).assert_prints(2, &["ลบเครื่องหมายคำพูดรอบ %s"]);
    let delete = "DELETE FROM accounts WHERE id =";
    let credit = "UPDATE accounts SET balance = balance +";
    for (file, call, advice) in [
        ("a.py", format!("conn.execute(\"{delete} '%(id)s'\", {{'id': 'a'}})"), "quotes around %(id)s in"),
        ("a.py", format!("conn.execute('{delete} \"%s\"', ['a'])"), "quotes around %s in"),
        ("a.py", format!("conn.execute(\"{credit} '%s' WHERE id = %s\", [1, 'a'])"), "quotes around %s in"),
        ("a.js", format!("pool.query(`{credit} $1 WHERE id = '$2'`, [1, 'a']); }}"), "quotes around $2 in"),
        ("a.py", format!("conn.execute(\"{delete} 'a'\", ['a'])"), "Pass one value for each placeholder"),
    ] {
        let start = if file == "a.py" { PYTHON } else { JAVASCRIPT };
        project.write(file, &format!("{start}{call}")).check(&[file]).assert_prints(2, &[advice]);
    }
}
