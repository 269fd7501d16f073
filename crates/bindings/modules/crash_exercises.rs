//! The crash point exercises, with their lab.

#[path = "../classes/crash_levels.rs"]
pub mod crash_levels;
#[path = "../classes/delivery.rs"]
pub mod delivery;
