//! The static checks: formatting, lints, tidy rules, layers and types.

pub(crate) mod tidy;
pub(crate) mod layers;

use crate::build::types;
use crate::failure::Outcome;
use crate::install::python;
use crate::install::setup::WASM;
use crate::process::{cargo, npm_tool, run};
use crate::{run_in_order, say};

/// Runs the linters, fastest first, and stops at the first failure.
pub(crate) fn lint() -> Outcome {
    run_in_order(&[format, biome, tidy::tidy, layers::check, python::check, clippy, rustdoc])
}

/// Type-checks the TypeScript against the release modules, and checks that its generated types match the Rust types.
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

/// Lints all crates natively, but for wasm only those with wasm-only code, because a second target rechecks every dependency.
fn clippy() -> Outcome {
    say("Clippy");
    let features = "--features=conformance/speed,bindings/types";
    let wasm = [
        "--package=bindings",
        "--package=view3d",
        "--no-default-features",
        "--features=bindings/view3d",
        "--target",
        WASM,
    ];
    for selection in [&["--workspace", "--all-targets", features][..], &wasm] {
        let mut clippy = cargo(&["clippy", "--quiet"]);
        run(clippy.args(selection).args(["--", "--deny", "warnings"]), "Fix what Clippy reports above.")?;
    }
    Ok(())
}

/// Fails on any warning of rustdoc, such as a broken link, also in the comments of private items.
fn rustdoc() -> Outcome {
    say("rustdoc");
    let mut doc = cargo(&["doc", "--quiet", "--no-deps", "--document-private-items"]);
    doc.args(["--workspace", "--exclude=glue", "--exclude=wasm-tests", "--no-default-features"]);
    run(doc.env("RUSTDOCFLAGS", "--deny=warnings"), "Fix the doc comments that rustdoc reports above.")
}
