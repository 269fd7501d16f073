//! `dlq-lab triage` on an incident of 300 messages: the ledger, and the question of the Known effect gate.

use super::Run;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use tempfile::NamedTempFile;

const COMMAND: &str = "incident.jsonl --now 2026-03-14T12:00:00Z --operation body.operation_id --ttl 3d --budget 1 \
                       --supports order.v2 --who on-call --source INC-1 --approved --fixed --redrives 0";

fn with_ledger(options: &str, ledger: &[u8]) -> Run {
    let file = NamedTempFile::new().unwrap();
    std::fs::write(&file, ledger).unwrap();
    Run::new("redrives", &format!("{COMMAND} {options} --ledger"), &[file.path()])
}

#[test]
fn a_quoted_ledger_of_all_operations_releases_nothing() {
    let report = |ledger: &[u8]| -> Value { with_ledger("--effect-known --json", ledger).json() };
    let released = |report: &Value| {
        report["letters"].as_array().unwrap().iter().filter(|it| it["decided"] == "REDRIVE").count()
    };
    let first = report(b"");
    assert_eq!(released(&first), 195);
    let messages = first["letters"].as_array().unwrap();
    let rows: BTreeSet<String> =
        messages.iter().map(|it| format!("{},1\n", it["decision"]["operation"])).collect();
    let ledger = String::from_iter(rows) + "# 3\n\"another\",1\n";
    let utf16: Vec<u8> = format!("\u{feff}{ledger}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    for bytes in [ledger.as_bytes(), &utf16] {
        let second = report(bytes);
        assert_eq!(released(&second), 0);
        assert_eq!(second["ledger"], json!({"entries": 261, "matched": 260}));
    }
    let table = with_ledger("", &utf16).stdout;
    assert!(table.contains("260 of 261 entries matched"));
    assert!(with_ledger("--csv", &utf16).stderr.contains("260 of 261 entries matched"));
}

#[test]
fn an_unreadable_ledger_is_an_error_that_names_the_line() {
    for (ledger, line) in
        [(&b"a,1\n\"b,1"[..], "Line 2"), (b"Z\xfcrich,1", "Line 1"), (b"PK\x03\x04\xff", "Line 1")]
    {
        let output = with_ledger("", ledger);
        assert_eq!(output.status, 2);
        assert!(output.stderr.contains(line), "{}", output.stderr);
    }
}

#[test]
fn yes_to_the_known_effect_question_is_the_safe_case() {
    for (language, safe) in [("en", "will not repeat a side effect?"), ("th", "จะไม่ทำให้เกิด side effect ซ้ำ")]
    {
        let text = Run::new("redrives", &format!("{COMMAND} --lang {language}"), &[]).stdout;
        assert!(text.lines().any(|line| line.contains(safe) && line.contains("--effect-known")), "{text}");
    }
}
