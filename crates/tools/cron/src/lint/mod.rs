//! Finds the mistakes in a file, fixes those that it can, and decides the check's result.

pub(crate) mod diagnostic;
pub(crate) mod acceptance;
pub(crate) mod finding;
pub(crate) mod invisible;
pub(crate) mod look_alike;
pub(crate) mod user_column;
pub(crate) mod autofix;
pub(crate) mod late_starts;
pub(crate) mod other_weeks;
pub(crate) mod verdict;
pub(crate) mod outcome;
