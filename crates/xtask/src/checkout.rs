//! Finds the checkout when xtask runs. Cargo does not compile xtask again after a move, so a built-in path would be the old one.

use std::path::PathBuf;

/// The root folder of the checkout.
pub(crate) fn root() -> PathBuf {
    // `cargo run` and `cargo test` set this to crates/xtask. Started without Cargo, xtask must be in the root.
    let Some(package) = std::env::var_os("CARGO_MANIFEST_DIR") else {
        return std::env::current_dir().unwrap_or_default();
    };
    let mut root = PathBuf::from(package);
    root.pop();
    root.pop();
    root
}

#[cfg(test)]
mod tests {
    use super::{PathBuf, root};
    use crate::process::{output, program};

    #[test]
    fn the_root_is_above_the_folder_that_cargo_names() {
        let package = PathBuf::from(std::env::var_os("CARGO_MANIFEST_DIR").unwrap());
        assert_eq!(root().join("crates/xtask"), package);
    }

    #[test]
    fn the_same_program_follows_a_moved_checkout() {
        let mut test =
            program(std::env::current_exe().unwrap(), &["the_root_is_above_the_folder_that_cargo_names"]);
        test.env("CARGO_MANIFEST_DIR", root().with_file_name("งานของฉัน").join("crates/xtask"));
        assert!(output(&mut test, "").unwrap().contains("ok. 1 passed"));
    }

    #[test]
    fn the_wasm_test_runner_gets_a_file_name_that_needs_no_escaping() {
        let name = std::env::var("WASM_BINDGEN_BENCH_RESULT").expect(".cargo/config.toml sets it");
        assert!(!name.contains(['/', '\\', '\'']), "{name}");
    }

    #[test]
    fn the_workspace_names_each_crate_without_a_wildcard() {
        let manifest = std::fs::read_to_string(root().join("Cargo.toml")).unwrap();
        let members = manifest.split_once("\nmembers = [").unwrap().1.split_once(']').unwrap().0;
        assert!(!members.contains(['*', '?']), "a wildcard fails if the checkout's path has square brackets");
        for package in crate::lint::layers::crates().unwrap() {
            let member = format!("\"{}\"", package.folder);
            assert!(members.contains(&member), "add {member} to `members`");
        }
    }
}
