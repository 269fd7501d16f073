//! A message that only a term about copies holds may be a real payment, so no report calls it a duplicate.

use super::copies::{order, plan, sns, with_files};
use super::operation_ids::sqs;
use serde_json::{Value, json};

const CLAIMS: [&str; 6] =
    ["Duplicate", "would duplicate", "lready redriven", "would repeat", "nother copy of", "already happened"];

/// The text, Markdown and CSV reports, and the decision note on the last message.
fn reports(records: &[Value], operation: &str, terms: &Value, ledger: &[Value]) -> [String; 4] {
    ["", "--markdown", "--csv", &format!("--markdown --message {}", records.len())].map(|format| {
        with_files(records, &format!("--operation {operation} {format}"), terms, ledger).0.stdout
    })
}

#[track_caller]
fn assert_says_to_check(report: &str) {
    assert!(report.contains("may be a copy") && report.contains("Check"), "{report}");
    assert_eq!(CLAIMS.into_iter().find(|it| report.contains(it)), None, "{report}");
}

fn purchases(count: usize) -> Vec<Value> {
    (0..count).map(|at| sns(at, "orders", &order("o-1", 0), &[])).collect()
}

#[test]
fn each_report_says_to_check_first_and_keeps_its_codes() {
    for term in ["hold-copies", "one-per-payload"] {
        // More than ten messages are summarized.
        for count in [2, 12] {
            let (terms, export) = (json!({term: true}), purchases(count));
            let earlier = plan(&[sns(99, "orders", &order("o-1", 0), &[])], "Body.MessageId", &terms, &[]).0;
            for (ledger, cause) in [(&[][..], "duplicate"), (&earlier, "already_redriven")] {
                for report in reports(&export, "Body.MessageId", &terms, ledger) {
                    assert_says_to_check(&report);
                }
                let held = plan(&export, "Body.MessageId", &terms, ledger).1;
                assert!(held.iter().all(|it| it["cause"] == cause && it["may_be_copy"] == true), "{held:?}");
            }
        }
    }
}

#[test]
fn a_side_effect_of_the_other_message_is_not_called_this_ones() {
    for (effect, reason) in [("happened", "copy_took_effect"), ("unknown", "copy_effect_unknown")] {
        let rules = json!([{"where": {"operation_id": "n-1"}, "effect": effect}, {"where": {"operation_id": "n-0"}, "effect": "none"}]);
        let terms = json!({"hold-copies": true, "rules": rules});
        let csv = with_files(&purchases(2), "--operation Body.MessageId --csv", &terms, &[]).0.stdout;
        let first = csv.lines().nth(1).unwrap();
        assert!(first.contains(reason), "{csv}");
        assert_says_to_check(first);
    }
}

#[test]
fn the_advice_on_a_blocked_fifo_group_says_to_check_first() {
    let mut export = purchases(2);
    export.push(sns(2, "orders", &order("o-2", 0), &[]));
    for (at, record) in export.iter_mut().enumerate() {
        record["Attributes"]["MessageGroupId"] = "g".into();
        record["Attributes"]["SequenceNumber"] = at.to_string().into();
    }
    let text = with_files(&export, "--operation Body.MessageId", &json!({"hold-copies": true}), &[]).0.stdout;
    assert_says_to_check(text.lines().find(|it| it.contains("is blocked")).unwrap());
}

#[test]
fn a_message_that_is_held_without_the_term_is_still_a_duplicate() {
    let terms = json!({"hold-copies": true});
    let twice = [0, 1].map(|at| sqs(at, &json!({"operation_id": "pay-1"})));
    let earlier = plan(&twice, "body.operation_id", &terms, &[]).0;
    for (export, ledger, claim) in
        [(&twice[..], &[][..], "would duplicate it"), (&twice[..1], &earlier, "already redriven")]
    {
        let [text, ..] = reports(export, "body.operation_id", &terms, ledger);
        assert!(text.contains(claim) && !text.contains("may be a copy"), "{text}");
    }

    // The third is the second again, and only the term pairs that with the first.
    let mut export = purchases(3);
    export[2]["Body"] = export[1]["Body"].clone();
    let held = plan(&export, "Body.MessageId", &terms, &[]).1;
    assert_eq!([&held[0]["may_be_copy"], &held[1]["may_be_copy"]], [&json!(true), &Value::Null]);
    let [_, note, ..] = reports(&export, "Body.MessageId", &terms, &[]);
    assert!(note.contains("### Duplicate, or may be a copy: 2 messages"), "{note}");
}
