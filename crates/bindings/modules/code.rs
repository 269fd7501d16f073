//! The code checker's module.

#[path = "../classes/code.rs"]
pub mod code;
