//! The run in which an outage does not end, as the CLI reports it.

use super::{Project, sample};
use serde_json::json;

#[test]
fn a_handler_that_acknowledges_after_its_deadline_loses_the_refund_in_a_folded_run() {
    let project = Project::new();
    for file in ["ack-order.deadline.py", "ack-order.deadline.js"].map(sample) {
        let run = project.check(&[&file, "--json"]).json(1)["counterexamples"][0].take();
        assert_eq!(
            json!([run["violation"], run["faults"], run["variant"]]),
            json!(["lost", ["outage"], "endless_outage"])
        );
        let steps = run["steps"].as_array().unwrap();
        let names: Vec<_> = steps.iter().map(|step| &step["event"]["name"]).collect();
        assert_eq!(json!(names), json!([null, null, "payments.refund", "sleep", "broker.ack"]));
        assert_eq!(steps[3]["repeated"], json!({"steps": 2, "times": 8}));
        project
            .check(&[&file])
            .assert_prints(1, &["does not come back", "The last 2 steps run 8 times in all"]);
    }
}

#[test]
fn the_bounds_describe_the_run() {
    let project = Project::new();
    project.write("ack-order.py", include_str!("../../../codecheck/exercises/ack-order.solution.py"));
    project.check(&["ack-order.py"]).assert_prints(0, &["the outage does not end, for up to 2000 calls"]);
    let bounds = project.check(&["ack-order.py", "--json"]).json(0)["bounds"].take();
    assert_eq!(
        [&bounds["max_calls"], &bounds["outage_calls"], &bounds["endless_outage_calls"]],
        [40, 24, 2000]
    );
}

#[test]
fn the_clocks_and_timers_of_node_are_simulated() {
    let project = Project::new();
    let source = include_str!("../../../../tests/code/handlers/ack-order.deadline.js");
    for (import, from, to) in [
        ("", "Date.now()", "process.uptime() * 1000"),
        ("", "Date.now()", "process.hrtime()[0] * 1000"),
        ("", "Date.now()", "Number(process.hrtime.bigint() / 1_000_000n)"),
        ("import { performance as clock } from 'node:perf_hooks';", "Date.now()", "clock.now()"),
        ("import { setTimeout as wait } from 'node:timers/promises';", "api.sleep", "wait"),
        ("import { promisify } from 'node:util';", "api.sleep", "promisify(setTimeout)"),
    ] {
        project.write("ack-order.js", &format!("{import}\n{}", source.replace(from, to)));
        project.check(&["ack-order.js"]).assert_prints(1, &["Lost (service outage)"]);
    }
}

#[test]
fn a_process_that_ends_in_that_run_keeps_its_pass() {
    let project = Project::new();
    let source = include_str!("../../../../tests/code/handlers/ack-order.deadline.py");
    let exits = source.replace(
        "    api.broker.ack()",
        "    else:\n        __import__('os')._exit(1)\n    api.broker.ack()",
    );
    project.write("ack-order.py", &exits).check(&["ack-order.py"]).assert_prints(0, &["No issues found"]);
}
