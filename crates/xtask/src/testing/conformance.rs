//! `cargo xtask conformance`: checks test vector files against the core.

use crate::failure::{Failure, Outcome};
use crate::process::run;
use crate::root;
use std::process::Command;

/// Checks every file, even after one fails. A separate binary does the work, so that xtask need not compile the core.
pub(crate) fn conformance(files: &[String]) -> Outcome {
    // Keep the caller's working directory, because the file paths are relative to it.
    let mut command = Command::new(std::env::var("CARGO").unwrap_or_else(|_| "cargo".into()));
    command
        .args(["run", "--quiet", "--package", "conformance", "--manifest-path"])
        .arg(root().join("Cargo.toml"));
    run(
        command.arg("--").args(files),
        "Read the first disagreement: the file and the core cannot both be right.",
    )
    .map_err(|_| {
        Failure::new(
            "the files do not agree with the core",
            "Read the first disagreement: the file and the core cannot both be right.",
        )
    })
}
