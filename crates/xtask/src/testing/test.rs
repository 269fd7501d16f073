//! The test stages that run Cargo: native tests, comparisons with other programs, and wasm tests.

use crate::build::{development, modules};
use crate::ci::scope;
use crate::failure::{self, Outcome};
use crate::install::browsers::{self, Chromium};
use crate::install::{prerequisites, python, setup};
use crate::lint::tidy;
use crate::process::{cargo, run};
use crate::testing::{playwright, suites};
use crate::{concurrently, remarks, say};
use std::path::Path;
use std::process::Command;

pub(crate) const READ: &str = "Read the first failing test above.";
pub(crate) const COMPILE: &str = "Fix the compiler error above.";

/// `cargo test` on the workspace's default members. With the same packages, every call reuses one build.
pub(crate) fn native(arguments: &[&str]) -> Command {
    cargo(&[&["test", "--quiet"], arguments].concat())
}

/// Runs the quick native tests, and xtask's own tests.
pub(crate) fn native_suites() -> Outcome {
    match scope::failed_tests("native") {
        [] => {
            failure::all([suites::quick(), run(&mut cargo(&["test", "--quiet", "--package", "xtask"]), READ)])
        }
        failed => suites::rerun(failed),
    }
}

/// Runs the course's vectors in wasm.
pub(crate) fn vectors() -> Outcome {
    setup::node()?;
    // The vectors have a target folder of their own, so neither build waits for the other's lock.
    let compile = || run(modules::course_vectors().arg("--no-run"), COMPILE);
    concurrently(&compile, &modules::glue_with_test_runner)?;
    run(&mut modules::course_vectors(), READ)?;
    say("the course's vectors pass in WebAssembly");
    Ok(())
}

pub(crate) fn compile_journey() -> Outcome {
    setup::npm_packages()?;
    modules::glue_with_test_runner()?;
    development::MAIN_LAB.build()
}

/// Runs an end-to-end browser test of the main lab on a development build, and the tests of the build scripts.
pub(crate) fn journey() -> Outcome {
    let Some(chromium) = Chromium::find_or_install() else {
        remarks::add(format!("skipped: the browser journey. {}", playwright::GET_A_BROWSER));
        return Ok(());
    };
    run(playwright::command(&chromium, "journey")?.arg("--project=build"), READ)
}

/// Runs the comparison with systemd, and the slow comparisons with independent reference implementations (judges).
pub(crate) fn judges() -> Outcome {
    match scope::failed_tests("judges") {
        [] => suites::slow(prerequisites::has_systemd()),
        failed => suites::rerun(failed),
    }
}

pub(crate) fn databases() -> Outcome {
    let postgres = prerequisites::postgres();
    if postgres.is_some() {
        python::install()?;
    }
    run(&mut database_tests(postgres.as_deref()), READ)
}

fn database_tests(postgres: Option<&Path>) -> Command {
    let mut tests = native(&["--features=conformance/databases", "--test=databases"]);
    if let Some(folder) = postgres {
        tests.arg("--features=conformance/postgres").env("POSTGRES_BIN", folder);
    }
    tests
}

/// Runs the checks that read the manual and need no browser. The stages `lint`, `native` and `judges` have them too.
pub(crate) fn manual() -> Outcome {
    if scope::get().has_every_stage || scope::get().is_gate {
        return Ok(());
    }
    tidy::tidy()?;
    suites::manual()
}

/// Compiles the test programs for both runs of [`wasm`].
pub(crate) fn compile_wasm() -> Outcome {
    modules::glue_with_test_runner()?;
    run(&mut modules::tests(&["--tests", "--no-run"]), COMPILE)
}

/// Runs every wasm test in Node.js, then only the JavaScript boundary tests in Chromium, since both use V8.
pub(crate) fn wasm() -> Outcome {
    run(&mut modules::tests(&["--tests"]), READ)?;
    let Some((driver, browser)) = browsers::chromedriver().zip(browsers::full_browsers().next()) else {
        return Ok(());
    };
    say("wasm tests in Chromium");
    let mut tests = modules::tests(&["--test", "arguments"]);
    tests
        .env("WASM_BINDGEN_USE_BROWSER", "1")
        .env("CHROMEDRIVER", driver)
        .env("WASM_BINDGEN_TEST_TIMEOUT", "120");
    run(tests.env("WASM_BINDGEN_TEST_WEBDRIVER_JSON", browsers::webdriver_options(&browser)?), READ)
}

#[cfg(test)]
mod tests {
    use super::{Path, database_tests};

    #[test]
    fn the_postgres_tests_are_enabled_exactly_when_it_is_installed() {
        let is_enabled = |it| database_tests(it).get_args().any(|it| it == "--features=conformance/postgres");
        assert_eq!([Some(Path::new("bin")), None].map(is_enabled), [true, false]);
    }
}
