//! The lifecycle exercises, with their lab.

#[path = "../classes/levels.rs"]
pub mod levels;
#[path = "../classes/lifecycle.rs"]
pub mod lifecycle;
