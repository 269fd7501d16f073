//! Every test there is: native, the redrive script, wasm in Node and in Chromium, the page in Chromium and Firefox.

use crate::browsers::{Browsers, browsers};
use crate::failure::{Failure, Outcome};
use crate::process::{cargo, is_ci, npm_tool, output, program, run};
use crate::serve::free_port;
use crate::setup;
use crate::stamp::Stamp;
use crate::{brokers, build, concurrently, modules, parts, python, root, say};
use std::hint;
use std::num::NonZero;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;

const READ: &str = "Read the first failing test above.";
const COMPILE: &str = "Fix the compiler error above.";
const REDRIVE: &str = "redrive tests";

/// Runs them all; a failure ends it once the kinds beside it have finished. A kind that passed here is left out until a file that it reads has changed;
/// `again` runs it all the same, and so does CI.
pub(crate) fn test(again: bool) -> Outcome {
    parts::begin("set-up");
    setup::wasm_target()?;
    setup::npm_packages()?;
    let browsers = browsers()?;
    let postgres = setup::postgres();
    let has_systemd = setup::systemd();
    let skipped = skipped(
        is_ci(),
        &[
            (POSTGRES, postgres.is_some()),
            (SYSTEMD, has_systemd),
            (FIREFOX, browsers.firefox.is_some()),
            (WEBKIT, browsers.webkit.is_some()),
        ],
    )?;
    let programs = programs(&browsers)?;
    let cold_install = std::env::var("DLQ_LAB_COLD_INSTALL").unwrap_or_default();
    let unless_passed = |kind: &'static str, reads: fn(&str) -> bool, tests: &dyn Fn() -> Outcome| {
        say(kind);
        // Installing a missing program changes the key, so the tests that were skipped then run.
        let stamp = Stamp::of_checkout(kind, reads, &[])?.made_with(&[&programs, &skipped, &cold_install]);
        run_kind(kind, &build::with_environment(stamp), again || is_ci(), tests)
    };
    // Each of these often waits or uses one core, so they run side by side.
    concurrently(
        &|| unless_passed("native tests", of_the_core, &|| native(postgres.as_deref(), has_systemd)),
        &|| concurrently(&modules::all, &brokers::install),
    )?;
    let skipped_brokers = skipped_brokers()?;
    let stamp = Stamp::of_checkout(REDRIVE, of_the_core, &[])?.made_with(&[&skipped_brokers]);
    // Skipped native tests may have left an outdated CLI. Their own command rebuilds it without recompiling dependencies.
    run(native_tests(postgres.as_deref(), has_systemd).arg("--no-run"), COMPILE)?;
    // The site's modules hold most of what the wasm tests are compiled from.
    let wasm = || {
        unless_passed("wasm tests in Node", of_the_core, &wasm_in_node)?;
        unless_passed("wasm tests in Chromium", of_the_core, &|| wasm_in_chromium(&browsers))
    };
    let wasm_and_page = || {
        // After the native tests, because `npm pack` temporarily rewrites docs that they read.
        build::archive_and_site()?;
        parts::begin("wasm and page tests");
        concurrently(&wasm, &|| {
            unless_passed("page tests", |file| !file.starts_with("tests/native/"), &|| page(&browsers, &[]))
        })
    };
    concurrently(&wasm_and_page, &|| run_kind(REDRIVE, &stamp, again || is_ci(), &redrive))?;
    print!("{skipped}{skipped_brokers}");
    if cold_install.is_empty() {
        println!(
            "skipped: the cold install from a git URL. `DLQ_LAB_COLD_INSTALL=1 cargo xtask test --page git-address` runs it."
        );
    }
    Ok(())
}

/// Runs one kind of tests, unless it passed with the same inputs and is not forced.
fn run_kind(kind: &str, stamp: &Stamp, force: bool, tests: &dyn Fn() -> Outcome) -> Outcome {
    if !force && stamp.is_fresh(&root()) {
        println!(
            "skipped: the {kind}, unchanged since their last run. `cargo xtask test --again` runs them."
        );
        return Ok(());
    }
    // An earlier pass must not hide a failure of this run.
    Stamp::forget(kind);
    tests()?;
    stamp.remember();
    Ok(())
}

/// A program that is optional on a developer's machine and required in CI.
struct Prerequisite {
    name: &'static str,
    install: &'static str,
}

const POSTGRES: Prerequisite = Prerequisite {
    name: "PostgreSQL",
    install: "Install `postgresql`, or set POSTGRES_BIN to the folder that contains `initdb`.",
};
const SYSTEMD: Prerequisite =
    Prerequisite { name: "systemd-analyze", install: "Install `systemd` and `tzdata`." };
