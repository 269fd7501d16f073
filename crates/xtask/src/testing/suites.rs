//! Runs the native test programs concurrently; `cargo test` runs one after another.

use crate::check_each_parallel;
use crate::ci::scope;
use crate::failure::{Failure, Outcome};
use crate::process::{cargo, output, program};
use crate::testing::test::{COMPILE, READ};
use crate::testing::{durations, moved, uncompiled};
use regex_lite::Regex;
use std::path::Path;
use std::process::Command;
use std::sync::OnceLock;
use std::time::Instant;

/// The tests that [`slow`] runs.
const SLOW_TESTS: &str = include_str!("../../slow-tests.txt");

/// The program with the CLI's tests.
const CLI: &str = "cli/cli";

/// These suites start first, so that the cores finish at about the same time.
const LONGEST_SUITES: [&str; 5] =
    [CLI, "incident/incident", "codecheck/codecheck", "triage/triage", "exercises/exercises"];

const UPDATE: &str = "Update crates/xtask/src/testing/suites.rs.";

#[derive(PartialEq, Debug)]
enum Suite {
    /// The examples in the documentation of every crate.
    Doctests,
    /// A test program, named `FOLDER/TARGET`, which runs in its package's folder.
    Program { name: String, folder: String, executable: String },
}

/// Runs every native test except [`SLOW_TESTS`].
pub(crate) fn quick() -> Outcome {
    let mut suites: Vec<_> = programs()?.iter().collect();
    uncompiled::check(&suites.iter().filter_map(|it| it.executable()).collect::<Vec<_>>())?;
    // They need Cargo, which another build may still be using at first.
    suites.insert(LONGEST_SUITES.len(), &Suite::Doctests);
    suites.retain(|suite| scope::has_suite(suite.command(&[]).0));
    check_each_parallel(&suites, |suite| {
        let name = suite.command(&[]).0;
        let slow = slow_selections(false).into_iter().filter(|(program, _)| program == name);
        let filters = slow.flat_map(|(_, filters)| filters);
        suite.run(&filters.flat_map(|it| ["--skip", it]).collect::<Vec<_>>()).map(drop)
    })
}

/// Runs only [`SLOW_TESTS`], and the comparison with systemd if that is installed.
pub(crate) fn slow(has_systemd: bool) -> Outcome {
    let programs = programs()?;
    let mut selections = slow_selections(has_systemd);
    selections.retain(|(name, _)| scope::has_suite(name));
    check_each_parallel(&selections, |(name, arguments)| select(programs, name, arguments))
}

/// Runs the tests that a failure of [`Suite::run`] named.
pub(crate) fn rerun(tests: &[String]) -> Outcome {
    let programs = programs()?;
    check_each_parallel(tests, |test| {
        let (suite, name) = test.split_once(' ').unwrap_or((test, ""));
        select(programs, suite, &[name, "--exact", "--include-ignored"])
    })
}

/// The systemd test is selected with `--ignored` instead of a Cargo feature, because a feature would recompile most crates.
fn slow_selections(has_systemd: bool) -> Vec<(String, Vec<&'static str>)> {
    let listed = SLOW_TESTS.lines().filter(|line| !line.starts_with('#')).filter_map(|it| it.split_once(' '));
    let systemd = has_systemd.then(|| ("cron", vec!["systemd::", "--ignored"]));
    let all = listed.map(|(folder, filter)| (folder, vec![filter])).chain(systemd);
    all.map(|(folder, arguments)| (format!("{folder}/{folder}"), arguments)).collect()
}

/// Runs the native tests that read the manual.
pub(crate) fn manual() -> Outcome {
    let programs = programs()?;
    ["config::", "reference::"].iter().try_for_each(|filter| select(programs, CLI, &[filter]))
}

