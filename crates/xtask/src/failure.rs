//! The error type of xtask: what failed, and what to do next.

use std::fmt;

/// An error message for the terminal, with a suggested next step.
#[derive(Debug)]
pub(crate) struct Failure {
    what: String,
    next: String,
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
        Failure { what: what.into(), next: next.into() }
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "\x1b[31mfailed:\x1b[0m {}\n\x1b[1mnext:\x1b[0m {}", self.what, self.next)
    }
}
