//! Installs the basic build requirements: the wasm target and the locked npm packages.

use crate::build::stamp::Stamp;
use crate::failure::{Failure, Outcome};
use crate::process::{find, npm, output, program, run};
use crate::{root, say};
use std::path::Path;

/// The Rust target for the browser.
pub(crate) const WASM: &str = "wasm32-unknown-unknown";

/// Installs the wasm target if it is missing.
pub(crate) fn wasm_target() -> Outcome {
    let sysroot = output(&mut program("rustc", &["--print", "sysroot"]), "Install Rust: https://rustup.rs")?;
    let library = Path::new(sysroot.trim()).join("lib/rustlib").join(WASM);
    if library.exists() {
        return Ok(());
    }
    say("adding the wasm target");
    run(
        &mut program("rustup", &["target", "add", WASM]),
        "Install the Rust standard library for wasm32-unknown-unknown by the way Rust was installed.",
    )
}

/// Installs exactly the npm packages in `package-lock.json`, unless they are up to date.
pub(crate) fn npm_packages() -> Outcome {
    packages(&[])
}

/// Installs only the npm packages that the development server needs, which is a third of them.
pub(crate) fn page_packages() -> Outcome {
    packages(&["--no-workspaces"])
}

/// Runs `npm ci` with these options, unless that installation or a full one is up to date.
fn packages(options: &[&str]) -> Outcome {
    node()?;
    // All options share one stamp, because each installation replaces the previous one.
    let with_options = |options: &[&str]| {
        Stamp::of("npm", &[&root().join("package-lock.json")]).map(|stamp| stamp.with_options(options))
    };
    let (stamp, all) = (with_options(options)?, with_options(&[])?);
    let installed = root().join("node_modules/.package-lock.json");
    if stamp.is_fresh(&installed) || all.is_fresh(&installed) {
        return Ok(());
    }
    if !all.exists() && is_newer(&installed, &root().join("package-lock.json")) {
        // Everything is already installed: the developer ran `npm ci`, or npm is installing this package from a git URL.
        all.remember();
        return Ok(());
    }
    say("installing the locked npm packages");
    let mut install = npm(&["ci", "--no-audit", "--no-fund", "--ignore-scripts"]);
    // Playwright's browser is downloaded later, and only if no Chromium is found.
    install.args(options).env("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1");
    run(&mut install, "Is the npm registry reachable? Try `npm ci` by hand.")?;
    stamp.remember();
    Ok(())
}

/// Whether both files exist and the first was modified later.
fn is_newer(file: &Path, other: &Path) -> bool {
    let written = |file: &Path| file.metadata().and_then(|about| about.modified()).ok();
    written(file).zip(written(other)).is_some_and(|(file, other)| file > other)
}

/// Checks that npm and a recent enough Node.js are installed.
pub(crate) fn node() -> Outcome {
    let install = "Install Node.js 26 or later, with npm.";
    if find("node").is_none() || find("npm").is_none() {
        return Err(Failure::new("Node.js or npm is missing", install));
    }
    let version = output(&mut program("node", &["--version"]), install)?;
    let version = version.trim();
    if is_recent(version) { Ok(()) } else { Err(Failure::new(format!("Node.js is {version}"), install)) }
}

/// Whether a version such as `v26.1.0` is at least 26.
fn is_recent(version: &str) -> bool {
    let major = version.trim_start_matches('v').split('.').next().unwrap_or_default();
    major.parse::<u32>().is_ok_and(|major| major >= 26)
}

#[cfg(test)]
mod tests {
    use super::is_recent;

    #[test]
    fn node_must_be_26_or_later() {
        for (version, recent) in
            [("v26.0.0", true), ("v25.9.0", false), ("v8.30.0", false), ("v27.1.0", true), ("", false)]
        {
            assert_eq!(is_recent(version), recent, "{version}");
        }
    }
}
