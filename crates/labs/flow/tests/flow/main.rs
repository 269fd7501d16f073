//! The tests of `flow` as one program, which links faster than one per file.

mod scenarios;
mod flow;
mod flow_claims;
mod flow_theory;
mod flow_tracks;
mod mechanisms;
mod snapshots;
