//! A note is meant for a ticket, so the only values that it shows of an evidence file are those of a status column.

use super::Run;
use super::charges::Charges;
use proptest::prelude::*;
use serde_json::{Value, json};

const BANK: &str = "export.json --terms terms.json --join bank.csv";

/// Every planted name starts with this, in some case.
const NAME: &str = "somchai";

#[test]
fn a_column_of_names_splits_the_groups_but_the_note_gives_message_numbers() {
    let note = Run::new("holds/note-columns", &format!("{BANK} --markdown"), &[]);
    assert!(!note.stdout.contains("Somchai") && !note.stdout.contains("Malee"), "{}", note.stdout);
    note.assert_prints(
        0,
        &[
            "`bank.status`=`failed` · `bank.customer`=`…` (as in message 1)",
            "`bank.status`=`failed` · `bank.customer`=`…` (as in message 3)",
        ],
    );
    for flags in ["--json", "--markdown --no-redact", ""] {
        Run::new("holds/note-columns", &format!("{BANK} {flags}"), &[])
            .assert_prints(0, &["Somchai Jaidee", "Malee Srisuk"]);
    }
}

#[test]
fn a_warning_and_a_rule_for_a_report_that_was_not_passed_show_no_name() {
    let rules = [["provider.status", "failed", "none"], ["provider.Customer", "SOMCHAI", "happened"]];
    let charges = Charges::new(&["op-1", "op-2"]).with_rules(&rules);
    let without_report = charges.run("--markdown");
    without_report.assert_prints(1, &["No message has a value at `provider.Customer`"]);
    let with_report = charges.with_report("id,status,customer\nop-1,failed,Somchai\n").run("--markdown");
    with_report.assert_prints(1, &["A rule holds `\"…\"` at `provider.Customer`"]);
    for note in [without_report.stdout, with_report.stdout] {
        assert!(!note.to_lowercase().contains(NAME), "{note}");
    }
}

/// A report with a row for each ID. Each of `headings` has a column with this many distinct names.
fn report(ids: &[String], headings: &[&str], distinct: usize, has_outcome: bool) -> String {
    let mut header = vec!["id"];
    header.extend(headings);
    if has_outcome {
        header.push("status");
    }
    let mut lines = vec![header.join(",")];
    for (row, id) in ids.iter().enumerate() {
        let mut cells = vec![id.clone()];
        for column in 0..headings.len() {
            let surname = "a".repeat(1 + (row + column) % distinct);
            // A word with this ending would pass as the class of an error.
            cells.push(format!("Somchai{surname}Error"));
        }
        if has_outcome {
            cells.push(["failed", "declined"][row % 2].to_owned());
        }
        lines.push(cells.join(","));
    }
    lines.join("\n")
}

/// A rule for each group, as the page and the guided command write them, and one that matches nothing.
fn rules(charges: &Charges, flags: &str, heading: &str) -> Vec<Value> {
    let unmatched = json!({format!("provider.{heading}"): ["Somchai Absent", "Somchai Gone"]});
    let mut rules = vec![json!({"where": unmatched, "effect": "none"})];
    for group in charges.run(&format!("{flags} --json")).json()["groups"].as_array().unwrap() {
        if !group["selector"].is_null() {
            rules.push(json!({"where": group["selector"], "effect": "none"}));
        }
    }
    rules
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 40,
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn no_name_from_a_report_is_in_a_note(
        count in prop::sample::select(vec![1, 4, 30, 70]),
        headings in prop::sample::subsequence(vec!["customer", "reason", "ชื่อ", "Card Holder"], 1..=4),
        distinct in prop::sample::select(vec![1, 2, 3, 12, 70]),
        has_outcome: bool,
        is_grouped_by_name: bool,
        language in "en|th",
    ) {
        let ids: Vec<_> = (0..count).map(|number| format!("op-{number}")).collect();
        let mut terms = json!({});
        if is_grouped_by_name {
            terms["by"] = json!(format!("provider.{}", headings[0].to_uppercase()));
        }
        let charges = Charges::new(&ids.iter().map(String::as_str).collect::<Vec<_>>())
            .with_report(report(&ids, &headings, distinct, has_outcome))
            .with_terms(&terms);
        let flags = format!("--lang {language}");
        terms["rules"] = json!(rules(&charges, &flags, headings[0]));
        let charges = charges.with_terms(&terms);

        let printed = charges.run(&format!("{flags} --markdown --plan plan")).stdout;
        let of_one_message = charges.run(&format!("{flags} --markdown --message 1")).stdout;
        for note in [printed, of_one_message, charges.read("plan/incident.md")] {
            prop_assert!(note.contains("provider.csv"), "this is not a note:\n{note}");
            prop_assert!(!note.to_lowercase().contains(NAME), "a name is in:\n{note}");
        }
    }
}

#[test]
fn a_report_without_a_header_is_refused_before_a_name_becomes_a_heading() {
    for [other, id] in [["op-9", "op-1"], ["900", "1001"], ["ch_3Nx8", "ch_7Ab2"], ["INV009", "INV1"]] {
        let charges = Charges::new(&[id]).with_report(format!("{other},Somchai,paid\n{id},Malee,failed\n"));
        charges.run("--markdown").assert_prints(2, &["bad_join_header"]);
    }
    let with_digit = Charges::new(&["1001"]).with_report("ref1,status\n1001,failed\n");
    with_digit.run("--markdown").assert_prints(1, &["`provider.status`"]);
}
