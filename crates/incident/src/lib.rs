//! The incident drill: the learner is on call for a dead-letter queue, and each message's side effect is hidden.
//!
//! A [`v2::Variant`] is a drill and a seed. A [`v2::Run`] plays it one [`v2::Action`] at a time, shows a [`v2::Screen`] after each,
//! and ends with a [`v2::Debrief`]. [`Run`] is an adapter for the three drills of version 1.
//!
//! ```
//! use incident::{Strategy, v2::Action, v2::Run};
//! let mut run = Run::open("payments-v2-7").unwrap();
//! run.act(Action::ReadLogs).unwrap();
//! assert_eq!(run.link().unwrap(), "2.incident.l...payments-v2-7");
//! assert!(Run::play(run.variant(), Strategy::Reference).is_passed());
//! ```
//!
//! # Decisions
//!
//! - **Only a [`Console`] reads the world for the learner.** The screen and the strategies are both built on it, so a strategy
//!   that wins proves that a learner can.
//! - **A selection is a list of filters** ([`GroupKey`]), never of messages. Links stay short, and a selection survives new
//!   failures.
//! - **A claim is judged when it is acted on,** against the evidence obtained until then. A lucky guess therefore fails.
//! - **Logs, bodies and reports are English** in every language, as they are in a real system.
//! - **Generation is part of the link format.** A change to a draw, a count or a duration needs a new link version.

#![forbid(unsafe_code)]

// What happened before the alert.
mod variant;
mod scenario;
mod dice;
mod generate;
mod design;
mod compose;

// What the learner does, and what follows.
mod group;
mod decision;
mod action;
mod link;
mod world;
mod perform;
mod remediation;
mod redrive;
mod canary;
mod basis;
mod evidence;

// What the learner sees.
mod vocabulary;
mod records;
mod log;
mod console;
mod selection;
mod channel;
mod timeline;
mod task;
mod failures;
mod screen;

// The result.
mod finding;
mod outcome;
mod advice;
mod conduct;
mod truth;
mod fate;
mod report_gap;
mod shortfall;
mod mistake;
mod second_chance;
mod causes;
mod debrief;
mod reference;
mod run;
mod export;
mod steps;

mod compat;

#[cfg(test)]
mod tests;

/// The entry point for every drill. Types that both versions share are at the crate's root.
pub mod v2 {
    pub use crate::advice::Advice;
    pub use crate::basis::Basis;
    pub use crate::channel::{Post, Topic};
    pub use crate::conduct::Remark;
    pub use crate::debrief::{Comparison, Debrief, HarmExample, Score};
    pub use crate::decision::{Action, Claim};
    pub use crate::design::Complication;
    pub use crate::finding::{Finding, FindingCase, FindingKind};
    pub use crate::run::Run;
    pub use crate::screen::{Brief, Dots, Screen};
    pub use crate::timeline::{Entry, TimelineEvent};
    pub use crate::variant::{DRILLS, DrillId, Variant};
}

pub use action::{Action, ArchiveReason, Durations, Effect, Event, HoldCause, Order, RATES, Refusal};
pub use compat::debrief::{Comparison, Debrief, Finding};
pub use compat::explanation::{Explanation, FindingCase, FindingSummary};
pub use compat::ids::{Basis, Complication, FindingKind};
pub use compat::run::{Entry, Run};
pub use compat::screen::{Dot, Screen};
pub use compat::strategy::OnCall;
pub use compat::variant::{Drill, Variant};
pub use console::{Console, Counts, Deadline, Deploy, Group, Progress, Provider};
pub use evidence::ProviderAnswer;
pub use export::{TriageExport, TriageFile, TriageFileKind};
pub use group::{GroupKey, Split};
pub use log::{Level, LogLine};
pub use outcome::{Criteria, Tally};
pub use records::{MessageView, Row};
pub use reference::Strategy;
pub use scenario::Status;
pub use selection::{GateCount, Query, Selection};
pub use task::Task;
pub use truth::{Remainder, Truth};
pub use world::Place;
