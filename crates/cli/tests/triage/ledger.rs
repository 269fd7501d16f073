//! `dlq-lab letters` on an incident of 300 messages: the ledger, and the question of the Known effect gate.

use dlq_lab::command::{Around, Output, run};
use serde_json::{Value, json};
use std::collections::BTreeSet;

const EXPORT: &[u8] = include_bytes!("../../../../tests/intake/redrives/incident.jsonl");
const COMMAND: &str = "letters --operation body.operation_id --ttl 3d --budget 1 --supports order.v2 \
                       --who on-call --source INC-1 --approved --fixed --redrives 0";

fn triage(options: &str, ledger: &[u8]) -> Output {
    let arguments: Vec<String> =
        format!("{COMMAND} {options}").split_whitespace().map(str::to_owned).collect();
    let mut around = Around {
        now: 1_773_489_600_000_000,
        is_colored: false,
        read: &mut |file| Ok(if file.is_some() { ledger } else { EXPORT }.to_vec()),
        zone: &|_, _, _| None,
        tell: &mut |_| (),
    };
    run(&arguments, &mut around)
}

#[test]
fn a_quoted_ledger_of_all_operations_releases_nothing() {
    let report = |ledger: &[u8]| -> Value {
        serde_json::from_slice(&triage("--effect-known --ledger file --json", ledger).text).unwrap()
    };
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
    let table = String::from_utf8(triage("--ledger file", &utf16).text).unwrap();
    assert!(table.contains("260 of 261 entries matched"));
    assert!(triage("--ledger file --csv", &utf16).complaint.contains("260 of 261 entries matched"));
}

#[test]
fn an_unreadable_ledger_is_an_error_that_names_the_line() {
    for (ledger, line) in
        [(&b"a,1\n\"b,1"[..], "Line 2"), (b"Z\xfcrich,1", "Line 1"), (b"PK\x03\x04\xff", "Line 1")]
    {
        let output = triage("--ledger file", ledger);
        assert_eq!(output.status, 2);
        assert!(output.complaint.contains(line), "{}", output.complaint);
    }
}

#[test]
fn yes_to_the_known_effect_question_is_the_safe_case() {
    for (language, safe) in [("en", "will not repeat a side effect?"), ("th", "จะไม่ทำให้เกิด side effect ซ้ำ")]
    {
        let text = String::from_utf8(triage(&format!("--lang {language}"), b"").text).unwrap();
        assert!(text.lines().any(|line| line.contains(safe) && line.contains("--effect-known")), "{text}");
    }
}
