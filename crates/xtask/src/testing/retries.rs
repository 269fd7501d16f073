//! Reads the list of retried browser tests that `tests/browser/retry-reporter.ts` writes.

use crate::root;
use std::path::PathBuf;

/// The list is in Playwright's output folder, which is named after the stage.
pub(crate) fn file(stage: &str) -> PathBuf {
    root().join("test-results").join(stage).join("retried.txt")
}

/// Removes an earlier run's list, which would remain if the stage ended before Playwright started.
pub(crate) fn clear(stage: &str) {
    let _ = std::fs::remove_file(file(stage));
}

/// One line for each test that the stage retried.
pub(crate) fn read(stage: &str) -> Vec<String> {
    std::fs::read_to_string(file(stage)).unwrap_or_default().lines().map(str::to_owned).collect()
}
