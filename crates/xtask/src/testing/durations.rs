//! Records how long each test took. Every test runner appends lines of seconds, a tab and the test's name to one file.

use crate::failure::{Failure, Outcome};
use crate::root;
use std::fmt::Write as _;
use std::io::Write as _;
use std::path::PathBuf;

/// Gives the file's path to Playwright's reporter and to pytest.
pub(crate) const VARIABLE: &str = "DLQ_LAB_DURATIONS";

const FILE: &str = "test-results/durations.tsv";

/// How many tests the report lists.
const LONGEST: usize = 10;

pub(crate) fn file() -> PathBuf {
    root().join(FILE)
}

/// Removes an earlier run's record.
pub(crate) fn clear() {
    // The file may not exist.
    let _ = std::fs::remove_file(file());
}

/// Creates the file's folder, so that the test runners can append to it.
pub(crate) fn prepare() -> Outcome {
    let folder = root().join("test-results");
    std::fs::create_dir_all(&folder).map_err(|error| Failure::io(&folder, &error))
}

/// Records the tests in what a native test program printed with `--report-time`. A failure to write only shortens the report.
pub(crate) fn add_native(suite: &str, printed: &str) {
    let file = std::fs::OpenOptions::new().create(true).append(true).open(file());
    let _ = file.and_then(|mut file| file.write_all(native_lines(suite, printed).as_bytes()));
}

fn native_lines(suite: &str, printed: &str) -> String {
    let line = |line: &str| {
        let (name, seconds) = line.strip_prefix("test ")?.strip_suffix("s>")?.split_once(" ... ok <")?;
        Some(format!("{seconds}\t{suite} {name}\n"))
    };
    printed.lines().filter_map(line).collect()
}

/// Each recorded test with its seconds, the longest first.
pub(crate) fn read() -> Vec<(f64, String)> {
    let record = std::fs::read_to_string(file()).unwrap_or_default();
    let test = |line: &str| {
        line.split_once('\t').and_then(|(time, name)| Some((time.parse().ok()?, name.to_owned())))
    };
    let mut tests: Vec<(f64, String)> = record.lines().filter_map(test).collect();
    tests.sort_by(|a, b| b.0.total_cmp(&a.0));
    tests
}

/// The table of the longest tests; empty if no test ran.
pub(crate) fn table(tests: &[(f64, String)]) -> String {
    if tests.is_empty() {
        return String::new();
    }
    let mut table = format!("The longest of {} tests, from {FILE}:\n", tests.len());
    for (seconds, name) in tests.iter().take(LONGEST) {
        let _ = writeln!(table, "{seconds:>6.0} s  {name}");
    }
    table
}

#[cfg(test)]
mod tests {
    use super::native_lines;

    #[test]
    fn only_the_tests_that_ran_are_recorded() {
        let printed =
            "running 2 tests\ntest a::b ... ok <1.250s>\ntest c ... ignored\ntest result: ok. 1 passed";
        assert_eq!(native_lines("flow/flow", printed), "1.250\tflow/flow a::b\n");
    }
}
