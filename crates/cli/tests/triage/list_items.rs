//! An ID in one item of a list does not identify a message that has other such items.

use super::charges::{Charges, reasons};
use super::operation_ids::{sqs, triage};
use serde_json::{Value, json};

const HELD: &str = "one_of_several_items";
const FIRST_PAYOUT: &str = "body.payouts[0].payout_id";
const SECOND_IS_PAID: &str = "payout_id,status\npo-1,failed\npo-2,paid\n";

fn batch(ids: &[&str]) -> Value {
    json!({"payouts": ids.iter().map(|id| json!({"payout_id": id})).collect::<Vec<_>>()})
}

/// One message, with rules that send it if its row says `failed` or it has none.
fn with_report(body: &Value, report: &str) -> Charges {
    Charges::new(&[]).with_file("export.json", sqs(1, body).to_string()).with_report(report).with_rules(&[
        ["provider.status", "failed", "none"],
        ["provider.status", "paid", "happened"],
        ["has_row.provider", "no", "none"],
    ])
}

fn reason(charges: &Charges, path: &str) -> String {
    reasons(&charges.run(&format!("--operation {path} --expect-unmatched provider.csv --json"))).remove(0)
}

#[test]
fn a_row_for_one_item_does_not_clear_the_others() {
    let payouts = batch(&["po-1", "po-2"]);
    for (body, path) in [
        (payouts.clone(), FIRST_PAYOUT),
        (payouts.clone(), "Body.payouts[0]['payout_id']"),
        (payouts["payouts"].clone(), "body[0].payout_id"),
        (json!({"data": payouts.to_string()}), "body.data.payouts[0].payout_id"),
        (json!([batch(&["po-1"]), batch(&["po-3", "po-2"])]), "body[0].payouts[0].payout_id"),
        (json!({"payouts": [{"payout_id": "po-1"}, {"payout_id": null}]}), FIRST_PAYOUT),
    ] {
        assert_eq!(reason(&with_report(&body, SECOND_IS_PAID), path), HELD, "{body}");
    }
}

#[test]
fn nor_does_the_absence_of_a_row_if_the_report_lists_another_item() {
    for report in ["payout_id,status\npo-2,paid\n", "payout_id,status\npo–2,paid\n"] {
        assert_eq!(reason(&with_report(&batch(&["po-1", "po-2"]), report), FIRST_PAYOUT), HELD, "{report}");
    }
    assert_eq!(reason(&with_report(&batch(&["po-3", "po-4"]), SECOND_IS_PAID), FIRST_PAYOUT), "sent");
}

#[test]
fn a_report_in_which_another_items_row_could_get_lost_is_refused() {
    for (report, code) in [
        ("payout_id,status\nPO-2,paid\n", "id_case_differs"),
        ("payout_id,status,note\npo-7,failed,\"rush\npo-2,paid,27\" monitor\n", "stray_quote"),
    ] {
        let charges = with_report(&batch(&["po-1", "po-2"]), report);
        charges.run(&format!("--operation {FIRST_PAYOUT}")).assert_prints(2, &[code]);
    }
}

#[test]
fn the_field_that_matches_rows_while_none_is_chosen_counts_too() {
    let body = json!({"payouts": [{"transaction_id": "po-1"}, {"transaction_id": "po-2"}]});
    let run = with_report(&body, SECOND_IS_PAID).run_without_operation("--idempotent-consumer --json");
    assert_eq!(reasons(&run), [HELD]);
}

#[test]
fn a_single_item_and_a_tasks_arguments_are_cleared_by_their_row() {
    for (body, path) in [
        (batch(&["po-1"]), FIRST_PAYOUT),
        (json!([["po-1", "po-2"], {}, {"chain": null}]), "body[0][0]"),
        (json!([[], {"payout_id": "po-1"}, {"chain": null}]), "body[1].payout_id"),
    ] {
        assert_eq!(reason(&with_report(&body, SECOND_IS_PAID), path), "sent", "{body}");
    }
}

#[test]
fn a_side_effect_that_happened_stays_the_reason() {
    let charges = with_report(&batch(&["po-2", "po-1"]), SECOND_IS_PAID);
    assert_eq!(reason(&charges, FIRST_PAYOUT), "effect_happened");
}

#[test]
fn a_rule_that_names_the_message_or_a_row_for_the_whole_message_releases_it() {
    let payouts = batch(&["po-1", "po-2"]);
    let charges = with_report(&payouts, "payout_id,status\npo-1,failed\npo-2,failed\n");
    charges
        .run(&format!("--operation {FIRST_PAYOUT}"))
        .assert_prints(1, &["ID of the whole message", "its operation_id in the where of a rule"]);
    for (path, id) in [("operation_id", "po-1"), ("message_id", "m-1")] {
        let rule = json!({"where": {path: id, "provider.status": "failed"}, "effect": "none"});
        let named = with_report(&payouts, SECOND_IS_PAID).with_terms(&json!({"rules": [rule]}));
        assert_eq!(reason(&named, FIRST_PAYOUT), "sent", "{path}");
    }
    for (second, expected) in [("failed", "sent"), ("paid", "conflicting_rows")] {
        let report = format!("message_id,payout_id,status\nm-1,po-1,failed\nm-1,po-2,{second}\n");
        assert_eq!(reason(&with_report(&payouts, &report), FIRST_PAYOUT), expected);
    }
}

#[test]
fn such_a_field_is_not_offered_as_the_operation_id() {
    let offers = |sizes: [usize; 2]| {
        let message = |number: usize| {
            let item = |at| json!({"idempotency_key": format!("k-{number}-{at}")});
            sqs(number, &json!({"payouts": (0..sizes[number]).map(item).collect::<Vec<_>>()}))
        };
        let report = triage((0..2).map(message), "--json").json();
        [&report["likely_operation_path"], &report["operation_paths"]]
            .map(|it| it.to_string().contains("payouts"))
    };
    assert_eq!([offers([2, 2]), offers([1, 2]), offers([1, 1])], [[false; 2], [false; 2], [true; 2]]);
}
