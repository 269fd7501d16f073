//! Four messaging patterns, each with the failure that it prevents and the one that it leaves: the transactional outbox, an upsert
//! beside a deduplication table, Kafka's exactly-once, and batched offset commits in a rebalance.
//!
//! A [`Design`] is a pattern with one choice for each of its settings. A [`Lab`] runs it step by step, and injects faults.
//!
//! ```
//! use patterns::{Design, Guarantee};
//! let design = Design::parse("exactly-once_transaction_read-committed_no-key").unwrap();
//! assert!(design.counterexample(Guarantee::OneReceipt).is_none());
//! assert!(design.counterexample(Guarantee::PaidOnce).is_some());
//! ```
//!
//! # Decisions
//!
//! - **A state is the list of actions that led to it.** A run has at most a few dozen, so each screen replays it, and the models
//!   are plain mutable programs.
//! - **A guarantee holds if no run with up to [`MAX_FAULTS`] faults breaks it.** A learner has the same limit, so every run that
//!   can be played has been checked.
//! - **All four share one screen**: a program, stores with items, and a log. The page draws it without knowing the pattern's rules.

#![forbid(unsafe_code)]

mod cost;
mod design;
mod lab;
mod model;
mod models;
mod run;
mod screen;

pub use cost::{Cost, Growth, GrowthRow};
pub use design::Design;
pub use lab::Lab;
pub use model::{Event, EventKind, Fault, Guarantee, Item, Mark, Operation, Store, StoreKind};
pub use run::{Action, MAX_FAULTS};
pub use screen::{ChoiceView, FaultView, GuaranteeView, Guide, LineView, Screen, SettingView};
