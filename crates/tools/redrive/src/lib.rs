//! `redrive.py`, the only code of the project that connects to a broker.
//!
//! Its source is the Python package in `redrive/`, and `build.rs` joins the modules. `tests/redrive` tests the joined file.

#![forbid(unsafe_code)]

/// The script as one file.
pub const SCRIPT: &str = include_str!(concat!(env!("OUT_DIR"), "/redrive.py"));
