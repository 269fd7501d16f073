//! A file's language and task are recognized, and an unknown one stays unknown.

use codecheck::SourceLanguage::{JavaScript, Python, TypeScript};
use codecheck::handler::EXERCISES;
use codecheck::lifecycle::JAVASCRIPT_STARTER;
use codecheck::{STATE_MACHINE, recognize};

const HANDLER: &str = "def handler(msg, api):\n    api.broker.ack()\n";
const DEMO: &str = "class Demo:\n    pass\n";

#[test]
fn the_language_comes_from_the_extension_or_else_the_source() {
    for (name, source, language) in [
        (Some("A.PY"), "", Some(Python)),
        (Some("a.mjs"), HANDLER, Some(JavaScript)),
        (Some("typed.ts"), "", Some(TypeScript)),
        (Some("a.py.txt"), HANDLER, Some(Python)),
        (None, "\u{feff}import json\r\n", Some(Python)),
        (None, "import json from 'x'", Some(JavaScript)),
        (None, "/*\ndef handler(msg, api):\n*/\nconst handler = () => {};", Some(JavaScript)),
        (None, "async function handler({ body: refund }, { db: rows }) {\n}", Some(JavaScript)),
        (None, "export function consume(record: Message): string {\n}", Some(TypeScript)),
        (None, JAVASCRIPT_STARTER, Some(JavaScript)),
        (None, "hello", None),
        (None, "", None),
    ] {
        assert_eq!(recognize(name, source).language, language, "{name:?} {source}");
    }
}

#[test]
fn the_task_comes_from_the_comment_then_the_name_then_the_functions() {
    for (name, source, task) in [
        ("inbox.py", "\u{feff}# Somchai\r\n# dlq-lab task: no-keys\r\n", Some("no-keys")),
        ("a.js", "/* dlq-lab task: state-machine */", Some(STATE_MACHINE)),
        ("a.py", "# dlq-lab task: inbox-2", None),
        ("class\\6501234_Ack_Order (1).py", HANDLER, Some("ack-order")),
        ("สมชาย-inbox.py", HANDLER, Some("inbox")),
        ("inbox/a.py", HANDLER, None),
        ("inboxes.py", HANDLER, None),
        ("inbox-or-no-keys.py", HANDLER, None),
        ("lifecycle.py", "", Some(STATE_MACHINE)),
        ("lifecycle.py", HANDLER, None),
        ("inbox.py", DEMO, Some(STATE_MACHINE)),
        ("a.js", JAVASCRIPT_STARTER, Some(STATE_MACHINE)),
        ("a.py", "# class Demo:", None),
        ("a.py", &format!("{DEMO}{HANDLER}"), None),
    ] {
        assert_eq!(recognize(Some(name), source).task, task, "{name} {source}");
    }
}

#[test]
fn the_sql_handlers_function_names_its_exercise_unless_something_else_does() {
    let sql = "def handle_message(conn, msg):\n    pass\n";
    for (name, source, task) in [
        (None, sql, Some("inbox-sql")),
        (Some("inbox.ts"), "async function handleMessage(pool: Pool, msg: Message) {\n}", Some("inbox-sql")),
        (None, "export const handleMessage = async (pool, msg) => {\n};", Some("inbox-sql")),
        (None, &format!("{sql}{HANDLER}"), None),
        (None, &format!("{sql}{DEMO}"), Some(STATE_MACHINE)),
        (None, &format!("# dlq-lab task: inbox\n{sql}"), Some("inbox")),
        (Some("inbox-sql.py"), HANDLER, Some("inbox")),
        (Some("no-keys.js"), "export default async function handleMessage(msg, api) {\n}", Some("no-keys")),
    ] {
        assert_eq!(recognize(name, source).task, task, "{name:?} {source}");
    }
}

#[test]
fn a_task_in_the_name_outweighs_a_function_that_only_has_the_sql_handlers_name() {
    for (name, source, task) in [
        ("no-keys.js", "export default async function handleMessage(event, api) {\n}", "no-keys"),
        ("no-keys.js", "function handleMessage(event, db) {\n// pool.query(\n}", "no-keys"),
        ("no-keys.js", "function handleMessage({ db }, api) {\n}", "no-keys"),
        ("no-keys.js", "function handleMessage(myPool, msg) {\n}", "inbox-sql"),
        ("no-keys.js", "function handleMessage(p, msg) {\nreturn p.query('');\n}", "inbox-sql"),
        ("no-keys.py", "def handle_message(\n    my_conn,\n    msg,\n):\n    pass", "inbox-sql"),
        ("a.py", "def handle_message(my_conn, msg):\n    pass", "inbox-sql"),
        ("a.py", "def handle_message(main, msg):\n    main.execute('')", "inbox-sql"),
        ("a.py", "def handle_message(c, msg):\n    pass", "inbox-sql"),
        ("inbox-sql.py", "def handle_message(c, msg):\n    pass", "inbox-sql"),
    ] {
        assert_eq!(recognize(Some(name), source).task, Some(task), "{name} {source}");
    }
}

#[test]
fn code_in_a_language_that_does_not_run_is_named() {
    for (source, language) in [
        ("// Credits once.\nfunc Credit(db *sql.DB) error {\n}", Some("Go")),
        ("pub async fn credit(pool: &PgPool) {\n}", Some("Rust")),
        ("-- once\nBEGIN;\nCOMMIT;", Some("SQL")),
        ("insert into processed_messages values ('r1')", Some("SQL")),
        ("fn = func = (", None),
        ("update = (", None),
        ("with conn:\n  (", None),
        ("", None),
    ] {
        assert_eq!(codecheck::other_language(source), language, "{source}");
    }
}

#[test]
fn a_pasted_handler_does_not_identify_its_exercise() {
    for exercise in &EXERCISES {
        let found = recognize(None, exercise.solution);
        assert_eq!((found.language, found.task, found.defines_handler), (Some(JavaScript), None, true));
    }
}