const FIREFOX: Prerequisite =
    Prerequisite { name: "Firefox", install: "Install `firefox-esr`, or set FIREFOX to the executable." };
const WEBKIT: Prerequisite =
    Prerequisite { name: "WebKit", install: "Install `webkit2gtk-driver` and `xvfb`." };
const MOTO: Prerequisite =
    Prerequisite { name: "moto", install: "`cargo xtask test --redrive` installs it." };
const RABBITMQ: Prerequisite = Prerequisite {
    name: "RabbitMQ 4",
    install: "Run `micromamba create -p ./target/rabbitmq -c conda-forge rabbitmq-server=4`.",
};

fn skipped_brokers() -> Outcome<String> {
    skipped(is_ci(), &[(MOTO, python::is_installed()), (RABBITMQ, brokers::rabbitmq().is_some())])
}

/// One line for each prerequisite that was not found. In CI a missing one is a failure.
fn skipped(is_ci: bool, prerequisites: &[(Prerequisite, bool)]) -> Outcome<String> {
    let mut lines = Vec::new();
    for (Prerequisite { name, install }, _) in prerequisites.iter().filter(|(_, found)| !found) {
        if is_ci {
            return Err(Failure::new(format!("{name} was not found, and CI skips no test"), *install));
        }
        lines.push(format!("skipped: the tests that need {name}. {install}\n"));
    }
    Ok(lines.concat())
}

/// Whether the tests of the core can read a file: of the page they read levels and words, which are data.
fn of_the_core(file: &str) -> bool {
    !file.starts_with("tests/browser/") && !file.ends_with(".ts") && !file.ends_with(".css")
}

/// The versions of what runs the tests: with another one they run again.
fn programs(browsers: &Browsers) -> Outcome<String> {
    let named = [Path::new("rustc"), Path::new("node")];
    let found = [&browsers.page, &browsers.firefox].into_iter().flatten().map(PathBuf::as_path);
    named
        .into_iter()
        .chain(found)
        .map(|path| output(&mut program(&path.to_string_lossy(), &["--version"]), "Does this program run?"))
        .collect()
}

/// Only the tests of the redrive script.
pub(crate) fn only_redrive() -> Outcome {
    parts::begin(REDRIVE);
    let build_cli = || run(&mut cargo(&["build", "--quiet", "--package", "dlq-lab"]), COMPILE);
    concurrently(&build_cli, &|| python::install().and_then(|()| brokers::install()))?;
    print!("{}", skipped_brokers()?);
    redrive()
}

/// [`skipped_brokers`] reports a missing Python environment.
fn redrive() -> Outcome {
    if python::is_installed() { run(&mut brokers::tests(), READ) } else { Ok(()) }
}

/// Only the tests of the page whose file or title has this name.
pub(crate) fn some_of_the_page(name: &str) -> Outcome {
    let browsers = browsers()?;
    build::archive_and_site()?;
    page(&browsers, &["--grep", name])
}

/// Tests the page so many times, with every core kept busy: what waits for a time, or wins only a fair race, fails here.
pub(crate) fn soak(rounds: &str) -> Outcome {
    let rounds: u32 = rounds.parse().ok().filter(|rounds| *rounds > 0).ok_or_else(|| {
        Failure::new(
            format!("`{rounds}` is no number of rounds"),
            "Say, for example, `cargo xtask test --soak 10`.",
        )
    })?;
    let browsers = browsers()?;
    build::archive_and_site()?;
    let over = AtomicBool::new(false);
    thread::scope(|scope| {
        for _ in 0..thread::available_parallelism().map_or(1, NonZero::get) {
            scope.spawn(|| {
                while !over.load(Ordering::Relaxed) {
                    hint::spin_loop();
                }
            });
        }
        let outcome = (1..=rounds).try_for_each(|round| {
            say(&format!("testing the page on busy cores, round {round} of {rounds}"));
            page(&browsers, &[])
        });
        over.store(true, Ordering::Relaxed);
        outcome
    })
}

fn page(browsers: &Browsers, filter: &[&str]) -> Outcome {
    run(&mut playwright(browsers, &[&["--project", "page"], filter].concat())?, READ)
}

/// The core and its tests. This program is tested by itself: beside them its libraries would be compiled anew, with the features
/// of theirs. The glue has no tests.
const NATIVE: &[&str] =
    &["--workspace", "--exclude=bindings", "--exclude=glue", "--exclude=wasm-tests", "--exclude=xtask"];

