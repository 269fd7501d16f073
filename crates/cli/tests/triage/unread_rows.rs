//! A message that an evidence file lists is sent only by a rule that reads that file.

use super::charges::{Charges, reasons};
use serde_json::{Value, json};
use std::fmt::Write as _;

const ALLOW_CHARGES: [&str; 3] = ["type", "card.charge", "none"];

#[test]
fn a_status_that_the_holding_rule_does_not_name_is_not_sent() {
    for status in ["captured", "Charged.", ""] {
        let charges = Charges::new(&["op-1", "op-2", "op-3"])
            .with_report(format!("id,status\nop-1,Charged\nop-2,{status}\n"))
            .with_rules(&[ALLOW_CHARGES, ["provider.status", "Charged", "happened"]]);
        assert_eq!(reasons(&charges.run("--json"))[1..], ["unread_row", "sent"], "{status}");
    }
}

#[test]
fn a_report_that_no_rule_reads_holds_the_messages_that_it_lists() {
    let charges =
        Charges::new(&["op-1", "op-2"]).with_report("id,status\nop-1,Charged\n").with_rules(&[ALLOW_CHARGES]);
    assert_eq!(reasons(&charges.run("--json")), ["unread_row", "sent"]);
    charges.run("").assert_prints(1, &["no rule with \"effect\": \"none\" reads it", "\"provider.status\""]);
}

#[test]
fn a_blanket_statement_covers_only_messages_without_a_row() {
    for (terms, flag, name) in
        [(json!({}), "--effect-known", "--effect-known"), (json!({"effect": "none"}), "", "\"effect\"")]
    {
        let charges =
            Charges::new(&["op-1", "op-2"]).with_report("id,status\nop-1,declined\n").with_terms(&terms);
        assert_eq!(reasons(&charges.run(&format!("{flag} --json"))), ["unread_row", "sent"]);
        charges
            .run(flag)
            .assert_prints(1, &[&format!("replace {name} with"), "\"declined\"", "has_row.provider"]);
    }
}

#[test]
fn a_rule_on_a_column_or_on_having_a_row_releases_the_message() {
    for rule in [["provider.status", "declined", "none"], ["has_row.provider", "yes", "none"]] {
        let charges = Charges::new(&["op-1"]).with_report("id,status\nop-1,declined\n").with_rules(&[rule]);
        assert_eq!(reasons(&charges.run("--json")), ["sent"]);
    }
}

#[test]
fn a_rule_that_reads_the_report_for_another_statement_does_not_count() {
    let rules = json!([{"where": {"type": "card.charge"}, "effect": "none"}, {"where": {"provider.status": "paid"}, "fixed": true}]);
    let charges =
        Charges::new(&["op-1"]).with_report("id,status\nop-1,paid\n").with_terms(&json!({"rules": rules}));
    assert_eq!(reasons(&charges.run("--json")), ["unread_row"]);
}

#[test]
fn each_file_that_lists_the_message_must_be_read() {
    let declined = ["provider.status", "declined", "none"];
    let charges = Charges::new(&["op-1", "op-2"])
        .with_report("id,status\nop-1,declined\nop-2,declined\n")
        .with_file("bank.csv", "id,state\nop-1,reversed\n")
        .with_rules(&[declined]);
    assert_eq!(reasons(&charges.run("--join bank.csv --json")), ["unread_row", "sent"]);
    let charges = charges.with_rules(&[declined, ["bank.state", "reversed", "none"]]);
    assert_eq!(reasons(&charges.run("--join bank.csv --json")), ["sent", "sent"]);
}

/// One charge for each status. `filler` other columns come before the status.
fn charges_with(statuses: &[String], filler: usize) -> Charges {
    let ids: Vec<String> = (0..statuses.len()).map(|at| format!("op-{at}")).collect();
    let mut report = String::from("id,");
    (0..filler).for_each(|at| write!(report, "extra_{at},").unwrap());
    report.push_str("status\n");
    for (id, status) in ids.iter().zip(statuses) {
        writeln!(report, "{id},{}{status}", "x,".repeat(filler)).unwrap();
    }
    Charges::new(&ids.iter().map(String::as_str).collect::<Vec<_>>()).with_report(report)
}

fn statuses(declines: usize) -> Vec<String> {
    (0..declines).map(|at| format!("decline_{at}")).chain(["charged".to_owned()]).collect()
}

/// The value that each group's selector has for a path.
fn selected(report: &Value, path: &str) -> Vec<Option<String>> {
    let groups = report["groups"].as_array().unwrap();
    let mut values: Vec<_> =
        groups.iter().map(|it| it["selector"][path].as_str().map(str::to_owned)).collect();
    values.sort();
    values
}

#[test]
fn the_outcome_column_always_splits_the_groups() {
    for (declines, filler, flags) in [(12, 0, ""), (3, 0, ""), (1, 16, ""), (1, 0, "--by type")] {
        let mut statuses = statuses(declines);
        let report = charges_with(&statuses, filler).run(&format!("--json {flags}")).json();
        statuses.sort();
        assert_eq!(selected(&report, "provider.status"), statuses.into_iter().map(Some).collect::<Vec<_>>());
    }
}

#[test]
fn outcomes_past_the_limit_share_a_group_that_no_answer_covers() {
    let report = charges_with(&statuses(69), 0).run("--json").json();
    let groups = report["groups"].as_array().unwrap();
    let (rest, own): (Vec<_>, Vec<_>) = groups.iter().partition(|it| it["selector"].is_null());
    assert_eq!(rest.len(), 1);
    assert!(own.iter().all(|it| it["count"] == 1 && it["selector"]["provider.status"].is_string()));
    assert!(rest[0]["count"].as_u64() >= Some(20));
}

#[test]
fn the_outcome_column_can_come_before_the_ids() {
    let charges = Charges::new(&["op-1"]).with_report("status,id\ndeclined,op-1\n");
    let report = charges.with_terms(&json!({"outcome-column": "provider.status"})).run("--json").json();
    assert_eq!(selected(&report, "provider.status"), [Some("declined".to_owned())]);
}

#[test]
fn the_terms_can_name_another_outcome_column() {
    let ids = ["op-1", "op-2", "op-3", "op-4"];
    let report = "id,status,code\nop-1,ok,A\nop-2,ok,B\nop-3,ok,C\nop-4,ok,D\n";
    let charges =
        Charges::new(&ids).with_report(report).with_terms(&json!({"outcome-column": "provider.code"}));
    assert_eq!(
        selected(&charges.run("--json").json(), "provider.code"),
        ["A", "B", "C", "D"].map(|it| Some(it.to_owned()))
    );
    charges
        .with_terms(&json!({"outcome-column": "provider.cod"}))
        .run("")
        .assert_prints(2, &["provider.cod"]);
}
