//! What can be seen without running the lab: formatting, lints, tidy rules, types, released interfaces.

use crate::failure::Outcome;
use crate::process::{cargo, npm_tool, run};
use crate::setup::{self, WASM};
use crate::{api, concurrently, in_turn, modules, parts, python, say, tidy, types};

/// Runs them all; the first that fails ends it.
pub(crate) fn check() -> Outcome {
    setup::wasm_target()?;
    in_turn(&[
        format,
        || concurrently(&lints, &|| in_turn(&[setup::npm_packages, biome, python::check, tidy::tidy])),
        || concurrently(&|| in_turn(&[page, api::check]), &types::compare),
    ])
}

fn format() -> Outcome {
    parts::begin("formatting");
    run(&mut cargo(&["fmt", "--all", "--check"]), "Run `cargo fmt --all`.")
}

fn biome() -> Outcome {
    say("TypeScript lints and formatting");
    run(
        &mut npm_tool("biome", &["ci", "--error-on-warnings"]),
        "Run `npx biome check --write`, then fix what it still reports.",
    )
}

fn lints() -> Outcome {
    parts::begin("lints");
    let next = "Mend what clippy names above.";
    let deny = ["--", "--deny", "warnings"];
    let native = [
        "clippy",
        "--quiet",
        "--workspace",
        "--exclude",
        "bindings",
        "--exclude",
        "wasm-tests",
        "--all-targets",
        "--features",
        "conformance/speed,stage/canvas",
    ];
    run(&mut cargo(&[&native[..], &deny].concat()), next)?;
    let wasm = [
        "clippy",
        "--quiet",
        "--package",
        "bindings",
        "--package",
        "wasm-tests",
        "--all-targets",
        "--features",
        "bindings/types",
        "--target",
        WASM,
    ];
    run(&mut cargo(&[&wasm[..], &deny].concat()), next)?;
    parts::begin("documentation");
    let next = "Mend what rustdoc names above.";
    let mut documentation =
        cargo(&["doc", "--quiet", "--workspace", "--no-deps", "--document-private-items"]);
    run(documentation.env("RUSTDOCFLAGS", "--deny warnings"), next)
}

fn page() -> Outcome {
    parts::begin("types of the page");
    // The page's types include those of the glue.
    modules::every()?;
    run(&mut npm_tool("tsc", &["--noEmit"]), "Mend what tsc names above.")
}
