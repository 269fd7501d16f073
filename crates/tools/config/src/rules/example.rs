//! A rule's bad and good example, which its documentation shows and a test runs.

/// Two versions of one file: the rule reports the bad one, and accepts the good one.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Example {
    /// The name of the file.
    pub file: &'static str,
    /// The version that violates the rule.
    pub bad: &'static str,
    /// The corrected version.
    pub good: &'static str,
    /// The name and text of the other files that both versions need.
    pub other_files: &'static [(&'static str, &'static str)],
    /// The answers that both versions are checked with, as in [`Options::answers`](crate::Options::answers).
    pub answers: &'static [(&'static str, i64)],
}

impl Example {
    /// Blank lines around a text are dropped, so that it can start on its own line.
    pub(crate) const fn new(file: &'static str, bad: &'static str, good: &'static str) -> Self {
        Example { file, bad: bad.trim_ascii(), good: good.trim_ascii(), other_files: &[], answers: &[] }
    }

    pub(crate) const fn with_files(self, other_files: &'static [(&'static str, &'static str)]) -> Self {
        Example { other_files, ..self }
    }

    pub(crate) const fn with_answers(self, answers: &'static [(&'static str, i64)]) -> Self {
        Example { answers, ..self }
    }
}
