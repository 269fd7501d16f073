//! Runs the compatibility guard in `tests/compatibility`; see its README.

use crate::failure::Outcome;
use crate::process::{npm_tool, program, run};
use crate::{modules, suites};

const GUARD: &str = "tests/compatibility/run.js";

/// Tests the guard, then compares the Rust API, the package's declarations and the CLI with every recorded release.
pub(crate) fn check() -> Outcome {
    run(&mut npm_tool("tsc", &["--project", "tests/compatibility"]), "Fix the type errors above.")?;
    run(&mut program("node", &["--test-reporter=spec", GUARD, "test"]), "Fix the guard's failing test.")?;
    run(
        &mut program("node", &[GUARD, "check"]),
        "Restore each interface listed above; docs/reference/compatibility.md says which changes are compatible.",
    )?;
    suites::released_cli()
}

/// Records this checkout's interfaces as a new release.
pub(crate) fn record(release: &str) -> Outcome {
    modules::all()?;
    // This runs first, because it rejects a broken baseline and is safe to repeat.
    suites::record_cli(release)?;
    run(
        &mut program("node", &[GUARD, "record", release]),
        "Fix the error above; see docs/reference/releasing.md.",
    )
}
