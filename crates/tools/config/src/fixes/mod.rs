//! Writes fixes, verifies them on a copy of the files, and applies them.

pub(crate) mod fix;
pub(crate) mod edit;
pub(crate) mod stale_comments;
pub(crate) mod risk;
pub(crate) mod snapshot;
pub(crate) mod trial;
pub(crate) mod autofix;
pub(crate) mod rewrite;
