//! A refused statement's advice names the first word that the checker does not know, and what may stand there.

use codecheck::handler::{HandlerCheck, HandlerProblem, HandlerReport, HandlerWorld};
use serde_json::json;

/// The advice's code, word and expected words for a handler whose first call is this statement.
fn advice(statement: &str, driver: &str) -> Option<String> {
    let mut check = HandlerCheck::new(HandlerWorld::SqlWallet);
    assert_eq!(check.requests().lines().count(), 1);
    let call = json!({ "op": "sql", "key": statement, "value": "null", "tx": 0, "driver": driver });
    check.reply(json!({ "calls": [call], "pending": [0], "lines": [7] }).to_string().as_bytes());
    check.requests();
    let HandlerReport::CouldNotCheck { problem, .. } = check.report()? else {
        return None;
    };
    let HandlerProblem::UnsupportedSql { line: Some(7), advice: Some(advice), .. } = problem else {
        assert!(matches!(problem, HandlerProblem::SqlParameters { advice: None, .. }), "{problem:?}");
        return None;
    };
    Some(format!("{} {}: {}", advice.code, advice.word, advice.expected.join(" | ")))
}

#[test]
fn the_first_unknown_word_is_named_with_what_may_stand_there() {
    const INSERT: &str = "INSERT INTO processed_messages";
    const UPDATE: &str = "UPDATE accounts SET balance = balance + 1";
    const STATEMENTS: &str = "BEGIN | COMMIT | ROLLBACK | SELECT | INSERT INTO | UPDATE | DELETE FROM";
    for (statement, expected) in [
        (
            "INSERT INTO processed_message (id)",
            "unknown_word processed_message: processed_messages | accounts",
        ),
        (&format!("{INSERT} (message_id) VALUES (%s)"), "unknown_word message_id: id | processed_at"),
        (&format!("{INSERT} (id, created_at) VALUES (%s, now())"), "unknown_word created_at: processed_at"),
        (
            &format!("{INSERT} (id, processed_at) VALUES (%s, %s)"),
            "unknown_word %s: now() | CURRENT_TIMESTAMP",
        ),
        (&format!("{INSERT} VALUES (?)"), "unknown_word ?: %s"),
        (&format!("{INSERT} VALUES (%s::uuid)"), "unknown_word uuid: text"),
        (&format!("{INSERT} VALUES (%s) ON CONFLICT (message_id) DO NOTHING"), "unknown_word message_id: id"),
        (
            &format!("{INSERT} VALUES (%s) ON CONFLICT (id) DO UPDATE SET id = 1"),
            "unknown_word UPDATE: NOTHING",
        ),
        (&format!("{INSERT} VALUES (%s) ON DUPLICATE KEY"), "unknown_word DUPLICATE: CONFLICT DO NOTHING"),
        (&format!("{INSERT} VALUES (%s) RETURNING balance"), "unknown_word balance: id | * | 1"),
        (
            "SELECT processed_at FROM processed_messages",
            "unknown_word processed_at: EXISTS | count(*) | id | * | 1",
        ),
        (&format!("{UPDATE}, updated_at = now() WHERE id = %s"), "unknown_word , updated_at: WHERE"),
        (&format!("{UPDATE} WHERE account_id = %s"), "unknown_word account_id: id"),
        (&format!("{UPDATE} WHERE id = %s AND balance > 0"), "extra_or_unknown_word AND: RETURNING"),
        (&format!("{UPDATE} WHERE id = %s LIMIT 1"), "extra_or_unknown_word LIMIT: RETURNING"),
        (&format!("{UPDATE}\u{a0}WHERE id = %s"), "unknown_word U+00A0: WHERE"),
        (&format!("{UPDATE}WHERE id = %s"), "missing_space 1WHERE: %s"),
        (&format!("{UPDATE} WHERE id = %(a)sRETURNING id"), "missing_space %(a)sRETURNING: %s"),
        (UPDATE, "ends_early : WHERE"),
        ("SELECT 1 FROM accounts WHERE id = %s LIMIT 2", "unknown_word 2: 1"),
        ("SELECT 1 FROM accounts WHERE id = %s LIMIT 1 FOR UPDATE NOWAIT", "extra_word NOWAIT: "),
        ("SELECT count(*) FROM accounts WHERE id = %s FOR UPDATE", "extra_or_unknown_word FOR: LIMIT"),
        ("BEGIN ISOLATION LEVEL SERIALIZABLE", "unknown_word SERIALIZABLE: READ COMMITTED"),
        ("SAVEPOINT s", &format!("unknown_word SAVEPOINT: {STATEMENTS}")),
        ("", &format!("ends_early : {STATEMENTS}")),
        ("BEGIN; COMMIT", "several_statements : "),
    ] {
        assert_eq!(advice(statement, "psycopg").as_deref(), Some(expected), "{statement}");
    }
}

#[test]
fn the_advice_depends_on_the_driver() {
    let statement = "UPDATE accounts SET balance = balance + $1 WHERE id = ?";
    assert_eq!(advice(statement, "pg_client").unwrap(), "unknown_word ?: $2");
    assert_eq!(advice("BEGIN", "pg_pool").unwrap(), "pool_transaction : ");
    assert_eq!(advice("BEGIN", "pg_client"), None);
}

#[test]
fn a_statement_that_is_cut_or_has_a_stray_character_gets_advice_or_runs() {
    let statement = "SELECT id AS \"ก\" FROM accounts WHERE id = 'é' LIMIT 1 FOR UPDATE";
    for (end, _) in statement.char_indices() {
        for stray in ["", "'", "\"", "%", "%(", "$", "ก", "\0", ":"] {
            let text = format!("{}{stray}", &statement[..end]);
            let Some(advice) = advice(&text, "psycopg") else {
                assert!(text.contains("= 'é'") || text.ends_with("= ''"), "{text}");
                continue;
            };
            let needs_expected = advice.starts_with("unknown_word") || advice.starts_with("ends_early");
            assert!(!needs_expected || !advice.ends_with(": "), "{text}: {advice}");
        }
    }
}
