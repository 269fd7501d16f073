//! Runs the benchmarks and the fuzzer. Benchmarks assert their results, and print speeds as ratios measured in the same run.

use crate::ci::scope;
use crate::failure::Outcome;
use crate::process::{cargo, output, run};
use crate::testing::{playwright, test};
use crate::{build, say};
use std::process::Command;

const BENCHES: [&str; 5] =
    ["--bench=speed", "--bench=config", "--bench=triage_csv", "--bench=check_code", "--bench=project_growth"];

/// Runs the native benchmarks, then the wasm and browser benchmarks.
pub(crate) fn bench() -> Outcome {
    let native = [
        "bench",
        "--quiet",
        "--profile=dist",
        "--package=conformance",
        "--package=dlq-lab",
        "--features=conformance/speed",
    ];
    build::site()?;
    run_all(cargo(&native).args(BENCHES), "full")
}

/// Runs every benchmark once at a tiny size. It reuses what the tests compiled, so the times mean nothing.
pub(crate) fn smoke() -> Outcome {
    run_all(&mut as_tests(&["--", "--smoke"]), "smoke")
}

pub(crate) fn compile_smoke() -> Outcome {
    run(&mut as_tests(&["--no-run"]), test::COMPILE)
}

/// Builds the benchmarks as tests. Stateright is left out: it enables serde features, which would recompile every crate.
fn as_tests(arguments: &[&str]) -> Command {
    test::native(&[&["--features=conformance/databases"], &BENCHES[..], arguments].concat())
}

/// The browser benchmarks compare their results and speeds with the report of the native ones (`tests/browser/benchmark.ts`).
fn run_all(native: &mut Command, size: &str) -> Outcome {
    let next = "Read what it printed above.";
    say("native benchmarks");
    let report = output(native, next)?;
    print!("{report}");
    say("browser benchmarks");
    let workers = if size == "smoke" { "100%" } else { "1" };
    let mut browser = playwright::command(&playwright::chromium()?, "bench")?;
    browser.args(["--workers", workers]);
    // A teaching crate's benchmarks are named after its lab, like its page tests.
    if let (Some(_), Some(pattern)) = (&scope::get().crates, &scope::get().pages) {
        browser.args(["--pass-with-no-tests", "--grep", pattern]);
    }
    run(browser.env("DLQ_LAB_BENCH_SIZE", size).env("DLQ_LAB_BENCH_NATIVE", report), next)
}

/// Fuzzes a target for the given number of minutes. Without a target, it fuzzes the dead-letter export parsers.
pub(crate) fn fuzz(minutes: &str, reader: &[String]) -> Outcome {
    let next = "The input that it names is a bug: make it a test of its reader's crate.";
    let fuzz =
        ["bench", "--quiet", "--profile=dist", "--package", "conformance", "--bench", "fuzz", "--", minutes];
    run(cargo(&fuzz).args(reader), next)
}
