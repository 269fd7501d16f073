//! The labs of the single-file build. One module is half the size of separate ones, which would each duplicate the shared code.

#[path = "../classes/crash_levels.rs"]
pub mod crash_levels;
#[path = "../classes/delivery.rs"]
pub mod delivery;
#[path = "../classes/levels.rs"]
pub mod levels;
#[path = "../classes/lifecycle.rs"]
pub mod lifecycle;
