//! Parsers that the config checker and the cron analyzer share. Nothing here evaluates or runs code.
//!
//! Every programming language is parsed into the same [syntax tree](ast), or is refused as a whole.

#![forbid(unsafe_code)]

pub mod ast;
mod error;
pub mod jvm;
pub mod walk;
#[cfg(feature = "javascript")]
pub mod javascript;
pub mod python;
pub mod ruby;
pub mod hcl;
pub mod span;
pub mod tokens;
pub mod tree;
pub mod yaml;

pub use error::{Error, ErrorKind, MAX_DEPTH};
