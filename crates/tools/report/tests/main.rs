//! The tests of `report` as one program, which builds faster than one per file.

mod cron_diagnostics;
mod messages;
mod plan;
mod redaction;
mod triage;
