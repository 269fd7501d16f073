//! The native tests that cross crates: the course's vectors, and the samples of stored data.

#[expect(dead_code, reason = "the exercises' own tests use the rest")]
#[path = "../../crates/labs/exercises/tests/exercises/level_files.rs"]
mod level_files;

mod cases;
mod incident_triage;
mod stored;
mod vectors;
