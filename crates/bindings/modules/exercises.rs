//! The lifecycle exercises, with their lab.

#[path = "../classes/exercises.rs"]
pub mod exercises;
#[path = "../classes/lifecycle.rs"]
pub mod lifecycle;
