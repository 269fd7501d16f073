//! Tests that the work of an analysis grows with its input, and not with its square. They count steps, so no clock decides.

use crate::{Input, Join, Options, Terms, analyze};
use serde_json::{Value, json};
use std::cell::Cell;

thread_local! {
    static STEPS: Cell<usize> = const { Cell::new(0) };
}

/// Counts one comparison with a rule, or one read from an evidence file.
pub(super) fn count_step() {
    STEPS.set(STEPS.get() + 1);
}

/// The steps that it takes to analyze one message for each operation ID.
fn steps(ids: &[String], rules: &[Value], report: Option<&str>) -> usize {
    let message = |(at, id)| {
        let body = json!({"operation_id": id, "type": "card.charge"});
        json!({"MessageId": format!("m-{at}"), "Body": body.to_string()})
    };
    let export = json!({"Messages": ids.iter().enumerate().map(message).collect::<Vec<_>>()}).to_string();
    let terms =
        json!({"now": "2026-03-14T12:00:00Z", "operation": "body.operation_id", "rules": rules}).to_string();
    STEPS.set(0);
    let options = Options {
        terms: Terms::parse(Input::new("terms.json", terms.as_bytes())).unwrap(),
        joins: report
            .iter()
            .map(|it| Join::parse(Input::new("provider.csv", it.as_bytes())).unwrap())
            .collect(),
        draft: true,
        ..Options::default()
    };
    let analysis = analyze(&[Input::new("export.json", export.as_bytes())], &options).unwrap();
    assert_eq!(analysis.rows().len(), ids.len());
    STEPS.get()
}

/// A binary search takes a few more steps in a longer list, so the limit is above ten.
#[track_caller]
fn assert_grows_linearly(steps_for: impl Fn(usize) -> usize) {
    let (small, large) = (steps_for(200), steps_for(2_000));
    assert!(small >= 200 && large <= 15 * small, "{small} steps, and {large} for ten times the input");
}

#[test]
fn a_rule_for_each_message_takes_linear_work() {
    assert_grows_linearly(|count| {
        let ids: Vec<_> = (0..count).map(|at| format!("op-{at}")).collect();
        let rule = |id| json!({"where": {"type": "card.charge", "operation_id": id}, "effect": "none"});
        steps(&ids, &ids.iter().map(rule).collect::<Vec<_>>(), None)
    });
}

#[test]
fn messages_and_rows_that_share_an_id_take_linear_work() {
    assert_grows_linearly(|count| {
        let rule = json!({"where": {"provider.status": "declined"}, "effect": "none"});
        let report = format!("id,status\n{}", "op-1,declined\n".repeat(count));
        steps(&vec!["op-1".to_owned(); count], &[rule], Some(&report))
    });
}
