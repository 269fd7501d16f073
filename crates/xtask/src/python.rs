//! The Python environment in target/python, and the lints and type checks that run in it.

use crate::failure::Outcome;
use crate::files::files;
use crate::process::{program, run};
use crate::stamp::Stamp;
use crate::{root, say};
use std::path::PathBuf;
use std::process::Command;

const ENVIRONMENT: &str = "target/python";
const REQUIREMENTS: &str = "tests/redrive/requirements.txt";
const CONSTRAINTS: &str = "tests/redrive/constraints.txt";
const CONFIG: &str = "tests/redrive/pyproject.toml";

/// Installs the requirements several times faster than pip.
const UV: &str = "uv==0.13.15";

/// Scripts that predate the lints.
const EXEMPT: [&str; 8] = [
    "tests/intake/commands/run.py",
    "tests/intake/exports/make/celery_app.py",
    "tests/intake/exports/make/cloudevents_sdk.py",
    "tests/intake/exports/make/kafka_mock.py",
    "tests/intake/exports/make/nats_shop.py",
    "tests/intake/exports/make/oban_shop.py",
    "tests/intake/exports/make/rabbitmq.py",
    "tests/intake/exports/make/sqs_moto.py",
];

fn interpreter() -> PathBuf {
    root().join(ENVIRONMENT).join(if cfg!(windows) { "Scripts/python.exe" } else { "bin/python" })
}

/// Whether the environment exists, with any version of the requirements.
pub(crate) fn is_installed() -> bool {
    interpreter().is_file()
}

/// Creates the environment, unless it has the current requirements.
pub(crate) fn install() -> Outcome {
    let stamp = Stamp::of("python", &[&root().join(REQUIREMENTS), &root().join(CONSTRAINTS)])?;
    if stamp.is_fresh(&interpreter()) {
        return Ok(());
    }
    say("installing the pinned Python packages");
    Stamp::forget("python");
    let next = "Install Python 3.11 or later with pip, and check that PyPI is reachable.";
    let mut pip =
        program("python3", &["-m", "pip", "install", "--quiet", "--upgrade", "--target=target/uv", UV]);
    run(pip.env("PIP_ROOT_USER_ACTION", "ignore"), next)?;
    let uv =
        || program(&root().join("target/uv/bin/uv").to_string_lossy(), &["--quiet", "--no-python-downloads"]);
    run(uv().args(["venv", "--clear", "--python=python3", ENVIRONMENT]), next)?;
    run(uv().args(["pip", "install", "--python", ENVIRONMENT, "-r", REQUIREMENTS, "-c", CONSTRAINTS]), next)?;
    stamp.remember();
    Ok(())
}

/// `python -m` in the environment, with its caches in target/.
pub(crate) fn module(arguments: &[&str]) -> Command {
    let mut command = program(&interpreter().to_string_lossy(), &["-m"]);
    command.args(arguments).env_remove("PYTHONDONTWRITEBYTECODE");
    command.env("PYTHONPYCACHEPREFIX", root().join("target/pycache"));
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
        &format!("Run `{ENVIRONMENT}/bin/ruff format --config {CONFIG}` on the files above."),
    )?;
    run(
        module(&["mypy", "--config-file", CONFIG]).args(linted().filter(|file| is_source(file))),
        "Fix what mypy reports above.",
    )
}

/// The files in tests/settings and tests/crontabs are the checkers' inputs, not code of this project.
fn is_linted(file: &str) -> bool {
    let is_input = file.starts_with("tests/settings/") || file.starts_with("tests/crontabs/");
    let is_released = file.starts_with("tests/released/");
    file.ends_with(".py") && !is_released && !is_input && !EXEMPT.contains(&file)
}

fn is_source(file: &str) -> bool {
    !file.split('/').any(|folder| folder == "tests")
}

#[cfg(test)]
mod tests {
    use super::{EXEMPT, is_linted, is_source, root};

    #[test]
    fn new_files_are_linted_and_only_source_is_type_checked() {
        for (file, expected) in [
            ("crates/redrive/redrive/run.py", (true, true)),
            ("crates/cli/check/adapter.py", (true, true)),
            ("tests/redrive/conftest.py", (true, false)),
            ("tests/intake/exports/make/new.py", (true, false)),
            ("tests/intake/exports/make/rabbitmq.py", (false, false)),
            ("tests/settings/celery.py", (false, false)),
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
