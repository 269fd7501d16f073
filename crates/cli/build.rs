//! Gives the native CLI's `--version` the commit, if the source is a git checkout of this project.

use std::path::Path;
use std::process::Command;

fn git(arguments: &[&str]) -> Option<String> {
    let output = Command::new("git").args(arguments).output().ok().filter(|it| it.status.success())?;
    Some(String::from_utf8(output.stdout).ok()?.trim().to_owned())
}

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    // A vendored copy is inside another project's repository.
    let is_own = git(&["rev-parse", "--show-prefix"]).is_some_and(|prefix| prefix == "crates/cli/");
    // The npm command passes its commit at run time, because each commit would otherwise rebuild every module.
    let is_own = is_own && cfg!(feature = "terminal");
    let commit = git(&["rev-parse", "--short=8", "HEAD"]).filter(|_| is_own);
    // The reflog changes with every commit and checkout.
    let watched =
        ["HEAD", "logs/HEAD"].into_iter().filter_map(|name| git(&["rev-parse", "--git-path", name]));
    for path in watched.filter(|path| is_own && Path::new(path).exists()) {
        println!("cargo::rerun-if-changed={path}");
    }
    println!("cargo::rustc-env=DLQ_LAB_COMMIT={}", commit.unwrap_or_default());
}
