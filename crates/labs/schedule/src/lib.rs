//! Schedules, timers and clocks: which runs of a periodic job happen, which timers fire exactly once, and which write wins.
//!
//! Each module is an independent model: [`periodic`], [`timers`], [`clocks`], [`workflow`], and [`bulk`] for
//! ten million timers. Time is an argument and randomness comes from a seed; nothing here reads a clock.
//!
//! ```
//! use schedule::timers::{Timers, Verdict, cells};
//! let worst = |name| cells(&Timers::named(name).unwrap().variant).iter().filter_map(|cell| cell.found.worst()).max();
//! // A worker claims a timer and crashes. The timer then fires only if workers reclaim expired leases.
//! assert_eq!(worst("as-the-course-writes-it"), Some(Verdict::Silent));
//! assert_eq!(worst("lease"), Some(Verdict::Absorbed));
//! ```
//!
//! # Decisions
//!
//! - **The timers, clocks and workflow labs each have a state machine, link format, results matrix and views.** They share the
//!   timeline view. [`periodic`] is a [`machine::Scenario`], like the models of the `flow` crate.
//! - **A variant (a design to compare) is data.** Its SQL or pseudocode is generated from that data, and the model checker
//!   explores all of its runs within a fault budget.
//! - **The timers' claim queries are tested on `SQLite` and `PostgreSQL`.** The test stops workers at every point and compares
//!   each row with the model's. It starts its own `PostgreSQL` server, and reports when `PostgreSQL` is not installed.
//! - **The course's own claim query never checks the lease of a claimed row.** It is kept as a variant, next to the corrected
//!   query.
//! - **Ten million timers are bucketed by due time**, and a bucket is sorted when it comes due. The heap and the timing wheel
//!   exist for comparison.
//!
//! Source of the rules: the course's chapter on queues, streams and schedulers.

#![forbid(unsafe_code)]

mod run;
mod timeline;
pub mod workflow;
pub mod timers;
pub mod clocks;
pub mod periodic;
pub mod bulk;
