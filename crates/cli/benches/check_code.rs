//! Benchmarks a full `dlq-lab check` of correct code, including the interpreter's startup. Passes are asserted; times are only printed.
#![allow(clippy::disallowed_types, clippy::disallowed_methods, reason = "a benchmark needs a clock")]

use serde_json::Value;
use std::io;
use std::process::Command;
use std::time::Instant;

fn main() -> io::Result<()> {
    let runs = if std::env::args().any(|it| it == "--smoke") { 1 } else { 5 };
    let mut check = Command::new(env!("CARGO_BIN_EXE_dlq-lab"));
    check.args(["check", "--json", "--timeout=60", "tests/check/reference.py"]);
    let (mut times, mut report) = (Vec::new(), Value::Null);
    for _ in 0..runs {
        let start = Instant::now();
        let output = check.output()?;
        times.push(start.elapsed());
        assert!(output.status.success(), "{output:?}");
        report = serde_json::from_slice(&output.stdout)?;
    }
    times.sort();
    let (states, calls) = (&report["progress"]["states"], &report["progress"]["calls"]);
    println!("check of Python: {states} states, {calls} calls, median {:.2?} (budget: 3s)", times[runs / 2]);
    Ok(())
}
