//! The error type of xtask: what failed, and what to do next.

use crate::testing::test::READ;
use std::fmt;

/// An error message for the terminal, with a suggested next step.
#[derive(Debug)]
pub(crate) struct Failure {
    what: String,
    next: String,
    /// The failed tests, if nothing else failed.
    tests: Vec<String>,
}

/// The result of an xtask step.
pub(crate) type Outcome<T = ()> = Result<T, Failure>;

impl Failure {
    pub(crate) fn io(path: &std::path::Path, error: &std::io::Error) -> Self {
        Failure::new(format!("{}: {error}", path.display()), "Check its permissions and the free disk space.")
    }

    /// Replaces the suggested next step.
    pub(crate) fn with_next(self, next: &str) -> Self {
        Failure::new(self.what, next)
    }

    pub(crate) fn new(what: impl Into<String>, next: impl Into<String>) -> Self {
        Failure { what: what.into(), next: next.into(), tests: Vec::new() }
    }

    /// The failure of a test run that reached its end. A run prints thousands of lines, so this names the tests.
    pub(crate) fn of_tests(tests: Vec<String>) -> Self {
        Failure { what: tests.join("\n  "), next: READ.to_owned(), tests }
    }

    pub(crate) fn tests(&self) -> &[String] {
        &self.tests
    }
}

/// Joins the failures among these outcomes into one, with the first one's advice.
pub(crate) fn all(outcomes: impl IntoIterator<Item = Outcome>) -> Outcome {
    let joined = outcomes.into_iter().filter_map(Result::err).reduce(|first, second| {
        let is_only_tests = !first.tests.is_empty() && !second.tests.is_empty();
        let tests = if is_only_tests { [first.tests, second.tests].concat() } else { Vec::new() };
        Failure { what: format!("{}\n  {}", first.what, second.what), next: first.next, tests }
    });
    joined.map_or(Ok(()), Err)
}

/// The text has colors, so print it with `anstream`.
impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "\x1b[31mfailed:\x1b[0m {}\n\x1b[1mnext:\x1b[0m {}", self.what, self.next)
    }
}

#[cfg(test)]
mod tests {
    use super::{Failure, all};

    #[test]
    fn joined_failures_name_tests_only_if_nothing_else_failed() {
        let test = |name: &str| Err(Failure::of_tests(vec![name.to_owned()]));
        assert!(all([Ok(()), Ok(())]).is_ok());
        assert_eq!(all([test("a"), Ok(()), test("b")]).unwrap_err().tests(), ["a", "b"]);
        assert!(
            all([test("a"), Err(Failure::new("crashed", "")), test("b")]).unwrap_err().tests().is_empty()
        );
    }
}
