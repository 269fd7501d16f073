//! The static checks: formatting, lints, tidy rules and types.

use crate::failure::Outcome;
use crate::process::{cargo, npm_tool, run};
use crate::setup::WASM;
use crate::{in_turn, python, say, tidy, types};

/// The quickest come first, and the first failure ends it.
pub(crate) fn lint() -> Outcome {
    in_turn(&[format, biome, tidy::tidy, python::check, clippy])
}

/// Checks the TypeScript against the modules that ship, and its generated types against the Rust types.
pub(crate) fn types() -> Outcome {
    run(&mut npm_tool("tsc", &["--noEmit"]), "Fix what tsc reports above.")?;
    types::compare()
}

fn format() -> Outcome {
    run(&mut cargo(&["fmt", "--all", "--check"]), "Run `cargo fmt --all`.")
}

fn biome() -> Outcome {
    say("TypeScript lints, formatting and import rules");
    run(
        &mut npm_tool("biome", &["ci", "--error-on-warnings"]),
        "Run `npx biome check --write`, then fix what it still reports.",
    )?;
    run(
        &mut npm_tool("depcruise", &["web/src"]),
        "Move the code, or pass it as an argument. ARCHITECTURE.md has the layers.",
    )
}

/// Lints everything natively, and as wasm only the crates with wasm-only code: a second target checks each dependency again.
fn clippy() -> Outcome {
    say("Clippy");
    let features = "--features=conformance/speed,bindings/types";
    let wasm = [
        "--package=bindings",
        "--package=stage",
        "--no-default-features",
        "--features=bindings/stage",
        "--target",
        WASM,
    ];
    for selection in [&["--workspace", "--all-targets", features][..], &wasm] {
        let mut clippy = cargo(&["clippy", "--quiet"]);
        run(clippy.args(selection).args(["--", "--deny", "warnings"]), "Fix what Clippy reports above.")?;
    }
    Ok(())
}
