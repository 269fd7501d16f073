//! The tests of `intake` as one program, which links faster than one per file.

mod pasted;
mod commands;
mod decide;
mod decisions;
mod exports;
mod intake;
mod questions;
mod redrive_ledger;
mod wrong_redrives;
