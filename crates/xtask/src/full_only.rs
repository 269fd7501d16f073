//! The tests that only `cargo xtask ci --full` runs.

use crate::failure::{Failure, Outcome};

/// The list, from the checkout's root. Playwright reads it too, and finds no file for a broker test's line.
pub(crate) const FILE: &str = "crates/xtask/full-only.txt";

const LIST: &str = include_str!("../full-only.txt");

fn entries() -> impl Iterator<Item = &'static str> {
    LIST.lines().filter(|line| !line.is_empty() && !line.starts_with('#'))
}

/// The IDs of the broker tests.
pub(crate) fn broker_tests() -> impl Iterator<Item = &'static str> {
    entries().filter(|entry| entry.contains(".py::"))
}

/// Fails if a line names none of the tests that ran from its file, as after a rename.
pub(crate) fn check(ran: &[&str]) -> Outcome {
    match stale(entries(), ran).as_slice() {
        [] => Ok(()),
        lines => {
            Err(Failure::new(format!("no such test:\n  {}", lines.join("\n  ")), format!("Update {FILE}.")))
        }
    }
}

fn stale<'a>(entries: impl Iterator<Item = &'a str>, ran: &[&str]) -> Vec<&'a str> {
    let is_stale = |entry: &&str| {
        let file = entry.split([' ', ':']).next().unwrap_or(entry);
        let is_named =
            |test: &&str| test.strip_prefix(entry).is_some_and(|it| it.is_empty() || it.starts_with(" › "));
        ran.iter().any(|test| test.starts_with(file)) && !ran.iter().any(is_named)
    };
    entries.filter(is_stale).collect()
}

#[cfg(test)]
mod tests {
    use super::{entries, stale};
    use crate::root;

    #[test]
    fn every_line_names_an_existing_file_without_released_data() {
        for entry in entries() {
            let file = entry.split([' ', ':']).next().unwrap();
            let folder = if file.ends_with(".py") { "tests/redrive" } else { "tests/browser" };
            assert!(root().join(folder).join(file).is_file() && !file.contains("released"), "{entry}");
        }
    }

    #[test]
    fn a_line_is_stale_if_its_file_ran_without_its_test() {
        let ran = ["a.spec.ts › th › fits", "b.py::test[12]"];
        let entries =
            ["a.spec.ts › th", "a.spec.ts › t", "b.py::test[12]", "b.py::test[2]", "c.spec.ts › en"];
        assert_eq!(stale(entries.into_iter(), &ran), ["a.spec.ts › t", "b.py::test[2]"]);
    }
}
