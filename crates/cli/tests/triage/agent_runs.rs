//! Runs of agent frameworks with one tool, `refund`. Expected results are model-labelled.

use super::Run;

const ALL_STATED: &str = "--who operator --source ticket --dead --approved --fixed --schema-supported --effect-known \
    --ttl 10d --budget 1 --redrives 0 --created 2026-12-25T00:00:00Z --now 2026-12-25T02:00:00Z --operation body.order_id \
    --original 9f19ea9ddc683c3eaf48b534ec01e3d4dfab398fb4c404b160e718e8c8df8cf3";

#[test]
fn the_first_output_has_each_call_and_its_outcome() {
    for (file, outcomes, phrases) in [
        (
            "redrives/openai-agents-repeat-items.json",
            &["timed_out", "has_result"][..],
            &["epeats call 1"][..],
        ),
        (
            "redrives/langgraph-paidagain-state.json",
            &["has_result", "awaiting_approval"],
            &["epeats call 1", "ID field: body.order_id"],
        ),
        ("redrives/openai-agents-rejected-state.json", &["rejected"], &["Gate 2"]),
        (
            "regressions/openai-agents-always-state.json",
            &["approved"],
            &["Every call of this tool is approved"],
        ),
        ("regressions/openai-agents-approval-state.json", &["awaiting_approval"], &["had not run"]),
        ("regressions/langgraph-timeout-state.json", &["no_result"], &["TimeoutError", "ticket-7"]),
        ("regressions/langgraph-raise-messages.json", &["failed"], &["card account is closed"]),
        ("regressions/pydantic-ai-timeout-messages.json", &["timed_out"], &["Timed out after 0.5"]),
        ("regressions/ai-sdk-timeout-messages.json", &["timed_out"], &["payment provider timed out"]),
        ("regressions/ai-sdk-approval-ui.json", &["awaiting_approval"], &["had not run"]),
        ("regressions/otel-timeout-console.txt", &["timed_out"], &["Timed out after 0.5"]),
        ("regressions/otel-raise-otlp.json", &["failed"], &["card account is closed"]),
    ] {
        let report = Run::new("", &format!("{file} --json"), &[]).json();
        let found: Vec<_> =
            report["tool_calls"].as_array().unwrap().iter().map(|it| it["outcome"].clone()).collect();
        assert_eq!(found, outcomes, "{file}");
        Run::new("", file, &[]).assert_prints(1, &[&["refund", "A-1042"], phrases].concat());
    }
}

#[test]
fn no_statement_releases_a_repeated_or_rejected_call() {
    for file in [
        "openai-agents-repeat-items.json",
        "langgraph-paidagain-state.json",
        "openai-agents-rejected-state.json",
    ] {
        Run::new("redrives", &format!("{file} {ALL_STATED}"), &[]).assert_prints(1, &[": 0 can be redriven"]);
    }
}

#[test]
fn a_given_hash_is_not_asked_for_again() {
    let report =
        Run::new("regressions", &format!("langgraph-timeout-state.json {ALL_STATED} --json"), &[]).json();
    assert!(report["decision"]["gates"][6]["holds"].is_boolean(), "{}", report["decision"]);
}

#[test]
fn a_declined_payment_has_a_result_and_stays_held() {
    let file = "regressions/openai-declined.json";
    let run = Run::new("", &format!("{file} {ALL_STATED}"), &[]);
    run.assert_prints(1, &["Has a result", ": 0 can be redriven"]);
    assert!(!run.stdout.contains("Succeeded"), "{}", run.stdout);
    let report = Run::new("", &format!("{file} {ALL_STATED} --json"), &[]).json();
    assert_eq!(
        [&report["tool_calls"][0]["outcome"], &report["letters"][0]["cause"]],
        ["has_result", "effect_unknown"]
    );
}
