//! `cargo xtask conformance FILE...`: checks test vector files against the core, and prints each file's first mismatch in full.

#![expect(clippy::disallowed_methods, reason = "the files are named by who asks")]

use std::process::ExitCode;

/// Checks every file, even after one fails.
fn main() -> ExitCode {
    let files: Vec<String> = std::env::args().skip(1).collect();
    if files.is_empty() {
        return failed("no file is named", "Name files of vectors: conformance FILE...");
    }
    let mut disagree = 0;
    for file in &files {
        let result = match std::fs::read_to_string(file) {
            Err(error) => Err(format!("cannot be read: {error}")),
            Ok(text) => conformance::check(&text).map_err(|error| error.to_string()),
        };
        disagree += usize::from(!result.as_ref().is_ok_and(conformance::Report::holds));
        match result {
            Ok(report) => println!("{file}: {report}"),
            Err(why) => println!("{file}: {why}"),
        }
    }
    if disagree == 0 {
        return ExitCode::SUCCESS;
    }
    failed(
        &format!("{disagree} of {} files do not agree with the core", files.len()),
        "Read the first disagreement: the file and the core cannot both be right.",
    )
}

/// Prints an error and the next step, in the same format as `cargo xtask`.
fn failed(what: &str, next: &str) -> ExitCode {
    eprintln!("\x1b[31mfailed:\x1b[0m {what}\n\x1b[1mnext:\x1b[0m {next}");
    ExitCode::FAILURE
}
