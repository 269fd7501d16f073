//! Other programs: found, run in the checkout, their failure told with what to do.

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

/// A program of this name on the PATH.
pub(crate) fn find(name: &str) -> Option<PathBuf> {
    find_in(std::env::split_paths(&std::env::var_os("PATH")?), name, cfg!(windows))
}

/// On Windows, npm and its tools are `.cmd` files, beside shell scripts without an extension that cannot be run.
fn find_in(folders: impl IntoIterator<Item = PathBuf>, name: &str, is_windows: bool) -> Option<PathBuf> {
    let endings: &[&str] = if is_windows { &[".exe", ".cmd"] } else { &[""] };
    let candidates =
        |folder: PathBuf| endings.iter().map(move |ending| folder.join(format!("{name}{ending}")));
    folders.into_iter().flat_map(candidates).find(|candidate| candidate.is_file())
}

/// A program to be run in the checkout. The web build and the tests read the target directory from the environment.
pub(crate) fn program(name: impl AsRef<OsStr>, arguments: &[&str]) -> Command {
    let mut command = Command::new(name);
    command.args(arguments).current_dir(root()).env("CARGO_TARGET_DIR", target());
    command
}

pub(crate) fn npm(arguments: &[&str]) -> Command {
    program(find("npm").unwrap_or_else(|| "npm".into()), arguments)
}

/// The cargo that runs this.
pub(crate) fn cargo(arguments: &[&str]) -> Command {
    program(std::env::var("CARGO").unwrap_or_else(|_| "cargo".into()), arguments)
}

/// A tool that the locked npm packages bring.
pub(crate) fn npm_tool(name: &str, arguments: &[&str]) -> Command {
    let folder = root().join("node_modules/.bin");
    program(find_in([folder.clone()], name, cfg!(windows)).unwrap_or_else(|| folder.join(name)), arguments)
}

/// Runs to the end, output passed through; `next` is what to do when it fails.
pub(crate) fn run(command: &mut Command, next: &str) -> Outcome {
    let shown = show(command);
    let status = command.status().map_err(|error| Failure::new(format!("`{shown}`: {error}"), next))?;
    if status.success() { Ok(()) } else { Err(Failure::new(format!("`{shown}` ended with {status}"), next)) }
}

/// Runs to the end and gives what it printed.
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
