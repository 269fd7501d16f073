//! The flow lab and its exercises, optimized for speed.

#[path = "../classes/flow.rs"]
pub mod flow;
#[path = "../classes/flow_exercises.rs"]
pub mod flow_exercises;
#[path = "../classes/flow_track.rs"]
pub mod flow_track;
