//! Records what failed, for `cargo xtask ci --failed`.
//!
//! Each line of the record is a key, a tab and a value: `gate`, `pages PATTERN`, `stage NAME`, or `test NAME` below its stage.

use crate::ci::scope::Scope;
use crate::failure::{Failure, Outcome};
use crate::process::run;
use crate::root;
use crate::testing::test::READ;
use std::path::PathBuf;
use std::process::Command;

pub(crate) const NEXT: &str =
    "Fix the errors above, then rerun only what failed with `cargo xtask ci --failed`.";

/// Names the file in which Playwright's reporter and pytest list the failed tests, once every test has had its turn.
const VARIABLE: &str = "DLQ_LAB_FAILED";

/// A stage that failed, and its failed tests. Without any, the whole stage runs again.
#[derive(PartialEq, Debug)]
pub(crate) struct Failed {
    pub(crate) stage: String,
    pub(crate) tests: Vec<String>,
}

fn file() -> PathBuf {
    root().join("test-results/failed.tsv")
}

/// Runs Playwright or pytest. If it fails, the failure names the failed tests.
pub(crate) fn run_tests(job: &str, runner: &mut Command) -> Outcome {
    let list = root().join(format!("test-results/failed-{job}.txt"));
    // The file may not exist.
    let _ = std::fs::remove_file(&list);
    run(runner.env(VARIABLE, &list), READ).map_err(|failure| {
        let listed = std::fs::read_to_string(&list).unwrap_or_default();
        let tests: Vec<_> = listed.lines().map(str::to_owned).collect();
        if tests.is_empty() { failure } else { Failure::of_tests(tests) }
    })
}

/// Replaces the record.
pub(crate) fn save(scope: &Scope, failed: &[Failed]) -> Outcome {
    std::fs::write(file(), write(scope, failed)).map_err(|error| Failure::io(&file(), &error))
}

/// Removes the record, once everything in it has passed.
pub(crate) fn clear() -> Outcome {
    std::fs::remove_file(file()).map_err(|error| Failure::io(&file(), &error))
}

/// The scope of the last run that failed, narrowed to its failures.
pub(crate) fn load() -> Outcome<Scope> {
    let record = std::fs::read_to_string(file()).ok();
    record.as_deref().and_then(read).ok_or_else(|| {
        Failure::new(
            "no failed run is recorded",
            "Run `cargo xtask ci --changed`, or name the stages to run.",
        )
    })
}

fn write(scope: &Scope, failed: &[Failed]) -> String {
    let mut lines = Vec::from_iter(scope.is_gate.then(|| "gate".to_owned()));
    lines.extend(scope.pages.iter().map(|pattern| format!("pages\t{pattern}")));
    for Failed { stage, tests } in failed {
        lines.push(format!("stage\t{stage}"));
        lines.extend(tests.iter().map(|test| format!("test\t{test}")));
    }
    lines.join("\n") + "\n"
}

fn read(record: &str) -> Option<Scope> {
    let mut scope = Scope::default();
    for line in record.lines() {
        match line.split_once('\t').unwrap_or((line, "")) {
            ("gate", "") => scope.is_gate = true,
            ("pages", pattern) => scope.pages = Some(pattern.to_owned()),
            ("stage", stage) => scope.failed.push(Failed { stage: stage.to_owned(), tests: Vec::new() }),
            ("test", test) => scope.failed.last_mut()?.tests.push(test.to_owned()),
            _ => return None,
        }
    }
    (!scope.failed.is_empty()).then_some(scope)
}

#[cfg(test)]
mod tests {
    use super::{Failed, Scope, read, write};

    #[test]
    fn a_rerun_has_the_failures_and_the_filters_of_the_failed_run() {
        let failed = [
            Failed { stage: "lint".into(), tests: vec![] },
            Failed {
                stage: "page".into(),
                tests: vec!["page/a.spec.ts › a\ttab".into(), "page/b.spec.ts › b".into()],
            },
        ];
        for (is_gate, pages) in [(true, None), (false, Some(r"\bflow\b|lane-".to_owned()))] {
            let first = Scope { is_gate, pages: pages.clone(), ..Scope::default() };
            let again = read(&write(&first, &failed)).unwrap();
            assert_eq!((again.is_gate, again.pages, again.failed.as_slice()), (is_gate, pages, &failed[..]));
        }
    }

    #[test]
    fn a_record_without_a_stage_or_with_an_unknown_line_is_refused() {
        for record in ["", "gate\n", "test\ta\n", "stage\tlint\nlint\n"] {
            assert!(read(record).is_none(), "{record}");
        }
    }
}
