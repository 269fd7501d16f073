//! The flow lab and its exercises, optimized for speed.

#[path = "../classes/flow.rs"]
pub mod flow;
#[path = "../classes/flow_levels.rs"]
pub mod flow_levels;
#[path = "../classes/flow_track.rs"]
pub mod flow_track;
