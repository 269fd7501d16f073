//! The native tests that cross crates: the course's vectors, and the data of earlier releases.

#[expect(dead_code, reason = "the exercises' own tests use the rest")]
#[path = "../../crates/levels/tests/levels/level_files.rs"]
mod level_files;

mod cases;
mod incident_triage;
mod released;
mod released_171afe9c;
mod released_49357560;
mod vectors;
