//! The tools' output formats and messages. The page, the CLI and the npm package all write their reports here.
//!
//! Each tool has a module with one `write` function, behind a Cargo feature of the same name.
//!
//! # Decisions
//!
//! - **Text and Markdown are for people**, and are redacted unless [`Options::redact`] is off. So is every report of the cron
//!   analyzer and the config checker, and the text of errors and calls in the code checker's JSON. Triage's JSON and the IDs in its CSV stay exact.
//! - **Any format may be printed to a terminal**, so each escapes control characters in users' text.
//! - **Messages are JSON files**, one per language, so the page can import them too.

#![forbid(unsafe_code)]

mod catalog;
mod csv_writer;
mod excerpt;
mod json;
pub mod markdown;
mod options;
mod redaction;
#[cfg(any(feature = "config", feature = "cron"))]
mod sarif;
mod table;
mod text;

#[cfg(feature = "check")]
pub mod check;

#[cfg(feature = "config")]
pub mod config;

#[cfg(feature = "cron")]
pub mod cron;

#[cfg(feature = "triage")]
pub mod triage;

pub use catalog::{Catalog, Language, interpolate};
pub use csv_writer::CsvWriter;
pub use excerpt::Excerpt;
pub use json::write_json;
pub use options::{Format, Options};
pub use redaction::redact;
pub use table::{Color, Table};
pub use text::{printable, shell_word};
