//! The exercises on timers, clocks and workflows, with their labs.

#[path = "../classes/clocks.rs"]
pub mod clocks;
#[path = "../classes/schedule_exercises.rs"]
pub mod schedule_exercises;
#[path = "../classes/timers.rs"]
pub mod timers;
#[path = "../classes/workflow.rs"]
pub mod workflow;