/// Runs some of one program's tests. It fails if none ran, as after a rename.
fn select(programs: &[Suite], name: &str, arguments: &[&str]) -> Outcome {
    // A crate's unit tests and its integration tests are two programs of one name.
    let named = programs.iter().filter(|suite| suite.command(&[]).0 == name);
    match named.map(|suite| suite.run(arguments)).sum::<Outcome<usize>>()? {
        0 => Err(Failure::new(format!("`{}` selects no test in {name}", arguments.join(" ")), UPDATE)),
        _ => Ok(()),
    }
}

impl Suite {
    fn executable(&self) -> Option<&Path> {
        match self {
            Suite::Doctests => None,
            Suite::Program { executable, .. } => Some(Path::new(executable)),
        }
    }

    fn command(&self, filters: &[&str]) -> (&str, Command) {
        match self {
            Suite::Doctests => {
                let mut command = cargo(&["test", "--doc"]);
                let crates = scope::get().crates.iter().flatten().filter(|folder| **folder != "tests");
                command.args(crates.flat_map(|name| ["--package", name]));
                ("doctests", command)
            }
            Suite::Program { name, folder, executable } => {
                let mut command = program(executable, filters);
                command.current_dir(folder).env("CARGO_MANIFEST_DIR", folder);
                // The stable test harness reports each test's time only with this variable.
                command.args(["-Zunstable-options", "--report-time"]).env("RUSTC_BOOTSTRAP", "1");
                (name, command)
            }
        }
    }

    /// Runs the suite, and returns how many tests passed. Prints one line if it passes, and all of its output if it fails.
    fn run(&self, filters: &[&str]) -> Outcome<usize> {
        let ((name, mut command), start) = (self.command(filters), Instant::now());
        let result = command.output().map_err(|error| Failure::new(format!("{name}: {error}"), COMPILE))?;
        let printed = String::from_utf8_lossy(&result.stdout);
        if !result.status.success() {
            println!("{printed}{}", String::from_utf8_lossy(&result.stderr));
            let failed = failed_tests(name, &printed).filter(|_| *self != Suite::Doctests);
            let crashed = || Failure::new(format!("the suite {name} ended with {}", result.status), READ);
            return Err(failed.map_or_else(crashed, Failure::of_tests));
        }
        durations::add_native(name, &printed);
        let count = |end| printed.lines().filter(|it| it.starts_with("test ") && it.contains(end)).count();
        let (passed, ignored) = (count("... ok"), count("... ignored"));
        if passed + ignored > 0 {
            println!("{name}: {passed} passed, {ignored} ignored, {} s", start.elapsed().as_secs());
        }
        Ok(passed)
    }
}

/// The tests that a program lists above its result. Returns `None` if it crashed before that.
fn failed_tests(suite: &str, printed: &str) -> Option<Vec<String>> {
    let list = printed.rsplit_once("\ntest result: FAILED")?.0.rsplit_once("\nfailures:")?.1;
    Some(list.split_whitespace().map(|test| format!("{suite} {test}")).collect())
}

/// Compiles the test programs and the debug CLI, once per command. Later calls need no Cargo, so they wait for no other build.
pub(crate) fn compile() -> Outcome {
    programs().map(drop)
}

fn programs() -> Outcome<&'static [Suite]> {
    static PROGRAMS: OnceLock<Vec<Suite>> = OnceLock::new();
    if let Some(programs) = PROGRAMS.get() {
        return Ok(programs);
    }
    let mut suites = build_programs()?;
    if remove_stale(&suites)? {
        suites = build_programs()?;
    }
    suites.sort_by_key(|suite| {
        let name = suite.command(&[]).0;
        LONGEST_SUITES.iter().position(|it| *it == name).unwrap_or(usize::MAX)
    });
    Ok(PROGRAMS.get_or_init(|| suites))
}

