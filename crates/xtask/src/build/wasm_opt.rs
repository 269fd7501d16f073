//! Runs Binaryen's `wasm-opt`. The native build is twice as fast as the npm one, and equal versions give identical output.

use crate::install::conda;
use crate::process::{find, npm_tool, program};
use crate::{remarks, target};
use std::path::PathBuf;
use std::process::Command;
use std::sync::LazyLock;

/// The version in crates/xtask/package.json. It is the newest that both npm and conda-forge have.
const PACKAGE: &str = "binaryen=121";
const PREFIX: &str = "binaryen";

/// Installs the native `wasm-opt`. It only saves time, so a failure is reported and otherwise ignored.
pub(crate) fn install() {
    if conda::install(PREFIX, PACKAGE, "").is_err() {
        remarks::add(format!("{PACKAGE} could not be installed, so wasm-opt runs in Node.js."));
    }
}

/// A native program with the npm package's version: the one that `setup` installed, or one on the PATH.
static NATIVE: LazyLock<Option<PathBuf>> = LazyLock::new(|| {
    let version = |mut command: Command| {
        let output = command.arg("--version").output().ok()?;
        String::from_utf8(output.stdout).ok()?.split_whitespace().nth(2).map(str::to_owned)
    };
    let packaged = version(npm_tool("wasm-opt", &[]))?;
    let mut candidates = [target().join(PREFIX).join("bin/wasm-opt")].into_iter().chain(find("wasm-opt"));
    candidates.find(|native| version(Command::new(native)).as_ref() == Some(&packaged))
});

pub(crate) fn command(arguments: &[&str]) -> Command {
    match &*NATIVE {
        Some(native) => program(native, arguments),
        None => npm_tool("wasm-opt", arguments),
    }
}

#[cfg(test)]
mod tests {
    use super::PACKAGE;

    #[test]
    fn the_native_version_is_that_of_the_npm_package() {
        let version = PACKAGE.split_once('=').unwrap().1;
        assert!(include_str!("../../package.json").contains(&format!(r#""binaryen": "{version}.0.0""#)));
    }
}
