//! The lifecycle model checker, optimized for speed.

#[path = "../classes/check.rs"]
pub mod check;