fn build_programs() -> Outcome<Vec<Suite>> {
    // This is the longest build, so Cargo names each crate. Its progress bar would garble the lines of concurrent jobs.
    let mut build = cargo(&["test", "--no-run", "--message-format=json-render-diagnostics"]);
    let messages = output(build.env("CARGO_TERM_PROGRESS_WHEN", "never"), COMPILE)?;
    read(&messages).ok_or_else(|| Failure::new("Cargo's list of test programs was not understood", UPDATE))
}

/// Removes the programs that were compiled before the checkout [moved]. Returns whether there were any.
fn remove_stale(suites: &[Suite]) -> Outcome<bool> {
    let mut has_removed = false;
    for suite in suites {
        if let Suite::Program { folder, executable, .. } = suite {
            has_removed |= moved::remove_if_stale(Path::new(executable), Path::new(folder))?;
        }
    }
    Ok(has_removed)
}

/// Parses the test programs from Cargo's JSON messages. Returns `None` if there are none, or an entry is incomplete.
/// It uses no JSON library, because compiling one would slow the first run of every xtask command.
fn read(messages: &str) -> Option<Vec<Suite>> {
    let is_test = Regex::new(r#""profile":\{[^}]*"test":true"#).ok()?;
    let string = Regex::new(r#"^"((?:[^"\\]|\\.)*)""#).ok()?;
    let escape = Regex::new(r#"\\(["\\])"#).ok()?;
    let suite = |line: &str| {
        let field = |key: &str| {
            let rest = line.split_once(&format!(r#""{key}":"#))?.1;
            let escaped = string.captures(rest)?.get(1)?.as_str();
            Some(escape.replace_all(escaped, "$1").into_owned())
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
    use super::{Suite, failed_tests, read, select, slow_selections};

    const TEST: &str = r#"{"manifest_path":"/a b/cli/Cargo.toml","target":{"name":"cron","test":true},"profile":{"opt_level":"0","test":true},"executable":"/t\\cron-1"}"#;

    #[test]
    fn only_programs_compiled_as_tests_are_suites() {
        let cli = TEST.replace(r#""0","test":true"#, r#""0","test":false"#);
        let [name, folder, executable] = ["cli/cron", "/a b/cli", r"/t\cron-1"].map(String::from);
        assert_eq!(read(&format!("{cli}\n{TEST}")), Some(vec![Suite::Program { name, folder, executable }]));
    }

    #[test]
    fn a_folder_name_may_have_quotes() {
        let [name, folder, executable] = ["cli/cron", r#"/"ฉัน"/cli"#, r"/t\cron-1"].map(String::from);
        let message = TEST.replace("a b", r#"\"ฉัน\""#);
        assert_eq!(read(&message), Some(vec![Suite::Program { name, folder, executable }]));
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

    #[test]
    fn failed_tests_are_named_only_if_the_program_reached_its_end() {
        let start = "test a::b ... FAILED\n\nfailures:\n\n---- a::b stdout ----\npanicked\n";
        let whole = format!("{start}\nfailures:\n    a::b\n    c\n\ntest result: FAILED. 0 passed");
        assert_eq!(failed_tests("flow/flow", &whole).unwrap(), ["flow/flow a::b", "flow/flow c"]);
        assert_eq!(failed_tests("flow/flow", start), None);
    }

    #[test]
    fn a_selection_that_runs_no_test_is_a_failure() {
        let executable = std::env::current_exe().unwrap().to_str().unwrap().to_owned();
        let programs = [Suite::Program { name: "a/b".into(), folder: ".".into(), executable }];
        let runs = |name, filter| select(&programs, name, &[filter]).is_ok();
        let test = "an_empty_or_incomplete_list_is_refused";
        assert_eq!([runs("a/b", test), runs("a/b", "renamed"), runs("a/c", test)], [true, false, false]);
    }

    #[test]
    fn the_systemd_comparison_is_enabled_exactly_when_it_is_installed() {
        let is_enabled =
            |it| slow_selections(it).iter().any(|(_, arguments)| arguments.contains(&"systemd::"));
        assert_eq!([true, false].map(is_enabled), [true, false]);
    }
}
