//! The incident drill: the learner is on call for a dead-letter queue, and each message's side effect is hidden.
//!
//! A [`Variant`] is a drill and a seed. A [`Run`] plays it one [`Action`] at a time, shows a [`Screen`] after each, and ends
//! with a [`Debrief`]. Its link records each action as one or more [`Step`]s.
//!
//! ```
//! use incident::{Action, Run, Strategy};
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
mod design;
mod compose;

// What the learner does, and what follows.
mod group;
mod action;
mod step;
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
mod code_steps;

mod version_1;

#[cfg(test)]
mod tests;

pub use action::{Action, ArchiveReason, Claim, Durations, HoldCause, Order, Refusal};
pub use advice::Advice;
pub use basis::Basis;
pub use channel::{Post, Topic};
pub use conduct::Remark;
pub use console::{Console, Counts, Deadline, Deploy, Group, Progress, Provider};
pub use debrief::{Comparison, Debrief, HarmExample, Score};
pub use design::Complication;
pub use evidence::ProviderAnswer;
pub use export::{TriageExport, TriageFile, TriageFileKind};
pub use finding::{Finding, FindingCase, FindingKind};
pub use group::{GroupKey, Split};
pub use log::{Level, LogLine};
pub use outcome::{Criteria, Tally};
pub use records::{MessageView, Row};
pub use reference::Strategy;
pub use run::Run;
pub use scenario::Status;
pub use screen::{Brief, Dots, Screen};
pub use selection::{GateCount, Query, Selection};
pub use step::{Effect, Step};
pub use task::Task;
pub use timeline::{Entry, TimelineEvent};
pub use truth::{Remainder, Truth};
pub use variant::{DRILLS, DrillId, VERSION_1_DRILLS, Variant};
pub use world::Place;
