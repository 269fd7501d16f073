//! A model checker for message handlers written in JavaScript.
//!
//! Rust owns the broker, database, payment provider, faults and invariants. `runtime/handler.js` only executes: given a
//! message and the results of the calls so far, it replays the handler from its start and reports the pending calls.
//! Replays are cached in a tree, so a worker's state is one node and equal states merge.

mod advice;
mod call;
mod cause;
mod clients;
mod connections;
mod database;
mod endless_outage;
mod exercises;
mod hints;
mod holds;
mod invariants;
mod messages;
mod provider;
mod repeats;
mod replay;
mod report;
mod scope;
mod search;
mod state;
mod statement;
mod trace;
mod world;

pub use advice::SqlAdvice;
pub use connections::Connections;
pub use exercises::{EXERCISES, HandlerExercise, exercise};
pub(crate) use exercises::{INBOX_SQL, all_exercises};
pub use report::{
    HandlerBounds, HandlerCounterexample, HandlerEvent, HandlerFault, HandlerLeftTransaction, HandlerMoney,
    HandlerProblem, HandlerProgress, HandlerRepeat, HandlerReport, HandlerScope, HandlerService,
    HandlerSharedKey, HandlerSituation, HandlerStep, HandlerThrow, HandlerVariant, HandlerVariantScope,
    HandlerViolation,
};
pub use search::HandlerCheck;
pub use world::HandlerWorld;
