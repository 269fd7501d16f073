//! The labs of the single-file build. One module is half the size of separate ones, which would each duplicate the shared code.

#[path = "../classes/crash_exercises.rs"]
pub mod crash_exercises;
#[path = "../classes/delivery.rs"]
pub mod delivery;
#[path = "../classes/exercises.rs"]
pub mod exercises;
#[path = "../classes/lifecycle.rs"]
pub mod lifecycle;
