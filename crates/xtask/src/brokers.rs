//! The brokers that the redrive script is tested against: moto for SQS, and `RabbitMQ` 4.

use crate::failure::Outcome;
use crate::process::{is_ci, run};
use crate::test::READ;
use crate::{conda, durations, full_only, python, root, scope, target};
use std::path::PathBuf;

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
    let mut command = python::module(&["pytest", "--quiet", "tests/redrive"]);
    command.env(durations::VARIABLE, durations::file());
    if scope::get().skips_repeats {
        command.args(full_only::broker_tests().flat_map(|test| ["--deselect", test]));
    }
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
    run(&mut command, READ)
}
