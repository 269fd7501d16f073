//! Runs the native test programs concurrently; `cargo test` runs one after another.

use crate::failure::{Failure, Outcome};
use crate::for_each_parallel;
use crate::process::{output, program};
use crate::test::{COMPILE, READ, native};
use regex_lite::Regex;
use std::path::Path;
use std::process::Command;
use std::time::Instant;

/// Name filters for the slow tests (comparisons with independent judges, and mutation tests), which [`slow`] runs.
const SLOW_TESTS: [&str; 2] = ["judges::", "mutants::"];

/// The name filter of [`released_cli`]. [`quick`] skips only this test and [`SLOW_TESTS`].
const RELEASED_CLI: &str = "the_cli_keeps_the_contract_of_every_release";

/// These suites start first, so that the cores finish at about the same time.
const LONGEST_SUITES: [&str; 6] =
    ["cli/check", "cli/released", "flow/flow", "codecheck/handler", "crontab/crontab", "levels/levels"];

#[derive(PartialEq, Debug)]
enum Suite {
    /// The examples in the documentation of every crate.
    Doctests,
    /// A test program, named `FOLDER/TARGET`, which runs in its package's folder.
    Program { name: String, folder: String, executable: String },
}

/// Runs every native test except [`SLOW_TESTS`] and [`RELEASED_CLI`].
pub(crate) fn quick() -> Outcome {
    let suites: Vec<_> = [Suite::Doctests].into_iter().chain(programs()?).collect();
    let skips: Vec<_> = SLOW_TESTS.iter().chain([&RELEASED_CLI]).flat_map(|it| ["--skip", it]).collect();
    for_each_parallel(&suites, |suite| suite.run(&skips))
}

/// Runs only [`SLOW_TESTS`].
pub(crate) fn slow() -> Outcome {
    for_each_parallel(&programs()?, |suite| suite.run(&SLOW_TESTS))
}

/// Replays the CLI commands that were recorded for each release.
pub(crate) fn released_cli() -> Outcome {
    named(&["cli/released"], &[RELEASED_CLI])
}

/// Runs the native suites that read the manual.
pub(crate) fn manual() -> Outcome {
    named(&["cli/config", "cli/reference"], &[])
}

fn named(names: &[&str], filters: &[&str]) -> Outcome {
    let programs = programs()?;
    names.iter().try_for_each(|name| {
        let suite = programs.iter().find(|suite| suite.command(&[]).0 == *name);
        let missing =
            || Failure::new(format!("there is no suite {name}"), "Update crates/xtask/src/suites.rs.");
        suite.ok_or_else(missing)?.run(filters)
    })
}

impl Suite {
    fn command(&self, filters: &[&str]) -> (&str, Command) {
        match self {
            Suite::Doctests => ("doctests", native(&["--doc"])),
            Suite::Program { name, folder, executable } => {
                let mut command = program(executable, filters);
                command.current_dir(folder).env("CARGO_MANIFEST_DIR", folder);
                (name, command)
            }
        }
    }

    /// Runs the suite. Prints one line if it passes, and all of its output if it fails.
    fn run(&self, filters: &[&str]) -> Outcome {
        let ((name, mut command), start) = (self.command(filters), Instant::now());
        let result = command.output().map_err(|error| Failure::new(format!("{name}: {error}"), COMPILE))?;
        let printed = String::from_utf8_lossy(&result.stdout);
        if !result.status.success() {
            println!("{printed}{}", String::from_utf8_lossy(&result.stderr));
            return Err(Failure::new(format!("the suite {name} ended with {}", result.status), READ));
        }
        let count = |end| printed.lines().filter(|it| it.starts_with("test ") && it.contains(end)).count();
        let (passed, ignored) = (count("... ok"), count("... ignored"));
        if passed + ignored > 0 {
            println!("{name}: {passed} passed, {ignored} ignored, {} s", start.elapsed().as_secs());
        }
        Ok(())
    }
}

/// Compiles the test programs and lists them.
fn programs() -> Outcome<Vec<Suite>> {
    let messages = output(&mut native(&["--no-run", "--message-format=json-render-diagnostics"]), COMPILE)?;
    let mut suites = read(&messages).ok_or_else(|| {
        Failure::new("Cargo's list of test programs was not understood", "Update crates/xtask/src/suites.rs.")
    })?;
    suites.sort_by_key(|suite| {
        let name = suite.command(&[]).0;
        LONGEST_SUITES.iter().position(|it| *it == name).unwrap_or(usize::MAX)
    });
    Ok(suites)
}

/// Parses the test programs from Cargo's JSON messages. Returns `None` if there are none, or an entry is incomplete.
/// It uses no JSON library, because compiling one would slow the first run of every xtask command.
fn read(messages: &str) -> Option<Vec<Suite>> {
    let is_test = Regex::new(r#""profile":\{[^}]*"test":true"#).ok()?;
    let suite = |line: &str| {
        let field = |key: &str| {
            let value = line.split_once(&format!(r#""{key}":""#))?.1.split_once('"')?.0;
            Some(value.replace(r"\\", r"\"))
        };
        let folder = Path::new(&field("manifest_path")?).parent()?.to_owned();
        let name = format!("{}/{}", folder.file_name()?.to_str()?, field("name")?);
        Some(Suite::Program { name, folder: folder.to_str()?.to_owned(), executable: field("executable")? })
    };
    let suites: Option<Vec<_>> = messages.lines().filter(|line| is_test.is_match(line)).map(suite).collect();
    suites.filter(|suites| !suites.is_empty())
}

#[cfg(test)]
mod tests {
    use super::{Suite, read};

    const TEST: &str = r#"{"manifest_path":"/a b/cli/Cargo.toml","target":{"name":"cron","test":true},"profile":{"opt_level":"0","test":true},"executable":"/t\\cron-1"}"#;

    #[test]
    fn only_programs_compiled_as_tests_are_suites() {
        let cli = TEST.replace(r#""0","test":true"#, r#""0","test":false"#);
        let [name, folder, executable] = ["cli/cron", "/a b/cli", r"/t\cron-1"].map(String::from);
        assert_eq!(read(&format!("{cli}\n{TEST}")), Some(vec![Suite::Program { name, folder, executable }]));
    }

    #[test]
    fn an_empty_or_incomplete_list_is_refused() {
        assert_eq!(read(""), None);
        assert_eq!(read(&format!("{TEST}\n{}", TEST.replace("executable", "program"))), None);
    }

    #[test]
    fn a_suite_that_fails_or_cannot_start_is_a_failure() {
        let run = |executable: &str, filter| {
            let [name, folder, executable] = ["a/b", ".", executable].map(String::from);
            Suite::Program { name, folder, executable }.run(&[filter]).is_ok()
        };
        let own = std::env::current_exe().unwrap();
        let own = own.to_str().unwrap();
        assert_eq!(
            [run(own, "--list"), run(own, "--no-such-option"), run("./missing", "")],
            [true, false, false]
        );
    }
}
