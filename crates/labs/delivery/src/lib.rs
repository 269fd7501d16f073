//! Delivery guarantees: what is lost or duplicated when a consumer crashes between two steps.
//!
//! A consumer is a list of small named steps ([`Step`]), some of them in a transaction ([`Strategy`]). The possible faults are
//! a crash before or after any step, a redelivery, a redrive from the dead-letter queue, expiry of the stored IDs, and two
//! messages out of order. The [`Ledger`] compares the expected side effects with the actual ones.
//!
//! ```
//! use delivery::{Delivery, FaultModel, Verdict, runs};
//! let after_two_steps = |name| runs(&Delivery::named(name).unwrap().strategy, FaultModel::CrashBefore(2)).worst();
//! assert_eq!(after_two_steps("at-most-once"), Some(Verdict::Lost));
//! assert_eq!(after_two_steps("one-transaction"), Some(Verdict::Exact));
//! ```
//!
//! # Decisions
//!
//! - **A strategy is data**: its steps, transaction, side effect and idempotency key. The state machine, the ledger, the code on
//!   screen and the matrix are all derived from it. A learner's custom step order is therefore checked and played like any other.
//! - **In-memory state has its own type**, [`Volatile`], which a crash resets as a whole. No field can survive by oversight.
//! - **A matrix cell shows the worst verdict of all runs in which one fault happens once** ([`cells`]). If the fault cannot
//!   happen, the cell has no run and the page shows no check mark. The model checker in `machine` finds the runs. All strategies
//!   together have under 4,000 states, so the page checks them on its main thread when it opens.
//! - **The model is compared with `SQLite`.** Each strategy runs as a separate process, is killed before each step, and restarts.
//! - **Two workers run the same state machine** over one durable state ([`overlap()`], [`overlap_runs`]). Their interleavings are
//!   compared with two connections to `PostgreSQL` that execute the code on screen.
//! - **Crashes, redeliveries and redrives are counted up to three**, and the screen says so. More would only repeat the same
//!   failures.
//! - **An agent run is a message in the same state machine** ([`agent_strategies`]). Its steps can save results, ask for approval,
//!   or restart the run. Agent strategies have a separate list, so the course's strategies keep their order.
//!
//! Source of the rules: the course's chapters on delivery guarantees, dead letters and idempotent consumers.

#![forbid(unsafe_code)]

mod strategy;
mod agent;
mod world;
mod delivery;
mod ledger;
mod link_codec;
mod matrix;
mod code;
mod run;
mod trace;
mod accident;
mod view;
mod overlap;

pub use accident::accident;
pub use agent::{Agent, Approval, Stop, Unanswered, agent_strategies};
pub use delivery::{Action, Answer, Delivery, Refusal};
pub use ledger::{Account, Ledger, Verdict};
pub use link_codec::{Link, Session, step_letters};
pub use matrix::{Cell, FaultModel, Run, Within, cells, runs, runs_within};
pub use overlap::{OverlapView, StepResult, TracedStep, WorkerStatus, WorkerView, overlap, overlap_runs};
pub use run::{BrokerMessage, Column, Columns, Ending, Item, Kept, Outcome, Place, RunView, Scene, run_view};
pub use strategy::{Bracket, Effect, Key, Message, Retention, Step, Strategy, matrix_strategies, strategies};
pub use trace::{TraceEntry, TraceResult, TransactionState};
pub use view::{
    DeliveryView, MomentView, ProspectView, ScreenView, StepView, Views, crash_before, finish, play,
    strategy_text,
};
pub use world::{AgentRun, Durable, MAX_MESSAGES, State, Volatile};
