//! The short suite: the part of CI that `.ci/run` runs. Its size is fixed, so that new tests do not make it longer.

use crate::failure::{Failure, Outcome};
use crate::remarks;

/// The short suite's stages. Of the page and broker tests, it runs only the marked ones.
pub(crate) const STAGES: [&str; 12] = [
    "vectors", "native", "journey", "lint", "types", "brokers", "site", "page", "code", "tools", "hosts",
    "manual",
];

/// One kind of test that is marked for the short suite where it is written.
pub(crate) struct Marked {
    kind: &'static str,
    /// Playwright's tag, or pytest's marker.
    pub(crate) mark: &'static str,
    limit: usize,
}

pub(crate) const PAGE_TESTS: Marked = Marked { kind: "page", mark: "@gate", limit: 60 };
pub(crate) const BROKER_TESTS: Marked = Marked { kind: "broker", mark: "gate", limit: 6 };

impl Marked {
    /// Reports how many tests are marked, and fails if there are none or too many.
    pub(crate) fn check(&self, count: usize) -> Outcome {
        let Marked { kind, mark, limit } = self;
        let line = format!("The short suite has {count} {kind} tests, and its limit is {limit}.");
        if (1..=*limit).contains(&count) {
            remarks::add(line);
            return Ok(());
        }
        let next = format!(
            "Mark between 1 and {limit} tests with `{mark}`. tests/README.md says which belong in the short suite."
        );
        Err(Failure::new(line, next))
    }
}

#[cfg(test)]
mod tests {
    use super::{BROKER_TESTS, PAGE_TESTS, STAGES};
    use crate::ci::stages::{self, CHECKS, QUICK};

    #[test]
    fn the_gate_fails_without_marked_tests_and_above_its_limit() {
        for marked in [PAGE_TESTS, BROKER_TESTS] {
            let counts = [0, 1, marked.limit, marked.limit + 1];
            assert_eq!(counts.map(|count| marked.check(count).is_ok()), [false, true, true, false]);
        }
    }

    #[test]
    fn the_gate_has_the_quick_tests_and_the_static_checks() {
        assert!(QUICK.iter().chain(&CHECKS).all(|name| STAGES.contains(name)));
        assert!(STAGES.iter().all(|name| stages::names().any(|known| known == *name)));
    }
}
