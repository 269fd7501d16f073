//! The Python environment in target/python, and the lints and type checks that run in it.

use crate::build::stamp::Stamp;
use crate::failure::Outcome;
use crate::files::{files, remove_folder};
use crate::process::{program, run};
use crate::{root, say, target};
use std::path::PathBuf;
use std::process::Command;

/// The system's Python. On Windows, `python3` is often only a shortcut to the Microsoft Store.
pub(crate) const COMMAND: &str = if cfg!(windows) { "python" } else { "python3" };

const REQUIREMENTS: &str = "tests/redrive/requirements.txt";
const MKDOCS: &str = "tests/browser/mkdocs/requirements.txt";
const CONSTRAINTS: &str = "tests/redrive/constraints.txt";
const CONFIG: &str = "tests/redrive/pyproject.toml";

/// Installs the requirements several times faster than pip.
const UV: &str = "uv==0.14.1";

/// Scripts that predate the lints.
const EXEMPT: [&str; 8] = [
    "tests/triage/commands/run.py",
    "tests/triage/exports/make/celery_app.py",
    "tests/triage/exports/make/cloudevents_sdk.py",
    "tests/triage/exports/make/kafka_mock.py",
    "tests/triage/exports/make/nats_shop.py",
    "tests/triage/exports/make/oban_shop.py",
    "tests/triage/exports/make/rabbitmq.py",
    "tests/triage/exports/make/sqs_moto.py",
];

fn interpreter() -> PathBuf {
    target().join("python").join(if cfg!(windows) { "Scripts/python.exe" } else { "bin/python" })
}

/// Whether the environment exists, with any version of the requirements. The interpreter alone is only a link to the system's.
pub(crate) fn is_installed() -> bool {
    interpreter().is_file() && target().join("python/pyvenv.cfg").is_file()
}

/// The `mkdocs` program, if the environment has it.
pub(crate) fn mkdocs() -> Option<PathBuf> {
    let name = if cfg!(windows) { "mkdocs.exe" } else { "mkdocs" };
    Some(interpreter().with_file_name(name)).filter(|path| path.is_file())
}

/// Creates the environment, unless it has the current requirements.
pub(crate) fn install() -> Outcome {
    let stamp =
        Stamp::of("python", &[&root().join(REQUIREMENTS), &root().join(MKDOCS), &root().join(CONSTRAINTS)])?;
    if is_installed() && stamp.is_fresh(&interpreter()) {
        return Ok(());
    }
    say("installing the pinned Python packages");
    Stamp::forget("python");
    let next = "Install Python 3.11 or later with pip, and check that PyPI is reachable.";
    let environment = target().join("python");
    // A CI cache can keep the folders and links without their files, and uv refuses to replace such an environment.
    remove_folder(&environment)?;
    remove_folder(&target().join("uv"))?;
    let mut pip = program(COMMAND, &["-m", "pip", "install", "--quiet", UV, "--target"]);
    run(pip.arg(target().join("uv")).env("PIP_ROOT_USER_ACTION", "ignore"), next)?;
    let uv = || program(target().join("uv/bin/uv"), &["--quiet", "--no-python-downloads"]);
    run(uv().args(["venv", "--python", COMMAND]).arg(&environment), next)?;
    run(
        uv().args(["pip", "install", "-r", REQUIREMENTS, "-r", MKDOCS, "-c", CONSTRAINTS, "--python"])
            .arg(&environment),
        next,
    )?;
    stamp.remember();
    Ok(())
}

/// `python -m` in the environment, with its caches in target/.
pub(crate) fn module(arguments: &[&str]) -> Command {
    let mut command = program(interpreter(), &["-m"]);
    command.args(arguments).env_remove("PYTHONDONTWRITEBYTECODE");
    for cache in ["PYTHONPYCACHEPREFIX", "RUFF_CACHE_DIR", "MYPY_CACHE_DIR", "HYPOTHESIS_STORAGE_DIRECTORY"] {
        command.env(cache, target().join("python-caches").join(cache));
    }
    command
}

/// Runs Ruff on source and tests, and mypy on source.
pub(crate) fn check() -> Outcome {
    install()?;
    let files = files()?;
    let linted = || files.iter().filter(|file| is_linted(file));
    run(
        module(&["ruff", "check", "--quiet", "--config", CONFIG]).args(linted()),
        "Fix what Ruff reports above.",
    )?;
    run(
        module(&["ruff", "format", "--check", "--config", CONFIG]).args(linted()),
        &format!("Run `{} -m ruff format --config {CONFIG}` on the files above.", interpreter().display()),
    )?;
    run(
        module(&["mypy", "--config-file", CONFIG]).args(linted().filter(|file| is_source(file))),
        "Fix what mypy reports above.",
    )
}

/// The files in tests/config and tests/cron are the checkers' inputs, not code of this project.
fn is_linted(file: &str) -> bool {
    let is_input = ["tests/config/", "tests/cron/"].iter().any(|it| file.starts_with(it));
    let is_stored = file.starts_with("tests/stored/");
    file.ends_with(".py") && !is_stored && !is_input && !EXEMPT.contains(&file)
}

/// The handler exercises have no annotations, like their JavaScript counterparts.
fn is_source(file: &str) -> bool {
    !file.split('/').any(|folder| folder == "tests" || folder == "exercises")
}

#[cfg(test)]
mod tests {
    use super::{EXEMPT, is_linted, is_source, root};

    #[test]
    fn new_files_are_linted_and_only_source_is_type_checked() {
        for (file, expected) in [
            ("crates/tools/redrive/redrive/run.py", (true, true)),
            ("crates/cli/check/adapter.py", (true, true)),
            ("tests/redrive/conftest.py", (true, false)),
            ("tests/triage/exports/make/new.py", (true, false)),
            ("tests/triage/exports/make/rabbitmq.py", (false, false)),
            ("tests/config/celery.py", (false, false)),
        ] {
            assert_eq!((is_linted(file), is_source(file)), expected, "{file}");
        }
    }

    #[test]
    fn every_exempt_file_exists() {
        for file in EXEMPT {
            assert!(root().join(file).is_file(), "{file}");
        }
    }
}
