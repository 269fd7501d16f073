//! The tests of `triage` as one program, which links faster than one per file.

mod pasted;
mod reading;
mod large_export;
mod commands;
mod decide;
mod decisions;
mod export;
mod exports;
mod identity;
mod incident;
mod samples;
mod questions;
mod readers;
mod redrive_ledger;
mod tool_calls;
mod wrong_redrives;
