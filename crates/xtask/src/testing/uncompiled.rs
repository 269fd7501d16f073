//! Finds tests that are in no test program: in a file that no `mod` declares, or in a crate with `test = false`.

use crate::failure::{Failure, Outcome};
use crate::files::files;
use crate::root;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// The tests in these folders are not part of `cargo test`. Their stages compile them.
const OTHER_STAGES: [&str; 2] = ["crates/xtask/", "tests/databases/"];

/// Fails if a file has a `#[test]`, and none of these programs was compiled from it.
pub(crate) fn check(programs: &[&Path]) -> Outcome {
    let mut compiled = BTreeSet::new();
    for program in programs {
        let file = program.with_extension("d");
        let rules = std::fs::read_to_string(&file).map_err(|error| Failure::io(&file, &error))?;
        compiled.extend(sources(&rules));
    }
    match missing(files()?, &compiled).as_slice() {
        [] => Ok(()),
        files => Err(Failure::new(
            format!("no test program has the tests of {}", files.join(", ")),
            "Declare the file with `mod` in its crate's test program. For a unit test, remove `test = false` from Cargo.toml.",
        )),
    }
}

/// The files in rustc's dependency list, which has a line `PATH:` for each.
fn sources(rules: &str) -> impl Iterator<Item = PathBuf> {
    rules.lines().filter_map(|line| root().join(line.strip_suffix(':')?).canonicalize().ok())
}

fn missing(files: Vec<String>, compiled: &BTreeSet<PathBuf>) -> Vec<String> {
    let is_missing = |file: &String| {
        let path = root().join(file);
        file.ends_with(".rs")
            && !OTHER_STAGES.iter().any(|folder| file.starts_with(folder))
            && std::fs::read_to_string(&path).is_ok_and(|text| text.lines().any(|it| it.trim() == "#[test]"))
            && path.canonicalize().is_ok_and(|path| !compiled.contains(&path))
    };
    files.into_iter().filter(is_missing).collect()
}

#[cfg(test)]
mod tests {
    use super::{missing, sources};

    #[test]
    fn a_file_with_tests_is_missing_unless_a_program_lists_it() {
        let (tests, library) = ("crates/base/machine/tests/toy.rs", "crates/base/machine/src/lib.rs");
        let missing = |rules| missing(vec![tests.into(), library.into()], &sources(rules).collect());
        assert_eq!(missing("a.d: a.rs\n\na.rs:\n"), [tests]);
        assert_eq!(missing("crates/base/machine/src/../tests/toy.rs:\n"), [""; 0]);
    }
}
