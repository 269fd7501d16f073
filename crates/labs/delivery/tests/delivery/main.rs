//! The tests of `delivery` as one program, which links faster than one per file.

mod agent_runs;
mod delivery;
mod overlap;
mod trace;
