//! Runs the compatibility guard in `tests/compatibility`; see `CONTRIBUTING.md`.

use crate::failure::Outcome;
use crate::process::{cargo, npm_tool, program, run};
use crate::{modules, parts, setup};

const GUARD: &str = "tests/compatibility/run.js";

/// Builds what the package's declarations are inferred from.
pub(crate) fn prepare() -> Outcome {
    setup::wasm_target()?;
    setup::npm_packages()?;
    modules::every()
}

/// Tests the guard, then compares the Rust API and the package's declarations with every recorded release.
pub(crate) fn check() -> Outcome {
    parts::begin("released interfaces");
    run(&mut npm_tool("tsc", &["--project", "tests/compatibility"]), "Fix the type errors above.")?;
    run(&mut program("node", &["--test-reporter=spec", GUARD, "test"]), "Fix the guard's failing test.")?;
    run(
        &mut program("node", &[GUARD, "check"]),
        "Restore each interface listed above; docs/compatibility.md says which changes are compatible.",
    )
}

/// Records this checkout's interfaces as a new release.
pub(crate) fn record(release: &str) -> Outcome {
    prepare()?;
    let next = "Fix the error above; see CONTRIBUTING.md.";
    run(&mut program("node", &[GUARD, "record", release]), next)?;
    let mut test = cargo(&["test", "--quiet", "--package", "dlq-lab", "--test", "released"]);
    run(test.env("DLQ_LAB_RECORD_RELEASE", release), next)
}
