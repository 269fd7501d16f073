//! Finds and runs external programs, and reports their failures with a suggested next step.

use crate::failure::{Failure, Outcome};
use crate::{root, target};
use std::ffi::OsStr;
use std::path::PathBuf;
use std::process::{Command, Stdio};

/// Whether this is a CI run, in which no test may be skipped.
pub(crate) fn is_ci() -> bool {
    std::env::var("CI").is_ok_and(|value| is_enabled(&value))
}

fn is_enabled(value: &str) -> bool {
    !["", "0", "false"].contains(&value.to_lowercase().as_str())
}

/// Finds a program on the PATH.
pub(crate) fn find(name: &str) -> Option<PathBuf> {
    find_in(std::env::split_paths(&std::env::var_os("PATH")?), name, cfg!(windows))
}

/// On Windows, npm and its tools are `.cmd` files. The extensionless shell scripts next to them cannot be run there.
fn find_in(folders: impl IntoIterator<Item = PathBuf>, name: &str, is_windows: bool) -> Option<PathBuf> {
    let endings: &[&str] = if is_windows { &[".exe", ".cmd"] } else { &[""] };
    let candidates =
        |folder: PathBuf| endings.iter().map(move |ending| folder.join(format!("{name}{ending}")));
    folders.into_iter().flat_map(candidates).find(|candidate| candidate.is_file())
}

/// A command that runs in the checkout's root. It sets `CARGO_TARGET_DIR`, which the web build and the tests read.
pub(crate) fn program(name: impl AsRef<OsStr>, arguments: &[&str]) -> Command {
    let mut command = Command::new(name);
    command.args(arguments).current_dir(root()).env("CARGO_TARGET_DIR", target());
    command
}

pub(crate) fn npm(arguments: &[&str]) -> Command {
    program(find("npm").unwrap_or_else(|| "npm".into()), arguments)
}

/// A command for the same Cargo that started xtask.
pub(crate) fn cargo(arguments: &[&str]) -> Command {
    program(std::env::var("CARGO").unwrap_or_else(|_| "cargo".into()), arguments)
}

/// A command for a tool in `node_modules/.bin`.
pub(crate) fn npm_tool(name: &str, arguments: &[&str]) -> Command {
    let folder = root().join("node_modules/.bin");
    program(find_in([folder.clone()], name, cfg!(windows)).unwrap_or_else(|| folder.join(name)), arguments)
}

/// Runs a command to completion with its output passed through. `next` is the advice to show if it fails.
pub(crate) fn run(command: &mut Command, next: &str) -> Outcome {
    let shown = show(command);
    let status = command.status().map_err(|error| Failure::new(format!("`{shown}`: {error}"), next))?;
    if status.success() { Ok(()) } else { Err(Failure::new(format!("`{shown}` ended with {status}"), next)) }
}

/// Like [`run`], but prints the command's output only if it fails.
pub(crate) fn run_quietly(command: &mut Command, next: &str) -> Outcome {
    let shown = show(command);
    let output = command.output().map_err(|error| Failure::new(format!("`{shown}`: {error}"), next))?;
    if output.status.success() {
        return Ok(());
    }
    eprintln!("{}{}", String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr));
    Err(Failure::new(format!("`{shown}` ended with {}", output.status), next))
}

/// Runs a command to completion and returns its standard output.
pub(crate) fn output(command: &mut Command, next: &str) -> Outcome<String> {
    let shown = show(command);
    let failed = |why: String| Failure::new(format!("`{shown}` {why}"), next);
    let output = command
        .stderr(Stdio::inherit())
        .output()
        .map_err(|error| failed(format!("could not start: {error}")))?;
    if !output.status.success() {
        return Err(failed(format!("ended with {}", output.status)));
    }
    String::from_utf8(output.stdout).map_err(|error| failed(format!("printed no text: {error}")))
}

fn show(command: &Command) -> String {
    let words = std::iter::once(command.get_program()).chain(command.get_args());
    words.map(|word| word.to_string_lossy()).collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::{find_in, is_enabled, target};

    #[test]
    fn npm_is_a_cmd_file_on_windows() {
        let folder = target().join("tmp/path");
        std::fs::create_dir_all(&folder).unwrap();
        for name in ["npm", "npm.cmd"] {
            std::fs::write(folder.join(name), "").unwrap();
        }
        let found = [true, false].map(|is_windows| find_in([folder.clone()], "npm", is_windows));
        assert_eq!(found, [Some(folder.join("npm.cmd")), Some(folder.join("npm"))]);
    }

    #[test]
    fn ci_is_recognized_as_ci_services_spell_it() {
        assert_eq!(["true", "True", "1"].map(is_enabled), [true; 3]);
        assert_eq!(["", "0", "false", "False"].map(is_enabled), [false; 4]);
    }
}
