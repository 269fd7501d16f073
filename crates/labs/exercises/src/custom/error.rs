//! Why an author's exercise is rejected: the invalid field, and an error code that the page translates.

use std::fmt;

/// The first problem that was found in an exercise.
// Boxed to keep `Result` small, because every step of the deserializer returns one.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ExerciseError(Box<Problem>);

#[derive(Clone, PartialEq, Eq, Debug)]
struct Problem {
    field: String,
    is_located: bool,
    code: &'static str,
    detail: String,
}

impl ExerciseError {
    #[inline(never)]
    pub(super) fn new(field: &str, code: &'static str, detail: &str) -> Self {
        Self(Box::new(Problem { field: field.into(), is_located: true, code, detail: detail.into() }))
    }

    /// An error from serde, which has no path yet. `field` is relative to the value being read.
    #[inline(never)]
    fn relative(field: &str, code: &'static str, names: &[&str]) -> Self {
        let mut error = Self::new(field, code, &names.join(", "));
        error.0.is_located = false;
        error
    }

    /// Gives the error the path of the value being read, unless an inner value already did.
    #[inline(never)]
    pub(super) fn within(mut self, path: &str) -> Self {
        if !self.0.is_located {
            self.0.field = join(path, &self.0.field);
            self.0.is_located = true;
        }
        self
    }

    /// The path of the field, such as `goal[1].ends`; empty for the whole exercise.
    pub fn field(&self) -> &str {
        &self.0.field
    }

    /// What is wrong, such as `missing` or `unmet`.
    pub fn code(&self) -> &'static str {
        self.0.code
    }

    /// Details for the error message: the valid names, a limit or the expected value. May be empty.
    pub fn detail(&self) -> &str {
        &self.0.detail
    }
}

/// The path of a field of the object at `path`.
#[inline(never)]
pub(super) fn join(path: &str, field: &str) -> String {
    let dot = if path.is_empty() || field.is_empty() { "" } else { "." };
    format!("{path}{dot}{field}")
}

impl fmt::Display for ExerciseError {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        write!(formatter, "{}: {} {}", self.field(), self.code(), self.detail())
    }
}

impl std::error::Error for ExerciseError {}

/// Ignores serde's own messages, because the code that formats them would add 11 KB to a wasm module.
impl serde::de::Error for ExerciseError {
    fn custom<T: fmt::Display>(_: T) -> Self {
        Self::relative("", "missing", &[])
    }

    fn missing_field(field: &'static str) -> Self {
        Self::relative(field, "missing", &[])
    }

    fn unknown_field(_: &str, expected: &'static [&'static str]) -> Self {
        Self::relative("", "unknown", expected)
    }

    fn unknown_variant(_: &str, expected: &'static [&'static str]) -> Self {
        Self::relative("", "unknown", expected)
    }
}
