//! Model checking for the lifecycle: the model, its invariants and the report.
//!
//! A state must pack into 64 bits, so a policy with more than 30 receives, 10 redrives or a TTL of 120 ticks is rejected
//! before the check starts (`check_too_wide`).

mod situation;
mod model_action;
mod invariant;
mod finding;
mod adversary;
mod replay;
mod report;
pub mod walls;

pub use adversary::{Adversary, MAX_RECEIVES, MAX_REDRIVES, MAX_TTL, TooWide};
pub use finding::{Finding, edge};
pub use invariant::Invariant;
pub use report::{
    CaughtView, EdgeView, EndedView, GateView, InvariantView, ProgressView, ReportView, RunView,
};
pub use situation::Situation;