fn native(postgres: Option<&Path>, has_systemd: bool) -> Outcome {
    run(&mut cargo(&["test", "--quiet", "--package", "xtask"]), READ)?;
    run(&mut native_tests(postgres, has_systemd), READ)
}

/// `cargo test` for the core. Tests that need a missing program are reported as ignored.
pub(crate) fn native_tests(postgres: Option<&Path>, has_systemd: bool) -> Command {
    let mut command = cargo(&[&["test", "--quiet"], NATIVE].concat());
    if let Some(folder) = postgres {
        command.arg("--features=conformance/postgres").env("POSTGRES_BIN", folder);
    }
    if has_systemd {
        command.arg("--features=crontab/systemd-oracle");
    }
    command
}

fn wasm_in_node() -> Outcome {
    run(&mut modules::tests(&["--tests"]), READ)
}

/// What crosses between Rust and a browser. The vectors have run in Node, whose engine is the same.
fn wasm_in_chromium(browsers: &Browsers) -> Outcome {
    let mut tests = modules::tests(&["--test", "arguments"]);
    tests.env("WASM_BINDGEN_USE_BROWSER", "1").env("CHROMEDRIVER", &browsers.chromedriver);
    tests.env("WASM_BINDGEN_TEST_TIMEOUT", "120");
    if let Some(options) = browsers.webdriver_options()? {
        tests.env("WASM_BINDGEN_TEST_WEBDRIVER_JSON", options);
    }
    run(&mut tests, READ)
}

/// Playwright with these browsers and a free port for the page.
pub(crate) fn playwright(browsers: &Browsers, arguments: &[&str]) -> Outcome<Command> {
    let mut words = vec!["test", "--config", "tests/browser/playwright.config.ts"];
    words.extend(arguments);
    let mut command = npm_tool("playwright", &words);
    command.env("DLQ_LAB_PORT", free_port()?.to_string());
    if let Some(chromium) = &browsers.page {
        command.env("CHROMIUM", chromium);
    }
    if let Some(firefox) = &browsers.firefox {
        command.env("FIREFOX", firefox);
    }
    if let Some(webkit) = &browsers.webkit {
        command.env("WEBKIT", webkit);
    }
    // The specs only ask whether it is set.
    if !is_ci() {
        command.env_remove("CI");
    }
    Ok(command)
}

#[cfg(test)]
mod tests {
    use super::{
        FIREFOX, Failure, MOTO, POSTGRES, Path, RABBITMQ, SYSTEMD, Stamp, WEBKIT, native_tests, run_kind,
        skipped,
    };

    #[test]
    fn a_missing_program_fails_ci_and_is_reported_as_skipped_elsewhere() {
        let without = |name: &str| {
            [POSTGRES, SYSTEMD, FIREFOX, WEBKIT, MOTO, RABBITMQ].map(|it| {
                let found = it.name != name;
                (it, found)
            })
        };
        for name in ["PostgreSQL", "systemd-analyze", "Firefox", "WebKit", "moto", "RabbitMQ 4"] {
            let failure = skipped(true, &without(name)).unwrap_err().to_string();
            assert!(failure.contains(&format!("{name} was not found")), "{failure}");
            let report = skipped(false, &without(name)).unwrap();
            assert!(report.starts_with(&format!("skipped: the tests that need {name}.")), "{report}");
            assert_eq!(report.lines().count(), 1);
        }
        assert_eq!(skipped(true, &without("")).unwrap(), "");
    }

    #[test]
    fn a_forced_run_ignores_an_earlier_pass_and_its_failure_cancels_that_pass() {
        let kind = format!("kind-test-{}", std::process::id());
        let stamp = Stamp::of(&kind, &[]).unwrap();
        let failing = || Err(Failure::new("the tests ran", ""));
        run_kind(&kind, &stamp, false, &|| Ok(())).unwrap();
        let ran = [false, true, false].map(|force| run_kind(&kind, &stamp, force, &failing).is_err());
        assert_eq!(ran, [false, true, true]);
    }

    #[test]
    fn the_postgres_tests_are_enabled_exactly_when_it_is_installed() {
        let enables =
            |folder| native_tests(folder, false).get_args().any(|it| it == "--features=conformance/postgres");
        assert_eq!([Some(Path::new("bin")), None].map(enables), [true, false]);
    }

    #[test]
    fn the_systemd_comparison_is_enabled_exactly_when_it_is_installed() {
        let enables =
            |found| native_tests(None, found).get_args().any(|it| it == "--features=crontab/systemd-oracle");
        assert_eq!([true, false].map(enables), [true, false]);
    }
}
