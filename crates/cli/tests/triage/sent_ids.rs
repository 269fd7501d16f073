//! The advice on new bodies under an operation ID that was already sent.

use super::copies::{plan, with_files};
use super::operation_ids::sqs;
use serde_json::{Value, json};

const ID: &str = "body.operation_id";
const TO_SEND: [&str; 3] = ["archive all but one", "body_sha256", "select an ID field"];

fn payments(operation: &str, amounts: &[usize]) -> Vec<Value> {
    amounts.iter().map(|it| sqs(*it, &json!({"operation_id": operation, "amount": it}))).collect()
}

fn report(export: &[Value], format: &str) -> String {
    let ledger = plan(&payments("pay-1", &[100]), ID, &json!({}), &[]).0;
    with_files(export, &format!("--operation {ID} --budget 2 {format}"), &json!({}), &ledger).0.stdout
}

#[test]
fn no_report_says_how_to_send_them() {
    // More than ten messages are summarized.
    for amounts in [vec![1], vec![1, 2], (1..=12).collect()] {
        for format in ["", "--markdown", "--csv", "--markdown --message 1"] {
            let text = report(&payments("pay-1", &amounts), format);
            assert!(text.contains("already sent") && text.contains("Archiving releases"), "{text}");
            assert_eq!(TO_SEND.into_iter().find(|it| text.contains(it)), None, "{text}");
        }
    }
}

#[test]
fn the_codes_stay_and_an_id_that_was_not_sent_keeps_its_advice() {
    let csv = report(&[payments("pay-1", &[1, 2]), payments("pay-2", &[3, 4])].concat(), "--csv");
    for (line, is_sent) in csv.lines().skip(1).zip([true, true, false, false]) {
        assert!(line.contains("\"two_bodies\"") && line.ends_with("\"conflict\""), "{line}");
        assert_eq!(
            (line.contains("already sent"), line.contains("archive all but one")),
            (is_sent, !is_sent)
        );
    }
}
