//! Decides which findings are left out of a report.

pub(crate) mod filter;
pub(crate) mod directives;
pub(crate) mod baseline;
