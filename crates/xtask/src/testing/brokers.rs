//! The brokers that the redrive script is tested against: moto for SQS, and `RabbitMQ` 4.

use crate::ci::{gate, rerun, scope};
use crate::failure::{self, Outcome};
use crate::install::{conda, python};
use crate::process::{is_ci, output};
use crate::testing::durations;
use crate::{root, target};
use std::path::PathBuf;
use std::process::Command;

const FOLDER: &str = "tests/redrive";
const RABBITMQ_PACKAGE: &str = "rabbitmq-server=4.2.5";
const RABBITMQ_PREFIX: &str = "rabbitmq";
const RABBITMQ_VARIABLE: &str = "DLQ_LAB_RABBITMQ";

/// Installs `RabbitMQ` into the target directory, unless `DLQ_LAB_RABBITMQ` is set or micromamba is missing.
pub(crate) fn install_rabbitmq() -> Outcome {
    if std::env::var_os(RABBITMQ_VARIABLE).is_some() {
        return Ok(());
    }
    conda::install(
        RABBITMQ_PREFIX,
        RABBITMQ_PACKAGE,
        "Check that conda-forge is reachable, or set DLQ_LAB_RABBITMQ to a conda environment that has RabbitMQ 4.",
    )
}

/// The conda environment that has `RabbitMQ`.
pub(crate) fn rabbitmq() -> Option<PathBuf> {
    let prefix = std::env::var_os(RABBITMQ_VARIABLE)
        .map_or_else(|| target().join(RABBITMQ_PREFIX), |it| root().join(it));
    prefix.join("bin/rabbitmq-server").is_file().then_some(prefix)
}

/// Runs pytest on `tests/redrive`. Those tests start the brokers on loopback and run the CLI's debug build.
pub(crate) fn test() -> Outcome {
    if !python::is_installed() {
        return Ok(());
    }
    python::install()?;
    let only_marked = ["-m", gate::BROKER_TESTS.mark];
    // A file that cannot be collected also fails the run below, which prints why.
    let marked = output(pytest(&only_marked).args(["--collect-only", FOLDER]), "");
    let size = marked.and_then(|it| gate::BROKER_TESTS.check(it.matches(".py::").count()));
    let mut tests = pytest(if scope::get().is_gate { &only_marked } else { &[] });
    match scope::failed_tests("brokers") {
        [] => tests.arg(FOLDER),
        failed => tests.args(failed.iter().map(|test| format!("{FOLDER}/{test}"))),
    };
    failure::all([rerun::run_tests("brokers", tests.env(durations::VARIABLE, durations::file())), size])
}

fn pytest(arguments: &[&str]) -> Command {
    let mut command = python::module(&[&["pytest", "--quiet"], arguments].concat());
    // Dummy credentials keep the AWS clients away from the developer's own account.
    command.env_remove("AWS_PROFILE").env_remove("AWS_SESSION_TOKEN").envs([
        ("AWS_ACCESS_KEY_ID", "testing"),
        ("AWS_SECRET_ACCESS_KEY", "testing"),
        ("AWS_EC2_METADATA_DISABLED", "true"),
    ]);
    match rabbitmq() {
        Some(prefix) => command.env(RABBITMQ_VARIABLE, prefix),
        None => command.env_remove(RABBITMQ_VARIABLE),
    };
    if is_ci() {
        command.env("DLQ_LAB_REQUIRE_BROKERS", "1");
    }
    command
}
