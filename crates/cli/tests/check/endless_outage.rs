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
    project.write("ack-order.py", include_str!("../../../tools/codecheck/exercises/ack-order.solution.py"));
    project.check(&["ack-order.py"]).assert_prints(0, &["the outage does not end, for up to 2000 calls"]);
    let bounds = project.check(&["ack-order.py", "--json"]).json(0)["bounds"].take();
    assert_eq!(
        [&bounds["max_calls"], &bounds["outage_calls"], &bounds["endless_outage_calls"]],
        [40, 24, 2000]
    );
}

const PYTHON: &str = include_str!("../../../../tests/code/handlers/ack-order.deadline.py");
const JAVASCRIPT: &str = include_str!("../../../../tests/code/handlers/ack-order.deadline.js");

/// A minute, an hour and a day.
const DEADLINES: [u32; 3] = [60, 3_600, 86_400];

#[test]
fn every_clock_of_python_reaches_a_deadline() {
    let project = Project::new();
    let mut clocks = vec![
        "time.time()",
        "time.monotonic()",
        "time.perf_counter_ns() / 1e9",
        "time.process_time()",
        "time.thread_time()",
        "time.mktime(time.localtime())",
        "datetime.datetime.now().timestamp()",
        "datetime.datetime.today().timestamp()",
        "timeit.default_timer()",
        "os.times().elapsed",
        "api.now() / 1000",
    ];
    if cfg!(unix) {
        clocks.extend([
            "time.clock_gettime(time.CLOCK_MONOTONIC)",
            "time.clock_gettime_ns(time.CLOCK_REALTIME) / 1e9",
        ]);
    }
    for (clock, seconds) in clocks.iter().flat_map(|clock| DEADLINES.map(|it| (clock, it))) {
        let source = PYTHON.replace("time.time()", clock).replace("+ 15", &format!("+ {seconds}"));
        let run = project
            .write("ack-order.py", &format!("import datetime, os, timeit\n{source}"))
            .check(&["ack-order.py"]);
        assert!(run.stdout.starts_with("Lost (service outage)"), "{source}\n{}", run.stdout);
    }
}

#[test]
fn every_clock_and_timer_of_node_reaches_a_deadline() {
    let project = Project::new();
    let timer = "let isLate; setTimeout(() => (isLate = true), 15_000);";
    let with_timer = JAVASCRIPT
        .replace("const giveUp = Date.now() + 15_000;", timer)
        .replace("Date.now() < giveUp", "!isLate");
    let reading = |clock| JAVASCRIPT.replace("Date.now()", clock);
    for (import, source) in [
        ("", reading("Date.now()")),
        ("", reading("new Date().getTime()")),
        ("", reading("performance.now()")),
        ("", reading("api.now()")),
        ("", reading("process.uptime() * 1000")),
        ("", reading("process.hrtime()[0] * 1000")),
        ("", reading("Number(process.hrtime.bigint() / 1_000_000n)")),
        ("import { uptime } from 'node:os';", reading("uptime() * 1000")),
        ("import { performance as clock } from 'node:perf_hooks';", reading("clock.now()")),
        ("import { setTimeout } from 'node:timers';", with_timer),
        (
            "import { setTimeout as wait } from 'node:timers/promises';",
            JAVASCRIPT.replace("api.sleep", "wait"),
        ),
        (
            "import { scheduler } from 'node:timers/promises';",
            JAVASCRIPT.replace("api.sleep", "scheduler.wait"),
        ),
        ("import { promisify } from 'node:util';", JAVASCRIPT.replace("api.sleep", "promisify(setTimeout)")),
    ] {
        for seconds in DEADLINES {
            let source = format!("{import}\n{}", source.replace("15_000", &format!("{seconds}_000")));
            let run = project.write("ack-order.js", &source).check(&["ack-order.js"]);
            assert!(run.stdout.starts_with("Lost ("), "{source}\n{}", run.stdout);
        }
    }
}

#[test]
fn a_python_deadline_on_a_real_timer_is_not_checked() {
    let project = Project::new();
    let mut timers = vec!["timer = threading.Timer(3600, late.set); timer.daemon = True; timer.start()"];
    if cfg!(unix) {
        timers.push("signal.signal(signal.SIGALRM, lambda *_: late.set()); signal.alarm(3600)");
    }
    for timer in timers {
        let source = PYTHON
            .replace("give_up = time.time() + 15", &format!("late = threading.Event(); {timer}"))
            .replace("time.time() < give_up", "not late.is_set()");
        project.write("ack-order.py", &format!("import signal, threading\n{source}"));
        project.check(&["ack-order.py"]).assert_prints(2, &["Compare time.monotonic() with a deadline"]);
    }
}

#[test]
fn a_process_that_ends_in_that_run_keeps_its_pass() {
    let project = Project::new();
    let exits = PYTHON.replace(
        "    api.broker.ack()",
        "    else:\n        __import__('os')._exit(1)\n    api.broker.ack()",
    );
    project.write("ack-order.py", &exits).check(&["ack-order.py"]).assert_prints(0, &["No issues found"]);
}
