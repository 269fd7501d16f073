//! The tests of `schedule` as one binary, which links faster than one per file.

mod bulk;
mod clocks;
mod periodic;
mod timers;
mod workflow;
mod workflow_timeout;
