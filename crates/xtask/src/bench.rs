//! The benchmarks: results are asserted; speeds are printed as ratios taken in one run.

use crate::failure::Outcome;
use crate::process::{cargo, output, run};
use crate::{build, playwright, say, test};
use std::process::Command;

const BENCHES: [&str; 4] = ["--bench=speed", "--bench=config", "--bench=triage_csv", "--bench=check_code"];

/// Measures natively, then in wasm and in the page.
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

/// Stateright is left out: it enables features of serde, and every crate would be compiled again.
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
    run(browser.env("DLQ_LAB_BENCH_SIZE", size).env("DLQ_LAB_BENCH_NATIVE", report), next)
}

/// Breaks samples at random for so many minutes, and reads them: dead letters, or what the reader of that name reads.
pub(crate) fn fuzz(minutes: &str, reader: &[String]) -> Outcome {
    let next = "The input that it names is a bug: make it a test of its reader's crate.";
    let fuzz =
        ["bench", "--quiet", "--profile=dist", "--package", "conformance", "--bench", "fuzz", "--", minutes];
    run(cargo(&fuzz).args(reader), next)
}
