//! The crash point exercises, with their lab.

#[path = "../classes/crash_exercises.rs"]
pub mod crash_exercises;
#[path = "../classes/delivery.rs"]
pub mod delivery;
