//! Runs the browser tests.

use crate::build::serve::free_port;
use crate::ci::scope::{self, Scope};
use crate::ci::{gate, rerun, specs};
use crate::failure::{self, Failure, Outcome};
use crate::install::browsers::{self, Chromium};
use crate::install::python;
use crate::process::{is_ci, npm_tool, output, run};
use crate::testing::durations;
use crate::testing::test::READ;
use crate::{build, root, say};
use std::hint;
use std::num::NonZero;
use std::path::PathBuf;
use std::process::Command;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;

pub(crate) const GET_A_BROWSER: &str = "Install Chrome, Chromium or Edge, set CHROMIUM to its executable, or run `npx playwright install chromium`.";

pub(crate) fn chromium() -> Outcome<Chromium> {
    Chromium::find().ok_or_else(|| Failure::new("no browser was found", GET_A_BROWSER))
}

/// The command that runs one project of `playwright.config.ts` on a free port.
pub(crate) fn command(chromium: &Chromium, project: &str) -> Outcome<Command> {
    let mut command = npm_tool(
        "playwright",
        &["test", "--config", "tests/browser/playwright.config.ts", &format!("--project={project}")],
    );
    command.env("DLQ_LAB_PORT", free_port()?.to_string()).env("DLQ_LAB_PROJECT", project);
    let paths = [
        ("CHROMIUM", chromium.path().map(Into::into)),
        ("FIREFOX", browsers::firefox()),
        ("WEBKIT", browsers::webkit()),
        ("MKDOCS", python::mkdocs()),
    ];
    for (name, path) in paths {
        match path {
            Some(path) => command.env(name, path),
            None => command.env_remove(name),
        };
    }
    // The specs only check whether `CI` is set, so a value such as `false` must be removed.
    if !is_ci() {
        command.env_remove("CI");
    }
    Ok(command)
}

/// The command that runs page tests on the built site. The walks of the whole course take longest, so they start first.
fn page_tests(chromium: &Chromium) -> Outcome<Command> {
    let mut command = command(chromium, "page")?;
    command.arg("--project=course");
    // Playwright's workers allocate heavily. A larger young generation and huge pages save them CPU time.
    let options = std::env::var("NODE_OPTIONS").unwrap_or_default();
    command.env("NODE_OPTIONS", format!("--max-semi-space-size=64 {options}"));
    command.env("GLIBC_TUNABLES", "glibc.malloc.hugetlb=1");
    Ok(command)
}

/// Runs these stages' page tests. A missing Chromium has already been reported, or has failed the run in CI.
pub(crate) fn stages(names: &[&str]) -> Outcome {
    let Some(chromium) = Chromium::find() else { return Ok(()) };
    let marked_files = specs::containing(gate::PAGE_TESTS.mark)?;
    // A file that cannot be loaded also fails the run below, which prints why.
    let marked = output(
        page_tests(&chromium)?.args(["--list", "--grep", gate::PAGE_TESTS.mark]).args(&marked_files),
        READ,
    );
    let size =
        marked.and_then(|it| gate::PAGE_TESTS.check(it.lines().filter(|line| line.contains(" › ")).count()));

    let Scope { is_gate, pages, failed, .. } = scope::get();
    let mut files = specs::of_stages(names)?;
    // Playwright takes seconds to load every file.
    files.retain(|file| !is_gate || marked_files.contains(file));
    let mut tests = page_tests(&chromium)?;
    tests.args(&files).env(durations::VARIABLE, durations::file());
    if let Some(pattern) = is_gate.then_some(gate::PAGE_TESTS.mark).or(pages.as_deref()) {
        tests.args(["--grep", pattern]);
    }
    if !failed.is_empty() {
        tests.arg("--test-list").arg(list_of_failed(names)?);
    }
    failure::all([rerun::run_tests("pages", &mut tests), were_found(names), size])
}

/// Writes the tests to rerun in the format of `--test-list`, where a file's name selects all of its tests.
fn list_of_failed(stages: &[&str]) -> Outcome<PathBuf> {
    let mut lines = Vec::new();
    for stage in stages {
        match scope::failed_tests(stage) {
            [] => {
                lines.extend(specs::of_stages(&[stage])?.iter().map(|it| it.replacen(specs::FOLDER, "", 1)));
            }
            tests => lines.extend_from_slice(tests),
        }
    }
    let list = root().join("test-results/rerun-pages.txt");
    std::fs::write(&list, lines.join("\n")).map_err(|error| Failure::io(&list, &error))?;
    Ok(list)
}

/// Playwright ignores a listed test that no longer exists, as after a rename.
fn were_found(stages: &[&str]) -> Outcome {
    let ran = durations::read();
    let mut listed = stages.iter().flat_map(|stage| scope::failed_tests(stage));
    match listed.find(|test| ran.iter().all(|(_, name)| name != *test)) {
        Some(test) => Err(Failure::new(
            format!("this test did not run: {test}"),
            "The next rerun runs its whole stage.",
        )),
        None => Ok(()),
    }
}

/// Runs `cargo xtask build --embed`, and tests the files that it wrote.
pub(crate) fn embed() -> Outcome {
    build::embed()?;
    Chromium::find().map_or(Ok(()), |chromium| run(&mut command(&chromium, "embed")?, READ))
}

/// Builds the site, and runs the page tests whose file or title has this name.
pub(crate) fn named(name: &str) -> Outcome {
    build::for_page_tests()?;
    run(page_tests(&chromium()?)?.args(["--grep", name]), READ)
}

/// Builds the site, and rewrites the pictures of the README and the manual.
pub(crate) fn pictures() -> Outcome {
    build::site()?;
    run(&mut command(&chromium()?, "pictures")?, "Install ffmpeg if it is missing, or fix the error above.")
}

/// Repeats the page tests with every core busy, to expose tests that depend on timing.
pub(crate) fn soak(rounds: &str) -> Outcome {
    let rounds: NonZero<u32> = rounds.parse().map_err(|_| {
        Failure::new(
            format!("`{rounds}` is not a number of rounds"),
            "For example: `cargo xtask test --soak 10`.",
        )
    })?;
    build::for_page_tests()?;
    let (chromium, is_over) = (chromium()?, AtomicBool::new(false));
    thread::scope(|scope| {
        for _ in 0..thread::available_parallelism().map_or(1, NonZero::get) {
            scope.spawn(|| {
                while !is_over.load(Ordering::Relaxed) {
                    hint::spin_loop();
                }
            });
        }
        let outcome = (1..=rounds.get()).try_for_each(|round| {
            say(&format!("testing the page on busy cores, round {round} of {rounds}"));
            run(&mut page_tests(&chromium)?, READ)
        });
        is_over.store(true, Ordering::Relaxed);
        outcome
    })
}
